/**
 * Measures the minimum cost of security in a Node.js server: bare sockets, messages the size of a GetItem or PutItem,
 * and only the cryptographic calls that every request needs. Any cost that ../security.ts measures beyond this is
 * Covey's overhead.
 *
 * `node dist/bench/parts/security-floor.js` prints the cumulative CPU time per request after each step, with twice the
 * standard error.
 */
import { fork } from "node:child_process";
import { hash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer, type AddressInfo, type Socket } from "node:net";
import { createServer as createTlsServer } from "node:tls";
import { fileURLToPath } from "node:url";
import { kernelRandomBytes } from "../../core/crypto/kernel-random.js";
import { ValueKey } from "../../access/sealing/value-key.js";
import { ClusterSecret } from "../../access/secret/cluster-secret.js";
import { ClusterSecrets } from "../../access/secret/cluster-secrets.js";
import { SigningKey } from "../../access/signatures/signing-key.js";
import { NodeCertificates } from "../../access/tls/node-certificates.js";
import { SystemClock } from "../../core/system.js";
import { V8_FLAGS } from "../../node/v8-flags.js";
import { meanAndError } from "../cluster/side-by-side.js";
import { HttpConnection } from "../load/http-connection.js";

/** Each step includes the previous ones. */
const STEPS = ["nothing", "TLS", "a signature", "sealing the item"] as const;
type Step = (typeof STEPS)[number];

/** GetItem skips the last step, because cached reads need no decryption. */
const OPERATIONS = [
  { name: "PutItem", bodyBytes: 560, responseBytes: 230, steps: STEPS },
  { name: "GetItem", bodyBytes: 80, responseBytes: 760, steps: STEPS.slice(0, -1) },
];
type Operation = (typeof OPERATIONS)[number];

const HEAD_BYTES = 800;
const CONNECTIONS = 64;
const REQUESTS_PER_CONNECTION = 50;
const WARM_UP_ROUNDS = 5;
const ROUNDS = 20;

const served = OPERATIONS.find(({ name }) => name === process.argv[2]);
if (served !== undefined) serve(served, process.argv[3] as Step);
else for (const operation of OPERATIONS) await measure(operation);

async function measure(operation: Operation): Promise<void> {
  const sides = await Promise.all(operation.steps.map((step) => startSide(operation, step)));
  for (let round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
    for (const side of round % 2 === 0 ? sides : sides.toReversed()) {
      const cost = await side.load();
      if (round >= 0) side.costs.push(cost);
    }
  }
  for (const side of sides) side.stop();
  const plain = sides[0]!.costs;
  console.log(`${operation.name}: ${meanAndError(plain).mean.toFixed(1)} µs on a bare socket`);
  for (const { step, costs } of sides.slice(1)) {
    const { mean, error } = meanAndError(costs.map((cost, round) => cost - plain[round]!));
    console.log(
      `  and ${step.padEnd(20)} ${mean.toFixed(1).padStart(6)} ± ${(2 * error).toFixed(1)} µs more`,
    );
  }
}

async function startSide({ name, bodyBytes }: Operation, step: Step) {
  const server = fork(fileURLToPath(import.meta.url), [name, step], { execArgv: [...V8_FLAGS] });
  const [{ port, ca }] = (await once(server, "message")) as [{ port: number; ca?: string }];
  const connections = await Promise.all(
    Array.from({ length: CONNECTIONS }, () => HttpConnection.open(`127.0.0.1:${port}`, ca)),
  );
  const request = randomBytes(HEAD_BYTES + bodyBytes);
  let usedMicroseconds = 0;
  /** Runs one round and resolves to the server's CPU microseconds per request. */
  const load = async (): Promise<number> => {
    await Promise.all(
      connections.map(async (connection) => {
        for (let i = 0; i < REQUESTS_PER_CONNECTION; i++) await connection.exchange(request);
      }),
    );
    server.send("cpu");
    const [{ user, system }] = (await once(server, "message")) as [NodeJS.CpuUsage];
    const more = user + system - usedMicroseconds;
    usedMicroseconds += more;
    return more / (CONNECTIONS * REQUESTS_PER_CONNECTION);
  };
  return { step, costs: [] as number[], load, stop: () => server.disconnect() };
}

function serve({ responseBytes }: Operation, step: Step): void {
  const response = `HTTP/1.1 200 OK\r\nContent-Length: ${responseBytes}\r\n\r\n${"x".repeat(responseBytes)}`;
  const work = workOf(step);
  const waiting: Socket[] = [];
  const respond = (): void => waiting.splice(0).forEach((socket) => socket.write(response, "latin1"));
  // On loopback, a request of this size arrives in a single chunk.
  const accept = (socket: Socket): void => {
    socket.setNoDelay().on("data", (request) => {
      work(request.subarray(HEAD_BYTES));
      if (waiting.push(socket) === 1) setImmediate(respond);
    });
  };
  const secrets = new ClusterSecrets([new ClusterSecret()]);
  const node = { secrets, clock: new SystemClock(), nodeId: "bench", storeId: "bench", hosts: [] };
  const pem = step === "nothing" ? undefined : new NodeCertificates(node).current.pem;
  const server = pem === undefined ? createServer(accept) : createTlsServer(pem, accept);
  server.listen(0, "127.0.0.1", () =>
    process.send!({ port: (server.address() as AddressInfo).port, ca: pem?.ca }),
  );
  process.on("message", () => process.send!(process.cpuUsage()));
  process.on("disconnect", () => process.exit());
}

function workOf(step: Step): (body: Buffer) => void {
  const signingKey = new SigningKey("secret", "20150830/us-east-1/dynamodb/aws4_request");
  const canonicalRequest = randomBytes(290).toString("hex");
  const signature = randomBytes(32).toString("hex");
  const valueKey = new ValueKey(1, randomBytes(32), kernelRandomBytes);
  const rowKey = randomBytes(50);
  return (body) => {
    if (step === "nothing" || step === "TLS") return;
    hash("sha256", body);
    signingKey.accepts(signature, "20150830T123600Z", canonicalRequest);
    if (step === "a signature") return;
    valueKey.seal(body, rowKey, 0);
  };
}
