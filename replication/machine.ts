/**
 * What replication asks of the layer above: the meaning of a command. `database` implements it; replication moves
 * opaque bytes and never looks into them.
 *
 * A command is evaluated once, at the proposer, on the state it would be applied to; what is logged and replicated is
 * its effect (keys and values) together with its result, so replicas apply bytes and never evaluate (R6, R11, R24).
 */
import type { LogIndex } from "../core/ids.js";
import type { Position } from "../core/position.js";
import type { Range, Row } from "../storage/store.js";

export type { Range, Row };

/** Keys are those of the partition's column family, first byte the record kind. Values carry no version: replication adds the log index. */
export interface Effect {
  readonly key: Uint8Array;
  /** Absent: delete the key. */
  readonly value?: Uint8Array | undefined;
  /** Only without a value: delete every key from `key` (included) to `end` (excluded). */
  readonly end?: Uint8Array | undefined;
}

export type Evaluation =
  /** Log the effects; answer `result` once they are committed. */
  | { readonly kind: "write"; readonly effects: readonly Effect[]; readonly result: Uint8Array }
  /**
   * Nothing to log (condition failed, no change): a negative answer, which counts as a strong read (R7). `isFleeting`: for a
   * reason that passes. It is never logged, and never the answer to a retry, whose outcome stays unknown (R11).
   * `isPermanent`: every later copy of the command is refused too, so even a retry's refusal needs no entry.
   */
  | {
      readonly kind: "answer";
      readonly result: Uint8Array;
      readonly isFleeting?: boolean;
      readonly isPermanent?: boolean;
    }
  /**
   * This node has not yet learned of something that the command is about, such as a new table. Missing knowledge is no
   * result: the command is decoded and evaluated again a little later.
   */
  | { readonly kind: "tooEarly" };

export interface WriteContext {
  /** The current value of each of the command's keys, in order, as if everything before this command were applied. */
  readonly values: readonly (Uint8Array | undefined)[];
  /** Where the write will be in the partition's history if it is logged. */
  readonly position: Position;
  /**
   * The latest time that the clocks of a majority of the partition's voters have reached, in milliseconds since the epoch
   * (X16): for decisions that one wrong clock must not make. Undefined while this node does not know a majority's clocks.
   */
  agreedMs(): number | undefined;
  /** What the lock row of an item says, by the item's key, as if everything before this command were applied. */
  lockOf(itemKey: Uint8Array): Uint8Array | undefined;
}

/** A decoded write. `evaluate` is synchronous and deterministic in its context; it must not throw for bad input. */
export interface WriteCommand {
  readonly keys: readonly Uint8Array[];
  evaluate(context: WriteContext): Evaluation;
}

export interface VersionedValue {
  /** The index of the entry that wrote it. */
  readonly version: LogIndex;
  readonly value: Uint8Array;
}

/** A read-only view of one partition's applied state on this replica. Values come without their version, unless asked for. */
export interface PartitionView {
  get(key: Uint8Array): Promise<Uint8Array | undefined>;
  getMany(keys: readonly Uint8Array[]): Promise<(Uint8Array | undefined)[]>;
  getVersions(keys: readonly Uint8Array[]): Promise<(VersionedValue | undefined)[]>;
  /** What the lock row of an item says, by the item's key. To be asked before the item is read (T14). */
  lockOf(itemKey: Uint8Array): Uint8Array | undefined;
  /** Rows of [gte, lt) in order, at most `limit`; fewer than `limit` means the end of the range. */
  scan(range: Range): Promise<Row[]>;
}

/** The part of a `PartitionView` that is in memory. Reads return undefined if anything is missing. */
export interface CachedView {
  getMany(keys: readonly Uint8Array[]): (Uint8Array | undefined)[] | undefined;
  scan(range: Range): Row[] | undefined;
  /** While `read` runs, rows are not copied: it must not change, keep or return their bytes. */
  lend<T>(read: () => T): T;
}

/** Answers one read, as `PartitionMachine.read` would. */
export type ViewRead = (view: PartitionView) => Promise<Uint8Array>;

export interface PartitionMachine {
  /** Decodes a command made by this layer on any node. Throws only on bytes that no such layer makes: a bug. */
  decodeWrite(command: Uint8Array): WriteCommand;
  /**
   * Answers a read on a view that is as fresh as its caller asked for. A CoveyError that it throws goes to the caller, unless it
   * `isPassing`: then the read is tried again, here or at another replica.
   */
  read(request: Uint8Array, view: PartitionView): Promise<Uint8Array>;
}
