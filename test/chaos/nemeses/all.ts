/** All faults that a run can inject. Topology changes are not listed, because they run concurrently with the faults. */
import { disks } from "./disks.js";
import { links } from "./links.js";
import type { Nemesis } from "./nemesis.js";
import { processes } from "./processes.js";

export const NEMESES: readonly Nemesis[] = [...processes, ...links, ...disks];

export function nemesisNamed(name: string): Nemesis {
  const found = NEMESES.find((nemesis) => nemesis.name === name);
  if (found === undefined)
    throw new Error(`there is no fault "${name}"; there are: ${NEMESES.map((one) => one.name).join(", ")}`);
  return found;
}
