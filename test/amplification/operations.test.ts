import { expect, it } from "vitest";
import { CoveyError } from "../../core/errors.js";
import { OPERATIONS } from "../../database/operations/index.js";
import { actionsOf } from "../../database/operations/request-limits.js";
import { errorResponse } from "../../node/http/error-body.js";
import { nodeFor, samples } from "../database/compatibility/samples.js";
import { runThrough } from "../support/run-clock.js";
import type { SingleNode } from "../support/single-node.js";
import { excesses, hostileInputs } from "./hostile.js";

const KIB = 1024;
const SAMPLES = await samples();

/** Counts how often the members of a value are read. */
function watched(value: unknown, count: () => void): unknown {
  const proxies = new WeakMap<object, object>();
  const wrap = (one: unknown): unknown => {
    if (typeof one !== "object" || one === null) return one;
    let proxy = proxies.get(one);
    if (proxy === undefined) {
      proxy = new Proxy(one, { get: (target, name) => (count(), wrap(Reflect.get(target, name))) });
      proxies.set(one, proxy).set(proxy, proxy);
    }
    return proxy;
  };
  return wrap(value);
}

async function rowBytes({ partitions }: SingleNode): Promise<number> {
  const rows = [...(await partitions.rows(0)), ...(await partitions.rows(1))];
  return rows.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
}

it.each(OPERATIONS.map((operation) => [operation.name, operation] as const))(
  "the DynamoDB operation %s uses bounded CPU, storage and output when any one request field holds a malicious value",
  async (name, operation) => {
    const inputs = SAMPLES.filter(([one]) => one === name).flatMap(([, request]) => hostileInputs(request));
    const found: string[] = [];
    let node: SingleNode | undefined;
    for (const { what, json } of new Map(inputs.map((input) => [input.what, input])).values()) {
      node ??= await nodeFor(name);
      const text = json();
      const inputBytes = Buffer.byteLength(text);
      const before = { group: node.group.bytes, rows: await rowBytes(node), logged: node.logged.length };
      const actions: string[] = [];
      let steps = 0;
      const running = node.database.execute(
        name,
        watched(JSON.parse(text), () => steps++),
        {
          authorize: ({ action }) => void actions.push(action),
        },
      );
      const response = await runThrough(node.clock, running).catch((error: unknown) => {
        if (error instanceof CoveyError && error.code !== "InternalServerError") return error;
        throw new Error(`${name} with ${what} ends with a bug`, { cause: error });
      });
      const hasFailed = response instanceof CoveyError;
      found.push(
        ...excesses(what, {
          // A character takes up to six bytes in JSON.
          response: hasFailed
            ? [errorResponse(response).body.length, 52 * KIB]
            : [response.length, 2 * inputBytes + 8 * KIB],
          log: [JSON.stringify(node.logged.slice(before.logged)).length, 4 * KIB],
          "the system group's growth": [node.group.bytes - before.group, 32 * KIB],
          // The item, two indexes, a stream record and a lock.
          "the rows' growth": [
            (await rowBytes(node)) - before.rows,
            hasFailed ? KIB : 5 * inputBytes + 4 * KIB,
          ],
          steps: [steps, 10 * inputBytes + 1_000],
        }),
      );
      if (actions.length > 0 && !actionsOf(operation).some((action) => actions.includes(action)))
        found.push(`${what}: needs ${actions.join()}, which the operation does not declare`);
      if (hasFailed || operation.effect === "read") continue;
      await node.database.stop();
      node = undefined;
    }
    await node?.database.stop();
    expect(found).toEqual([]);
  },
);
