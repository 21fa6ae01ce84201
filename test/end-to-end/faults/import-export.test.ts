/**
 * Goal: an import that is interrupted and killed, while nodes die, followed by an export, gives exactly the items of the
 * input, in bounded memory. Method: a gate between the command and its node stops the import at known points.
 * `npm run test:long transfer` uses a million items.
 */
import { createReadStream, createWriteStream, statSync } from "node:fs";
import { createInterface } from "node:readline";
import { pipeline } from "node:stream/promises";
import { isDeepStrictEqual } from "node:util";
import { expect, it, onTestFinished } from "vitest";
import type { Item } from "../../../toolkit/api.js";
import { IS_LONG } from "../../harness/mode.js";
import { Gate } from "../support/gate.js";
import { Shell, whileRunning } from "../support/shell.js";
import { useNodes } from "../support/use-nodes.js";

const ITEMS = IS_LONG ? 1_000_000 : 6_000;
const MEGABYTES_MAX = 400;
/** Few batches in flight keep a small import from finishing between two steps. */
const IMPORT = `covey import things in.json --timeout 5m ${IS_LONG ? "" : "--parallel 4"}`;

const nodes = useNodes(IS_LONG ? {} : { environment: { COVEY_PARTITIONS: "16" } });

function itemOf(i: number, version = "last"): Item {
  return {
    id: { S: `user-${i >> 2}` },
    n: { N: `${i}` },
    version: { S: version },
    amount: { N: `${i + 1}`.padEnd(38, "7") },
    tags: { SS: ["a", `b${i}`] },
    bytes: { B: btoa(`\xff${i}`) },
  };
}

/** Every hundredth item is also in the input with an older version, 30 lines earlier, and so in another batch. */
function* input(): Iterable<string> {
  for (let i = 0; i < ITEMS; i++) {
    if (i % 100 === 0) yield `${JSON.stringify({ Item: itemOf(i + 30, "first") })}\n`;
    yield `${JSON.stringify({ Item: itemOf(i) })}\n`;
  }
}

it(
  "covey export returns exactly the items given to covey import, although the import and two nodes were killed",
  { timeout: 3_600_000 },
  async () => {
    const gate = await Gate.start(nodes().http[0]!);
    const shell = new Shell(gate.endpoint);
    onTestFinished(() => {
      gate.close();
      shell.remove();
    });
    await pipeline(input(), createWriteStream(shell.path("in.json")));
    const step = statSync(shell.path("in.json")).size / 10;
    await shell.ok("covey table create things --key id:S,n:N");
    const report = (what: string, stderr: string): void => {
      console.log(`${what}, at most ${shell.peakMegabytes} MB:\n${stderr}`);
      expect(shell.peakMegabytes).toBeLessThan(MEGABYTES_MAX);
    };

    await (await shell.startAndHold(IMPORT, gate, step, "in.json.checkpoint")).kill("SIGKILL");
    gate.reset();

    const second = await shell.startAndHold(IMPORT, gate, step, "in.json.checkpoint");
    // The import goes on without another node, but has to wait for its own.
    await nodes().kill(1);
    await whileRunning(second, gate.pass(step));
    await nodes().restart(1);
    await nodes().kill(0);
    gate.open();
    await expect.poll(second.stderr).toContain("retrying");
    const held = gate.pass(2 * step);
    await nodes().restart(0);
    await whileRunning(second, held);
    const interrupted = await second.kill("SIGINT");
    expect(interrupted).toMatchObject({ status: 130, stderr: expect.stringMatching(/^resuming after line/) });
    report("import with faults", interrupted.stderr);
    gate.reset();

    const direct = `--endpoint ${nodes().http[2]!}`;
    const last = await shell.run(`${IMPORT} ${direct} --yes`);
    expect(last.status, last.stderr).toBe(0);
    expect(last.stderr).toContain(`imported ${(ITEMS + ITEMS / 100).toLocaleString("en")} items`);
    report("rest of the import", last.stderr);
    const exported = await shell.run(`covey export things out.json ${direct}`);
    expect(exported.status, exported.stderr).toBe(0);
    report("export", exported.stderr);

    const counts = new Uint8Array(ITEMS);
    for await (const line of createInterface({ input: createReadStream(shell.path("out.json")) })) {
      const item = (JSON.parse(line) as { Item: Item }).Item;
      const i = Number(item["n"]!.N);
      if (!isDeepStrictEqual(item, itemOf(i))) expect(item).toEqual(itemOf(i));
      counts[i]!++;
    }
    expect(counts.findIndex((count) => count !== 1)).toBe(-1);
  },
);
