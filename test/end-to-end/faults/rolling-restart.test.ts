/**
 * Goal: a rolling restart is transparent to clients. Method: clients write through all nodes while each node in turn is
 * stopped (SIGTERM) and restarted. On a closed connection, a writer just moves to another node. Any error response
 * fails the test, so timeouts are generous enough for a slow machine.
 */
import { expect, it } from "vitest";
import { CoveyClient } from "../../../client/index.js";
import { Pace } from "../../chaos/load/pace.js";
import { createMessageTable, missing, putByCovey, sdkClient } from "../support/message-table.js";
import { attempt } from "../support/one-attempt.js";
import { useNodes } from "../support/use-nodes.js";
import { Writer, type Put } from "../support/writer.js";

const TABLE = "messages";
const LANES = 6;
/** Number of writes between restarts, enough for each node to start leading some partitions again. */
const WRITES_BETWEEN = 200;

const REQUEST_MS_MAX = 60_000;

const nodes = useNodes({
  environment: { COVEY_PARTITIONS: "32", COVEY_REQUEST_TIMEOUT: `${REQUEST_MS_MAX}ms` },
});

it("a rolling restart causes no client errors except closed connections, and loses no write", async () => {
  await createMessageTable(nodes().http[0]!, TABLE);
  const errors: string[] = [];
  const covey = new CoveyClient({ endpoints: [...nodes().grpc], requestTimeoutMs: REQUEST_MS_MAX });
  const byCovey: Put = async (id) => {
    try {
      await putByCovey(covey, TABLE)(id);
    } catch (error) {
      errors.push(`CoveyClient: ${String(error)}`);
      throw error;
    }
  };
  // Only the HTTP lanes rest. Each has left the stopped node, whereas CoveyClient keeps trying it while it starts.
  const pace = new Pace();
  const writer = new Writer([
    ...Array.from({ length: LANES }, (_, lane) => pace.paced(putAnywhere(nodes().http, lane, errors))),
    byCovey,
  ]);
  await writer.more(WRITES_BETWEEN);
  for (const i of [0, 1, 2]) {
    writer.measureAnew();
    const startedMs = performance.now();
    expect(await nodes().kill(i, "SIGTERM")).toBe("exit code 0");
    const stoppedMs = performance.now() - startedMs;
    await pace.restDuring(nodes().restart(i));
    await writer.more(WRITES_BETWEEN);
    console.log(
      `node-${i + 1} stopped in ${stoppedMs.toFixed()} ms; longest write ${writer.writeMsMax.toFixed()} ms, longest gap ${writer.gapMsMax.toFixed()} ms`,
    );
  }
  await writer.stop();
  covey.close();
  expect(errors).toEqual([]);
  const client = sdkClient(nodes().http[0]!);
  expect(await missing(client, TABLE, writer.acknowledged, { consistent: true })).toEqual([]);
  client.destroy();
});

/**
 * Returns a write function that starts with the node assigned to `lane`, and moves to the next node whenever the
 * connection is closed.
 */
function putAnywhere(endpoints: readonly string[], lane: number, errors: string[]): Put {
  let at = lane;
  return async (id) => {
    const endpoint = endpoints[at % endpoints.length]!;
    const item = { id: { S: id }, text: { S: `message ${id}` } };
    const end = await attempt(endpoint, "PutItem", { TableName: TABLE, Item: item });
    if (end.kind === "ok") return;
    at++;
    if (!CLOSED.has(end.why)) errors.push(`${endpoint}: ${end.why}`);
    throw new Error(end.why);
  };
}

/** Error codes from `fetch` for a closed or refused connection. */
const CLOSED = new Set(["ECONNREFUSED", "ECONNRESET", "UND_ERR_SOCKET", "EPIPE"]);
