/** What happens before a large body is parsed (W12), and to a principal that reads no responses (W10). */
import { beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { CoveyError } from "../../../../core/errors.js";
import type { Credentials } from "../../../../core/signature.js";
import { Scheduler } from "../../../../core/scheduler.js";
import { Admission } from "../../../../node/admission/admission.js";
import { MemoryAccount } from "../../../../node/memory/memory-account.js";
import { OperationRunner } from "../../../../node/operation-runner.js";
import type { AuthContext } from "../../../../node/security/auth-context.js";
import { ManualClock } from "../../../support/manual-clock.js";
import { runThrough } from "../../../support/run-clock.js";
import { Endpoint } from "../../http/endpoint.js";
import { RawClient } from "../../http/raw-client.js";
import { getItem } from "./signed-clients.js";
import { TestGate } from "./test-gate.js";

describe("a large request body", () => {
  /** Parsing this would give a SerializationException. */
  const BODY = "{".repeat(100_000);
  let world: TestGate;
  beforeEach(() => void (world = new TestGate()));

  async function errorOf(who: Credentials, operation: string): Promise<string | undefined> {
    const limits = { requestBytesMax: 1_000_000 };
    const database = {
      operations: new Set(["GetItem", "PutItem", "ListTables"]),
      execute: () => Promise.reject(new Error("it must not run")),
    };
    const endpoint = await new Endpoint({
      authentication: "verify",
      gate: world.gate,
      database,
      limits,
    }).start();
    onTestFinished(() => endpoint.stop());
    const client = await RawClient.connect(endpoint.port);
    client.write(getItem(world, who, BODY, { "x-amz-target": `DynamoDB_20120810.${operation}` }));
    return /#(\w+)/.exec((await client.respond()).text)?.[1];
  }

  it("is rejected unparsed if its operation is unknown or never needs a body that large", async () => {
    expect(await errorOf(world.alice, "GetItem")).toBe("SerializationException");
    expect(await errorOf(world.alice, "ListTables")).toBe("ValidationException");
    expect(await errorOf(world.alice, "Nothing")).toBe("UnknownOperationException");
  });

  it("is rejected unparsed if no policy could allow the caller that operation", async () => {
    const writer = world.user("writer", "dynamodb:Put*");
    expect(await errorOf(writer, "GetItem")).toBe("AccessDeniedException");
    expect(await errorOf(writer, "PutItem")).toBe("SerializationException");
  });

  it("is parsed if a resource policy may allow the caller, even one not yet cached on this node", async () => {
    const statement = { Principal: "*", Action: "dynamodb:*", Resource: "*" };
    const policy = (Effect: string) => ({ json: JSON.stringify({ Statement: { ...statement, Effect } }) });
    const guest = world.user("guest", "s3:*");
    world.policies.push(policy("Deny"));
    expect(await errorOf(guest, "GetItem")).toBe("AccessDeniedException");
    world.keys.refresh = () => Promise.resolve(world.policies.push(policy("Allow")));
    expect(await errorOf(guest, "GetItem")).toBe("SerializationException");
  });
});

describe("fair scheduling of requests among principals", () => {
  function start() {
    const clock = new ManualClock();
    const memory = new MemoryAccount(2 ** 28);
    const runner = new OperationRunner("HTTP", {
      ...{ clock, memory, requestTimeoutMs: 10_000, requestsInFlightMax: 100 },
      database: { operations: new Set(), execute: () => Promise.resolve(Buffer.from("{}")) },
      admission: new Admission({ clock, costMax: 256 }),
      scheduler: new Scheduler(clock),
      logger: new TestGate().logger,
    });
    let sessions = 0;
    /** Each request comes from a new session of the role. */
    const requestOf = (roleArn: string) => ({
      ...{ operation: "PutItem", input: {}, operationId: undefined, retry: false, requestBytes: 100_000 },
      ...{ arrivedMs: clock.nowMs, timeoutMs: undefined, session: undefined, trace: undefined },
      isClientGone: () => false,
      auth: {
        caller: { principal: { roleArn, arn: `session${sessions++}` } },
        renew: () => true,
      } as AuthContext,
    });
    /** Resolves to how long the request waited before it was parsed. */
    const parse = async (role: string, parsingMs: number): Promise<number> => {
      const request = requestOf(role);
      const parsing = runner.whenParsable(request, async () => {
        const waitedMs = clock.nowMs - request.arrivedMs;
        clock.nowMs += parsingMs;
        await runner.run(request);
        return waitedMs;
      });
      return await runThrough(clock, parsing);
    };
    return { clock, memory, runner, requestOf, parse, run: (role: string) => runner.run(requestOf(role)) };
  }

  it("delays a role's next large request after one that took long to parse", async () => {
    const { parse } = start();
    expect(await parse("light", 1)).toBe(0);
    expect(await parse("heavy", 500)).toBe(0);
    expect(await parse("light", 1)).toBe(0);
    expect(await parse("heavy", 500)).toBeGreaterThan(400);
  });

  it("delays a bulk loader's requests only while other principals use the node", async () => {
    const { parse, run } = start();
    for (let i = 0; i < 20; i++) expect(await parse("loader", 20)).toBe(0);
    let waitedMs = 0;
    for (let i = 0; i < 20; i++) waitedMs += await run("light").then(() => parse("loader", 20));
    expect(waitedMs).toBeGreaterThan(500);
  });

  it("lets another role overtake one role's backlog of unparsed requests, and throttles the overdue ones", async () => {
    const { clock, runner, requestOf } = start();
    const parsed: string[] = [];
    const parse = (role: string) =>
      runner.whenParsable({ ...requestOf(role), requestBytes: 60_000 }, () => {
        clock.nowMs += 1_000;
        parsed.push(role);
      });
    const backlog = Promise.allSettled(Array.from({ length: 10 }, () => parse("heavy")));
    await parse("light");
    expect(parsed).toEqual(["heavy", "light"]);
    expect((await runThrough(clock, backlog)).at(-1)).toMatchObject({
      reason: { code: "ThrottlingException" },
    });
    expect(parsed.length).toBeLessThan(8);
  });

  it("refuses new requests of a principal whose unread responses exceed its share of memory", async () => {
    const { memory, run } = start();
    memory.responses.of("hoarder").add(memory.responses.bytesMax * 0.75);
    await expect(run("hoarder")).rejects.toThrow(CoveyError);
    await run("other");
    memory.responses.of("hoarder").release(memory.responses.bytesMax / 2);
    await run("hoarder");
  });
});
