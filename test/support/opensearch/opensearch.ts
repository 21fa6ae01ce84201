/** Runs a real OpenSearch node on loopback ports that the kernel picks. Tests that use it declare `needs("opensearch")`. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { OPENSEARCH_FOLDER } from "../../harness/requirements.js";
import { TemporaryDirectory } from "../guard.js";
import { CHEAP_JVM } from "../kafka/cheap-jvm.js";
import { REPOSITORY } from "../repository.js";
import { CONTENT_BYTES_MAX } from "../search-cluster.js";

const SETTINGS = [
  "discovery.type=single-node",
  "network.host=127.0.0.1",
  "transport.port=0",
  `http.max_content_length=${CONTENT_BYTES_MAX}b`,
  "cluster.routing.allocation.disk.threshold_enabled=false",
];

export interface OpenSearch {
  readonly url: string;
  stop(): Promise<void>;
}

/** The arguments of `java` for a server that keeps its files in `path`. It prints "port" and its port when it is ready. */
export function openSearchArguments(path: string, port: number): string[] {
  const flags = [...CHEAP_JVM, `-Djava.io.tmpdir=${path}`, "-cp", join(OPENSEARCH_FOLDER, "*")];
  const source = join(REPOSITORY, "test/support/opensearch/Server.java");
  return [...flags, source, `path.home=${path}`, `http.port=${port}`, ...SETTINGS];
}

export async function startOpenSearch(): Promise<OpenSearch> {
  const directory = new TemporaryDirectory("covey-opensearch-");
  const { path } = directory;
  const child = spawn("java", openSearchArguments(path, 0), { cwd: path });
  const closed = once(child, "close");
  let log = "";
  child.stderr.on("data", (chunk: Buffer) => (log = log.slice(-4_000) + chunk.toString()));
  const stop = async (): Promise<void> => {
    child.kill("SIGKILL");
    await closed;
    await directory.remove();
  };
  for await (const line of createInterface(child.stdout)) {
    const [, port] = /^port (\d+)$/.exec(line) ?? [];
    if (port === undefined) continue;
    // Its log must not fill the pipe.
    setImmediate(() => child.stdout.resume());
    return { url: `http://127.0.0.1:${port}`, stop };
  }
  await stop();
  throw new Error(`OpenSearch ended:\n${log}`);
}
