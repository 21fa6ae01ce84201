/** A restarted node must reconnect to its peers even when clients hold every available gRPC connection. */
import { connect, type ClientHttp2Session } from "node:http2";
import { afterAll, expect, it } from "vitest";
import { metricOf, untilMetric } from "../support/metrics.js";
import { useNodes } from "../support/use-nodes.js";

const CONNECTIONS_MAX = 80;

const nodes = useNodes({
  environment: { COVEY_PARTITIONS: "4", COVEY_GRPC_CONNECTIONS_MAX: String(CONNECTIONS_MAX) },
});
const sessions: ClientHttp2Session[] = [];

afterAll(() => {
  for (const session of sessions) session.destroy();
});

/** Opens a connection with an idle call. Resolves once it is established or refused. */
function hold(address: string): Promise<void> {
  const session = connect(`http://${address}`);
  sessions.push(session);
  session.on("error", () => undefined);
  const call = session.request({
    ":method": "POST",
    ":path": "/covey.v1.Database/Pipeline",
    "content-type": "application/grpc",
  });
  call.on("error", () => undefined);
  return new Promise((resolve) => {
    session.once("remoteSettings", () => resolve());
    session.once("close", () => resolve());
  });
}

/** Returns the index of the node with the smallest id, which is the one that dials its peers. */
async function smallestId(): Promise<number> {
  const statuses = await Promise.all([0, 1, 2].map((i) => nodes().status(i)));
  const ids = statuses.map((status) => (status as { node: { nodeId: string } }).node.nodeId);
  return ids.indexOf([...ids].sort()[0]!);
}

it("a restarted node connects to its peers however many connections clients hold", async () => {
  const away = await smallestId();
  await nodes().kill(away);
  const others = [0, 1, 2].filter((i) => i !== away);
  for (const i of others) for (let held = 0; held < 2 * CONNECTIONS_MAX; held++) await hold(nodes().grpc[i]!);
  for (const i of others) expect(await metricOf(nodes().admin[i]!, "covey_peers_linked")).toBe(1);
  nodes().launch(away);
  await nodes().untilReady(away);
  await untilMetric(
    "the number of linked peers",
    () => metricOf(nodes().admin[away]!, "covey_peers_linked"),
    (linked) => linked === 2,
  );
});
