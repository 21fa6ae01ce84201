/** What the parts of the workload share. */
import type { Random } from "../../../../core/random.js";
import type { SimulatedNode } from "../../node.js";
import type { Run } from "../../workload.js";
import type { Bank } from "./bank.js";
import type { ReadPoint } from "./point-checks.js";

export const NEVER_ABORTED = new AbortController().signal;

export interface RunContext {
  readonly run: Run;
  readonly bank: Bank;
  /** The names of the clients' tables, by their uuids. */
  readonly tableNames: Map<string, string>;
  /** Everything that has been read. It is checked at the end, when the logs are complete. */
  readonly points: ReadPoint[];
}

/** Runs `work` on a random node, as `SimulatedNode.call` does. */
export async function onAnyNode<T>(
  { run }: RunContext,
  random: Random,
  work: (node: SimulatedNode) => Promise<T>,
): Promise<T | undefined> {
  return await run.cluster.anyNode(random)?.call(work);
}
