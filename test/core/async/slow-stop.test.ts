import { expect, it, vi } from "vitest";
import { warnIfSlowToStop } from "../../../core/async/slow-stop.js";
import { World } from "../../simulator/world/world.js";

it("a slow shutdown logs only the parts that it is still waiting for", async () => {
  const world = new World(1);
  const context = { clock: world, logger: { warn: vi.fn() } };
  const stopped = Promise.all([
    warnIfSlowToStop(context, "gossip", world.sleep(100)),
    warnIfSlowToStop(context, "store", world.sleep(20_000)),
  ]);
  await world.within(30_000, stopped);
  expect(context.logger.warn.mock.calls).toEqual([[{ part: "store" }, "shutdown is still waiting"]]);
});
