import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { SystemClock } from "../../../../core/system.js";
import { RequestBatcher } from "../../../../node/http/fast-path/request-batcher.js";
import { Endpoint } from "../endpoint.js";
import { RawClient, rawRequest, turns } from "../raw-client.js";

/** A clock whose time and event-loop turns only advance when the test says so. */
class HeldClock extends SystemClock {
  nowMs = 0;
  readonly due: (() => void)[] = [];

  override monotonicMs(): number {
    return this.nowMs;
  }

  override atTurnEnd(callback: () => void): void {
    this.due.push(callback);
  }

  endTurn(): void {
    for (const callback of this.due.splice(0)) callback();
  }
}

let clock: HeldClock;
beforeEach(() => void (clock = new HeldClock()));

describe("the batcher that groups HTTP requests arriving in the same event loop turn", () => {
  const IDS = Array.from({ length: 300 }, (_, id) => id);
  let begun: number[];
  let gather: RequestBatcher;
  const request = (id: number) => () => void begun.push(id);

  beforeEach(() => {
    begun = [];
    gather = new RequestBatcher(clock);
  });

  it("delays nothing for a single connection, or when few requests arrive at a time", () => {
    const only = request(0);
    IDS.forEach(() => gather.add(only));
    for (const id of IDS) {
      if (id % 3 === 0) clock.nowMs += 1;
      gather.add(request(id));
    }
    expect(begun).toHaveLength(2 * IDS.length);
    expect(clock.due).toEqual([]);
  });

  it("starts a burst of requests once each and in order, most of them before the event loop turn ends", () => {
    for (const id of IDS) gather.add(request(id));
    expect(begun.length).toBeGreaterThan(200);
    expect(begun.length).toBeLessThan(IDS.length);
    clock.endTurn();
    expect(begun).toEqual(IDS);
  });

  it("stops batching after an event loop turn with only one request", () => {
    for (const id of IDS) gather.add(request(id));
    clock.endTurn();
    begun = [];
    gather.add(request(1));
    expect(begun).toEqual([]);
    clock.endTurn();
    gather.add(request(2));
    expect(begun).toEqual([1, 2]);
  });
});

describe("a request batched until the end of the event loop turn", () => {
  let endpoint: Endpoint;
  let other: RawClient;
  let client: RawClient;

  beforeEach(async () => {
    endpoint = await new Endpoint({ clock }).start();
    endpoint.database.respond = ({ input }) => input;
    other = await RawClient.connect(endpoint.port);
    client = await RawClient.connect(endpoint.port);
    for (const one of [client, other, client, other]) {
      one.write(rawRequest("{}"));
      await one.respond();
    }
    client.write(rawRequest('{"id":1}'));
    await expect.poll(() => clock.due.length).toBe(1);
  });

  afterEach(async () => {
    await endpoint.stop();
    expect([endpoint.memory.requests.bytes, endpoint.memory.responses.bytes]).toEqual([0, 0]);
  });

  it("is not overtaken by the next request of its connection", async () => {
    client.write(rawRequest('{"id":2}', { connection: "close" }));
    await turns(4);
    expect(client.unread()).toBe("");
    clock.endTurn();
    expect((await client.respond()).text).toBe('{"id":1}');
    clock.endTurn();
    expect((await client.respond()).text).toBe('{"id":2}');
  });

  it("gets its response before a server shutdown closes its connection", async () => {
    const stopped = endpoint.stop();
    await other.closed;
    clock.endTurn();
    expect((await client.respond()).text).toBe('{"id":1}');
    await Promise.all([client.closed, stopped]);
  });

  it("does not block other responses when its client has disconnected", async () => {
    other.write(rawRequest('{"id":2}'));
    await turns(4);
    client.socket.resetAndDestroy();
    await expect.poll(() => endpoint.stat("covey_http_connections")).toBe(1);
    clock.endTurn();
    expect((await other.respond()).text).toBe('{"id":2}');
  });

  it("is executed together with the rest of its batch when the turn ends, and gets its own response", async () => {
    other.write(rawRequest('{"id":2}'));
    await turns(4);
    expect(endpoint.database.calls).toHaveLength(4);
    clock.endTurn();
    expect(endpoint.database.calls).toHaveLength(6);
    expect((await client.respond()).text).toBe('{"id":1}');
    expect((await other.respond()).text).toBe('{"id":2}');
  });
});
