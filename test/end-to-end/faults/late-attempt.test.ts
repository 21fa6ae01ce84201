/**
 * Goal: an operation takes effect once, and never after its client has moved on, regardless of late attempts and clock
 * skew (R11). Method: a frozen coordinator holds the first attempt while the client retries elsewhere and writes a
 * newer value. The test then makes more writes than earlier versions of Covey could remember. In a second scenario, a
 * leader with a slow wall clock dies, and its successors must recognize retries of its operations.
 */
import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { CoveyClient } from "../../../client/index.js";
import { needs } from "../../harness/requirements.js";
import { faketimeLibrary, removeFaketimeFiles } from "../../support/faketime.js";
import { createMessageTable } from "../support/message-table.js";
import { attempt, type RequestOutcome } from "../support/one-attempt.js";
import { useNodes } from "../support/use-nodes.js";
import { PATIENT_CLIENT } from "../support/waiting.js";

const TABLE = "messages";
const keyOf = (id: string) => ({ id: { S: id } });

/** Retries until the request succeeds. Rejects on a permanent error. */
async function untilDone(ask: () => Promise<RequestOutcome>): Promise<RequestOutcome> {
  for (;;) {
    const end = await ask();
    if (end.kind === "ok") return end;
    if (end.kind === "failed" && end.why.startsWith("400")) throw new Error(end.why);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

async function valueOf(endpoint: string, id: string): Promise<string | undefined> {
  const input = { TableName: TABLE, Key: keyOf(id), ConsistentRead: true };
  const found = await untilDone(() => attempt(endpoint, "GetItem", input));
  return found.kind === "ok" ? found.response.Item?.value?.N : undefined;
}

describe("a write that is stuck in a frozen coordinator while the client retries it elsewhere", () => {
  const LATER_WRITES = 12_000;
  const nodes = useNodes({ environment: { COVEY_PARTITIONS: "1" } });
  beforeAll(() => createMessageTable(nodes().http[0]!, TABLE));

  it("does not overwrite a newer value when the coordinator resumes", async () => {
    const put = (i: number, value: string, invocationId: string, number: number): Promise<RequestOutcome> => {
      const Item = { ...keyOf("a"), value: { N: value } };
      return attempt(nodes().http[i]!, "PutItem", { TableName: TABLE, Item }, { invocationId, number });
    };
    const leads = async (i: number): Promise<boolean> => {
      const { partitions } = (await nodes().status(i)) as { partitions: { leading: boolean }[] };
      return partitions[0]!.leading;
    };
    const coordinator = (await leads(0)) ? 1 : 0;
    const other = 2;
    const thaw = nodes().freeze([coordinator]);
    const invocationId = randomUUID();
    const first = put(coordinator, "1", invocationId, 1);
    await untilDone(() => put(other, "1", invocationId, 2));
    await untilDone(() => put(other, "2", randomUUID(), 1));
    const client = new CoveyClient({ endpoints: [nodes().grpc[other]!], ...PATIENT_CLIENT });
    await writeMany(client, LATER_WRITES);
    client.close();
    thaw();
    console.log(`the late attempt returned: ${JSON.stringify(await first)}`);
    expect(await valueOf(nodes().http[other]!, "a")).toBe("2");
  });
});

async function writeMany(client: CoveyClient, count: number): Promise<void> {
  let next = 0;
  const lane = async (): Promise<void> => {
    while (next < count) {
      const first = next;
      next += 25;
      const requests = Array.from({ length: 25 }, (_, i) => ({
        putRequest: { item: { id: `later ${first + i}` } },
      }));
      await client.batchWriteItem({ requestItems: { [TABLE]: requests } });
    }
  };
  await Promise.all(Array.from({ length: 8 }, lane));
}

describe("writes applied by a leader whose wall clock is two hours behind", needs("faketime"), () => {
  const COUNTERS = 24;
  const BEHIND_S = 7_000;
  // Declared first, so that it runs after the nodes have been removed.
  afterAll(removeFaketimeFiles);
  const nodes = useNodes({
    environment: { COVEY_PARTITIONS: "16" },
    wrapper: (i) =>
      i === 0
        ? [
            "env",
            `LD_PRELOAD=${faketimeLibrary("libfaketime")!}`,
            `FAKETIME=-${BEHIND_S}s`,
            "FAKETIME_DONT_FAKE_MONOTONIC=1",
          ]
        : [],
  });
  beforeAll(() => createMessageTable(nodes().http[0]!, TABLE));

  it("are not applied again when they are retried at the next leader", async () => {
    const clock = Date.parse((await fetch(`${nodes().admin[0]!}/livez`)).headers.get("date")!);
    expect(Date.now() - clock).toBeGreaterThan((BEHIND_S - 60) * 1_000);
    const increments = Array.from({ length: COUNTERS }, (_, i) => ({
      id: `counter ${i}`,
      invocationId: randomUUID(),
    }));
    const increment = async (node: number, number: number): Promise<void> => {
      for (const { id, invocationId } of increments) {
        const input = {
          TableName: TABLE,
          Key: keyOf(id),
          UpdateExpression: "ADD #v :one",
          ExpressionAttributeNames: { "#v": "value" },
          ExpressionAttributeValues: { ":one": { N: "1" } },
        };
        const sdk = { invocationId, number };
        await untilDone(() => attempt(nodes().http[node]!, "UpdateItem", input, sdk));
      }
    };
    await increment(0, 1);
    // Let the other replicas catch up and check for expired operations at least twice.
    await new Promise((resolve) => setTimeout(resolve, 3_000));
    await nodes().kill(0);
    await increment(1, 2);
    const values = await Promise.all(increments.map(({ id }) => valueOf(nodes().http[2]!, id)));
    expect(values).toEqual(increments.map(() => "1"));
  });
});
