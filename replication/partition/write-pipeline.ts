/**
 * The leader's write path. It loads the rows that a command reads, evaluates commands one at a time against the
 * applied state plus the entries in flight (R6), proposes an entry, and replies when it is committed. Commands on a hot
 * key are pipelined: each sees the effects of the previous one without waiting for its commit.
 */
import { crc32 } from "node:zlib";
import { bytesToMapKey } from "../../core/bytes.js";
import type { Clock } from "../../core/clock.js";
import { CoveyError, throttled, unknownOutcome, groupName } from "../../core/errors.js";
import type { LogIndex, PartitionId } from "../../core/ids.js";
import { RecordKind } from "../../core/record-kind.js";
import type { ContinueTrace } from "../../core/request-trace.js";
import type { TimeSlice } from "../../core/scheduler.js";
import { MISS } from "../../storage/cache/row-cache.js";
import { FailedAssertion } from "../consensus/assertion.js";
import { decodeEntry, encodeWriteEntry } from "../consensus/entry.js";
import type { Evaluation, PartitionMachine, WriteCommand } from "../machine.js";
import { OversizedError, PAYLOAD_BYTES_MAX } from "../message-limits.js";
import type { LogEntry } from "../messages.js";
import { OperationTable, type FoundOperation } from "../log/operation-table.js";
import { lockKey, type Locks } from "../log/locks.js";
import type { LogWriter } from "./log-writer.js";
import { Overlay } from "./overlay.js";
import { Pending, takeWhere } from "./pending.js";
import { recoveryEpochOf } from "./positions.js";
import { EntryTraces } from "./entry-traces.js";
import type { KnownOperation } from "../log/recent-operations.js";
import { withoutVersion } from "../log/records.js";
import {
  type AttemptResult,
  type PendingRequest,
  type ReplicaWork,
  type Request,
  type Settle,
  isMoved,
} from "./request.js";
import type { Replica } from "../consensus/replica.js";
import { decodeRange, RANGE_KEY, rangeOf, type PartitionRange } from "../log/range-record.js";
import type { ReplicationSettings } from "../settings.js";
import type { StrongReads } from "./strong-reads.js";

const LOST = "the leader lost its ballot";
const FORGOTTEN = "it may be a retry of an operation that the partition no longer remembers";
const REFUSED_FOR_NOW = "an earlier attempt may still arrive, and the partition refuses the write for now";

const RANGE_NAME = bytesToMapKey(RANGE_KEY);
const NO_RESULT = new Uint8Array(0);
const noLock = (): undefined => undefined;

/** A decoded write that is queued for evaluation. */
interface Admitted {
  readonly write: PendingRequest;
  readonly command: WriteCommand;
  /** The command's keys, converted for lookup in the overlay. */
  readonly mapKeys: readonly string[];
  /** Stored values, in key order. Ignored where the overlay has a newer value. */
  readonly loaded: (Uint8Array | undefined)[];
  loading: boolean;
  /** The overlay must keep all effects above this index until the command is evaluated. */
  readonly stamp: LogIndex;
}

function hashOf({ write, command }: Admitted): number {
  return command.hash ?? crc32(write.request.command);
}

/** The writes that stay in the queue during one pass over it. */
class Passed {
  readonly #principals = new Set<string>();
  readonly #items = new Set<string>();

