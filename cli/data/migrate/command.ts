/** `covey migrate`: connects to both sides, and runs the migration. */
import type { DataContext, DataOptions } from "../context.js";
import { withSession } from "../session.js";
import { Job } from "../transfer/job.js";
import { Migration } from "./migration.js";
import type { Settings } from "./run.js";

type Side = "from" | "to";
type Flags = Record<Side, string> & {
  [Name in `${Side}${"Profile" | "Region" | "ClusterSecretFile" | "CaFile" | "Table"}`]?: string;
};
export type MigrateOptions = Readonly<Flags> & Settings;

/** Rejects with CommandError if the migration stops early, or if `--verify` finds a difference. */
export async function migrate(context: DataContext, table: string, options: MigrateOptions): Promise<void> {
  const connectionOf = (side: Side): DataOptions => ({
    side,
    endpoint: options[side],
    profile: options[`${side}Profile`],
    region: options[`${side}Region`],
    clusterSecretFile: options[`${side}ClusterSecretFile`],
    caFile: options[`${side}CaFile`],
  });
  await withSession(connectionOf("from"), context, (source) =>
    withSession(connectionOf("to"), context, async (target) => {
      const job = new Job(target, options);
      const migration = new Migration({
        source: { api: job.apiOf(source), table },
        target: { api: job.api, table: options.toTable ?? table },
        settings: options,
        job,
      });
      await job.run(
        () => migration.run(),
        () => (migration.canResume ? "; run the same command to resume" : ""),
      );
    }),
  );
}
