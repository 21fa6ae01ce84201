/**
 * Runs one AWS provider for all OpenTofu commands of a test. Each command asks the provider for its schema, and has it validate
 * the provider block at least twice. Each of these calls visits all of AWS's resource types, which takes seconds, and its
 * reply depends only on the request. So a proxy passes each such request on once, and all other requests every time.
 */
import { once } from "node:events";
import { readdirSync } from "node:fs";
import * as http2 from "node:http2";
import { connect } from "node:net";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { awsProviderFolder } from "../../harness/aws-provider.js";
import { whileRunning, type Shell } from "../support/shell.js";
import { until } from "../support/waiting.js";

const REPEATABLE = /^\/tfplugin5\.Provider\/(GetSchema|GetResourceIdentitySchemas|PrepareProviderConfig)$/;
/** The schema is larger than the default allows. The unit is megabytes. */
const SESSION = { maxSessionMemory: 256 };

interface Reply {
  readonly headers: http2.IncomingHttpHeaders;
  readonly body: Buffer;
  readonly trailers: http2.IncomingHttpHeaders | undefined;
}

/**
 * Starts the provider in `shell`'s folder, with `variables` such as "A=1 B=2". Resolves to the value of TF_REATTACH_PROVIDERS
 * that leads to it. It stops when the test ends.
 */
export async function startSharedProvider(shell: Shell, variables: string): Promise<string> {
  const folder = awsProviderFolder()!;
  const program = readdirSync(folder).find((name) => name.startsWith("terraform-provider-aws_"))!;
  // The provider must find the endpoints in its configuration.
  const environment = `-u AWS_ENDPOINT_URL ${variables} GOGC=400 TMPDIR='${shell.path("")}'`;
  const running = shell.start(`env ${environment} '${join(folder, program)}' -debug 2> /dev/null`);
  const printed = () => /TF_REATTACH_PROVIDERS='(.*)'/.exec(running.stdout())?.[1];
  await whileRunning(
    running,
    until("the provider listens", () => printed() !== undefined),
  );
  const [provider] = Object.values(JSON.parse(printed()!) as Record<string, { Addr: { String: string } }>);
  const Addr = { Network: "unix", String: shell.path("proxy") };
  await startProxy(Addr.String, provider!.Addr.String);
  return JSON.stringify({ "registry.opentofu.org/hashicorp/aws": { ...provider, Addr } });
}

async function startProxy(socket: string, providerSocket: string): Promise<void> {
  const provider = http2
    .connect("http://localhost", { ...SESSION, createConnection: () => connect(providerSocket) })
    .on("error", () => undefined);
  const replies = new Map<string, Promise<Reply>>();
  const serve = async (stream: http2.ServerHttp2Stream, request: http2.IncomingHttpHeaders) => {
    const [path, content] = [request[":path"]!, await bodyOf(stream)];
    const key = `${path} ${content.toString("base64")}`;
    const reply = replies.get(key) ?? call(provider, request, content);
    if (REPEATABLE.test(path)) replies.set(key, reply);
    const { headers, body, trailers } = await reply;
    stream.respond(headers, trailers === undefined ? { endStream: true } : { waitForTrailers: true });
    if (trailers !== undefined) stream.once("wantTrailers", () => stream.sendTrailers(trailers)).end(body);
  };
  const server = http2.createServer(SESSION).listen(socket);
  server.on("stream", (stream, request) => {
    stream.on("error", () => undefined);
    serve(stream, request).catch(() => stream.destroy());
  });
  onTestFinished(() => void (provider.destroy(), server.close()));
  await once(server, "listening");
}

async function call(
  session: http2.ClientHttp2Session,
  request: http2.IncomingHttpHeaders,
  content: Buffer,
): Promise<Reply> {
  const stream = session.request(request).end(content);
  let headers: Reply["headers"] = {};
  let trailers: Reply["trailers"];
  stream.on("response", (received) => (headers = received));
  stream.on("trailers", (received: http2.IncomingHttpHeaders) => (trailers = received));
  const body = await bodyOf(stream);
  return { headers, body, trailers };
}

async function bodyOf(stream: http2.Http2Stream): Promise<Buffer> {
  const chunks: Buffer[] = [];
  await once(
    stream.on("data", (chunk: Buffer) => chunks.push(chunk)),
    "end",
  );
  return Buffer.concat(chunks);
}
