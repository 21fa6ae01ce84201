/**
 * Goal: clients cannot fill a cluster's disks. No node exits, reads never fail, and writes resume after a DeleteTable (S31).
 * Method: write items that do not compress to three small file systems, and keep trying after the first refusal.
 */
import { randomBytes } from "node:crypto";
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
