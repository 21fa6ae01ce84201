import { gunzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { ArchivedNode, TableName } from "./archived-node.js";

const MARKER = "marker-Zq7xK2";

it("the backup bucket contains no item data or table name in plaintext", async () => {
  const node = await ArchivedNode.start([{ pk: { S: MARKER }, [MARKER]: { S: MARKER } }]);
  await node.put({ pk: { S: `${MARKER}2` } });
  await node.call("CreateBackup", { TableName, BackupName: MARKER });
  await node.archive();

  expect(node.backupObjects("/base/")).not.toEqual([]);
  for (const [name, bytes] of node.objects.objectsIn("covey-backups")) {
    const object = Buffer.from(bytes);
    for (const hidden of [MARKER, TableName]) expect(name + object.toString("latin1")).not.toContain(hidden);
    // Compression alone would hide the marker too.
    for (let at = 0; at < object.length; at++)
      if (object[at] === 0x1f) expect(() => gunzipSync(object.subarray(at)), name).toThrow(Error);
  }
});
