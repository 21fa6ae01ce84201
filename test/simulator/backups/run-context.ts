/** What the parts of a run share. */
import { CoveyError } from "../../../core/errors.js";
import type { Random } from "../../../core/random.js";
import type { DatabaseCluster } from "../derived-data/database-cluster.js";
import type { RunningDatabase } from "../derived-data/database-layer.js";
import type { SimulatedClock } from "../world/clock.js";
import type { Bank } from "./bank.js";
import type { EraLogs } from "./item-histories.js";
import type { ReadPoint } from "./point-checks.js";
import type { Scenario } from "./scenario.js";
import type { SimulatedStore } from "./simulated-store.js";

export const NEVER_ABORTED = new AbortController().signal;

export interface RunContext {
  readonly cluster: DatabaseCluster;
  readonly scenario: Scenario;
  readonly store: SimulatedStore;
  readonly logs: EraLogs;
  readonly bank: Bank;
  /** The names of the clients' tables, by their uuids. */
  readonly tableNames: Map<string, string>;
  /** Everything that has been read. It is checked at the end, when the logs are complete. */
  readonly points: ReadPoint[];
  readonly log: (line: string) => void;
}

export type NodeWork<T> = (node: RunningDatabase & { readonly clock: SimulatedClock }) => Promise<T>;

/** Runs `work` on a random node. Resolves to undefined if it fails with a CoveyError, or if the node crashes first. */
export function onAnyNode<T>(
  { cluster }: RunContext,
  random: Random,
  work: NodeWork<T>,
): Promise<T | undefined> {
  const node = cluster.anyNode(random);
  if (node === undefined) return Promise.resolve(undefined);
  const { clock } = node;
  const running = cluster.databaseOf(node);
  return new Promise((resolve) => {
    void clock.ended.then(() => resolve(undefined));
    clock.deliver(() => {
      work({ ...running, clock }).then(resolve, (error: unknown) => {
        if (!(error instanceof CoveyError) && !clock.stopped) cluster.world.fail(error);
        resolve(undefined);
      });
    });
  });
}

/** Sends a request to a random node, and waits as long as the node takes. Resolves like `onAnyNode`. */
export function send<T = object>(
  context: RunContext,
  random: Random,
  operation: string,
  input: object,
): Promise<T | undefined> {
  return onAnyNode(context, random, async ({ database }) => {
    const response = await database.execute(operation, structuredClone(input), {});
    return JSON.parse(Buffer.from(response).toString()) as T;
  });
}
