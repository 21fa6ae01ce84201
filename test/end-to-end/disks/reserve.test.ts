/**
 * Goal: clients cannot fill a cluster's disks. No node exits, reads never fail, and writes resume after a DeleteTable (S31).
 * Method: write items that do not compress to three small file systems, and keep trying after the first refusal.
 */
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { rmSync, statfsSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import {
  DeleteItemCommand,
  DeleteTableCommand,
  GetItemCommand,
  PutItemCommand,
} from "@aws-sdk/client-dynamodb";
import { describe, expect, it, onTestFinished } from "vitest";
import { needs } from "../../harness/requirements.js";
import { createMessageTable, putBySdk, sdkClient } from "../support/message-table.js";
import { ask, untilAtRest } from "../support/topology-admin.js";
import { useNodes } from "../support/use-nodes.js";
import { WAIT_MS } from "../support/waiting.js";
import { useLoopDisks } from "./use-disks.js";

const LANES = 6;
/** The refusals that each lane sits through. */
const REFUSALS = 50;

describe("disks that clients fill", needs("loop disks"), () => {
  const disks = useLoopDisks({ mebibytes: 512 });
  const nodes = useNodes({ environment: { COVEY_PARTITIONS: "8" }, disk: (i) => disks()[i]!.path });

  it("refuse growth, serve reads and deletes, and take writes again after a DeleteTable", async () => {
    const clients = nodes().http.map((endpoint) => sdkClient(endpoint, { maxAttempts: 1 }));
    const patient = sdkClient(nodes().http[0]!);
    onTestFinished(() => [...clients, patient].forEach((client) => client.destroy()));
    for (const table of ["large", "kept"]) await createMessageTable(nodes().http[0]!, table);
    for (const id of ["read", "deleted"]) await putBySdk(patient, "kept")(id);

    const fill = async (lane: number): Promise<void> => {
      const client = clients[lane % clients.length]!;
      for (let i = 0, refusals = 0; refusals < REFUSALS; i++) {
        const Item = { id: { S: `${lane}-${i}` }, noise: { B: randomBytes(300_000) } };
        await client.send(new PutItemCommand({ TableName: "large", Item })).catch(async (error: Error) => {
          if (/^The disk of node \S+ is almost full/.test(error.message)) refusals++;
          else if (error.name !== "ThrottlingException") throw error;
          await delay(100);
        });
        const read = new GetItemCommand({
          TableName: "kept",
          Key: { id: { S: "read" } },
          ConsistentRead: true,
        });
        expect((await client.send(read)).Item).toBeDefined();
      }
    };
    await Promise.all(Array.from({ length: LANES }, (_, lane) => fill(lane)));

    await patient.send(new DeleteItemCommand({ TableName: "kept", Key: { id: { S: "deleted" } } }));
    await patient.send(new DeleteTableCommand({ TableName: "large" }));
    await expect
      .poll(() => putBySdk(clients[0]!, "kept")("again"), { timeout: WAIT_MS, interval: 500 })
      .toBeDefined();
    for (const i of clients.keys()) expect(nodes().log(i)).not.toContain('"level":"fatal"');
  });
});

describe("a node that joins with too small a disk", needs("loop disks"), () => {
  const disks = useLoopDisks({ mebibytes: 512 });
  const nodes = useNodes({
    count: 2,
    initialMembers: 1,
    // The move begins with the join, before any node knows of the disk.
    environment: { COVEY_PARTITIONS: "1", COVEY_BALLAST_SIZE: "0" },
    disk: (i) => disks()[i]!.path,
  });

  it("copies nothing until it has room, and says why", async () => {
    const client = sdkClient(nodes().http[0]!);
    onTestFinished(() => client.destroy());
    await createMessageTable(nodes().http[0]!, "large");
    for (let i = 0; i < 150; i++) {
      const Item = { id: { S: `${i}` }, noise: { B: randomBytes(350_000) } };
      await client.send(new PutItemCommand({ TableName: "large", Item }));
    }
    const { bavail, bsize } = statfsSync(disks()[1]!.path);
    execFileSync("fallocate", ["-l", `${bavail * bsize - 45e6}`, join(disks()[1]!.path, "filler")]);
    await nodes().restart(1);
    const waiting = async () =>
      JSON.stringify((await ask<{ waiting: unknown }>(nodes().admin[0]!, "/topology")).waiting);
    await expect.poll(waiting, { timeout: WAIT_MS }).toContain("the disk of node-2 is almost full");
    await putBySdk(client, "large")("still");
    expect(nodes().log(1)).not.toContain('"level":"fatal"');

    rmSync(join(disks()[1]!.path, "filler"));
    await untilAtRest(nodes().admin, ["node-1", "node-2"]);
  });
});
