/** Checks our frame encoder and decoder against protobufjs, using the definitions in peer.proto. */
import fc from "fast-check";
import protobuf from "protobufjs";
import { describe, expect, it } from "vitest";
import { readFrame, type Frame } from "../../../node/peer/frame-reader.js";
import { FrameWriter } from "../../../node/peer/frame-writer.js";
import { GOODBYE_REASONS, type Hello } from "../../../node/peer/hello.js";
import * as fields from "../../../node/peer/peer-fields.js";
import { ELEMENTS_MAX } from "../../../node/peer/peer-limits.js";
import { RECORDS, type FieldIo, type RecordSchema, type Schema } from "../../../node/peer/record-schemas.js";
import { StringCache } from "../../../node/peer/string-cache.js";
import type { Accept, ControlMessage, PeerMessage } from "../../../replication/messages.js";
import { anyMessage, messagesByKind } from "./messages.js";

const contract = new protobuf.Root().loadSync("proto/covey/peer/v1/peer.proto", { keepCase: false });
const FrameType = contract.lookupType("covey.peer.v1.Frame");

const SCHEMAS = RECORDS as unknown as Readonly<Record<string, RecordSchema<object>>>;

const HELLO: Hello = {
  protocolVersion: 1,
  clusterId: "c0ffee",
  nodeId: "00112233445566aa",
  storeId: "5",
  bootCount: 3,
  attempt: 2 ** 40,
  targetNodeId: "n",
  targetStoreId: "",
  proof: Buffer.of(1, 2, 3),
  certificate: Buffer.of(4, 5),
  clusterVersionMin: 2,
  clusterVersionMax: 3,
  startId: "s",
  startGeneration: 7,
};

function write(messages: readonly PeerMessage[]): Buffer {
  const frame = new FrameWriter();
  for (const message of messages) frame.message(message);
  return frame.take();
}

function read(bytes: Uint8Array): Frame {
  const frame = readFrame(bytes, new StringCache());
  if (frame.kind === "refused") throw new Error(frame.why);
  return frame;
}

