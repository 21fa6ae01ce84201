/** The schema of the backup status. Times in seconds are Unix seconds. */
import { z } from "zod";
import { openEnum } from "./route.js";

const count = z.number().min(0);

export const backupNode = z.object({
  storeProblem: z.string().describe("Why the node cannot use the object store; empty if it can"),
  backlogBytes: count.describe("Changes on the node's disk that wait to be archived"),
  backlogBytesMax: count.describe("Beyond this, the node deletes them; 0 if no table has been archived"),
});

const table = z.object({
  name: z.string(),
  recoveryDays: count.optional().describe("Present if point-in-time recovery is on"),
  window: z
    .array(z.object({ from: count, to: count }))
    .describe("The restorable Unix seconds, oldest first; both ends are included"),
  gaps: z
    .array(
      z.object({
        from: count,
        to: count.optional().describe("Absent while the gap lasts"),
        reason: z.string().describe("`backlog` or `recovery`"),
      }),
    )
    .describe("The seconds that cannot be restored although point-in-time recovery was on"),
  lastBackupAtMs: count.optional().describe("When the newest available backup was requested"),
});

const job = z.object({
  kind: openEnum(["backup", "restore", "import", "export", "verification", "bulk-load"]),
  id: z.string(),
  table: z.string().describe("Empty for the daily check of all backups"),
  startedAtMs: count,
});

export const backupStatus = z.object({
  nowSecond: count,
  store: z
    .object({
      location: z.string().describe("A folder or a URL"),
      bucket: z.string(),
      isUsed: z.boolean().describe("False until the first backup; until then, nodes do not check the store"),
    })
    .optional()
    .describe("Absent if the responding node has no object store"),
  lagSeconds: count
    .optional()
    .describe("Age of the latest restorable time; up to a minute while idle; absent if no table is archived"),
  nodes: z.array(backupNode.extend({ name: z.string() })).describe("The nodes that responded"),
  tables: z.array(table),
  deleting: z
    .array(
      z.object({
        name: z.string(),
        tableId: z.string(),
        deletedAtMs: count,
        waitsFor: z.string(),
        restorableSecond: count.optional().describe("Later writes are lost if its last backup is skipped"),
      }),
    )
    .optional()
    .describe("The DELETING tables that keep their rows and names until their backups are complete"),
  uncertain: z
    .array(z.object({ from: count, to: count }))
    .optional()
    .describe("Restores to a time after `from` and up to `to` are refused, because the clocks were wrong"),
  backups: z.object({ available: count, bytes: count.describe("Before compression") }),
  restoreTest: z
    .object({
      passedAtMs: count.optional().describe("When a restore test last passed; absent if none has"),
      lateSeconds: count.describe("For how long the next pass has been due"),
    })
    .optional()
    .describe("Absent if restore tests are off"),
  running: z.array(
    job.extend({
      fraction: count.optional().describe("From 0 to 1; absent for a backup"),
      itemCount: count.optional(),
      startedBy: z.string().optional().describe("The user or role that started a restore, import or export"),
    }),
  ),
  failures: z
    .array(
      job.extend({
        endedAtMs: count,
        message: z.string(),
        isDamage: z.boolean().describe("Whether an object in the store is missing or damaged"),
      }),
    )
    .describe("The jobs that failed in the last 24 hours, newest first; at most 100"),
});

export const adoptedStore = z.object({ backupsForgotten: count });
