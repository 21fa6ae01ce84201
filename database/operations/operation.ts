/** What every operation is, and what it works with. */
import type { Account } from "../../access/identities/account.js";
import type { Need } from "../../access/need.js";
import type { Clock } from "../../core/clock.js";
import type { Partitions } from "../../replication/partitions.js";
import type { TimeSlice } from "../../replication/time-slice.js";
import type { DatabaseConfig } from "../database-config.js";
import type { RequestContext } from "../database.js";
import type { LocalReads } from "../replica/local-reads.js";
import type { TableCatalog } from "../tables/table-catalog.js";
import type { TableMeter } from "../tables/table-meter.js";
import type { TableStatistics } from "../tables/table-statistics.js";
import type { TableDefinition } from "../tables/table-definition.js";
import type { Transactions } from "../transactions/transactions.js";
import type { StructureShape } from "../validation/shape.js";
import type { OperationTraits, RawInput } from "./traits.js";

/** What operations use of the catalog. */
export type Tables = Pick<
  TableCatalog,
  | "generation"
  | "sealsNewTables"
  | "byName"
  | "usable"
  | "described"
  | "names"
  | "statusOf"
  | "refresh"
  | "create"
  | "change"
>;

export interface OperationNeed extends Need {
  /** This node does not know the resource. Another one may have made it a moment ago. */
  readonly isMissing?: boolean;
}

/** The parts that operations share. */
export interface Services {
  readonly partitions: Partitions;
  readonly localReads: LocalReads;
  readonly tables: Tables;
  readonly statistics: TableStatistics;
  /** Starts deleting the rows of a deleted table in the background. */
  readonly sweepTable: (table: TableDefinition) => void;
  readonly transactions: Pick<Transactions, "write" | "items">;
  readonly meter: TableMeter;
  readonly clock: Clock;
  /** For steps that parse or walk whole items, of which one request may have many. */
  readonly slice: TimeSlice;
  /** A random UUID in text. */
  readonly newUuid: () => string;
  /** This node's copy of the users and roles. `tables.refresh` updates it, too. */
  readonly account: () => Account;
  readonly config: DatabaseConfig;
}

/**
 * One DynamoDB operation. Requests are checked in the service's order: types and constraints by `shape`, then by `run`
 * values and expressions, the table, the item. `Request` says in TypeScript what `shape` says as data.
 */
export interface Operation<Request = unknown> extends OperationTraits {
  readonly shape: StructureShape;
  /** The response comes from the catalog, so the catalog is refreshed first (F5). Default false. */
  readonly describesCatalog?: boolean;
  /** Sees the parsed JSON body before its shape is checked. */
  readonly checkFirst?: (input: unknown) => void;
  /** The tables that a request is about, when it has no `TableName` or `RequestItems`. `input` may be invalid. */
  readonly tablesIn?: (input: RawInput) => readonly string[];
  /**
   * Everything that the caller must be allowed before `run` begins (P2). Called only if policies are enforced, once the shape
   * is valid. It may throw CoveyError for an invalid request, but never one that depends on a table.
   */
  needs(request: Request, services: Services): readonly OperationNeed[];
  /** Resolves to the JSON of the answer in UTF-8. Throws CoveyError. */
  run(request: Request, context: RequestContext, services: Services): Promise<Uint8Array>;
}
