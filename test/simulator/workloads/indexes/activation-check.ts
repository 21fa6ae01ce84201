/** Checks that a newly active index has rows for all items that existed before it was created (X10). */
import { decodeKeyValue } from "../../../../core/items/key-encoding.js";
import { RecordKind } from "../../../../core/record-kind.js";
import { encodeReadRequest } from "../../../../database/commands/read-request.js";
import { decodeKeys } from "../../../../database/commands/read-result.js";
import { addressOfGlobalIndexKey, rangeOfDerived } from "../../../../database/records/derived-key.js";
import { plainPartitionKey } from "../../../../database/tables/partition-key.js";
import {
  derivedDataOf,
  FIRST_DERIVED_ID,
  type GlobalIndex,
} from "../../../../database/tables/derived-data.js";
import type { TableDefinition } from "../../../../database/tables/table-definition.js";
import { InvariantViolation } from "../../../checkers/violation.js";
import type { SimulatedNode } from "../../node.js";
import type { Run } from "../../workload.js";
import { QUIET_KEYS, SIMULATED_TABLE } from "./simulated-table.js";

export class ActivationCheck {
  readonly #run: Run;
  /** Ids of indexes already seen as active, including the table's initial indexes. */
  readonly #known = new Set([FIRST_DERIVED_ID, FIRST_DERIVED_ID + 1]);
  /** Number of index activations checked. */
  count = 0;

  constructor(run: Run) {
    this.#run = run;
  }

  /** Polls for newly active indexes. Call this often. */
  check(): void {
    for (const node of this.#run.cluster.nodesUp) {
      const table = node.tables.byName(SIMULATED_TABLE)?.table;
      if (table === undefined) continue;
      for (const index of derivedDataOf(table).globalIndexes) {
        if (index.state !== "active" || this.#known.has(index.id)) continue;
        this.#known.add(index.id);
        this.#run.start(this.#check(node, table, index));
      }
    }
  }

  async #check(node: SimulatedNode, seen: TableDefinition, { id, name, sort }: GlobalIndex): Promise<void> {
    const found = new Set<string>();
    const range = rangeOfDerived(RecordKind.globalIndex, seen.id, id);
    const keys = encodeReadRequest({ kind: "keys", ...range, limit: 1_000 });
    const partitions = node.driver.current;
    for (const partition of partitions.map.all) {
      const result = await node.call(() => partitions.read(partition, keys, { consistency: "strong" }));
      if (result === undefined) return;
      for (const key of decodeKeys(result))
        found.add(
          decodeKeyValue(
            "S",
            plainPartitionKey(seen, addressOfGlobalIndexKey(key, sort.length).item.partitionKey),
          ).S!,
        );
    }
    // Skip the check if the index was deleted or an unsafe recovery discarded log entries. In both cases, rows may
    // legitimately be missing.
    const table = node.isUp ? node.tables.byName(SIMULATED_TABLE)?.table : undefined;
    const isThere =
      table !== undefined &&
      derivedDataOf(table).globalIndexes.some((one) => one.id === id && one.state === "active");
    if (!isThere || this.#run.watch.logs.era > 0) return;
    this.count++;
    const missing = QUIET_KEYS.filter((key) => !found.has(key));
    if (missing.length > 0)
      throw new InvariantViolation("X10", `${name} is active and lacks the rows of ${missing.join(", ")}`);
  }
}