describe("binary frames between nodes", () => {
  for (const [kind, arbitrary] of Object.entries(messagesByKind)) {
    it(`carry a message of type ${kind} unchanged`, () => {
      fc.assert(
        fc.property(arbitrary as fc.Arbitrary<PeerMessage>, (message) => {
          expect(read(write([message])).messages).toEqual([message]);
        }),
        { numRuns: 100 },
      );
    });
  }

  it("keep their messages and order after a round trip through protobufjs", () => {
    fc.assert(
      fc.property(fc.array(anyMessage, { maxLength: 8 }), (messages) => {
        const bytes = write(messages);
        const rewritten = FrameType.encode(FrameType.decode(bytes)).finish();
        expect(read(rewritten).messages).toEqual(messages);
        expect(read(bytes).messages).toEqual(messages);
      }),
      { numRuns: 200 },
    );
  });

  it("use the field names and numbers of the .proto file", () => {
    expect(numbersOf("Frame")).toEqual(fields.FRAME);
    const kinds = Object.entries(RECORDS).map(([kind, { number }]) => [kind, number]);
    expect(numbersOf("Record")).toEqual(Object.fromEntries(kinds));
    const reasons = contract.lookupEnum("covey.peer.v1.Goodbye.Reason").values;
    expect(Object.keys(reasons).map(camelCase)).toEqual(
      GOODBYE_REASONS.map((reason) => (reason === "unspecified" ? "reasonUnspecified" : reason)),
    );
  });

  for (const [kind, schema] of Object.entries(SCHEMAS)) {
    it(`encode a message of type ${kind} with the .proto file's fields, in ascending order`, () => {
      const type = contract.lookupType("covey.peer.v1.Record").fields[kind]!.type;
      const compare = (name: string, schema: Schema<object>): void => {
        const nested: [string, Schema<object>][] = [];
        const numbers = fieldsOf(schema, (field, inner) => nested.push([field, inner]));
        expect(numbers, name).toEqual(numbersOf(name));
        expect(Object.values(numbers)).toEqual(Object.values(numbers).toSorted((a, b) => a - b));
        const own = contract.lookupType(`covey.peer.v1.${name}`);
        for (const [field, inner] of nested) {
          const { fullName } = own.fields[field]!.resolve().resolvedType!;
          compare(fullName.slice(".covey.peer.v1.".length), inner);
        }
      };
      compare(type, schema.fields);
    });
  }

  it("encode the Paxos ballot once per accept message instead of once per log entry", () => {
    const ballot = { round: 7, nodeId: "00112233445566aa", boot: 2 };
    const entry = (index: number) => ({ index, ballot: { ...ballot }, bytes: Uint8Array.of(index) });
    const accept: Accept = {
      kind: "accept",
      partition: 3,
      epoch: 1,
      ballot,
      previousIndex: 9,
      previousBallot: { ...ballot },
      entries: [entry(10), entry(11)],
      commitIndex: 8,
      matchedEverywhere: 7,
    };
    const bytes = write([accept]);
    const [record] = FrameType.toObject(FrameType.decode(bytes), { longs: Number }).records as [
      { accept: object },
    ];
    expect(record.accept).toEqual({
      partition: 3,
      epoch: 1,
      ballot,
      previousIndex: 9,
      commitIndex: 8,
      matchIndex: 7,
      entries: [
        { index: 10, bytes: Buffer.of(10) },
        { index: 11, bytes: Buffer.of(11) },
      ],
    });
    const [received] = read(bytes).messages as [Accept];
    expect(received.previousBallot).toBe(received.ballot);
    expect(received.entries[1]!.ballot).toBe(received.ballot);
  });

  it("carry handshake, disconnect and heartbeat messages", () => {
    const writer = new FrameWriter();
    writer.hello(HELLO);
    writer.goodbye({ reason: "wrongStore", detail: "why" });
    writer.ping(12);
    writer.pong(13);
    writer.bulkWanted();
    const { hello, goodbye, ping, pong, bulkWanted } = read(writer.take());
    expect({ hello, goodbye, ping, pong, bulkWanted }).toMatchObject({
      hello: HELLO,
      goodbye: { reason: "wrongStore", detail: "why" },
      ping: 12,
      pong: 13,
      bulkWanted: true,
    });
  });

  it("are decoded without copying their payload bytes", () => {
    const bytes = write([{ kind: "control", topic: "t", bytes: Uint8Array.of(1, 2, 3) }]);
    const [message] = read(bytes).messages as [ControlMessage];
    expect(message.bytes.buffer).toBe(bytes.buffer);
    // `bytes` must be a plain Uint8Array. Callers expect `slice` to copy, but on a Buffer it returns a view.
    expect(Buffer.isBuffer(message.bytes)).toBe(false);
  });

  it("skip message kinds and fields from a newer version", () => {
    const newer = protobuf
      .parse(
        `syntax = "proto3";
      message Frame { repeated Record records = 6; string more = 900; fixed64 most = 901; fixed32 least = 902; }
      message Record { oneof message { Digest digest = 8; Digest future = 77; } string note = 78; }
      message Digest { string text = 3; int64 number = 4; }`,
      )
      .root.lookupType("Frame");
    const bytes = newer
      .encode(
        newer.fromObject({
          more: "x",
          most: 1,
          least: 2,
          records: [{ future: { text: "y" } }, { digest: { text: "z", number: -1 }, note: "n" }],
        }),
      )
      .finish();
    const frame = read(bytes);
    expect(frame.unknown).toEqual([77]);
    expect(frame.messages).toEqual([{ kind: "digest", wallMs: 0, partitions: [] }]);
  });

  it("decode an unknown error code as InternalServerError, keeping whether the write was applied", () => {
    const error = { code: "NewException", message: "new", outcome: "none", retryable: false };
    const reply = {
      kind: "forwardReply",
      requestId: 1,
      partition: 2,
      error,
      leader: "",
      index: 0,
      usedMicroseconds: 0,
    };
    expect(read(write([reply as PeerMessage])).messages).toEqual([
      { ...reply, error: { ...error, code: "InternalServerError" } },
    ]);
  });

  it("are refused if their protobuf fields are out of order", () => {
    // A Digest whose position has the epoch field before the partition field.
    const bytes = Buffer.from([(6 << 3) | 2, 8, (8 << 3) | 2, 6, (1 << 3) | 2, 4, 2 << 3, 1, 1 << 3, 1]);
    expect(readFrame(bytes, new StringCache())).toEqual({
      kind: "refused",
      why: "fields out of order",
    });
  });

  it("that consist of random bytes never make the decoder throw", () => {
    const strings = new StringCache();
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
        expect(["frame", "refused"]).toContain(readFrame(bytes, strings).kind);
      }),
      { numRuns: 500 },
    );
  });

  it("that are corrupted or truncated never make the decoder throw", () => {
    const strings = new StringCache();
    const damage = fc.record({ at: fc.nat(), to: fc.nat(255), cut: fc.nat() });
    fc.assert(
      fc.property(
        fc.array(anyMessage, { minLength: 1, maxLength: 3 }),
        damage,
        (messages, { at, to, cut }) => {
          const bytes = write(messages);
          bytes[at % bytes.length] = to;
          const part = bytes.subarray(0, 1 + (cut % bytes.length));
          expect(["frame", "refused"]).toContain(readFrame(part, strings).kind);
        },
      ),
      { numRuns: 500 },
    );
  });

  it("are refused if a declared length exceeds the data", () => {
    const bytes = Buffer.from([(6 << 3) | 2, 0xff, 0xff, 0xff, 0xff, 0x07, 0]);
    expect(readFrame(bytes, new StringCache())).toEqual({ kind: "refused", why: "truncated" });
  });

  it("stay intact when adding a message that cannot be encoded throws", () => {
    const writer = new FrameWriter();
    const good: PeerMessage = { kind: "catchUp", partition: 1, epoch: 1, fromIndex: 5 };
    writer.message(good);
    expect(() => writer.message({ ...good, fromIndex: -1 })).toThrow(RangeError);
    expect(() => writer.message({ ...good, fromIndex: 1.5 })).toThrow(RangeError);
    const position = { partition: 0, epoch: 0, commitIndex: 0, appliedIndex: 0 };
    const partitions = new Array(ELEMENTS_MAX + 1).fill(position);
    expect(() => writer.message({ kind: "digest", wallMs: 0, partitions })).toThrow(RangeError);
    expect(read(writer.take()).messages).toEqual([good]);
  });
});

