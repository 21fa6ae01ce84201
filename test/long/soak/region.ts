/** One region of the soak test: a secured cluster from test/chaos, with its clients. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { DynamoDB } from "@aws-sdk/client-dynamodb";
import { Cluster } from "../../chaos/cluster/cluster.js";
import { balancedClient } from "../../end-to-end/support/balanced-client.js";
import type { Network } from "../../support/network/network.js";

const MEMBERS = 3;
const SETTINGS = {
  COVEY_JOIN_POLICY: "manual",
  COVEY_BALLAST_SIZE: "16MiB",
  COVEY_SCRUB_INTERVAL: "1m",
  COVEY_BACKUP_INTERVAL: "1h",
  // All nodes share one busy machine, where the default throttles partition copies too much (S25).
  COVEY_BACKGROUND_PERCENT: "60",
  // A large cache would still be filling at the end, which looks like a leak.
  COVEY_CACHE_SIZE: "16MiB",
};

export interface Region {
  readonly name: string;
  readonly cluster: Cluster;
  /** The permanent nodes. No fault restarts the first one, so that a leak has time to show. */
  readonly members: readonly string[];
  readonly spares: readonly string[];
  readonly db: DynamoDB;
  /** Number of failed requests sent through `db`, by operation and error. Each retry counts separately. */
  readonly failures: Readonly<Record<string, number>>;
}

export async function startRegion(network: Network, name: string, partitions: number): Promise<Region> {
  const cluster = await Cluster.start({
    initialMembers: MEMBERS,
    spares: 2,
    partitions,
    settings: SETTINGS,
    region: { name, network },
  });
  const { names, nodes, objectStore, access } = cluster;
  mkdirSync(join(objectStore, "exports"));
  const members = names.slice(0, MEMBERS);
  const db = balancedClient(nodes.http.slice(0, MEMBERS), access);
  return { name, cluster, members, spares: names.slice(MEMBERS), db, failures: countFailures(db) };
}

function countFailures(db: DynamoDB): Region["failures"] {
  const failures: Record<string, number> = {};
  db.middlewareStack.add(
    (next, { commandName = "" }) =>
      (args) =>
        next(args).catch((error: NodeJS.ErrnoException) => {
          const key = `${commandName.replace(/Command$/, "")} ${error.code ?? error.name}`;
          failures[key] = (failures[key] ?? 0) + 1;
          throw error;
        }),
    { step: "finalizeRequest", priority: "low" },
  );
  return failures;
}
