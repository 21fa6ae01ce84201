/**
 * Implements Database.Pipeline, which receives frames of calls and returns frames of replies. Calls run concurrently.
 * All replies that become ready in one event-loop turn are batched into one frame, because the overhead per frame is
 * far higher than the cost per reply.
 *
 * The number of calls in flight on a stream is limited, and further calls are refused immediately. Frame size is
 * limited too. If a client stops reading replies, the server stops reading its calls, so only the replies to calls
 * already in flight are buffered.
 */
import type { ServerDuplexStream } from "@grpc/grpc-js";
import type { Clock } from "../../core/clock.js";
import { CoveyError, throttled } from "../../core/errors.js";
import type { Scheduler, TimeSlice } from "../../core/scheduler.js";
import type { covey } from "../../proto/generated/covey.js";
import { FRAME_CALLS_MAX } from "../../proto/services.js";
import { errorOfAttempt, type RequestAttempt } from "../attempt.js";
import { parseInput } from "../http/input.js";
import { holdResponse } from "../memory/held-response.js";
import type { MemoryAccount } from "../memory/memory-account.js";
import { cpuBudgetExhausted } from "../security/cpu-budget.js";
import { onAuthRevoked, authOf } from "./grpc-gate.js";
import { ownerOf, authRevoked, charged, type AuthContext } from "../security/auth-context.js";
import { CallSession } from "./call-session.js";
import type { ClusterView } from "./cluster-view.js";
import type { CallRunner } from "./call-runner.js";
import { errorMessage, serviceError } from "./status.js";

type Frame = covey.v1.PipelineRequest.$Properties;
type Replies = covey.v1.PipelineResponse.$Properties;
type Call = covey.v1.Call.$Properties;
type Reply = covey.v1.Reply.$Properties;
type Stream = ServerDuplexStream<Frame, Replies>;

export interface PipelineOptions {
  readonly runner: CallRunner;
  readonly cluster: Pick<ClusterView, "nodeId" | "epoch" | "partitionCount" | "foundingCount" | "leaderOf">;
  readonly clock: Clock;
  readonly scheduler: Scheduler;
  /** The memory account that calls and replies are charged to. */
  readonly memory: MemoryAccount;
  /** Maximum number of calls in flight on one stream. Further calls are refused with ThrottlingException. */
  readonly callsInFlightMax: number;
}

/** A frame is sent once its reply bodies reach this size. A single reply may be larger. */
const FRAME_BYTES = 1024 * 1024;
/** The memory that an entry of a call's `written` takes once it is decoded. */
const WRITTEN_BYTES = 100;
/** The memory that a decoded call takes, without its body and strings. */
const CALL_BYTES = 200;

/** Tracks all pipeline streams on a server. */
export class PipelineHandler {
  readonly #options: PipelineOptions;
  readonly #streams = new Set<PipelineStream>();
  #draining = false;

  constructor(options: PipelineOptions) {
    this.#options = options;
  }

