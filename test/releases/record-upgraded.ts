/**
 * Records a release's files after the next release has upgraded them:
 * `node dist/test/releases/record-upgraded.js RELEASE PROGRAM`, where PROGRAM is the next release's covey.cjs.
 */
import { resolve } from "node:path";
import { TemporaryDirectory } from "../support/guard.js";
import { covey, recordedNode } from "./recorded-node.js";
import { packFiles, readRecording, writeRecording } from "./recording.js";

const [release, program] = [process.argv[2]!, resolve(process.argv[3]!)];
const scratch = new TemporaryDirectory("covey-release-");
const { nodes, store, behindMs } = await recordedNode(readRecording(release, "files"), scratch.path, program);
try {
  await nodes.restart(0);
  await covey(nodes, "upgrade finish", program);
  // An immediate kill leaves as much as possible in the old form.
  await nodes.kill(0, "SIGKILL");
  const folders = { dataDirectory: packFiles(nodes.dataDirectory(0)), objectStore: packFiles(store) };
  writeRecording(release, "upgraded", { killedAtMs: Date.now() - behindMs, ...folders });
} finally {
  await nodes.remove();
  await scratch.remove();
}
