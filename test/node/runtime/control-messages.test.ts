import { pino } from "pino";
import { expect, it } from "vitest";
import { ControlMessages } from "../../../node/runtime/control-messages.js";
import { decodeRecoveryMessage } from "../../../cluster/topology/recovery-message.js";
import { decodeTopologyMessage } from "../../../cluster/topology/topology-message.js";
import { decodeBootstrapMessage } from "../../../cluster/bootstrap/bootstrap-codec.js";
import { SystemClock } from "../../../core/system.js";

const MALFORMED = [
  "",
  "null",
  "7",
  "{",
  "[]",
  "{}",
  '{"kind":"prepare"}',
  '{"kind":"document","text":"{}"}',
  "\xff",
];

class SteppedClock extends SystemClock {
  nowMs = 0;

  override monotonicMs(): number {
    return this.nowMs;
  }
}

function control(topic: string, text: string) {
  return { kind: "control", topic, bytes: Buffer.from(text, "latin1") } as const;
}

it("malformed control messages from peers are ignored, and logged once a minute per sender and topic", () => {
  const lines: string[] = [];
  const clock = new SteppedClock();
  const logger = pino({ level: "warn" }, { write: (line) => lines.push(line) });
  const messages = new ControlMessages(
    { clock, logger, isMember: () => true },
    {
      bootstrap: (_from, bytes) => void decodeBootstrapMessage(bytes),
      topology: (_from, bytes) => void decodeTopologyMessage(bytes),
      recovery: (_from, bytes) => void decodeRecoveryMessage(bytes),
    },
  );
  const sendAll = (from: string): void => {
    for (const topic of ["bootstrap", "topology", "recovery"])
      for (const text of MALFORMED) messages.receive(from, control(topic, text));
  };
  sendAll("a");
  expect(lines.map((line) => JSON.parse(line) as unknown)).toMatchObject([
    {
      peer: "a",
      topic: "bootstrap",
      bytes: 0,
      msg: "unreadable control message ignored",
    },
    { peer: "a", topic: "topology" },
    { peer: "a", topic: "recovery" },
  ]);
  sendAll("a");
  expect(lines).toHaveLength(3);
  sendAll("b");
  expect(lines).toHaveLength(6);
  clock.nowMs += 60_000;
  sendAll("a");
  expect(lines).toHaveLength(9);
});

it("control messages with unknown topics are logged only once for the same sender", () => {
  const lines: string[] = [];
  const logger = pino({ level: "warn" }, { write: (line) => lines.push(line) });
  const messages = new ControlMessages({ clock: new SteppedClock(), logger, isMember: () => true }, {});
  for (const topic of ["toString", "backup"]) messages.receive("a", control(topic, "null"));
  expect(lines.map((line) => JSON.parse(line) as unknown)).toMatchObject([
    { peer: "a", topic: "toString", err: { message: "unknown topic" } },
  ]);
});

it("an error thrown by the receiver of a control message is not swallowed", () => {
  const fault = new Error("a bug");
  const messages = new ControlMessages(
    { clock: new SystemClock(), logger: pino({ level: "silent" }), isMember: () => true },
    {
      topology: () => {
        throw fault;
      },
    },
  );
  expect(() => messages.receive("a", control("topology", "null"))).toThrow(fault);
});

it("control messages over 1 MiB are ignored unless they come from a cluster member", () => {
  const read: string[] = [];
  const messages = new ControlMessages(
    {
      clock: new SystemClock(),
      logger: pino({ level: "silent" }),
      isMember: (nodeId) => nodeId === "member",
    },
    { topology: (from, bytes) => void read.push(`${from} ${bytes.length}`) },
  );
  for (const from of ["member", "outsider"])
    for (const length of [2 ** 20, 2 ** 20 + 1])
      messages.receive(from, control("topology", "x".repeat(length)));
  expect(read).toEqual(["member 1048576", "member 1048577", "outsider 1048576"]);
});
