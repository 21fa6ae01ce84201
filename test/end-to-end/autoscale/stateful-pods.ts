/**
 * Emulates the StatefulSet controller with local nodes as pods. Starts the first `replicas` nodes and stops the rest.
 */
import type { KubernetesApi } from "../../support/kubernetes-api.js";
import type { LocalNodes } from "../../support/local-nodes.js";

export class StatefulPods {
  readonly #api: KubernetesApi;
  readonly #nodes: LocalNodes;
  /** Pods that did not exit cleanly, with their exit status. */
  readonly crashes: string[] = [];
  #work: Promise<void> = Promise.resolve();

  /** The first `api.replicas` nodes must already be running. */
  constructor(api: KubernetesApi, nodes: LocalNodes) {
    this.#api = api;
    this.#nodes = nodes;
    api.onScale = () => void this.settle();
  }

  /** Resolves once the number of running pods matches `replicas`. */
  settle(): Promise<void> {
    this.#work = this.#work.then(async () => {
      const { replicas } = this.#api;
      for (let i = this.#nodes.count - 1; i >= replicas; i--) {
        if (!this.#nodes.isRunning(i)) continue;
        const how = await this.#nodes.kill(i, "SIGTERM");
        if (how !== "exit code 0") this.crashes.push(`node-${i + 1}: ${how}`);
      }
      for (let i = 0; i < replicas; i++) if (!this.#nodes.isRunning(i)) this.#nodes.launch(i);
    });
    return this.#work;
  }
}
