/** Bodies of the admin routes under `/restore`. The descriptions go into docs/admin-api.md. */
import { z } from "zod";

const count = z.number().min(0);
const second = z.number().int().min(0);
const cluster = z
  .string()
  .regex(/^[\w-]{1,128}$/)
  .describe("The id of another cluster in the object store.");
const table = z.string().max(255);

export const planInput = z.strictObject({
  cluster: cluster.optional().describe("Default: the only other cluster in the object store."),
  second: second.optional().describe("The point, in Unix seconds. Default: the latest."),
});

const plannedTable = z.object({
  name: z.string(),
  state: z
    .enum(["missing", "restoring", "restored", "taken", "noBackup"])
    .describe("With `taken`, this cluster has a different table of that name."),
  backup: z
    .object({ arn: z.string(), name: z.string(), second, bytes: count })
    .optional()
    .describe("What it is restored from. `bytes` leaves out the changes since the table was last copied."),
  settings: z.array(z.string()).describe("What the table had and still lacks, such as `tags` or `TTL`."),
});

export const plan = z.object({
  clusters: z
    .array(
      z.object({
        id: z.string(),
        second: second.optional().describe("When it last wrote to the store."),
        tables: count.describe("How many of its tables can be restored."),
        problem: z.string().optional().describe("Why this node cannot read its backups."),
      }),
    )
    .describe("The other clusters in the object store."),
  plan: z
    .object({
      cluster: z.string(),
      second: second.describe("The point of the tables with point-in-time recovery."),
      damaged: z.array(z.string()).describe("Objects that cannot be read. The plan uses older ones instead."),
      problems: z.array(z.string()).optional().describe("What the plan leaves out because of damage."),
      accessProblem: z.string().optional().describe("Why its identities and policies cannot be restored."),
      tables: z.array(plannedTable),
      identities: z.object({ total: count, missing: count, problems: z.array(z.string()) }),
    })
    .optional()
    .describe(
      "Absent if `cluster` was not given, unless the store has exactly one other cluster and this node can read it.",
    ),
});

export const itemsInput = z.strictObject({ table, backupArn: z.string().max(1024) });

export const started = z.object({});

export const progressInput = z.strictObject({ table });

export const progress = z.object({
  state: z.enum(["running", "done", "failed"]),
  fraction: z.number().describe("From 0 to 1."),
  items: count.describe("How many have been written."),
  failure: z.string().optional(),
});

export const settingsInput = z.strictObject({
  cluster,
  table,
  settings: z.array(z.string().max(64)).max(16).describe("Names from the plan."),
});

export const identitiesInput = z.strictObject({ cluster });

export const restored = z.object({ restored: count.describe("How many were missing and have been added.") });
