/**
 * Tests SDK retries of rejected writes: whether the next attempt counts as a retry, and which error the client gets.
 */
import { describe, expect, it, vi } from "vitest";
import { UNVERIFIED_SCOPE } from "../../../access/signatures/client-scope.js";
import { CoveyError, throttled } from "../../../core/errors.js";
import { SystemClock } from "../../../core/system.js";
import { SdkAttempts, type SdkAttempt } from "../../../node/http/sdk-attempts.js";
import { RefusedAttempts } from "../../../node/refused-attempts.js";
import { Endpoint } from "./endpoint.js";

const THROTTLED = { code: "ThrottlingException", outcome: "none" };
const UNKNOWN = { code: "InternalServerError", outcome: "unknown" };

const begin = async (
  attempts: SdkAttempts,
  sdkRequest?: string,
  invocationId = "call",
  scope?: string,
): Promise<SdkAttempt> => await attempts.begin("PutItem", { invocationId, sdkRequest }, scope);

describe("an SDK's attempt at a write", () => {
  it.each([
    ["attempt=1", false],
    ["ttl=20261217T000000Z; attempt=1; max=3", false],
    ["attempt=2; max=3", true],
    ["attempt=11", true],
    [undefined, true],
  ])(
    "is treated as a retry unless its amz-sdk-request header says attempt=1: %s",
    async (sdkRequest, retry) => {
      expect(await begin(new SdkAttempts(), sdkRequest)).toMatchObject({ retry });
    },
  );

  it("is known not to be a duplicate if this node throttled all earlier attempts", async () => {
    const attempts = new SdkAttempts();
    for (const number of [1, 2, 3]) {
      const attempt = await begin(attempts, `attempt=${number}; max=9`);
      expect(attempt.retry).toBe(false);
      expect(await attempts.failed(attempt, throttled("writes"))).toMatchObject(THROTTLED);
    }
    // Nothing is known about the fourth attempt.
    const fifth = await begin(attempts, "attempt=5; max=9");
    expect(fifth.retry).toBe(true);
    expect(await attempts.failed(fifth, throttled("writes"))).toMatchObject(UNKNOWN);
    expect(await begin(attempts, "attempt=6; max=9")).toMatchObject({ retry: true });
  });

  it.each([
    ["is still under way", undefined],
    ["may have taken effect", new CoveyError("InternalServerError", "lost", { outcome: "unknown" })],
    ["got a response", new CoveyError("ConditionalCheckFailedException", "no")],
  ])(
    "is treated as a possible duplicate if the previous attempt was not throttled (it %s)",
    async (_, error) => {
      const attempts = new SdkAttempts();
      const first = await begin(attempts, "attempt=1");
      if (error !== undefined) expect(await attempts.failed(first, error)).toBe(error);
      expect(await begin(attempts, "attempt=2")).toMatchObject({ retry: true });
    },
  );

  it("is treated as a possible duplicate once the record of its throttled first attempt is evicted", async () => {
    const attempts = new SdkAttempts(new RefusedAttempts(undefined, 2));
    for (const id of ["a", "b", "a", "c"])
      await attempts.failed(await begin(attempts, "attempt=1", id), throttled("writes"));
    const seconds = await Promise.all(["a", "b", "c"].map((id) => begin(attempts, "attempt=2", id)));
    expect(seconds.map(({ retry }) => retry)).toEqual([false, true, false]);
  });
});

describe("when the peer node that tracks which attempts at a write were throttled does not respond", () => {
  function withSilentKeeper() {
    const send = vi.fn();
    const peers = { clock: new SystemClock(), transport: { send }, keeperOf: () => "keeper" };
    return { attempts: new SdkAttempts(new RefusedAttempts(peers)), send };
  }

  it("the client still gets its throttling error, and a later attempt is treated as a possible duplicate", async () => {
    const { attempts, send } = withSilentKeeper();
    const first = await begin(attempts, "attempt=1; max=3");
    expect(await attempts.failed(first, throttled("writes"))).toMatchObject(THROTTLED);
    expect(await begin(attempts, "attempt=3; max=3")).toMatchObject({ retry: true });
    expect(send).toHaveBeenCalledTimes(2);
  });

  it("that peer is not contacted for a read, a write that the SDK will not retry, or a request with an unverified signature", async () => {
    const { attempts, send } = withSilentKeeper();
    for (const attempt of [
      await attempts.begin("GetItem", { invocationId: "call", sdkRequest: "attempt=2; max=3" }),
      await begin(attempts, "attempt=1; max=1"),
      await begin(attempts, "attempt=1; max=3", "call", UNVERIFIED_SCOPE),
      await begin(attempts, "attempt=2; max=3", "call", UNVERIFIED_SCOPE),
    ])
      await attempts.failed(attempt, throttled("writes"));
    expect(send).not.toHaveBeenCalled();
  });
});

describe("an SDK's retry of a throttled write", () => {
  const CALL = { "amz-sdk-invocation-id": "call" };

  async function refused(operation: string, headers: Record<string, string>, times = 1): Promise<string[]> {
    const endpoint = await new Endpoint({ limits: { requestsInFlightMax: 0 } }).start();
    const types: string[] = [];
    for (let i = 1; i <= times; i++) {
      const { text } = await endpoint.call(operation, {}, { "amz-sdk-request": `attempt=${i}`, ...headers });
      types.push((JSON.parse(text) as { __type: string }).__type.replace(/.*#/, ""));
    }
    await endpoint.stop();
    return types;
  }

  it("gets ThrottlingException again if this overloaded node also refused all earlier attempts", async () => {
    expect(await refused("PutItem", CALL, 3)).toEqual(new Array(3).fill("ThrottlingException"));
  });

  it("gets InternalServerError from an overloaded node that cannot tell if the first attempt was applied", async () => {
    const second = { ...CALL, "amz-sdk-request": "attempt=2" };
    expect(await refused("PutItem", second)).toEqual(["InternalServerError"]);
    expect(await refused("GetItem", second)).toEqual(["ThrottlingException"]);
    expect(await refused("PutItem", {})).toEqual(["ThrottlingException"]);
  });

  it("reaches the database marked as a first attempt, since the throttled one had no effect", async () => {
    const endpoint = await new Endpoint().start();
    endpoint.database.respond = () => {
      throw throttled("an index");
    };
    for (const attempt of [1, 2])
      await endpoint.call("PutItem", {}, { ...CALL, "amz-sdk-request": `attempt=${attempt}; max=3` });
    expect(endpoint.database.calls.map(({ context }) => context.retry)).toEqual([false, false]);
    await endpoint.stop();
  });
});
