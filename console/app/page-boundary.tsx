/** Keeps the navigation working if a page crashes or its code cannot be loaded. */
import { Alert, Button, Text } from "@mantine/core";
import { Component, type ReactNode } from "react";
import type { Connection } from "../api/connection.js";

interface Props {
  readonly connection: Connection;
  readonly children: ReactNode;
}

export class PageBoundary extends Component<Props, { readonly error?: Error }> {
  override state: { readonly error?: Error } = {};
  #unsubscribe: (() => void) | undefined;

  static getDerivedStateFromError(error: Error) {
    return { error };
  }

  /** Browsers never retry a module that failed to load. If the node is down, reload the page once it is back. */
  override componentDidCatch(): void {
    const { connection } = this.props;
    this.#unsubscribe ??= connection.subscribe(() => {
      if (connection.state().isReachable) location.reload();
    });
    fetch("/livez").catch(() => connection.awaitNode());
  }

  override componentWillUnmount(): void {
    this.#unsubscribe?.();
  }

  override render(): ReactNode {
    if (this.state.error === undefined) return this.props.children;
    return (
      <Alert color="red" title="This page could not be shown">
        <Text mb="sm">{this.state.error.message}</Text>
        <Button variant="default" size="xs" onClick={() => location.reload()}>
          Reload
        </Button>
      </Alert>
    );
  }
}
