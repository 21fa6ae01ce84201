import { expect, it, vi } from "vitest";
import { drain as runDrain } from "../../../cli/cluster/drain.js";
import { hurriedContext } from "../../cli/admin-stand-in.js";
import { startAdminServer } from "./admin-fixture.js";

const DRAINED = { draining: true, handedOver: true, leading: 0 };

/** The node's monitor gives these verdicts in turn. */
async function start(...verdicts: string[]) {
  const drain = {
    begin: vi.fn((_timeoutMs: number) => Promise.resolve(DRAINED)),
    end: vi.fn(() => ({ draining: false, handedOver: false, leading: 1 })),
  };
  const monitor = {
    judgeStop: async () => verdicts[0] && { verdict: verdicts.shift(), reason: "b is down" },
    drainMember: vi.fn(async ({ draining }: { draining: boolean }) => ({ draining })),
  };
  const server = await startAdminServer({ drain, monitor: () => ({ drains: monitor }) as never });
  let output = "";
  const command = async (options: { force?: true } = {}) => {
    const context = hurriedContext((text) => (output += text));
    await runDrain({ admin: `127.0.0.1:${server.port}`, timeout: 1_000, linger: 0, ...options }, context);
    return output;
  };
  return { drain, monitor, command, ...server };
}

it("a drain is refused, and changes nothing, while the stop should wait", async () => {
  const { drain, monitor, post } = await start("wait", "wait", "wait");
  const refusal = { status: 409, body: { error: { code: "unsafeToStop" } } };
  expect(await post("/drain", {})).toMatchObject(refusal);
  expect(await post("/cluster/drain", { node: "a", draining: true })).toMatchObject(refusal);
  expect([drain.begin.mock.calls, monitor.drainMember.mock.calls]).toEqual([[], []]);
  expect((await post("/cluster/drain", { node: "a", draining: false })).status).toBe(200);
});

it("covey drain fails if the stop has become unsafe during the drain", async () => {
  await expect((await start("safe", "wait")).command()).rejects.toThrow("do not stop it: b is down");
});

it("covey drain warns if it is forced, or if no stop can avoid an outage", async () => {
  expect(await (await start("wait")).command({ force: true })).toMatch(/^warning: b is down\ndrained/);
  expect(await (await start("outage", "outage")).command()).toMatch(/^warning: b is down\ndrained/);
});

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
