/** `covey ring` shows which nodes hold each partition, or where one key lives. */
import { PartitionMap } from "../../core/partition-map.js";
import type { RouteOutput } from "../../node/admin/api/routes.js";
import { describeSplit } from "../../node/admin/api/summary.js";
import { CommandError, type CommandContext } from "../command-context.js";
import { counted, escapeControls, formatToken, namePartitions, table } from "../format.js";
import { clientOf, jsonOf, type InspectOptions } from "./options.js";

/** A table with more rows than this ends with a summary, because notes on single rows are easy to miss. */
const SKIMMED_ROWS_MAX = 256;

export async function ring(
  { table, key }: { readonly table: string | undefined; readonly key: string | undefined },
  options: InspectOptions,
  { print }: CommandContext,
): Promise<void> {
  const isJson = options.output === "json";
  if (table === undefined) {
    const [topology, live] = await clientOf(options).ask((node) =>
      Promise.all([node.call("topology"), node.call("partitions")]),
    );
    const partitions = partitionsOf(topology, live);
    if (isJson) return print(jsonOf(partitions));
    const split = topology.split
      ? `\n${escapeControls(describeSplit(topology.split, partitions.length))}\n`
      : "";
    return print(describeRing(partitions) + summarizeNotes(partitions) + split);
  }
  if (key === undefined)
    throw new CommandError(`name a partition key after the table, as in "covey ring ${table} KEY"`);
  const location = await clientOf(options).ask((node) => node.call("locate", { table, key }));
  print(isJson ? jsonOf(location) : describeLocation(location));
}

/** Joins the two responses in token order, with the names of nodes instead of their ids. */
function partitionsOf(topology: RouteOutput<"topology">, live: RouteOutput<"partitions">) {
  const names = new Map(topology.members.map(({ nodeId, name }) => [nodeId, name]));
  const nameOf = (nodeId: string): string => names.get(nodeId) ?? nodeId;
  const lost = new Set(topology.lostMajority.partitions);
  const { length } = topology.partitions;
  const map = PartitionMap.of(topology.foundingCount ?? length, length);
  return map.all.map((partition) => {
    const { replicas, next, target = next } = topology.partitions[partition]!;
    // A partition may have split between the two responses.
    const { leader, hints = [] } = live.partitions[partition] ?? {};
    return {
      partition,
      firstToken: map.rangeOf(partition).firstToken,
      leader: leader && nameOf(leader),
      replicas: replicas.map(nameOf),
      movingTo: target?.map(nameOf),
      behind: hints.map(({ nodeId, entries }) => ({ name: nameOf(nodeId), entries })),
      hasMajority: !lost.has(partition),
    };
  });
}

function describeRing(partitions: ReturnType<typeof partitionsOf>): string {
  const rows = partitions.map(
    ({ partition, firstToken, leader, replicas, movingTo, behind, hasMajority }) => [
      String(partition),
      formatToken(firstToken),
      leader ?? (hasMajority ? "(idle)" : "-"),
      replicas.join(", "),
      [
        ...(hasMajority ? [] : ["NO MAJORITY"]),
        ...(movingTo === undefined ? [] : [`moving to ${movingTo.join(", ")}`]),
        ...behind.map(({ name, entries }) => `${name} lacks ${counted(entries, "write")}`),
      ].join("; "),
    ],
  );
  const hasNotes = rows.some((row) => row.at(-1) !== "");
  return table([["PARTITION", "FIRST TOKEN", "LEADER", "REPLICAS", hasNotes ? "NOTES" : ""], ...rows]);
}

function summarizeNotes(partitions: ReturnType<typeof partitionsOf>): string {
  if (partitions.length <= SKIMMED_ROWS_MAX) return "";
  const lines = Object.entries({
    "NO MAJORITY": partitions.filter(({ hasMajority }) => !hasMajority),
    "a replica lacks writes": partitions.filter(({ behind }) => behind.length > 0),
    moving: partitions.filter(({ movingTo }) => movingTo !== undefined),
  }).flatMap(([note, found]) =>
    found.length === 0 ? [] : `${note}: ${namePartitions(found.map(({ partition }) => partition))}\n`,
  );
  return lines.length === 0 ? "" : `\n${lines.join("")}`;
}

function describeLocation({ key, token, partition, replicas, leader }: RouteOutput<"locate">): string {
  const leaderName = replicas.find(({ nodeId }) => nodeId === leader)?.name ?? leader;
  return table([
    ["key", escapeControls(`${key.name}=${Object.values(key.value).join("")}`)],
    ["token", formatToken(token)],
    ["partition", String(partition)],
    ["replicas", replicas.map(({ name, zone }) => (zone === "" ? name : `${name} (${zone})`)).join(", ")],
    ["leader", leaderName ?? "none; the next request elects one"],
  ]);
}
