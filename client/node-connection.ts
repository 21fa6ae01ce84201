/**
 * The connection to one node: one Pipeline stream that carries every call, all calls of an event-loop turn in one frame.
 *
 * A call is first queued, and sent once the connection is up and the window has room. Until then nothing of it has left,
 * so a failure has the outcome `none`; from then on it is `unknown` until the reply says otherwise.
 */
import {
  connectivityState,
  status,
  type ChannelCredentials,
  type ClientDuplexStream,
  type Metadata,
  type ServiceError,
} from "@grpc/grpc-js";
import type { Clock } from "../core/clock.js";
import { CoveyError, isAccessRefusal } from "../core/errors.js";
import type { Epoch, NodeId, PartitionId } from "../core/ids.js";
import type { covey } from "../proto/generated/covey.js";
import { clusterService, FRAME_CALLS_MAX, pipelineMethod, type Method } from "../proto/services.js";
import { signCall, type CredentialsSource } from "./call-signer.js";
import { errorFromMessage, errorFromStatus } from "./errors.js";
import { NodeChannel } from "./node-channel.js";
import type { Written } from "./session.js";

type Stream = ClientDuplexStream<covey.v1.PipelineRequest.$Properties, covey.v1.PipelineResponse.$Properties>;

export interface ConnectionCall {
  readonly operation: string;
  /** DynamoDB JSON in UTF-8. */
  readonly body: Uint8Array;
  readonly operationId: string | undefined;
  /** The operation was sent before, here or elsewhere. */
  readonly retry: boolean;
  readonly timeoutMs: number;
  /** Set when the node was chosen because it is thought to be this partition's proposer. */
  readonly proposerOfPartition: PartitionId | undefined;
  /** What an eventual read must show. */
  readonly written: readonly Written[];
}

export interface ConnectionOptions {
  readonly address: string;
  readonly credentials: ChannelCredentials;
  /** Absent: calls are not signed. */
  readonly signWith?: CredentialsSource | undefined;
  readonly clock: Clock;
  /** How long it may take to connect, in milliseconds. */
  readonly connectTimeoutMs: number;
  /** How many calls may be sent and not yet answered; more wait in the queue. */
  readonly callsInFlightMax: number;
  /** The epoch of the node's topology, as told with every frame of replies. */
  readonly onEpoch: (epoch: Epoch) => void;
  /** The node says that another one is the partition's proposer. */
  readonly onProposer: (partition: PartitionId, proposer: NodeId) => void;
  readonly onWritten: (written: Written) => void;
}

interface Pending {
  readonly call: ConnectionCall;
  readonly resolve: (body: Uint8Array) => void;
  readonly reject: (error: CoveyError) => void;
  cancelTimer: () => void;
}

/** A frame is closed when its calls reach this; one call may be larger. */
const FRAME_BYTES = 1024 * 1024;
/** About the size of one entry of a call's `written`. */
const WRITTEN_BYTES = 16;

/** After a failure the node counts as unreachable for at least this long, in milliseconds. */
const REST_MS = 500;

export class NodeConnection {
  readonly #options: ConnectionOptions;
  readonly #channel: NodeChannel;
  #stream: Stream | undefined;
  #connecting = false;
  #closed = false;
  #writable = true;
  #flushScheduled = false;
  #restUntilMs = 0;
  #isSuspect = false;
  #probing = false;
  #repliedMs = -Infinity;
  #nextId = 1;
  /** Not sent yet, by id, in order. */
  readonly #queue = new Map<number, Pending>();
  /** Sent and not answered, by id. */
  readonly #sent = new Map<number, Pending>();

  /** How to end those that are under way. */
  readonly #streamCalls = new Set<() => void>();

  constructor(options: ConnectionOptions) {
    this.#options = options;
    this.#channel = new NodeChannel(options);
  }

  get address(): string {
    return this.#options.address;
  }

  /** The connection has failed or timed out, and the node has not responded since. */
  get isSuspect(): boolean {
    return this.#isSuspect;
  }

