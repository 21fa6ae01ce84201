/** Like `test/simulator/first-failure.ts`, but for the explorer's random walks. */
import { parseArgs } from "node:util";
import { readWalks, walk } from "./walk.js";

const { values } = parseArgs({ options: { from: { type: "string" }, seeds: { type: "string" } } });
const from = Number(values.from);

function firstFailure(): unknown {
  for (let seed = from; seed < from + Number(values.seeds); seed++) {
    const violation = walk(seed).violation ?? readWalks(seed).find(([, one]) => one.violation)?.[1].violation;
    if (violation === undefined) continue;
    const message = `${violation.message}\n${violation.steps.join("\n")}`;
    return { seed, failure: { invariant: "explorer", message } };
  }
  return null;
}

console.log(JSON.stringify(firstFailure()));
