/**
 * Goal: a node with a full disk exits with one log line that explains why, while the others keep serving. It recovers
 * when restarted with free space. It can also start before anyone frees space, because it deletes its ballast file.
 * Method: fill the node's file system with a large file while clients write.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { PutItemCommand } from "@aws-sdk/client-dynamodb";
import { beforeAll, describe, expect, it } from "vitest";
import { Pace } from "../../chaos/load/pace.js";
import { needs } from "../../harness/requirements.js";
import { untilFoundAlone } from "../support/alone.js";
import { createMessageTable, putBySdk, sdkClient } from "../support/message-table.js";
import { useNodes } from "../support/use-nodes.js";
import { Writer } from "../support/writer.js";
import { useLoopDisks } from "./use-disks.js";

const TABLE = "messages";
const LANES = 12;
const WRITES = 300;
const VICTIM = 1;
const OTHERS = [0, 2];
/** The node may have files with room to spare. Items of this size use that up in seconds. */
const LARGE = { S: "x".repeat(16_000) };
const BALLAST_BYTES = 16 * 1024 * 1024;

describe("a full disk", needs("loop disks"), () => {
  const disks = useLoopDisks({ mebibytes: 128 });
  const nodes = useNodes({
    environment: { COVEY_PARTITIONS: "8", COVEY_BALLAST_SIZE: String(BALLAST_BYTES) },
    disk: (i) => disks()[i]!.path,
  });
  beforeAll(() => createMessageTable(nodes().http[0]!, TABLE));

  it("makes its node exit with a one-line error; the others keep serving, and it rejoins once there is room", async () => {
    const disk = disks()[VICTIM]!;
    const clients = OTHERS.map((i) => sdkClient(nodes().http[i]!));
    const pace = new Pace();
    const startWriter = (): Writer =>
      new Writer(Array.from({ length: LANES }, (_, lane) => pace.paced(putBySdk(clients[lane % 2]!, TABLE))));
    const writer = startWriter();
    await writer.more(WRITES);
    expect(hasBallast()).toBe(true);
    const before = nodes().log(VICTIM).length;
    disk.fill();
    const large = new Writer([
      (id) =>
        clients[0]!.send(
          new PutItemCommand({
            TableName: TABLE,
            Item: { id: { S: id }, text: { S: `message ${id}` }, large: LARGE },
          }),
        ),
    ]);
    expect(await pace.restDuring(nodes().ended(VICTIM))).toBe("exit code 74");
    await large.stop();
    const said = nodes().log(VICTIM).slice(before).split("\n");
    expect(said.filter((line) => line.startsWith("covey: "))).toEqual([
      expect.stringMatching(/^covey: the store failed: .*no space left on device.* \(data directory .+\)$/i),
    ]);
    expect(said.filter((line) => line.includes('"level":"fatal"'))).toHaveLength(1);
    expect(hasBallast()).toBe(false);
    await writer.more(WRITES);
    // Stop writing, so that the writes the node has missed fit in its free space no matter how long it takes to start.
    await writer.stop();

    // Deleting the ballast freed enough space for the node to start without manual cleanup.
    await nodes().restart(VICTIM);
    await nodes().kill(VICTIM);
    disk.fill();
    await expect(nodes().restart(VICTIM)).rejects.toThrow(/exit code 1\): .+no space left/i);
    await nodes().ended(VICTIM);

    disk.empty();
    await nodes().restart(VICTIM);
    expect(hasBallast()).toBe(true);
    const another = startWriter();
    await another.more(LANES);
    await another.stop();
    await untilFoundAlone(
      nodes(),
      VICTIM,
      TABLE,
      [writer, large, another].flatMap(({ acknowledged }) => acknowledged),
    );
    for (const client of clients) client.destroy();
  });

  function hasBallast(): boolean {
    return existsSync(join(nodes().dataDirectory(VICTIM), "store", "ballast"));
  }
});
