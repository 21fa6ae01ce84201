import { expect, it, vi } from "vitest";
import { cachedPartitionKey, storedPartitionKey } from "../../../database/tables/partition-key.js";
import { encodeKeyValue } from "../../../core/items/key-encoding.js";
import { TableKeyring } from "../../../access/sealing/table-keyring.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

it("an encrypted partition key is cached instead of being encrypted again, separately for each attribute type and encryption key", async () => {
  const node = new SingleNode({ partitionCount: 1 });
  await createTable(node, "Things", "pk:S");
  const table = node.tables.usable("Things");
  // Create a second keyring for the same table id, since an unsafe recovery can reassign the id to another table.
  const keyring = TableKeyring.create({ table, secrets: node.secrets }, () => Buffer.alloc(32, 1));
  for (const definition of [table, { ...table, keyring }]) {
    for (const type of ["S", "N", "B"] as const) {
      const plain = encodeKeyValue(type, "1234");
      const { token, partitionKey } = storedPartitionKey(definition, plain);
      const seal = vi.spyOn(definition.keyring!.lookup, "seal");
      for (let i = 0; i < 2; i++) {
        const cached = cachedPartitionKey(definition, type, { [type]: "1234" } as never, plain);
        expect(cached).toEqual({ token, partitionKey: new Uint8Array(partitionKey) });
      }
      expect(seal).toHaveBeenCalledTimes(1);
      seal.mockRestore();
    }
  }
});
