import { expect, it } from "vitest";
import { burstsOf } from "../../console/pages/overview/bursts.js";

/** `messages` has the newest first, and each begins with a node's name. */
function subjectsOf(messages: string[], stepMs = 1): string[] {
  const events = messages.map((message, i) => ({
    atMs: 1e6 - i * stepMs,
    kind: "nodeUp" as const,
    severity: "info" as const,
    subject: message[0]!,
    message,
  }));
  return burstsOf(events).map((burst) => burst.map(({ subject }) => subject).join(""));
}

it("joins the same events of different nodes within a minute", () => {
  expect(subjectsOf(["a is dead.", "b is up.", "c is dead.", "d is up."])).toEqual(["ac", "bd"]);
  expect(subjectsOf(["a is dead.", "b is dead.", "c is dead."], 40_000)).toEqual(["ab", "c"]);
});

it("keeps the events of one node in order", () => {
  expect(subjectsOf(["a is dead.", "b is up.", "b is dead."])).toEqual(["a", "b", "b"]);
});
