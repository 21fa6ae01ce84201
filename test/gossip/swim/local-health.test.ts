import { expect, test } from "vitest";
import { LocalHealth } from "../../../gossip/swim/local-health.js";

test("a node lengthens its probe timeouts when relays of an indirect ping stay silent, and shortens them after a success", () => {
  const health = new LocalHealth(8);
  health.probeFailed(3, 1);
  expect(health.score).toBe(2);
  expect(health.scale(500)).toBe(1_500);
  health.probeSucceeded();
  expect(health.score).toBe(1);
});

test("a node does not blame itself for a failed probe if all relays of the indirect ping replied", () => {
  const health = new LocalHealth(8);
  health.probeFailed(3, 3);
  expect(health.score).toBe(0);
});

test("a node rates its own health one step worse for a failed probe without relays, for being suspected, and for a stall", () => {
  const health = new LocalHealth(8);
  health.probeFailed(0, 0);
  health.refuted();
  health.stalled();
  expect(health.score).toBe(3);
});

test("the score by which a node rates its own health stays between zero and its maximum", () => {
  const health = new LocalHealth(2);
  health.probeSucceeded();
  expect(health.score).toBe(0);
  for (let i = 0; i < 5; i++) health.probeFailed(3, 0);
  expect(health.score).toBe(2);
});
