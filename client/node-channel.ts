/**
 * The gRPC channel to one address. gRPC has no connect timeout, and it reconnects to the IP address it resolved
 * earlier, which may belong to a deleted pod. We therefore create a new channel for each connection, which resolves the
 * name again.
 */
import { Client, connectivityState, type ChannelCredentials, type ChannelOptions } from "@grpc/grpc-js";
import type { Clock } from "../core/clock.js";
import { MESSAGE_BYTES_MAX } from "../proto/services.js";

/** The connect timeout doubles up to this limit, so that connecting still succeeds with slow DNS or a slow network. */
const CONNECT_TIMEOUT_MS_MAX = 10_000;

const CHANNEL_OPTIONS: ChannelOptions = {
  "grpc.max_receive_message_length": MESSAGE_BYTES_MAX,
  "grpc.max_send_message_length": MESSAGE_BYTES_MAX,
  "grpc.keepalive_time_ms": 20_000,
  "grpc.keepalive_timeout_ms": 5_000,
  "grpc.initial_reconnect_backoff_ms": 100,
  "grpc.max_reconnect_backoff_ms": 2_000,
  // Disable gRPC's retries. The client does its own, because gRPC cannot tell which requests are safe to retry.
  "grpc.enable_retries": 0,
  // Use a private subchannel pool. With the shared pool, a new channel could inherit a stuck connection.
  "grpc.use_local_subchannel_pool": 1,
  "grpc.service_config_disable_resolution": 1,
};

interface NodeChannelOptions {
  readonly address: string;
  readonly credentials: ChannelCredentials;
  readonly clock: Clock;
  readonly connectTimeoutMs: number;
}

export class NodeChannel {
  readonly #options: NodeChannelOptions;
  #client: Client | undefined;
  #timeoutMs: number;
  #cancelTimeout = (): void => undefined;

  constructor(options: NodeChannelOptions) {
    this.#options = options;
    this.#timeoutMs = options.connectTimeoutMs;
  }

  get isConnected(): boolean {
    return this.#client?.getChannel().getConnectivityState(false) === connectivityState.READY;
  }

  /** Returns the current client, or a new one that has started to connect. */
  open(): Client {
    if (this.#client) return this.#client;
    const { address, credentials, clock, connectTimeoutMs } = this.#options;
    const client = (this.#client = new Client(address, credentials, CHANNEL_OPTIONS));
    const channel = client.getChannel();
    this.#cancelTimeout = clock.after(this.#timeoutMs, () => {
      if (channel.getConnectivityState(false) === connectivityState.CONNECTING)
        this.#timeoutMs = Math.max(connectTimeoutMs, Math.min(2 * this.#timeoutMs, CONNECT_TIMEOUT_MS_MAX));
      this.close();
    });
    const watch = (wasReady: boolean): void => {
      if (this.#client !== client) return;
      const state = channel.getConnectivityState(false);
      const isReady = state === connectivityState.READY;
      if (wasReady && !isReady) return this.close();
      if (isReady) {
        this.#cancelTimeout();
        this.#timeoutMs = connectTimeoutMs;
      }
      // Defer the next check to a microtask, because gRPC invokes the callback in the middle of its own state change.
      channel.watchConnectivityState(state, Infinity, () => queueMicrotask(() => watch(wasReady || isReady)));
    };
    channel.getConnectivityState(true);
    watch(false);
    return client;
  }

  /** Fails calls that are still waiting to connect. Calls that have already started continue. */
  close(): void {
    const client = this.#client;
    this.#client = undefined;
    this.#cancelTimeout();
    client?.close();
  }
}
