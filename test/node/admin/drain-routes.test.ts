import { expect, it, vi } from "vitest";
import { startAdminServer } from "./admin-fixture.js";

const DRAINED = { draining: true, handedOver: true, leading: 0 };

async function start() {
  const drain = {
    begin: vi.fn((_timeoutMs: number) => Promise.resolve(DRAINED)),
    end: vi.fn(() => ({ draining: false, handedOver: false, leading: 1 })),
  };
  return { drain, ...(await startAdminServer({ drain })) };
}

it("POST /drain starts draining the node with the given or default timeout, and POST /undrain ends it", async () => {
  const { drain, post } = await start();
  expect(await post("/drain", { timeoutMs: 5_000 })).toEqual({ status: 200, body: DRAINED });
  await post("/drain", {});
  expect(drain.begin.mock.calls).toEqual([[5_000], [30_000]]);
  expect((await post("/undrain", {})).status).toBe(200);
  expect(drain.end).toHaveBeenCalledOnce();
});

it.each([
  ["/drain", '{"timeoutMs":-1}', "application/json", 400],
  ["/drain", '{"timeout":"5s"}', "application/json", 400],
  ["/drain", "garbage", "application/json", 400],
  ["/drain", "{}", "text/plain", 415],
  ["/undrain", '{"now":true}', "application/json", 400],
])(
  "an invalid drain or undrain request (POST %s, body %s, content type %s) is rejected and changes nothing",
  async (path, body, type, status) => {
    const { drain, post } = await start();
    expect((await post(path, body, type)).status).toBe(status);
    expect([drain.begin.mock.calls, drain.end.mock.calls]).toEqual([[], []]);
  },
);
