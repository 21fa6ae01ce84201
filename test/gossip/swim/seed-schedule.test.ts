import { expect, test } from "vitest";
import { SeededRandom } from "../../../core/random.js";
import { parseSeeds, SeedSchedule } from "../../../gossip/swim/seed-schedule.js";

test("seeds may be host names, IPv4 addresses or bracketed IPv6 addresses", () => {
  expect(parseSeeds(["covey-0.covey:7946", " 10.0.0.1:1", "[::1]:65535"])).toEqual([
    { host: "covey-0.covey", port: 7946 },
    { host: "10.0.0.1", port: 1 },
    { host: "::1", port: 65535 },
  ]);
});

test.each(["host", "host:", ":1", "host:0", "host:65536", "::1:7946", "a b:1", ""])(
  "%j is refused as a seed",
  (seed) => {
    expect(() => parseSeeds([seed])).toThrow(RangeError);
  },
);

test("seeds are retried with backoff until one replies, and only occasionally after that", () => {
  const schedule = new SeedSchedule({ next: () => 0.5 });
  const delays = Array.from({ length: 7 }, () => schedule.nextDelayMs(false));
  expect(delays).toEqual([500, 1_000, 2_000, 4_000, 8_000, 10_000, 10_000]);
  expect(schedule.nextDelayMs(true)).toBe(30_000);
  expect(schedule.nextDelayMs(false)).toBe(500);
});

test("two nodes retry their seeds after different delays", () => {
  const delayOf = (seed: number) => new SeedSchedule(new SeededRandom(seed)).nextDelayMs(false);
  expect(delayOf(1)).not.toBe(delayOf(2));
});
