/**
 * An operator who rotates the keys of all tables and seals their rows again, through any node. Nodes with a lagging
 * catalog then see rows before they have the key (E8). It does nothing in a run without a cluster secret.
 */
import type { Random } from "../../../core/random.js";
import { InvariantViolation } from "../../checkers/violation.js";
import type { WorkloadKind } from "../workload.js";

export const keys: WorkloadKind = {
  name: "keys",
  role: "operator",
  create: (run) => {
    const counts = { rotations: 0, "rotations with a dictionary": 0 };
    const rotateAll = async (random: Random) =>
      await run.cluster.anyNode(random)?.call(async ({ tables, database: { jobs } }) => {
        for (const { name, keyring } of tables.all().filter(({ keyring }) => keyring !== undefined)) {
          await jobs.keyRotation.rotate(name);
          const { unreadable } = await jobs.keyRotation.reseal(name, undefined, Infinity);
          if (unreadable > 0)
            throw new InvariantViolation("E7", `${unreadable} rows of ${name} cannot be decrypted`);
          counts.rotations++;
          if (keyring!.dictionaryOf(keyring!.currentId)) counts["rotations with a dictionary"]++;
        }
        return true;
      });
    return {
      counts,
      setUp: async () => undefined,
      run: (signal) => run.clients({ name: "key rotation", count: 2, pauseMs: 6_000, signal }, rotateAll),
      check: async () => void (await run.retry("all keys are rotated", () => rotateAll(run.world.random))),
    };
  },
};
