/** Stands in for the other region of a `SingleNode`, for tests that need a global table but no second database. */
import type { RegionCall, RegionClient } from "../../database/global/links.js";
import { mergeRecords, type SharedRecord } from "../../database/tables/shared-record.js";
import type { SingleNode } from "./single-node.js";

export const PEER = { id: 7, name: "eu-west-1", state: "active", resync: 0 } as const;

/** Agrees to every request, and stores nothing. */
export const fakeRegion: RegionClient = (_link, call) =>
  Promise.resolve(Buffer.from(JSON.stringify(replyTo(call))));

/** Links the node to `PEER`, and gives the table a replica there. */
export async function addFakeReplica(node: SingleNode, TableName: string): Promise<void> {
  await node.database.regions.links.put({ region: PEER.name, clusterId: PEER.name, urls: [] }, () => {});
  await node.run("UpdateTable", { TableName, ReplicaUpdates: [{ Create: { RegionName: PEER.name } }] });
}

function replyTo({ operation, body }: RegionCall): object {
  const input = JSON.parse(Buffer.from(body).toString()) as { Record: string; Pages: unknown[] };
  if (operation === "MergeItems") return { Failures: input.Pages.map(() => "") };
  if (operation === "CheckLink" || operation === "ForwardRequest") return {};
  const Record = mergeRecords(JSON.parse(input.Record) as SharedRecord, { regions: [PEER] });
  return operation === "CreateReplica" ? { Record } : { Record, Revision: 1, Gaps: [], Time: 0 };
}
