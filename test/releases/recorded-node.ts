import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Program } from "../end-to-end/support/program.js";
import { LocalNodes, MAIN } from "../support/local-nodes.js";
import { unpackFiles, type Recordings } from "./recording.js";

/** Returns variables that set a program's clock to a minute after the recording, so that nothing has expired. */
export function recordedClock({ killedAtMs }: Recordings["files"], folder: string): { NODE_OPTIONS: string } {
  const [clock, behindMs] = [join(folder, "clock.cjs"), Date.now() - killedAtMs - 60_000];
  writeFileSync(clock, `const { now } = Date; Date.now = () => now() - ${behindMs};`);
  return { NODE_OPTIONS: `--require=${clock}` };
}

/** Sets up a node on recorded files and with their clock, without starting it. Its object store is in `scratch`. */
export async function recordedNode(files: Recordings["files"], scratch: string, nodeFlags: string[] = []) {
  const store = join(scratch, "store");
  unpackFiles(files.objectStore, store);
  const environment = {
    COVEY_PARTITIONS: "4",
    COVEY_BALLAST_SIZE: "0",
    COVEY_OBJECT_STORE: store,
    ...recordedClock(files, scratch),
  };
  const nodes = await LocalNodes.prepare({ count: 1, environment, nodeFlags });
  writeFileSync(nodes.secretFile, files.secret);
  unpackFiles(files.dataDirectory, nodes.dataDirectory(0));
  return nodes;
}

/** Runs a command, which must succeed, and resolves to what it printed. */
export function covey({ admin, secretFile }: LocalNodes, command: string, program = MAIN): Promise<string> {
  const access = ["--admin", admin[0]!, "--cluster-secret-file", secretFile];
  return Program.run(program, [...command.split(" "), "--yes", ...access]);
}
