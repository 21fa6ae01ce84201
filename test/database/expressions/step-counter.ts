/**
 * A worker that posts the number of steps that `runAll` takes for each of its texts. A step is one run of a function, a branch
 * or a loop's body, as V8's block coverage counts them. A built-in function counts as nothing, apart from its callback.
 */
import { Session } from "node:inspector/promises";
import { parentPort, workerData } from "node:worker_threads";

async function count(sources: string[]): Promise<number[]> {
  const session = new Session();
  session.connect();
  await session.post("Profiler.enable");
  await session.post("Profiler.startPreciseCoverage", { callCount: true, detailed: true });
  const { runAll } = await import("./run-all.js");
  const takeSteps = async (): Promise<number> => {
    const { result } = await session.post("Profiler.takePreciseCoverage");
    const blocks = result.flatMap(({ functions }) => functions.flatMap(({ ranges }) => ranges));
    return blocks.reduce((sum, block) => sum + block.count, 0);
  };
  await takeSteps();
  const steps = [];
  for (const source of sources) {
    runAll(source, {});
    steps.push(await takeSteps());
  }
  return steps;
}

void count(workerData as string[]).then((steps) => parentPort!.postMessage(steps));
