/**
 * The database as the edges use it: the name of an operation and its parsed JSON in, the JSON of its answer out.
 */
import type { Authorize } from "../access/need.js";
import type { WriteOptions } from "../replication/partitions.js";

/** What the edge knows of a client's operation besides its input: who repeats it, and until when it is wanted. */
export interface RequestContext extends WriteOptions {
  /** Absent: no policies are enforced. */
  readonly authorize?: Authorize | undefined;
  /** Keeps the transaction tokens of principals apart (A5). Of a fixed length, without spaces. */
  readonly clientScope?: string | undefined;
  /** Set by a batch for its statements: how many of them share the work budget. */
  readonly sharedBy?: number | undefined;
}

export interface Database {
  /** The operations answered, by their DynamoDB names. */
  readonly operations: ReadonlySet<string>;
  /**
   * Runs one operation. `input` is the request as DynamoDB JSON, parsed, not yet validated.
   * Resolves to the answer's body: UTF-8 JSON. Throws CoveyError.
   */
  execute(operation: string, input: unknown, context: RequestContext): Promise<Uint8Array>;
  /** Starts the background jobs. */
  start(): void;
  /** Resolves when nothing of this node's is under way in the background any more. */
  stop(): Promise<void>;
}
