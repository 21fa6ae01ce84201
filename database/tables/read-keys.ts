import { keyAfter } from "../../core/bytes.js";
import type { PartitionId } from "../../core/ids.js";
import type { Partitions } from "../../replication/partitions.js";
import { encodeReadRequest } from "../commands/read-request.js";
import { decodeKeys } from "../commands/read-result.js";

/**
 * Returns the next `limit` keys of a range, or fewer at its end, using a strong read (X9). Rejects if the read fails.
 */
export async function readKeys(
  partitions: Partitions,
  partition: PartitionId,
  range: { readonly after: Uint8Array | undefined; readonly gte: Uint8Array; readonly lt: Uint8Array },
  limit: number,
): Promise<readonly Uint8Array[]> {
  const gte = range.after === undefined ? range.gte : keyAfter(range.after);
  const request = encodeReadRequest({ kind: "keys", gte, lt: range.lt, limit });
  return decodeKeys(await partitions.read(partition, request, { consistency: "strong" }));
}
