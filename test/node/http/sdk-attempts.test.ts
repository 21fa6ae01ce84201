/**
 * Tests SDK retries of rejected writes: whether the next attempt counts as a retry, and which error the client gets.
 */
import { describe, expect, it } from "vitest";
import { CoveyError, throttled } from "../../../core/errors.js";
import { noHeaders } from "../../../node/http/request-headers.js";
import { SdkAttempts, type SdkAttempt } from "../../../node/http/sdk-attempts.js";
import { Endpoint } from "./endpoint.js";

const THROTTLED = { code: "ThrottlingException", outcome: "none" };
const UNKNOWN = { code: "InternalServerError", outcome: "unknown" };

describe("an SDK's attempt at a write", () => {
  const begin = (attempts: SdkAttempts, sdkRequest?: string, invocationId = "call"): SdkAttempt =>
    attempts.begin("PutItem", { ...noHeaders(), invocationId, sdkRequest });

  it("is a retry unless it says that it is the first", () => {
    const retries = ["attempt=1", "ttl=20261217T000000Z; attempt=1; max=3", "attempt=2; max=3", "attempt=11"];
    const attempts = new SdkAttempts();
    expect(retries.map((sdkRequest) => begin(attempts, sdkRequest).retry)).toEqual([
      false,
      false,
      true,
      true,
    ]);
    expect(begin(attempts).retry).toBe(true);
  });

  it("is as good as the first after this node has refused all before it", () => {
    const attempts = new SdkAttempts();
    for (const number of [1, 2, 3]) {
      const attempt = begin(attempts, `attempt=${number}; max=9`);
      expect(attempt.retry).toBe(false);
      expect(attempts.failed(attempt, throttled("writes"))).toMatchObject(THROTTLED);
    }
    // The fourth attempt went to another node.
    const fifth = begin(attempts, "attempt=5; max=9");
    expect(fifth.retry).toBe(true);
    expect(attempts.failed(fifth, throttled("writes"))).toMatchObject(UNKNOWN);
    expect(begin(attempts, "attempt=6; max=9").retry).toBe(true);
  });

  it.each([
    ["is still under way", undefined],
    ["may have taken effect", new CoveyError("InternalServerError", "lost", { outcome: "unknown" })],
    ["got a response", new CoveyError("ConditionalCheckFailedException", "no")],
  ])("is a retry when the one before %s", (_, error) => {
    const attempts = new SdkAttempts();
    const first = begin(attempts, "attempt=1");
    if (error !== undefined) expect(attempts.failed(first, error)).toBe(error);
    expect(begin(attempts, "attempt=2").retry).toBe(true);
  });

  it("is taken for a retry when too many others were refused meanwhile", () => {
    const attempts = new SdkAttempts(2);
    const refuse = (id: string): void => {
      attempts.failed(begin(attempts, "attempt=1", id), throttled("writes"));
    };
    for (const id of ["a", "b", "a", "c"]) refuse(id);
    expect(["a", "b", "c"].map((id) => begin(attempts, "attempt=2", id).retry)).toEqual([false, true, false]);
  });
});

describe("a request beyond the limit of those in flight", () => {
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

  it("is throttled at every attempt while no other node had any", async () => {
    expect(await refused("PutItem", CALL, 3)).toEqual(new Array(3).fill("ThrottlingException"));
  });

  it("has an unknown outcome when it is a write whose first attempt this node has not seen", async () => {
    const second = { ...CALL, "amz-sdk-request": "attempt=2" };
    expect(await refused("PutItem", second)).toEqual(["InternalServerError"]);
    expect(await refused("GetItem", second)).toEqual(["ThrottlingException"]);
    expect(await refused("PutItem", {})).toEqual(["ThrottlingException"]);
  });

  it("reaches the database as a first attempt once there is room", async () => {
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
