/** Several nodes share one limit of 100 units a second, in virtual time. */
import { describe, expect, it } from "vitest";
import { FormatError } from "../../../core/json-document.js";
import { SeededRandom } from "../../../core/random.js";
import { GrantExchange } from "../../../database/capacity/grant-exchange.js";
import type { Limit } from "../../../database/capacity/limits.js";
import type { ControlMessage } from "../../../replication/messages.js";
import { ManualClock } from "../../support/manual-clock.js";

const STEP_MS = 2;

class Nodes {
  readonly clock = new ManualClock();
  readonly exchanges: GrantExchange[];
  keeper = 0;
  /** Returns how long a message takes, or undefined if it is lost. */
  delayMs = (): number | undefined => STEP_MS;
  sent = 0;
  limit: Limit;
  readonly #random = new SeededRandom(1);

  constructor(count: number, burstUnits: number) {
    const rate = { unitsPerSecond: 100, burstUnits };
    this.limit = { key: "1//write", table: { id: 1 }, rate } as Limit;
    this.exchanges = Array.from({ length: count }, (_, i) => this.started(i, count));
  }

  started(i: number, count = this.exchanges.length): GrantExchange {
    const send = (to: string, message: unknown): void => {
      this.sent++;
      const delayMs = this.delayMs();
      if (delayMs === undefined) return;
      const { bytes } = message as ControlMessage;
      this.clock.after(delayMs, () => this.exchanges[Number(to)]!.receive(String(i), bytes));
    };
    const peers = { transport: { send }, keeperOf: () => String(this.keeper), nodeCount: () => count };
    return new GrantExchange(String(i), this.clock, peers);
  }

  request(node: number, units = 1): number {
    const exchange = this.exchanges[node]!;
    const isAdmitted = exchange.admits(this.limit);
    exchange.record(isAdmitted ? "use" : "refuse", this.limit, isAdmitted ? units : 1);
    return isAdmitted ? units : 0;
  }

  /** Sends requests at random times, at the given rate to each node. Returns the admitted and refused per second. */
  run(seconds: number, rates: readonly number[], units = 1): { admitted: number; refused: number } {
    let admitted = 0;
    let refused = 0;
    for (let ms = 0; ms < seconds * 1_000; ms += STEP_MS) {
      for (const [node, rate] of rates.entries()) {
        if (this.#random.next() >= (rate * STEP_MS) / 1_000) continue;
        const used = this.request(node, units);
        admitted += used;
        if (used === 0) refused++;
      }
      this.clock.advance(STEP_MS);
    }
    return { admitted: admitted / seconds, refused: refused / seconds };
  }
}

function expectLimit({ admitted }: { admitted: number }, limit = 100): void {
  expect(admitted).toBeGreaterThan(0.9 * limit);
  expect(admitted).toBeLessThan(1.1 * limit);
}

describe.each([
  ["an on-demand maximum", 100],
  ["a spent burst of 300 s", 30_000],
])("a table's throughput limit, shared among nodes (%s)", (_, burstUnits) => {
  function busy(rates: readonly number[]): Nodes {
    const nodes = new Nodes(rates.length, burstUnits);
    nodes.request(1, burstUnits);
    nodes.run(5, rates);
    return nodes;
  }

  it.each([[[0, 400, 0]], [[200, 200, 200]], [[5, 400, 30]], [Array<number>(24).fill(20)]])(
    "is enforced however the requests are spread over the nodes: %j",
    (rates) => expectLimit(busy(rates).run(5, rates)),
  );

  it("is enforced for requests that turn out to cost much more than was charged on admission", () => {
    expectLimit(busy([50, 50, 50]).run(60, [50, 50, 50], 128));
  });

  it("throttles nothing while the total load is below it, however uneven the load", () => {
    const nodes = busy([2, 50, 10]);
    expect(nodes.run(30, [2, 50, 10]).refused).toBe(0);
  });

  it("stays fully usable when the load moves to another node", () => {
    expectLimit(busy([0, 400, 0]).run(10, [0, 0, 400]));
  });

  it("is still enforced while the coordinating node is unreachable, as each node keeps its last assigned share", () => {
    const nodes = busy([0, 300, 30]);
    nodes.delayMs = () => undefined;
    expectLimit(nodes.run(20, [0, 300, 30]));
  });

  it("is fully usable again a second after the coordinating node resumes from a freeze", () => {
    const nodes = busy([0, 200, 200]);
    const thawMs = nodes.clock.nowMs + 20_000;
    nodes.delayMs = () => Math.max(STEP_MS, thawMs - nodes.clock.nowMs);
    nodes.run(21, [0, 200, 200]);
    expectLimit(nodes.run(3, [0, 200, 200]));
  });

  it.each(["restarts", "is replaced"])(
    "is not exceeded when the node that assigns the shares %s",
    (change) => {
      const nodes = busy([0, 200, 200]);
      if (change === "restarts") nodes.exchanges[0] = nodes.started(0);
      else nodes.keeper = 2;
      expectLimit(nodes.run(10, [0, 200, 200]));
    },
  );

  it("admits the higher rate once it is raised", () => {
    const nodes = busy([400, 400, 400]);
    nodes.limit = { ...nodes.limit, rate: { unitsPerSecond: 300, burstUnits: 3 * burstUnits } };
    expectLimit(nodes.run(5, [400, 400, 400]), 300);
  });
});

it("one node can use all the burst capacity that a table has saved across the cluster, and no more", () => {
  const nodes = new Nodes(3, 30_000);
  nodes.run(3, [50, 0, 20]);
  expect(nodes.run(10, [0, 400, 0], 7).refused).toBe(0);
  const { admitted } = nodes.run(10, [0, 400, 0], 7);
  // Of 30,000 saved units and 2,000 new ones, about 28,000 went in the first 10 seconds.
  expect(Math.abs(admitted * 10 - 4_000)).toBeLessThan(1_200);
});

it("a node that has not yet been assigned its share of a table's throughput limit does not throttle the first 25 requests", () => {
  const nodes = new Nodes(12, 100);
  expect(Array.from({ length: 25 }, () => nodes.request(5))).not.toContain(0);
});

it("nodes exchange few messages to share a throughput limit under overload, and none when idle", () => {
  const nodes = new Nodes(3, 100);
  nodes.run(10, [500, 500, 500]);
  expect(nodes.sent / 10).toBeLessThan(30);
  nodes.run(2, []);
  nodes.sent = 0;
  nodes.run(10, []);
  expect(nodes.sent).toBe(0);
});

it("a node rejects a malformed message about its share of a throughput limit", () => {
  const bytes = Buffer.from('{"kind":"grant","key":"1//write","number":1,"level":null,"share":1}');
  expect(() => new Nodes(1, 100).exchanges[0]!.receive("1", bytes)).toThrow(FormatError);
});
