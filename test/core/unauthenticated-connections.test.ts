import { EventEmitter } from "node:events";
import { expect, it } from "vitest";
import { UnauthenticatedConnections } from "../../core/connections/unauthenticated-connections.js";

function port(connectionsMax: number, bytesMax?: number) {
  const unauthenticated = new UnauthenticatedConnections(connectionsMax, () => bytesMax ?? Infinity);
  const server = Object.assign(new EventEmitter(), { maxConnections: 0 });
  unauthenticated.watch(server);
  const closed: string[] = [];
  /** Opens a connection. The name "a1" means address a, port 1. */
  const open = (name: string) => {
    const ends = { remoteAddress: name[0], remotePort: Number(name[1]) };
    const socket = Object.assign(new EventEmitter(), ends, { destroy: () => closed.push(name) });
    server.emit("connection", socket);
    return socket;
  };
  return { unauthenticated, closed, open };
}

it("over the connection limit, closes the oldest unauthenticated connection of the address with the most", () => {
  const { unauthenticated, closed, open } = port(5);
  unauthenticated.trust(open("b1"));
  ["a1", "b2", "b3", "b4", "c1", "d1"].forEach(open);
  expect(closed).toEqual(["b2", "b3", "a1"]);
});

it("over the memory limit, closes unauthenticated connections of the address that buffers the most bytes", () => {
  const { unauthenticated, closed, open } = port(100, 100);
  for (const [name, bytes] of Object.entries({ b0: 0, a1: 35, b1: 20, b2: 20, b3: 20, c1: 30 }))
    unauthenticated.hold(open(name), bytes);
  expect(closed).toEqual(["b1", "b2"]);
});

it("stops counting a connection once it closes or authenticates", () => {
  const { unauthenticated, closed, open } = port(3, 100);
  open("a1");
  for (let i = 0; i < 6; i++) {
    const socket = open(`b${i}`);
    unauthenticated.hold(socket, 100);
    if (i % 2 === 0) unauthenticated.trust(socket);
    socket.emit("close");
  }
  expect([closed, unauthenticated.trusted]).toEqual([[], 0]);
});
