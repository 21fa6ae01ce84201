/** Saves results, and writes the documents from the saved ones. */
import { readFile, writeFile } from "node:fs/promises";
import { PARTS } from "../options.js";
import { cpuChart, latencyChart } from "./chart.js";
import { overviewOf, sectionOf } from "./document.js";
import type { Run } from "./plan.js";
import { sizingBlocks } from "./sizing.js";

const LATENCY_PICTURE = "![The latency of PutItem on three nodes against the offered load]";

/** Rejects if the file holds anything but results of this benchmark. */
export async function readRuns(file: string | URL): Promise<Run[]> {
  // JSON has null for NaN, which stands for an unknown number.
  const runs = JSON.parse(await readFile(file, "utf8"), (_, value: unknown) => value ?? NaN) as Run[];
  if (!Array.isArray(runs) || !runs.every(({ part }) => PARTS.includes(part)))
    throw new Error(`${String(file)} does not hold results of this benchmark`);
  return runs;
}

export function writeRuns(file: string | URL, runs: readonly Run[]): Promise<void> {
  const rounded = (_: string, value: unknown) =>
    typeof value === "number" ? Number(value.toFixed(3)) : value;
  return writeFile(file, `${JSON.stringify(runs, rounded, 2)}\n`);
}

/** Replaces the results of these parts in the checkout at `root`, and keeps the others. Text without results stays as it is. */
export async function publish(runs: readonly Run[], root: URL): Promise<void> {
  const json = new URL("docs/performance.json", root);
  const known = [...runs, ...(await readRuns(json))];
  await writeRuns(
    json,
    PARTS.flatMap((part) => known.find((run) => run.part === part) ?? []),
  );
  // Use the rounded numbers, so that the file alone gives the same documents.
  const saved = await readRuns(json);
  const sizing = saved.find(({ part }) => part === "sizing");
  if (sizing !== undefined) await replaceBlocks(new URL("docs/sizing.md", root), sizingBlocks(sizing));
  const compared = saved.filter((run) => run !== sizing);
  if (compared.length > 0) await publishComparisons(compared, root);
}

async function publishComparisons(runs: readonly Run[], root: URL): Promise<void> {
  const latency = runs.find(({ part }) => part === "latency");
  const atFullLoad = runs.filter((run) => run !== latency);
  const overview: string[] = [];
  if (latency !== undefined) {
    await writeFile(new URL("docs/latency.svg", root), latencyChart(latency));
    overview.push(`${LATENCY_PICTURE}(docs/latency.svg)`);
  }
  if (atFullLoad.length > 0) {
    await writeFile(new URL("docs/performance.svg", root), cpuChart(atFullLoad));
    overview.unshift(overviewOf(atFullLoad));
  }
  await replaceBlocks(new URL("README.md", root), { results: overview.join("\n\n") });
  await replaceBlocks(new URL("bench/README.md", root), { results: runs.map(sectionOf).join("\n\n") });
}

async function replaceBlocks(file: URL, blocks: Record<string, string>): Promise<void> {
  let page = await readFile(file, "utf8");
  for (const [name, text] of Object.entries(blocks)) {
    const block = new RegExp(`(?<=<!-- generated ${name} -->\n).*(?=<!-- end of ${name} -->)`, "s");
    if (!block.test(page)) throw new Error(`${file.pathname} has no markers for "${name}"`);
    page = page.replace(block, () => `\n${text}\n\n`);
  }
  await writeFile(file, page);
}