  /** Calls that wait or are in flight; `undefined` while the node counts as unreachable. */
  get load(): number | undefined {
    if (this.#isSuspect || this.#options.clock.monotonicMs() < this.#restUntilMs) return undefined;
    return this.#queue.size + this.#sent.size;
  }

  /** Checks in the background whether a suspect node responds again, and closes the connection if it is silent. */
  probe(): void {
    const { clock, connectTimeoutMs } = this.#options;
    if (!this.#isSuspect || this.#probing || clock.monotonicMs() < this.#restUntilMs) return;
    this.#probing = true;
    const wasConnected = this.#channel.isConnected;
    const repliedMs = this.#repliedMs;
    void this.callUnary(clusterService.GetTopology, {}, connectTimeoutMs)
      .catch((error: Error) => {
        if (!this.#isSuspect) return;
        this.#suspect();
        if (wasConnected && this.#repliedMs === repliedMs && isTransportFailure(error.cause))
          this.#disconnect(`${this.address} has stopped responding`);
      })
      .finally(() => (this.#probing = false));
  }

  /** Resolves to the answer's body. Rejects with CoveyError. */
  call(call: ConnectionCall): Promise<Uint8Array> {
    return new Promise((resolve, reject) => {
      this.#requireOpen();
      const id = this.#nextId++;
      const cancelTimer = this.#options.clock.after(call.timeoutMs, () => this.#onTimeout(id));
      this.#queue.set(id, { call, resolve, reject, cancelTimer });
      this.#scheduleFlush();
    });
  }

  /** A unary call beside the pipeline. Rejects with CoveyError. */
  async callUnary<Request, Response>(
    method: Method<Request, Response>,
    request: Request,
    timeoutMs: number,
  ): Promise<Response> {
    const metadata = await this.#sign(method.path);
    this.#requireOpen();
    return await new Promise((resolve, reject) => {
      this.#channel.open().makeUnaryRequest(
        method.path,
        (message: Request) => method.requestSerialize(message),
        (bytes: Buffer) => method.responseDeserialize(bytes),
        request,
        metadata,
        { ...this.#signedHost, deadline: this.#options.clock.wallMs() + timeoutMs },
        (error: ServiceError | null, response?: Response) => {
          const failure = error && errorFromStatus(error, true);
          if (isTransportFailure(failure?.cause)) this.#suspect();
          else this.#isSuspect = false;
          if (failure) reject(failure);
          else resolve(response!);
        },
      );
    });
  }

  /**
   * A call that is answered with many messages: they come as the caller takes them, and end when it stops. Throws CoveyError.
   */
  async *callStream<Request, Response>(
    method: Method<Request, Response>,
    request: Request,
    signal?: AbortSignal,
  ): AsyncGenerator<Response, void> {
    const metadata = await this.#sign(method.path);
    // It tells nobody any more that it is aborted.
    if (signal?.aborted === true) return;
    this.#requireOpen();
    const call = this.#channel.open().makeServerStreamRequest(
      method.path,
      (message: Request) => method.requestSerialize(message),
      (bytes: Buffer) => method.responseDeserialize(bytes),
      request,
      metadata,
      this.#signedHost,
    );
    const cancel = (): void => call.cancel();
    this.#streamCalls.add(cancel);
    signal?.addEventListener("abort", cancel);
    try {
      for await (const response of call) yield response as Response;
    } catch (error) {
      const failure = errorFromStatus(error as ServiceError, false);
      if (isTransportFailure(failure.cause)) this.#suspect();
      throw failure;
    } finally {
      // The library reports this as an error to whoever still listens.
      call.on("error", () => undefined);
      call.cancel();
      this.#streamCalls.delete(cancel);
      signal?.removeEventListener("abort", cancel);
    }
  }

  /** Fails what is not answered, and lets go of the socket. */
  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#disconnect("the client is closed");
  }

  #disconnect(reason: string): void {
    this.#stream?.cancel();
    this.#stream = undefined;
    for (const cancel of this.#streamCalls) cancel();
    this.#failAll(new CoveyError("ServiceUnavailable", reason, { outcome: "unknown" }));
    this.#channel.close();
  }

  #requireOpen(): void {
    if (this.#closed)
      throw new CoveyError("ServiceUnavailable", `the connection to ${this.address} is closed`);
  }

  #sign(path: string): Promise<Metadata> {
    return signCall(this.#options.signWith, { host: this.address, path }, this.#options.clock);
  }

  /** The call option that makes `:authority` what was signed. */
  get #signedHost(): { host?: string } {
    return this.#options.signWith === undefined ? {} : { host: this.address };
  }

  #scheduleFlush(): void {
    if (this.#flushScheduled) return;
    this.#flushScheduled = true;
    this.#options.clock.atTurnEnd(() => {
      this.#flushScheduled = false;
      if (this.#closed || this.#queue.size === 0) return;
      if (this.#stream) this.#flush(this.#stream);
      else this.#connect();
    });
  }

  #connect(): void {
    if (this.#connecting) return;
    this.#connecting = true;
    const channel = this.#channel.open().getChannel();
    const settle = (outcome: Error | Metadata): void => {
      this.#connecting = false;
      if (this.#closed) return;
      if (outcome instanceof CoveyError) this.#failAll(outcome);
      else if (outcome instanceof Error) this.#onDown(outcome);
      else this.#open(outcome);
    };
    const look = (): void => {
      if (this.#closed) return;
      const state = channel.getConnectivityState(true);
      if (state === connectivityState.READY) this.#sign(pipelineMethod.path).then(settle, settle);
      // The library goes on trying, and calls would wait for that; those that wait here are better off at another node.
      else if (state === connectivityState.TRANSIENT_FAILURE) settle(new Error("no connection established"));
      else if (state === connectivityState.SHUTDOWN) settle(new Error("no connection established in time"));
      else channel.watchConnectivityState(state, Infinity, look);
    };
    look();
  }

  #open(metadata: Metadata): void {
    const stream: Stream = this.#channel.open().makeBidiStreamRequest(
      pipelineMethod.path,
      (frame: covey.v1.PipelineRequest.$Properties) => pipelineMethod.requestSerialize(frame),
      (bytes: Buffer) => pipelineMethod.responseDeserialize(bytes),
      metadata,
      this.#signedHost,
    );
    this.#stream = stream;
    this.#writable = true;
    stream.on("data", (frame: covey.v1.PipelineResponse.$Properties) => this.#onReplies(frame));
    stream.on("drain", () => {
      this.#writable = true;
      this.#flush(stream);
    });
    stream.on("error", (error: ServiceError) => this.#onStreamEnd(stream, error));
    stream.on("end", () => this.#onStreamEnd(stream, new Error("the node ended the stream")));
    this.#flush(stream);
  }

  /** Sends what the window has room for. */
  #flush(stream: Stream): void {
    let calls: covey.v1.Call.$Properties[] = [];
    let bytes = 0;
    for (const [id, pending] of this.#queue) {
      if (!this.#writable || this.#sent.size >= this.#options.callsInFlightMax) break;
      const { operation, body, operationId, retry, timeoutMs, proposerOfPartition, written } = pending.call;
      this.#queue.delete(id);
      this.#sent.set(id, pending);
      const call: covey.v1.Call.$Properties = { id, operation, body, timeoutMs: Math.ceil(timeoutMs) };
      if (operationId !== undefined) call.operationId = operationId;
      if (retry) call.retry = true;
      if (proposerOfPartition !== undefined) call.proposerOfPartition = proposerOfPartition;
      if (written.length > 0) call.written = [...written];
      calls.push(call);
      bytes += body.length + WRITTEN_BYTES * written.length;
      if (bytes >= FRAME_BYTES || calls.length === FRAME_CALLS_MAX) {
        this.#writable = stream.write({ calls });
        calls = [];
        bytes = 0;
      }
    }
    if (calls.length > 0) this.#writable = stream.write({ calls });
  }

  #onReplies(frame: covey.v1.PipelineResponse.$Properties): void {
    this.#repliedMs = this.#options.clock.monotonicMs();
    this.#isSuspect = false;
    for (const reply of frame.replies ?? []) {
      const pending = this.#sent.get(reply.id!);
      // One that was given up on: its time was over.
      if (!pending) continue;
      this.#sent.delete(reply.id!);
      pending.cancelTimer();
      const partition = pending.call.proposerOfPartition;
      if (reply.proposerNodeId && partition !== undefined) {
        this.#options.onProposer(partition, reply.proposerNodeId);
      }
      for (const { partition: at, index } of reply.written ?? [])
        this.#options.onWritten({ partition: at!, index: index! });
      if (reply.error) pending.reject(errorFromMessage(reply.error));
      else pending.resolve(reply.body!);
    }
    this.#options.onEpoch(frame.topologyEpoch!);
    if (this.#queue.size > 0) this.#scheduleFlush();
  }

  #onTimeout(id: number): void {
    const queued = this.#queue.get(id);
    const pending = queued ?? this.#sent.get(id);
    if (!pending) return;
    this.#queue.delete(id);
    this.#sent.delete(id);
    // One slow call says little about a node that answered others meanwhile.
    const silentMs = this.#options.clock.monotonicMs() - this.#repliedMs;
    if (silentMs >= pending.call.timeoutMs) this.#suspect();
    pending.reject(
      new CoveyError("ServiceUnavailable", `${this.address} did not respond in time`, {
        outcome: queued ? "none" : "unknown",
      }),
    );
  }

  #onStreamEnd(stream: Stream, error: Error): void {
    if (this.#stream !== stream) return;
    this.#stream = undefined;
    // A node refuses a signature before it reads any call.
    const refusal = errorFromStatus(error as ServiceError, true);
    if (isAccessRefusal(refusal)) this.#failAll(refusal);
    else this.#onDown(error);
  }

  #onDown(error: Error): void {
    this.#suspect();
    const reason = `${this.address} is unreachable: ${error.message}`;
    this.#failAll(new CoveyError("ServiceUnavailable", reason, { outcome: "unknown", cause: error }));
  }

  #suspect(): void {
    this.#isSuspect = true;
    this.#restUntilMs = this.#options.clock.monotonicMs() + REST_MS;
  }

  /** `error` is what calls that were sent get; those that were not get the same with the outcome `none`. */
  #failAll(error: CoveyError): void {
    const unsent = new CoveyError(error.code, error.message, { cause: error.cause });
    for (const [pendings, failure] of [
      [this.#queue, unsent],
      [this.#sent, error],
    ] as const) {
      for (const pending of pendings.values()) {
        pending.cancelTimer();
        pending.reject(failure);
      }
      pendings.clear();
    }
  }
}

/** Whether the cause of an error is a gRPC status that says the node did not respond. */
function isTransportFailure(cause: unknown): boolean {
  const code = (cause as ServiceError | undefined)?.code;
  return code === status.UNAVAILABLE || code === status.DEADLINE_EXCEEDED;
}