/** Maps field names in the code to their .proto names, where they differ. */
const CONTRACT_NAMES: Readonly<Record<string, string>> = {
  matchedEverywhere: "matchIndex",
  command: "payload",
  requestNumber: "round",
};

/** Returns a schema's field numbers. */
function fieldsOf(
  schema: Schema<object>,
  onNested: (name: string, schema: Schema<object>) => void,
): Record<string, number> {
  const nested = new Map<number, Schema<object>>();
  const io = new Proxy({} as FieldIo, {
    get: (_io, type) => (number: number, inner: Schema<object>) => {
      if (type === "list" || type === "optional") nested.set(number, inner);
      return number;
    },
  });
  const named = Object.entries(schema(io, {}) as Record<string, number>)
    .filter(([name]) => name !== "kind")
    .map(([name, number]) => [CONTRACT_NAMES[name] ?? name, number] as const);
  for (const [name, number] of named) if (nested.has(number)) onNested(name, nested.get(number)!);
  return Object.fromEntries(named);
}

function numbersOf(type: string): Record<string, number> {
  return Object.fromEntries(
    contract.lookupType(`covey.peer.v1.${type}`).fieldsArray.map((field) => [field.name, field.id]),
  );
}

function camelCase(name: string): string {
  return name.toLowerCase().replace(/_(.)/g, (_match, letter: string) => letter.toUpperCase());
}

it("a ballot of the stream's sender or receiver names its owner by position, which the reader must know", () => {
  const owners = [
    { nodeId: "sender", boot: 1 },
    { nodeId: "receiver", boot: 2 },
  ];
  const ballots = [...owners, { nodeId: "sender", boot: 2 }].map((owner) => ({ round: 7, ...owner }));
  const messages = ballots.map((ballot): PeerMessage => ({
    kind: "takeOver",
    partition: 1,
    epoch: 1,
    ballot,
  }));
  const frame = new FrameWriter();
  for (const message of messages) frame.message(message, owners);
  const bytes = frame.take();
  const { records } = FrameType.toObject(FrameType.decode(bytes), { longs: Number });
  expect(records.map((record: { takeOver: { ballot: object } }) => record.takeOver.ballot)).toEqual([
    { round: 7, owner: 1 },
    { round: 7, owner: 2 },
    ballots[2],
  ]);
  expect(readFrame(bytes, new StringCache(), owners)).toMatchObject({ messages });
  expect(readFrame(bytes, new StringCache())).toEqual({
    kind: "refused",
    why: "a ballot with the unknown owner 1",
  });
});