  /** A write that waits only for another principal's write to its item does not hold up its own principal's others. */
  add(admitted: Admitted): void {
    const { write, mapKeys } = admitted;
    if (!this.#hasItemOf(admitted)) this.#principals.add(write.request.slice.principal);
    for (const key of mapKeys) if (key.charCodeAt(0) === RecordKind.item) this.#items.add(key);
  }

  holdsUp(admitted: Admitted): boolean {
    return this.#principals.has(admitted.write.request.slice.principal) || this.#hasItemOf(admitted);
  }

  #hasItemOf({ mapKeys }: Admitted): boolean {
    return mapKeys.some((key) => this.#items.has(key));
  }
}

/** A write that returns `result` once its entry is committed. */
interface Proposed {
  readonly write: PendingRequest;
  readonly result: Uint8Array;
}

export interface WritePipelineOptions {
  readonly partition: PartitionId;
  readonly consensus: Replica;
  readonly clock: Pick<Clock, "monotonicMs" | "wallMs">;
  readonly machine: PartitionMachine;
  readonly operations: OperationTable;
  /** Counts the entries of all the node's partitions. */
  readonly writes: { proposed: number };
  readonly settings: Pick<ReplicationSettings, "queueCountMax" | "queueBytesMax">;
  readonly writer: Pick<LogWriter, "unsyncedBytes">;
  /** Reads the current stored values, including their versions. */
  readonly load: (keys: readonly Uint8Array[]) => Promise<(Uint8Array | undefined)[]>;
  /** Like `load`, for one key from the row cache. */
  readonly cached: (key: Uint8Array) => Uint8Array | undefined | typeof MISS;
  /** Loads an operation from disk when the table knows only its index. */
  readonly loadOperation: (index: LogIndex, operationId: string) => Promise<KnownOperation | undefined>;
  readonly agreedMs: () => number | undefined;
  /** The locks in the applied state. */
  readonly locks: Locks;
  /** The range in the applied state. */
  readonly range: () => PartitionRange;
  /** Confirms negative results (R7). */
  readonly reads: Pick<StrongReads, "addResult">;
  readonly continueTrace?: ContinueTrace | undefined;
  /** Schedules an evaluation at the end of this turn. */
  readonly wake: () => void;
  /** Called when a read from the store fails. */
  readonly fail: (error: unknown) => void;
  readonly stopNode: (error: unknown) => void;
  /** Called when the state machine throws on a command or produces an oversized entry or result. */
  readonly onBug: (error: unknown) => void;
}

export class WritePipeline {
  readonly traces: EntryTraces;
  readonly work: ReplicaWork = { requests: 0, stepMs: 0 };
  readonly #options: WritePipelineOptions;
  readonly #overlay = new Overlay();
  /** Writes waiting for this replica to become leader. */
  readonly #waiting: PendingRequest[] = [];
  /** In arrival order. */
  readonly #admitted: Admitted[] = [];
  /** The principals for whose time an evaluation waits. */
  readonly #awaited = new Set<string>();
  /** The number of unsettled writes of each principal that has any. */
  readonly #counts = new Map<string, number>();
  /** Writes that refer to something this node does not know yet. They are retried on every tick. */
  readonly #early: PendingRequest[] = [];
  /** Proposed but uncommitted writes, keyed by log index. */
  readonly #proposed = new Pending<Proposed>();
  /** Retries of proposed but uncommitted writes. */
  readonly #repeated = new Map<LogIndex, PendingRequest[]>();
  #visibleIndex: LogIndex;
  #count = 0;
  #bytes = 0;
  #generation = 0;

  constructor(options: WritePipelineOptions, visibleIndex: LogIndex) {
    this.#options = options;
    this.traces = new EntryTraces(options.partition, options.continueTrace);
    this.#visibleIndex = visibleIndex;
  }

  /** Number of unsettled writes. */
  get count(): number {
    return this.#count;
  }

  get waitingCount(): number {
    return this.#waiting.length;
  }

  /** Whether commands may be evaluated: the ballot is open, and all adopted entries are visible in the store. */
  get #ready(): boolean {
    const { consensus } = this.#options;
    return consensus.isOpen && this.#visibleIndex >= consensus.openIndex!;
  }

