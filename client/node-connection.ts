/**
 * The connection to one node. A single Pipeline stream carries all calls, and calls made in the same event-loop turn
 * share a frame.
 *
 * A call is queued until the connection is up and fewer than `callsInFlightMax` calls are in flight. If it fails while
 * queued, its outcome is `none`. Once it has been sent, the outcome is `unknown` until the response arrives.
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
import { CoveyError, isAccessRefusal, throttled } from "../core/errors.js";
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
  /** True if the operation was already sent to this node or another one. */
  readonly retry: boolean;
  readonly timeoutMs: number;
  /** Set if the node was chosen as the presumed leader of this partition. */
  readonly leaderOfPartition: PartitionId | undefined;
  /** This client's earlier writes, which an eventually consistent read must reflect. */
  readonly written: readonly Written[];
  /** The number of partitions that the client assumed, or 0 if it does not know (L18). */
  readonly partitionCount: number;
}

export interface ConnectionOptions {
  readonly address: string;
  readonly credentials: ChannelCredentials;
  /** If omitted, calls are not signed. */
  readonly signWith?: CredentialsSource | undefined;
  readonly clock: Clock;
  readonly connectTimeoutMs: number;
  /** Maximum calls in flight. Further calls are queued. */
  readonly callsInFlightMax: number;
  /** Called with the node's topology epoch, which every response frame includes. */
  readonly onEpoch: (epoch: Epoch) => void;
  /** Called when the node reports that another node leads the partition. */
  readonly onLeader: (partition: PartitionId, leader: NodeId) => void;
  readonly onWritten: (written: Written) => void;
}

interface Pending {
  readonly call: ConnectionCall;
  readonly deadlineMs: number;
  readonly resolve: (body: Uint8Array) => void;
  readonly reject: (error: CoveyError) => void;
  cancelTimer: () => void;
}

/** A frame is sent once its calls reach this size. A single call may exceed it. */
const FRAME_BYTES = 1024 * 1024;
/** Approximate encoded size of one entry in a call's `written`. */
const WRITTEN_BYTES = 16;

/** Minimum time that a node is considered unreachable after a failure. */
const COOLDOWN_MS = 500;

export class NodeConnection {
  readonly #options: ConnectionOptions;
  readonly #channel: NodeChannel;
  #stream: Stream | undefined;
  #connecting = false;
  #closed = false;
  #writable = true;
  #flushScheduled = false;
  #cooldownUntilMs = 0;
  #isSuspect = false;
  #probing = false;
  #repliedMs = -Infinity;
  #nextId = 1;
  /** Unsent calls in order, keyed by id. */
  readonly #queue = new Map<number, Pending>();
  /** Calls in flight, keyed by id. */
  readonly #sent = new Map<number, Pending>();

  /** Cancel functions of the open streaming calls. */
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

