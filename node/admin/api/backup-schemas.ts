/** Schemas of the routes that verify backups. */
import { z } from "zod";

export const verifyInput = z.union([
  z.strictObject({ backupArn: z.string().max(1024) }),
  z.strictObject({
    table: z.string().max(255).describe("Verifies every time to which this table can be restored."),
    tableId: z.string().max(64).optional().describe("Its `TableId`. A table with another id is refused."),
  }),
]);

export const verificationInput = z.strictObject({ id: z.string().max(64) });

export const verification = z.object({
  id: z.string(),
  state: z.enum(["running", "passed", "failed"]),
  fraction: z.number().describe("How much of the work is done, from 0 to 1."),
  objects: z.number().describe("How many objects were opened, not counting lists."),
  bytes: z.number().describe("Their size before compression."),
  comparedAt: z
    .number()
    .optional()
    .describe("The Unix second at which the two newest bases were compared, if there are two."),
  problems: z.array(z.string()).describe("The first 20 problems. Each names an object."),
  problemCount: z.number(),
});
