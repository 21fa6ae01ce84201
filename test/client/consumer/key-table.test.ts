import { expect, it, vi } from "vitest";
import { createKeyTable } from "../../../client/consumer/key-table.js";
import { CoveyError } from "../../../core/errors.js";
import { SystemClock } from "../../../core/system.js";

const LOST = new CoveyError("ServiceUnavailable", "connection dropped", { outcome: "unknown" });

function create(createTable: () => Promise<never>): Promise<void> {
  const describeTable = vi.fn().mockResolvedValue({ table: { tableStatus: "ACTIVE" } });
  const client = { createTable, describeTable };
  return createKeyTable({ client, clock: new SystemClock(), tableName: "leases", key: "name" });
}

it("creating the lease table is retried after a lost response, and succeeds if the table now exists", async () => {
  const exists = new CoveyError("ResourceInUseException", "Table already exists: leases");
  const createTable = vi.fn().mockRejectedValueOnce(LOST).mockRejectedValue(exists);
  await create(createTable);
  expect(createTable).toHaveBeenCalledTimes(2);
});

it.each([
  ["an outcome that stays unknown", LOST, 5],
  ["a refusal", new CoveyError("AccessDeniedException", "denied"), 1],
])(
  "creating the stream consumer's lease table throws if CreateTable is denied or its responses keep getting lost (%s)",
  async (_what, error, attempts) => {
    const createTable = vi.fn().mockRejectedValue(error);
    await expect(create(createTable)).rejects.toBe(error);
    expect(createTable).toHaveBeenCalledTimes(attempts);
  },
);