  /** Number of queued and in-flight calls, or `undefined` while the node is considered unreachable. */
  get load(): number | undefined {
    if (this.#isSuspect || this.#options.clock.monotonicMs() < this.#cooldownUntilMs) return undefined;
    return this.#queue.size + this.#sent.size;
  }

  /** Checks in the background whether a suspect node has recovered, and disconnects if it does not respond. */
  probe(): void {
    const { clock, connectTimeoutMs } = this.#options;
    if (!this.#isSuspect || this.#probing || clock.monotonicMs() < this.#cooldownUntilMs) return;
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

  /** Resolves to the response body. Rejects with CoveyError. */
  call(call: ConnectionCall): Promise<Uint8Array> {
    return new Promise((resolve, reject) => {
      this.#requireOpen();
      const id = this.#nextId++;
      const cancelTimer = this.#options.clock.after(call.timeoutMs, () => this.#onTimeout(id));
      const deadlineMs = this.#options.clock.monotonicMs() + call.timeoutMs;
      this.#queue.set(id, { call, deadlineMs, resolve, reject, cancelTimer });
      this.#scheduleFlush();
    });
  }

  /** Makes a unary call outside the pipeline. Rejects with CoveyError. */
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
   * Makes a server-streaming call. Messages are read on demand, and the call is canceled when the caller stops
   * iterating. Throws CoveyError.
   */
  async *callStream<Request, Response>(
    method: Method<Request, Response>,
    request: Request,
    signal?: AbortSignal,
  ): AsyncGenerator<Response, void> {
    const metadata = await this.#sign(method.path);
    // Check the signal first, because the abort listener below will not fire if it is already aborted.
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
      // Ignore the error event that gRPC emits when the call is canceled.
      call.on("error", () => undefined);
      call.cancel();
      this.#streamCalls.delete(cancel);
      signal?.removeEventListener("abort", cancel);
    }
  }

  /** Fails all pending calls with `reason`, and closes the socket. */
  close(reason: string): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#disconnect(reason);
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

  /** Call options that set `:authority` to the host that was signed. */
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
    const check = (): void => {
      if (this.#closed) return;
      const state = channel.getConnectivityState(true);
      if (state === connectivityState.READY) this.#sign(pipelineMethod.path).then(settle, settle);
      // gRPC would keep reconnecting while the calls wait. Fail them now so that they can try another node.
      else if (state === connectivityState.TRANSIENT_FAILURE) settle(new Error("no connection established"));
      else if (state === connectivityState.SHUTDOWN) settle(new Error("no connection established in time"));
      else channel.watchConnectivityState(state, Infinity, check);
    };
    check();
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

  /** Sends queued calls until the in-flight limit is reached or the stream applies backpressure. */
  #flush(stream: Stream): void {
    let calls: covey.v1.Call.$Properties[] = [];
    let bytes = 0;
    const nowMs = this.#options.clock.monotonicMs();
    for (const [id, pending] of this.#queue) {
      if (!this.#writable || this.#sent.size >= this.#options.callsInFlightMax) break;
      const { operation, body, operationId, retry, timeoutMs, leaderOfPartition, written, partitionCount } =
        pending.call;
      this.#queue.delete(id);
      const leftMs = Math.max(1, pending.deadlineMs - nowMs);
      // Behind a backlog, a late call would time out at the node, waste its time and leave the outcome unknown.
      if (leftMs < timeoutMs / 2 && this.#sent.size > 0) {
        pending.cancelTimer();
        pending.reject(throttled(`calls to ${this.address}`));
        continue;
      }
      this.#sent.set(id, pending);
      const call: covey.v1.Call.$Properties = {
        id,
        operation,
        body,
        timeoutMs: Math.ceil(leftMs),
        partitionCount,
      };
      if (operationId !== undefined) call.operationId = operationId;
      if (retry) call.retry = true;
      if (leaderOfPartition !== undefined) call.leaderOfPartition = leaderOfPartition;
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
      // Ignore replies to calls that have already timed out.
      if (!pending) continue;
      this.#sent.delete(reply.id!);
      pending.cancelTimer();
      const partition = pending.call.leaderOfPartition;
      if (reply.leaderNodeId && partition !== undefined) {
        this.#options.onLeader(partition, reply.leaderNodeId);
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
    // Mark the node as suspect only if it was silent for the whole timeout. One slow call is not enough if other calls
    // got responses.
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
    // A node rejects a bad signature before it reads any calls, so none of them took effect.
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
    this.#cooldownUntilMs = this.#options.clock.monotonicMs() + COOLDOWN_MS;
  }

  /** Fails all calls. Sent calls get `error`, and queued calls get a copy with the outcome `none`. */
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

/** Whether `cause` is a gRPC status indicating that the node did not respond. */
function isTransportFailure(cause: unknown): boolean {
  const code = (cause as ServiceError | undefined)?.code;
  return code === status.UNAVAILABLE || code === status.DEADLINE_EXCEEDED;
}
