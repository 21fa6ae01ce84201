/** Scans a token range one partition at a time, in token order. */
import type { TokenRange } from "../../../core/partition-map.js";
import {
  type Partitions,
  type ReadOptions,
  followSplits,
  type PartitionRouter,
} from "../../../replication/partitions.js";
import { encodeReadRequest, type PageRequest } from "../../commands/read-request.js";
import { decodePage, type Page } from "../../commands/read-result.js";
import type { KeyRange } from "../../records/record-key.js";
import { readSteps } from "./page-steps.js";

export interface TokenScan extends TokenRange {
  /** The storage key range of those tokens, beginning after the start key if there is one. */
  readonly range: KeyRange;
  /** Maximum rows to evaluate, or 0 for no limit. */
  readonly limit: number;
  readonly request: Pick<PageRequest, "countOnly" | "fetchItems" | "clauses">;
  readonly options: ReadOptions;
  /** Called before each partition is read. */
  readonly onRead: (partition: number) => void;
}

export function scanTokens(partitions: PartitionRouter, scan: TokenScan): Promise<Page> {
  return followSplits(partitions, (now) => scanPartitions(now, scan));
}

async function scanPartitions(partitions: Partitions, scan: TokenScan): Promise<Page> {
  const covering = partitions.map.covering(scan);
  return await readSteps({
    count: covering.length,
    limit: scan.limit,
    read: async (step, budget) => {
      const request = encodeReadRequest({
        kind: "page",
        ...scan.range,
        reverse: false,
        ...budget,
        ...scan.request,
      });
      scan.onRead(covering[step]!);
      return decodePage(await partitions.read(covering[step]!, request, scan.options));
    },
  });
}
