import { expect, it } from "vitest";
import { Registry } from "prom-client";
import { MemoryAccount } from "../../../node/memory/memory-account.js";
import { MemoryShare } from "../../../node/memory/memory-share.js";

it("a memory pool refuses what does not fit, and reserves an eighth of its size for small allocations", () => {
  const share = new MemoryShare("things", 800_000);
  share.take(600_000);
  expect(() => share.take(150_000)).toThrow("too many requests in flight (limit: memory for things)");
  // Splitting a large piece into parts does not get around the limit.
  expect(share.fits(10_000, 100_000)).toBe(true);
  expect(share.fits(110_000, 150_000) || share.fits(150_000)).toBe(false);
  for (let i = 0; i < 4; i++) share.take(50_000);
  expect(() => share.take(1)).toThrow();
  share.release(800_000);
  expect(share).toMatchObject({ bytes: 0, refused: 4 });
});

it("each memory pool has a usage metric, and the pools' limits add up to the node's total", async () => {
  const registry = new Registry();
  const account = new MemoryAccount(8_000);
  account.register(registry);
  account.responses.take(100);
  const { values } = await registry.getSingleMetric("covey_memory_held_bytes_max")!.get();
  expect(values.reduce((sum, { value }) => sum + value, 0)).toBe(8_000);
  expect(await registry.metrics()).toMatch(/^covey_memory_held_bytes\{share="responses"\} 100$/m);
});

it("a memory pool without a limit accepts large allocations", () => {
  const share = new MemoryShare("things", Infinity);
  expect([share.fits(1e9), share.of("alice").fits(1e9), share.freeBytes]).toEqual([true, true, Infinity]);
});
