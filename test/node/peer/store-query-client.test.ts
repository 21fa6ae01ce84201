import { expect, it, onTestFinished, vi } from "vitest";
import { SystemClock } from "../../../core/system.js";
import { createStoresService, StoreQueryClient } from "../../../node/peer/store-query-client.js";
import { startFixture } from "../grpc/grpc-fixture.js";
import { CutProxy } from "./cut-proxy.js";

it("the client that asks peers about their data directories reconnects when its connection hangs", async () => {
  const own = { storeId: "store-b", generation: 1, bootCount: 1, startId: "", startGeneration: 0 };
  const services = [createStoresService("b", () => ({ own, yours: undefined }))];
  const node = await startFixture({ services, shutdownGraceMs: 50 });
  const proxy = await CutProxy.start(node.address);
  const clock = new SystemClock();
  const queries = new StoreQueryClient("store-a", clock);
  onTestFinished(async () => {
    queries.close();
    await proxy.stop();
    await node.stop();
  });
  const ask = () => queries.ask({ nodeId: "b", storeId: "store-b", address: proxy.address });
  await expect.poll(ask, { timeout: 5_000 }).toMatchObject({ own });

  proxy.hang();
  // Set the clock back, so that each request's deadline expires sooner.
  const early = vi.spyOn(clock, "wallMs").mockImplementation(() => Date.now() - 980);
  for (let i = 0; i < 5; i++) expect(await ask()).toBe("later");
  early.mockRestore();
  await expect.poll(ask, { timeout: 5_000 }).toMatchObject({ own });
});
