import { expect, it, vi } from "vitest";
import type { TopologyAdmin } from "../../../cluster/topology/topology-admin.js";
import { CoveyError, throttled, unknownOutcome } from "../../../core/errors.js";
import { startAdminServer } from "./admin-fixture.js";

const topology = () => ({}) as TopologyAdmin;

it("the pagination cursor returned by the re-encryption route can be sent back to resume from there", async () => {
  const next = { partition: 3, after: Buffer.from([0, 255, 128]) };
  const reseal = vi.fn().mockResolvedValue({ keyId: 2, otherKeys: 1, resealed: 5, unreadable: 0, next });
  const { post } = await startAdminServer({ keys: () => ({ reseal, rotate: vi.fn() }) });
  const { body } = await post("/keys/reseal", { table: "t" });
  await post("/keys/reseal", { table: "t", from: (body as { next: unknown }).next });
  expect(reseal.mock.calls.map(([table, from]) => [table, from])).toEqual([
    ["t", undefined],
    ["t", next],
  ]);
});

it.each([
  [400, new CoveyError("LimitExceededException", "too many keys")],
  [404, new CoveyError("ResourceNotFoundException", "no such table")],
  [500, unknownOutcome(0, "timed out")],
  [500, new CoveyError("ServiceUnavailable", "timed out", { outcome: "unknown" })],
  [503, new CoveyError("ServiceUnavailable", "no majority")],
  [503, throttled("requests")],
])(
  "the key rotation and re-encryption routes respond with HTTP %d when they fail with %s",
  async (status, error) => {
    const fail = () => Promise.reject(error);
    const { post } = await startAdminServer({
      topology,
      keys: () => ({ rotate: fail, reseal: fail }),
      secrets: { report: vi.fn(), rewrap: fail },
    });
    const expected = { status, body: { error: { code: error.code, message: error.message } } };
    expect(await post("/keys/rotate", { table: "t" })).toEqual(expected);
    expect(await post("/keys/reseal", { table: "t" })).toEqual(expected);
    expect(await post("/secret/rewrap", {})).toEqual(expected);
  },
);

it("GET /secret lists cluster secret fingerprints, or gives 404 without a secret and 503 during startup", async () => {
  const report = { fingerprints: ["a"], inUse: ["a"] };
  const secrets = { report: () => report, rewrap: vi.fn() };
  const get = async (services: object) => fetch(`${(await startAdminServer(services)).base}/secret`);
  expect((await get({ topology })).status).toBe(404);
  expect((await get({ secrets })).status).toBe(503);
  expect(await (await get({ secrets, topology })).json()).toEqual(report);
});
