/**
 * Runs all memory and file descriptor exhaustion attacks concurrently against one node. Its resident memory must stay
 * within a multiple of the configured limit, ordinary requests must still be served, and the memory must be released
 * afterwards.
 */
import { DynamoDBClient, GetItemCommand, PutItemCommand } from "@aws-sdk/client-dynamodb";
import { afterAll, beforeAll, expect, it } from "vitest";
import { fillLarge, LARGE_TABLE } from "../../../bench/attacks/large-items.js";
import { residentMebibytesOf } from "../../../bench/profile/process-use.js";
import { V8_FLAGS } from "../../../node/v8-flags.js";
import { needs } from "../../harness/requirements.js";
import { sdkClient } from "../support/message-table.js";
import { metricOf, untilMetric } from "../support/metrics.js";
import { until } from "../support/waiting.js";
import { Program } from "../support/program.js";
import { useNodes } from "../support/use-nodes.js";

const MEBIBYTE = 1024 * 1024;
const BOUND_MEBIBYTES = 256;
/**
 * Resident memory may reach this multiple of the limit. That leaves room for memory that the node does not track:
 * parsed requests, responses being built, and uncollected garbage.
 */
const BOUND_MULTIPLE = 4;
/** The node's timeout for stalled clients. The attackers keep their connections open for longer than this. */
const TIMEOUT_MS = 3_000;
const REQUESTS = 30;
const SAMPLE_MS = 20;

const nodes = useNodes({
  count: 1,
  nodeFlags: V8_FLAGS,
  environment: {
    COVEY_MEMORY_SIZE_MAX: String(BOUND_MEBIBYTES * MEBIBYTE),
    COVEY_HTTP_RECEIVE_TIMEOUT: `${TIMEOUT_MS}ms`,
    COVEY_HTTP_HEADERS_TIMEOUT: `${TIMEOUT_MS}ms`,
    COVEY_HTTP_SEND_TIMEOUT: `${TIMEOUT_MS}ms`,
  },
  wrapper: () => ["sh", "-c", 'ulimit -n 1024; exec "$@"', "sh"],
});

let client: DynamoDBClient;

beforeAll(async () => {
  await fillLarge(nodes().grpc);
  client = sdkClient(nodes().http[0]!);
});

afterAll(() => client.destroy());

function residentMebibytes(): number {
  return residentMebibytesOf(nodes().pid(0));
}

it(
  "under concurrent resource exhaustion attacks, a node bounds its memory, serves normal requests, and leaks none",
  needs("linux"),
  async () => {
    const before = residentMebibytes();
    let highest = before;
    const sampling = setInterval(() => (highest = Math.max(highest, residentMebibytes())), SAMPLE_MS);
    const http = nodes().http[0]!.replace("http://", "");
    const attacks = new Program("bench/attacks/main.js", [http, nodes().grpc[0]!]);
    try {
      await attacks.shown(/^all attacks completed$/);
      for (let i = 0; i < REQUESTS; i++) {
        const key = { id: { S: "ordinary" }, n: { N: String(i) } };
        await client.send(new PutItemCommand({ TableName: LARGE_TABLE, Item: key }));
        const get = new GetItemCommand({ TableName: LARGE_TABLE, Key: key, ConsistentRead: true });
        expect((await client.send(get)).Item).toEqual(key);
      }
      await attacks.shown(/^every compressed request got a response$/);
      // Stop the attackers, or a response is always in flight. They stay connected, so the node must free the memory
      // itself.
      attacks.signal("SIGSTOP");
      for (const share of ["messages", "responses"])
        await untilMetric(
          `what is held of ${share}`,
          () => metricOf(nodes().admin[0]!, "covey_memory_held_bytes", `share="${share}"`),
          (bytes) => bytes === 0,
        );
    } finally {
      attacks.signal("SIGKILL");
      await attacks.ended;
      clearInterval(sampling);
    }
    expect(highest - before).toBeLessThan(BOUND_MULTIPLE * BOUND_MEBIBYTES);
    await until("memory goes back", () => residentMebibytes() < before + 2 * BOUND_MEBIBYTES);
  },
);
