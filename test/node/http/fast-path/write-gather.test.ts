import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { SystemClock } from "../../../../core/system.js";
import { WriteGather } from "../../../../node/http/fast-path/write-gather.js";
import { Endpoint } from "../endpoint.js";
import { RawClient, rawRequest, turns } from "../raw-client.js";

/** Time passes and turns end only when the test says so. */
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

describe("WriteGather", () => {
  let written: number[];
  const writer = (id: number) => ({ writeResponse: () => void written.push(id) });
  beforeEach(() => void (written = []));

  it("writes at once for a single connection, and for responses that are far apart", () => {
    const gather = new WriteGather(clock);
    const only = writer(1);
    gather.add(only);
    gather.add(only);
    clock.nowMs += 1;
    gather.add(writer(2));
    expect(written).toEqual([1, 1, 2]);
    expect(clock.due).toEqual([]);
  });

  it("writes each response of a long turn once and in order, most of them before its end", () => {
    const gather = new WriteGather(clock);
    const ids = Array.from({ length: 300 }, (_, id) => id);
    for (const id of ids) gather.add(writer(id));
    expect(written.length).toBeGreaterThan(200);
    expect(written.length).toBeLessThan(300);
    clock.endTurn();
    expect(written).toEqual(ids);
  });
});

describe("a response that waits for the end of the turn", () => {
  let endpoint: Endpoint;
  let other: RawClient;
  let client: RawClient;

  beforeEach(async () => {
    endpoint = await new Endpoint({ clock }).start();
    endpoint.database.answer = ({ input }) => input;
    other = await RawClient.connect(endpoint.port);
    client = await RawClient.connect(endpoint.port);
    other.write(rawRequest("{}"));
    await other.answer();
    client.write(rawRequest('{"id":1}'));
    await expect.poll(() => clock.due.length).toBe(1);
  });

  afterEach(async () => {
    await endpoint.stop();
    expect([endpoint.memory.requests.bytes, endpoint.memory.answers.bytes]).toEqual([0, 0]);
  });

  it("is not overtaken by the next request of its connection", async () => {
    client.write(rawRequest('{"id":2}', { connection: "close" }));
    await turns(4);
    expect(client.unread()).toBe("");
    clock.endTurn();
    expect((await client.answer()).text).toBe('{"id":1}');
    clock.endTurn();
    expect((await client.answer()).text).toBe('{"id":2}');
  });

  it("is written before a stop closes its connection", async () => {
    const stopped = endpoint.stop();
    await other.closed;
    clock.endTurn();
    expect((await client.answer()).text).toBe('{"id":1}');
    await Promise.all([client.closed, stopped]);
  });

  it("does not keep others from being written when its client is gone", async () => {
    other.write(rawRequest('{"id":2}'));
    await expect.poll(() => endpoint.database.calls.length).toBe(3);
    client.socket.resetAndDestroy();
    await expect.poll(() => endpoint.figure("covey_http_connections")).toBe(1);
    clock.endTurn();
    expect((await other.answer()).text).toBe('{"id":2}');
  });

  it("does not hold up a long one, whose memory is released", async () => {
    other.write(rawRequest(JSON.stringify({ text: "x".repeat(20_000) })));
    expect((await other.answer()).status).toBe(200);
    expect(endpoint.memory.answers.bytes).toBe(0);
    clock.endTurn();
  });
});
