import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import type { CoveyClient } from "../covey-client.js";

const LOOK_AGAIN_MS = 50;

/** Makes a table with a string as its key when it is missing, and resolves once it can be used. */
export async function createKeyTable(options: {
  readonly client: Pick<CoveyClient, "createTable" | "describeTable">;
  readonly clock: Clock;
  readonly tableName: string;
  readonly key: string;
}): Promise<void> {
  const { client, clock, tableName, key } = options;
  try {
    await client.createTable({
      tableName,
      attributeDefinitions: [{ attributeName: key, attributeType: "S" }],
      keySchema: [{ attributeName: key, keyType: "HASH" }],
    });
  } catch (error) {
    if (!(error instanceof CoveyError) || error.code !== "ResourceInUseException") throw error;
  }
  while ((await client.describeTable({ tableName })).table.tableStatus === "CREATING") {
    await new Promise<void>((resolve) => clock.after(LOOK_AGAIN_MS, resolve));
  }
}