  /** Handles a new stream. An arrow function, so that it can be passed to grpc-js. */
  readonly handle = (stream: Stream): void => {
    const slice = this.#options.scheduler.sliceOf(ownerOf(authOf(stream)));
    const pipeline = new PipelineStream(stream, this.#options, slice, () => this.#streams.delete(pipeline));
    this.#streams.add(pipeline);
    if (this.#draining) pipeline.drain();
  };

  /** Makes every stream refuse new calls and end once its calls in flight have finished. */
  drain(): void {
    this.#draining = true;
    for (const stream of this.#streams) stream.drain();
  }
}

class PipelineStream {
  readonly #stream: Stream;
  readonly #options: PipelineOptions;
  readonly #auth: AuthContext | undefined;
  readonly #memory: Pick<MemoryAccount, "messages" | "responses">;
  readonly #slice: TimeSlice;
  readonly #onClosed: () => void;
  /** Some calls of the last frame wait for the time slice. The stream is paused meanwhile. */
  #isWaiting = false;
  #replies: Reply[] = [];
  /** Memory charged for undelivered replies. `#heldForFrame` is the part that is not yet in a frame. */
  #heldBytes = 0;
  #heldForFrame = 0;
  #inFlight = 0;
  #callsSincePause = 0;
  #flushScheduled = false;
  /** The error for new calls, set when the server is stopping or the credentials have expired. */
  #refusal: CoveyError | undefined;
  /** The client has finished sending. */
  #ended = false;
  /** The stream is no longer writable. */
  #closed = false;

  constructor(stream: Stream, options: PipelineOptions, slice: TimeSlice, onClosed: () => void) {
    this.#stream = stream;
    this.#slice = slice;
    this.#auth = authOf(stream);
    const owner = ownerOf(this.#auth);
    this.#memory = {
      messages: options.memory.messages.of(owner),
      responses: options.memory.responses.of(owner),
    };
    // When the credentials expire, drain the stream instead of aborting it. If a write lost its reply, the client would
    // retry it in a new session, possibly as a different principal (A5).
    onAuthRevoked(stream, () => this.drain(authRevoked()));
    this.#options = options;
    this.#onClosed = onClosed;
    stream.on("data", (frame: Frame) => this.#onFrame(frame));
    stream.on("drain", () => this.#resume());
    // A paused stream would still read 16 frames ahead, and they would not be charged to memory (W10).
    const read = stream._read.bind(stream);
    stream._read = (size) =>
      stream.isPaused() ? void stream.once("resume", () => stream._read(size)) : read(size);
    stream.on("end", () => {
      this.#ended = true;
      this.#closeWhenDone();
    });
    // "cancelled" means that the client disconnected. "error" means an unreadable frame, to which grpc-js has already
    // responded.
    stream.on("cancelled", () => this.#close());
    stream.on("error", () => this.#close());
  }

  drain(refusal = new CoveyError("ServiceUnavailable", "the node is stopping")): void {
    this.#refusal = refusal;
    this.#closeWhenDone();
  }

  #onFrame(frame: Frame): void {
    if (this.#auth?.renew() === false) this.#refusal ??= authRevoked();
    const calls = frame.calls ?? [];
    if (calls.length > FRAME_CALLS_MAX) {
      const message = `a frame has more than ${FRAME_CALLS_MAX} calls`;
      return this.#abort(new CoveyError("ValidationException", message, { outcome: "unknown" }));
    }
    const rest = this.#startSlice(calls);
    if (rest.length > 0) void this.#startLater(rest, decodedBytesOf(calls));
    this.#callsSincePause += Math.max(1, calls.length);
    if (this.#callsSincePause >= FRAME_CALLS_MAX) this.#pauseForOthers();
    // Pause only here, between two reads. At any other time, the next frame has already been asked for.
    else if (this.#isWaiting || this.#stream.writableNeedDrain) this.#stream.pause();
  }

  /** Starts calls until the time slice is used up, and returns the rest (W12). */
  #startSlice(calls: readonly Call[], arrivedMs?: number): readonly Call[] {
    for (const [i, call] of calls.entries()) {
      if (!this.#slice.canBegin) return calls.slice(i);
      if (!this.#slice.begin(() => this.#inBudget(() => this.#onCall(call, arrivedMs)))) break;
    }
    return [];
  }

  /** Starts the calls in later turns. `frameBytes` is the memory that their frame holds until then (W10). */
  async #startLater(calls: readonly Call[], frameBytes: number): Promise<void> {
    const { messages } = this.#memory;
    if (!messages.fits(frameBytes)) {
      const error = throttled("memory for calls");
      this.#inBudget(() => calls.forEach((call) => this.#fail(call, error)));
      return;
    }
    const arrivedMs = this.#options.runner.arrivedMs();
    this.#isWaiting = true;
    messages.add(frameBytes);
    for (let rest = calls; rest.length > 0;) {
      await new Promise<void>((resolve) => this.#slice.whenCanBegin(resolve));
      rest = this.#closed ? [] : this.#startSlice(rest, arrivedMs);
    }
    messages.release(frameBytes);
    this.#isWaiting = false;
    this.#resume();
    this.#closeWhenDone();
  }

  /** Runs `work` and charges it to the CPU budget. If that is used up, ends the stream and returns false (W9). */
  #inBudget(work: () => void): boolean {
    const isAdmitted = this.#auth?.cpuBudget?.admitParsing() !== false;
    if (isAdmitted) charged(this.#auth, work);
    else this.#abort(cpuBudgetExhausted("unknown"));
    return isAdmitted;
  }

  #resume(): void {
    if (!this.#closed && !this.#isWaiting && !this.#stream.writableNeedDrain) this.#stream.resume();
  }

  /** Fails the whole stream. Calls in flight lose their replies. */
  #abort(error: CoveyError): void {
    this.#stream.emit("error", serviceError(error));
    this.#stream.pause();
  }

  /**
   * Pauses the stream until the end of the turn so that other clients get served. A single socket read can deliver a
   * million calls (W8).
   */
  #pauseForOthers(): void {
    this.#callsSincePause = 0;
    this.#stream.pause();
    this.#options.clock.atTurnEnd(() => this.#resume());
  }

  #onCall(call: Call, arrivedMs: number | undefined): void {
    if (this.#refusal !== undefined) {
      this.#fail(call, this.#refusal);
      return;
    }
    if (this.#inFlight >= this.#options.callsInFlightMax) {
      this.#fail(call, throttled("calls on this stream"));
      return;
    }
    const { messages, responses } = this.#memory;
    const callBytes = call.body?.length ?? 0;
    if (!messages.fits(heldBytesOf(call))) {
      this.#fail(call, throttled("memory for calls"));
      return;
    }
    messages.add(heldBytesOf(call));
    // The body is a view of its frame, which may be far larger than the calls that are charged for it (W10).
    if (call.body && callBytes < call.body.buffer.byteLength / 2) call.body = Buffer.from(call.body);
    this.#inFlight++;
    const session = new CallSession(call.written ?? [], call.partitionCount ?? undefined);
    // Spreading this into the request would take 5 µs.
    const { operation, operationId, retry } = attemptOf(call);
    this.#options.runner
      .run({
        operation,
        operationId,
        retry,
        input: () => parseInput(call.body as Buffer),
        output: (body, input) => {
          this.#hold(holdResponse(responses, body.length, call.operation!, input));
          return body;
        },
        requestBytes: callBytes,
        isClientGone: this.#isClosed,
        session,
        auth: this.#auth,
        timeoutMs: call.timeoutMs ?? 0,
        arrivedMs,
      })
      .then(
        (body) => {
          const { written } = session;
          this.#finish(
            written === undefined ? { id: call.id!, body } : { id: call.id!, body, written },
            call,
          );
        },
        (thrown: CoveyError) => {
          const error = this.#slice.begin(() => errorMessage(thrown));
          // Charge the error details to memory too, because a failed condition check can return items.
          this.#hold(holdResponse(responses, thrown.message.length + (error.details?.length ?? 0)));
          this.#finish({ id: call.id!, error }, call);
        },
      );
  }

  readonly #isClosed = (): boolean => this.#closed;

  /** Refuses a call that has not started. */
  #fail(call: Call, error: CoveyError): void {
    this.#reply({ id: call.id!, error: errorMessage(errorOfAttempt(attemptOf(call), error)) });
  }

  #finish(reply: Reply, call: Call): void {
    this.#inFlight--;
    this.#memory.messages.release(heldBytesOf(call));
    const partition = call.leaderOfPartition;
    const { cluster } = this.#options;
    // With another count, the client may mean another partition (L18).
    if (
      typeof partition === "number" &&
      (call.partitionCount ?? cluster.foundingCount) === cluster.partitionCount
    ) {
      const leader = cluster.leaderOf(partition);
      if (leader !== undefined && leader !== cluster.nodeId) reply.leaderNodeId = leader;
    }
    this.#reply(reply);
  }

  #reply(reply: Reply): void {
    if (this.#closed) return this.#release(this.#heldBytes);
    this.#replies.push(reply);
    if (this.#flushScheduled) return;
    this.#flushScheduled = true;
    this.#options.clock.atTurnEnd(() => this.#flush());
  }

  #flush(): void {
    this.#flushScheduled = false;
    const replies = this.#replies;
    this.#replies = [];
    let first = 0;
    let bytes = 0;
    for (let i = 0; i < replies.length; i++) {
      bytes += replies[i]!.body?.length ?? 0;
      if (bytes < FRAME_BYTES && i < replies.length - 1) continue;
      this.#write(first === 0 && i === replies.length - 1 ? replies : replies.slice(first, i + 1));
      first = i + 1;
      bytes = 0;
    }
    this.#closeWhenDone();
  }

  #write(replies: Reply[]): void {
    if (this.#closed) return;
    const heldBytes = this.#heldForFrame;
    this.#heldForFrame = 0;
    const frame = { replies, topologyEpoch: this.#options.cluster.epoch };
    if (heldBytes === 0) this.#stream.write(frame);
    else this.#stream.write(frame, () => !this.#closed && this.#release(heldBytes));
  }

  #hold(bytes: number): void {
    this.#heldBytes += bytes;
    this.#heldForFrame += bytes;
  }

  #release(bytes: number): void {
    this.#heldBytes -= bytes;
    this.#memory.responses.release(bytes);
  }

  #closeWhenDone(): void {
    if (this.#refusal === undefined && !this.#ended) return;
    if (this.#closed || this.#inFlight > 0 || this.#isWaiting || this.#flushScheduled) return;
    this.#stream.end();
    this.#close();
  }

  #close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#replies = [];
    this.#release(this.#heldBytes);
    this.#onClosed();
  }
}

/** Returns the memory that a frame's calls hold. Their bodies are views of the whole frame. */
function decodedBytesOf(calls: readonly Call[]): number {
  let bytes = calls.find(({ body }) => body?.buffer?.byteLength)?.body!.buffer.byteLength ?? 0;
  for (const call of calls)
    bytes += CALL_BYTES + call.operation!.length + (call.operationId?.length ?? 0) + writtenBytesOf(call);
  return bytes;
}

function heldBytesOf(call: Call): number {
  return (call.body?.length ?? 0) + writtenBytesOf(call);
}

function writtenBytesOf({ written }: Call): number {
  return WRITTEN_BYTES * (written?.length ?? 0);
}

function attemptOf(call: Call): RequestAttempt & { readonly operation: string } {
  return {
    operation: call.operation!,
    operationId: call.operationId || undefined,
    retry: call.retry ?? false,
  };
}