  submit(request: Request, settle: Settle): void {
    const { queueCountMax, queueBytesMax } = this.#options.settings;
    // A write can commit on the followers' acks alone, but it uses memory here until we have synced it too.
    const bytes = Math.max(this.#bytes, this.#options.writer.unsyncedBytes);
    const { principal } = request.slice;
    const own = this.#counts.get(principal) ?? 0;
    // There is as much room again for principals that hold little of it, so that no one can lock the others out.
    const times = own < this.#count / 4 ? 2 : 1;
    if (this.#count >= times * queueCountMax || bytes >= times * queueBytesMax)
      return settle({ kind: "refused", error: throttled(`writes to ${groupName(this.#options.partition)}`) });
    this.#count++;
    this.work.requests++;
    this.#counts.set(principal, own + 1);
    this.#bytes += request.command.length;
    const write: PendingRequest = {
      request,
      settle: (result) => {
        this.#count--;
        const left = this.#counts.get(principal)! - 1;
        if (left > 0) this.#counts.set(principal, left);
        else this.#counts.delete(principal);
        this.#bytes -= request.command.length;
        settle(result);
      },
    };
    if (this.#ready && this.#waiting.length === 0) this.#admit(write);
    else this.#waiting.push(write);
  }

  /**
   * Evaluates the writes that are ready, as far as their principals have time. Writes to one item keep their order
   * (S23). Call at the end of a turn, before taking the replica's output. `only` limits it to one principal's writes.
   */
  evaluate(only?: string): void {
    if (this.#ready && this.#waiting.length > 0)
      for (const write of this.#waiting.splice(0)) this.#admit(write);
    const queue = this.#admitted;
    if (queue.length === 0) return;
    const nowMs = this.#options.clock.monotonicMs();
    const wallMs = this.#options.clock.wallMs();
    let passed: Passed | undefined;
    let kept = 0;
    // Settling a write may add another one, which this loop then reaches.
    for (const admitted of queue) {
      if (this.#mayEvaluate(admitted, passed, nowMs, only)) {
        const { slice } = admitted.write.request;
        const beforeMs = slice.usedMs;
        const isEvaluated = slice.begin(() => this.#evaluateOne(admitted, nowMs, wallMs));
        this.work.stepMs += slice.usedMs - beforeMs;
        if (isEvaluated) continue;
      }
      (passed ??= new Passed()).add(admitted);
      queue[kept++] = admitted;
    }
    queue.length = kept;
  }

  #mayEvaluate(admitted: Admitted, passed: Passed | undefined, nowMs: number, only?: string): boolean {
    if (admitted.loading) return false;
    const { slice, deadlineMs } = admitted.write.request;
    // It is only settled, which must not wait.
    if (deadlineMs <= nowMs) return true;
    if (passed?.holdsUp(admitted) === true) return false;
    if (slice.canBegin && (only === undefined || only === slice.principal)) return true;
    this.#evaluateLater(slice);
    return false;
  }

  /** Evaluates at the moment when the principal has time again. By the end of that turn, its other work may have used it up. */
  #evaluateLater(slice: TimeSlice): void {
    if (this.#awaited.has(slice.principal)) return;
    this.#awaited.add(slice.principal);
    slice.whenCanBegin(() => {
      this.#awaited.delete(slice.principal);
      if (this.#admitted.length === 0) return;
      try {
        this.evaluate(slice.principal);
        this.#options.wake();
      } catch (error) {
        this.#options.stopNode(error);
      }
    });
  }

  /** Settles the write and any retries that are waiting for this entry. */
  committed(entry: LogEntry): void {
    this.traces.committed(entry.index);
    const proposed = this.#proposed.take(entry.index);
    proposed?.write.settle({ kind: "done", result: proposed.result, index: entry.index });
    if (this.#repeated.size === 0) return;
    const repeated = this.#repeated.get(entry.index);
    if (repeated === undefined) return;
    this.#repeated.delete(entry.index);
    const decoded = decodeEntry(entry.bytes);
    if (decoded.kind !== "write")
      throw new FailedAssertion("R11", `entry ${entry.index} should hold a write`, this.#options.partition);
    for (const again of repeated) again.settle({ kind: "done", result: decoded.result, index: entry.index });
  }

  /** Called when everything up to `index` is readable from the store. */
  visible(index: LogIndex): void {
    this.#visibleIndex = index;
    let keepAbove = index;
    for (const { stamp } of this.#admitted) keepAbove = Math.min(keepAbove, stamp);
    this.#overlay.prune(keepAbove);
  }

  /**
   * Handles the loss of the ballot. Proposed writes have an unknown outcome, and the rest were never sent, so they are
   * redirected (R6, R10).
   */
  lost(): void {
    this.#generation++;
    this.traces.lost();
    const proposed = this.#proposed
      .takeAll()
      .map(({ write }) => write)
      .concat(...this.#repeated.values());
    this.#repeated.clear();
    this.#overlay.clear();
    const admitted = this.#admitted.splice(0).map(({ write }) => write);
    const unsent = [...admitted, ...this.#early.splice(0)];
    for (const write of proposed) write.settle({ kind: "unknown", why: LOST });
    for (const { settle } of unsent) settle({ kind: "elsewhere", hint: undefined });
    this.sendElsewhere();
  }

  /** Redirects the writes that are waiting for this replica to become the leader. */
  sendElsewhere(hint?: string): void {
    for (const { settle } of this.#waiting.splice(0)) settle({ kind: "elsewhere", hint });
  }

  /** Settles the writes that are past their deadline, and retries those whose evaluation returned `tooEarly`. */
  expire(nowMs: number): void {
    const expired = ({ request }: PendingRequest): boolean => request.deadlineMs <= nowMs;
    for (const write of this.#early.splice(0)) this.#admit(write);
    // These writes were never proposed, so redirect them. The coordinator enforces the deadline and reports that the
    // replicas are unreachable.
    for (const { settle } of takeWhere(this.#waiting, expired))
      settle({ kind: "elsewhere", hint: undefined });
    const uncommitted = this.#proposed.takeAll(({ write }) => expired(write)).map(({ write }) => write);
    for (const repeated of this.#repeated.values()) uncommitted.push(...takeWhere(repeated, expired));
    for (const { settle } of uncommitted) settle({ kind: "unknown", why: "no majority replied in time" });
  }

  #admit(write: PendingRequest): void {
    let command: WriteCommand;
    try {
      command = write.request.slice.begin(() => this.#options.machine.decodeWrite(write.request.command));
    } catch (error) {
      this.#failWrite(write, error);
      return;
    }
    const mapKeys = command.keys.map(bytesToMapKey);
    let stamp = this.#visibleIndex;
    const loaded = new Array<Uint8Array | undefined>(mapKeys.length).fill(undefined);
    const missing: number[] = [];
    for (let position = 0; position < mapKeys.length; position++) {
      const mapKey = mapKeys[position]!;
      const pending = this.#overlay.get(mapKey);
      if (pending !== undefined) {
        stamp = Math.min(stamp, pending.index - 1);
        continue;
      }
      const stored = this.#options.cached(command.keys[position]!);
      if (stored === MISS) missing.push(position);
      else loaded[position] = stored && withoutVersion(stored);
    }
    const admitted: Admitted = { write, command, mapKeys, loaded, loading: missing.length > 0, stamp };
    this.#admitted.push(admitted);
    if (admitted.loading) this.#load(admitted, missing);
    else this.#options.wake();
  }

  #load(admitted: Admitted, missing: readonly number[]): void {
    const generation = this.#generation;
    this.#options.load(missing.map((position) => admitted.command.keys[position]!)).then((values) => {
      if (generation !== this.#generation) return;
      for (const [i, position] of missing.entries()) {
        const stored = values[i];
        admitted.loaded[position] = stored === undefined ? undefined : withoutVersion(stored);
      }
      admitted.loading = false;
      this.#options.wake();
    }, this.#options.fail);
  }

  /** Returns false if the write cannot be evaluated yet and must stay in the queue. */
  #evaluateOne(admitted: Admitted, nowMs: number, wallMs: number): boolean {
    const { consensus, operations, reads } = this.#options;
    const { write, command, mapKeys } = admitted;
    if (!consensus.isOpen)
      return consensus.isLeading ? false : this.#settle(write, { kind: "elsewhere", hint: undefined });
    const { operationId, retry, beganMs, deadlineMs } = write.request;
    if (operationId !== "") {
      const before = operations.find(operationId);
      if (before !== undefined) return this.#replayResult(write, hashOf(admitted), before);
      if (operations.mayHaveForgotten(beganMs)) return this.#settle(write, this.#unknownOutcome(FORGOTTEN));
    }
    // Skip a request that has timed out, because no one is waiting for the result.
    if (deadlineMs <= nowMs) return this.#settle(write, { kind: "elsewhere", hint: undefined });
    const newRange = this.#overlay.get(RANGE_NAME);
    const applied = this.#options.range();
    const range = newRange === undefined ? applied : rangeOf(applied, decodeRange(newRange.value));
    let dependsOn = newRange?.index ?? 0;
    const { depth } = write.request;
    if (depth !== undefined && isMoved(depth, range, consensus.configuration))
      return this.#refuseMoved(write, dependsOn);
    if (depth !== undefined && depth > range.depth) return this.#retryLater(write);
    const values = mapKeys.map((mapKey, position) => {
      const pending = this.#overlay.get(mapKey);
      if (pending === undefined) return admitted.loaded[position];
      dependsOn = Math.max(dependsOn, pending.index);
      return pending.value;
    });
    const index = consensus.lastIndex + 1;
    const position = { recoveryEpoch: recoveryEpochOf(consensus.configuration), index };
    const { agreedMs, locks } = this.#options;
    const isFree = locks.size === 0 && !this.#overlay.hasLocks;
    const lockOf = (itemKey: Uint8Array): Uint8Array | undefined => {
      const pending = this.#overlay.get(bytesToMapKey(lockKey(itemKey)));
      if (pending === undefined) return locks.of(itemKey);
      dependsOn = Math.max(dependsOn, pending.index);
      return pending.value;
    };
    let evaluation: Evaluation;
    try {
      evaluation = command.evaluate({ values, position, range, agreedMs, lockOf: isFree ? noLock : lockOf });
    } catch (error) {
      return this.#failWrite(write, error);
    }
    if (evaluation.kind === "tooEarly") return this.#retryLater(write);
    const { result } = evaluation;
    if (result.length > PAYLOAD_BYTES_MAX) return this.#refuseOversized(write, "result", result);
    const mayComeAgain = retry && operationId !== "";
    // Report an unknown outcome when a retry is refused for a transient reason. Logging the refusal would make it
    // permanent, and returning it unlogged would be wrong if an earlier attempt later arrived and executed.
    if (evaluation.kind === "result" && evaluation.isTransient === true && mayComeAgain)
      return this.#settle(write, this.#unknownOutcome(REFUSED_FOR_NOW));
    if (evaluation.kind === "result" && (!mayComeAgain || evaluation.isPermanent === true)) {
      if (reads.addResult(write, result, dependsOn)) return true;
      return this.#settle(write, { kind: "elsewhere", hint: undefined });
    }
    const effects = evaluation.kind === "write" ? evaluation.effects : [];
    const commandHash = operationId === "" ? 0 : hashOf(admitted);
    const entry = encodeWriteEntry({
      kind: "write",
      timeMs: wallMs,
      operationId,
      commandHash,
      result,
      effects,
    });
    // Refuse an entry that is too large to send. It could never reach a follower and would block every later entry.
    if (entry.length > PAYLOAD_BYTES_MAX) return this.#refuseOversized(write, "log entry", entry);
    if (consensus.propose(entry) !== index)
      throw new FailedAssertion("R6", `a write was not logged at index ${index}`, this.#options.partition);
    this.#options.writes.proposed++;
    this.#overlay.add(index, effects);
    if (operationId !== "") operations.add({ operationId, index, commandHash, result });
    if (write.request.trace !== undefined) this.traces.proposed(index, write.request.trace);
    this.#proposed.add(index, { write, result });
    return true;
  }

  #retryLater(write: PendingRequest): true {
    this.#early.push(write);
    return true;
  }

  /** Replies like a negative result, once the cutover is committed and the ballot confirmed (L9, R7). */
  #refuseMoved({ request, settle }: PendingRequest, cutoverIndex: LogIndex): true {
    const moved: Settle = (result) => settle(result.kind === "done" ? { kind: "moved" } : result);
    if (!this.#options.reads.addResult({ request, settle: moved }, NO_RESULT, cutoverIndex))
      settle({ kind: "elsewhere", hint: undefined });
    return true;
  }

  /** Handles a retry of an operation that is already in the log (R11). */
  #replayResult(write: PendingRequest, hash: number, { index, known }: FoundOperation): boolean {
    if (known !== undefined) {
      this.#replyFrom(write, hash, known);
      return true;
    }
    const { loadOperation, fail } = this.#options;
    const generation = this.#generation;
    loadOperation(index, write.request.operationId).then((found) => {
      // If the ballot was lost meanwhile, that index may now hold a different entry.
      if (generation !== this.#generation) write.settle({ kind: "unknown", why: LOST });
      else if (found === undefined)
        write.settle({ kind: "unknown", why: "the result of its first attempt cannot be read" });
      else this.#replyFrom(write, hash, found);
    }, fail);
    return true;
  }

  #replyFrom(write: PendingRequest, hash: number, { index, commandHash, result }: KnownOperation): void {
    if (commandHash !== hash) {
      const error = new CoveyError(
        "IdempotentParameterMismatchException",
        "the operation id was already used for a different request",
      );
      return write.settle({ kind: "refused", error });
    }
    if (index <= this.#options.consensus.commitIndex) return write.settle({ kind: "done", result, index });
    const repeated = this.#repeated.get(index);
    if (repeated === undefined) this.#repeated.set(index, [write]);
    else repeated.push(write);
  }

  /**
   * Fails only this write after the state machine throws. Decoding and evaluating have no side effects, so the
   * partition can continue. If the node stopped instead, retries would crash each new leader in turn. The outcome is
   * reported as unknown, because the failure is not logged and another attempt may still take effect (R11).
   */
  #failWrite(write: PendingRequest, error: unknown): true {
    this.#options.onBug(error);
    return this.#settle(write, this.#unknownOutcome("an internal error occurred on the leader"));
  }

  /**
   * Rejects an oversized write. The rejection is not logged, so the outcome of an earlier attempt stays unknown (R11).
   */
  #refuseOversized(write: PendingRequest, what: string, payload: Uint8Array): true {
    const error = new OversizedError("InternalServerError", `the ${what} of the write`, payload.length);
    this.#options.onBug(error);
    return this.#settle(
      write,
      write.request.retry ? this.#unknownOutcome(error.message) : { kind: "refused", error },
    );
  }

  /** Reports an unknown outcome to the client immediately, since retrying here would only delay the response. */
  #unknownOutcome(why: string): AttemptResult {
    return { kind: "refused", error: unknownOutcome(this.#options.partition, why) };
  }

  #settle(write: PendingRequest, result: AttemptResult): true {
    write.settle(result);
    return true;
  }
}
