import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import { pause } from "../../core/async/pause.js";
import type { CoveyClient } from "../covey-client.js";
import { tableStatus, waitFor } from "../tables/waiters.js";

const RETRY_MS = 50;
const ATTEMPTS_MAX = 5;

/**
 * Creates a table with a string key if it does not exist, and resolves once it is usable. Unlike the client, this
 * retries a CreateTable whose outcome is unknown. That is safe because "table already exists" counts as success.
 */
export async function createKeyTable(options: {
  readonly client: Pick<CoveyClient, "createTable" | "describeTable">;
  readonly clock: Clock;
  readonly tableName: string;
  readonly key: string;
}): Promise<void> {
  const { client, clock, tableName, key } = options;
  for (let attempt = 1; ; attempt++) {
    try {
      await client.createTable({
        tableName,
        attributeDefinitions: [{ attributeName: key, attributeType: "S" }],
        keySchema: [{ attributeName: key, keyType: "HASH" }],
      });
      break;
    } catch (error) {
      if (!(error instanceof CoveyError)) throw error;
      if (error.code === "ResourceInUseException") break;
      if (error.outcome !== "unknown" || attempt === ATTEMPTS_MAX) throw error;
      await pause(clock, RETRY_MS);
    }
  }
  await waitFor(client, clock, tableStatus(tableName, "ACTIVE", "UPDATING"));
}
