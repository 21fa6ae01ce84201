import { setTimeout as delay } from "node:timers/promises";
import { adminPage } from "../../support/admin-page.js";
import { WAIT_MS } from "./waiting.js";

const POLL_MS = 100;

/** Sums all series of a metric, or only those containing `label`. Returns 0 if the node does not report it yet. */
export async function metricOf(admin: string, name: string, label: string = ""): Promise<number> {
  return sumOf(await (await adminPage(`${admin}/metrics`)).text(), name, label);
}

/** Like `metricOf`, but for a page of metrics that was already fetched. */
export function sumOf(text: string, name: string, label: string = ""): number {
  let sum = 0;
  for (const line of text.split("\n")) {
    const [series = "", value = ""] = line.split(/ (?=[^ ]+$)/);
    if ((series === name || series.startsWith(`${name}{`)) && series.includes(label)) sum += Number(value);
  }
  return sum;
}

/** Polls a metric until `isDone` accepts it. On timeout, rejects with the last value. */
export async function untilMetric(
  what: string,
  read: () => Promise<number>,
  isDone: (value: number) => boolean,
): Promise<void> {
  const deadlineMs = performance.now() + WAIT_MS;
  for (;;) {
    const value = await read();
    if (isDone(value)) return;
    if (performance.now() > deadlineMs) throw new Error(`${what} is ${value} after ${WAIT_MS} ms`);
    await delay(POLL_MS);
  }
}
