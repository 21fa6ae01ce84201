import { getEventListeners } from "node:events";
import { describe, expect, it } from "vitest";
import { forwardAbort } from "../../../core/async/forward-abort.js";

describe("forwardAbort", () => {
  it("passes the reason to every target that is still attached", () => {
    const source = new AbortController();
    const targets = Array.from({ length: 3 }, () => new AbortController());
    const stops = targets.map((target) => forwardAbort(source.signal, target));
    stops[0]!();
    source.abort("why");
    expect(targets.map(({ signal }) => signal.reason)).toEqual([undefined, "why", "why"]);
  });

  it("aborts the target immediately if the source is already aborted", () => {
    const target = new AbortController();
    forwardAbort(AbortSignal.abort("why"), target);
    expect(target.signal.reason).toBe("why");
  });

  it("keeps one listener while there are targets, and none otherwise", () => {
    const { signal } = new AbortController();
    for (let round = 0; round < 2; round++) {
      const stops = Array.from({ length: 20 }, () => forwardAbort(signal, new AbortController()));
      expect(getEventListeners(signal, "abort")).toHaveLength(1);
      for (const stop of stops) stop();
      expect(getEventListeners(signal, "abort")).toHaveLength(0);
    }
  });
});
