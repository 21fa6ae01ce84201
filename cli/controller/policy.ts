/**
 * Reads what the operator asks for from the StatefulSet's annotations. Unlike flags, they change together with the pod
 * template, and two instances of the controller cannot disagree about them.
 */
import { DURATION, parseQuantity } from "../../node/config/quantities.js";
import { CommandError } from "../command-context.js";
import type { Policy } from "./rules/state.js";

interface Syntax<T> {
  readonly description: string;
  readonly parse: (text: string) => T | undefined;
}

const COUNT: Syntax<number> = {
  description: "a whole number from 1 to 999",
  parse: (text) => (/^[1-9]\d{0,2}$/.test(text) ? Number(text) : undefined),
};
const PERCENTAGE: Syntax<number> = {
  description: "a number above 0 and at most 100",
  parse: (text) => (Number(text) > 0 && Number(text) <= 100 ? Number(text) / 100 : undefined),
};
const TIME: Syntax<number> = {
  description: `a duration above 0, ${DURATION.syntax}`,
  parse: (text) => parseQuantity(DURATION, text) || undefined,
};
const SWITCH: Syntax<boolean> = {
  description: "true or false",
  parse: (text) => (text === "true" || text === "false" ? text === "true" : undefined),
};

/** Throws CommandError if an annotation is missing or invalid. */
export function policyOf(annotations: Readonly<Record<string, string>>): Policy {
  const read = <T>(name: string, { description, parse }: Syntax<T>): T | undefined => {
    const text = annotations[`covey/${name}`];
    if (text === undefined) return undefined;
    const value = parse(text);
    if (value === undefined) throw new CommandError(`covey/${name} is "${text}", but must be ${description}`);
    return value;
  };
  const pods = read("pods", COUNT);
  if (pods === undefined) throw new CommandError("the StatefulSet lacks the annotation covey/pods");
  const upAfterMs = read("up-after", TIME) ?? 60_000;
  const policy = {
    pods,
    expect: read("expect", COUNT) ?? 3,
    maxPods: read("max-pods", COUNT),
    cpu: read("target-cpu", PERCENTAGE) ?? 0.6,
    disk: read("target-disk", PERCENTAGE) ?? 0.7,
    upAfterMs,
    downAfterMs: Math.max(upAfterMs, read("down-after", TIME) ?? 900_000),
    replaceAfterMs: read("replace-after", TIME),
    isPaused: read("paused", SWITCH) ?? false,
  };
  if ((policy.maxPods ?? pods) < pods) throw new CommandError("covey/max-pods must not be below covey/pods");
  return policy;
}
