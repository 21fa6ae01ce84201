import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { MalformedRecordError } from "../../../core/byte-writer.js";
import {
  decodeEntry,
  effectsOf,
  encodeWriteEntry,
  encodeOpenEntry,
  operationOf,
  type WriteEntry,
} from "../../../replication/consensus/entry.js";
import type { Effect } from "../../../replication/machine.js";
import { BALLOT_NONE } from "../../../core/ballot.js";

const bytes = fc.uint8Array({ maxLength: 20 }).map((list) => Buffer.from(list));
const effect: fc.Arbitrary<Effect> = fc.oneof(
  fc.record({ key: bytes, value: bytes }),
  fc.record({ key: bytes }),
  fc.record({ key: bytes, end: bytes }),
);
const writeEntry: fc.Arbitrary<WriteEntry> = fc.record({
  kind: fc.constant("write" as const),
  timeMs: fc.maxSafeNat().map((n) => n % 2 ** 48),
  operationId: fc.string({ unit: "grapheme", maxLength: 20 }),
  commandHash: fc.maxSafeNat().map((n) => n % 2 ** 32),
  result: bytes,
  effects: fc.array(effect, { maxLength: 5 }),
});

describe("a log entry", () => {
  it("survives encoding and decoding", () => {
    fc.assert(
      fc.property(writeEntry, (entry) => {
        expect(decodeEntry(encodeWriteEntry(entry))).toEqual(entry);
        expect(effectsOf(encodeWriteEntry(entry))).toEqual(entry.effects);
      }),
      { numRuns: 300 },
    );
  });

  it("that marks the start of a leader's ballot decodes with no payload", () => {
    expect(decodeEntry(encodeOpenEntry(BALLOT_NONE))).toEqual({ kind: "open" });
    expect(effectsOf(encodeOpenEntry(BALLOT_NONE))).toEqual([]);
  });

  it("that deletes a key is distinct from one that stores an empty value", () => {
    const key = Uint8Array.of(1);
    const decoded = decodeEntry(
      encodeWriteEntry({
        kind: "write",
        timeMs: 0,
        operationId: "",
        commandHash: 0,
        result: new Uint8Array(),
        effects: [{ key }, { key, value: new Uint8Array() }, { key, end: Uint8Array.of(2) }],
      }),
    ) as WriteEntry;
    expect(decoded.effects.map(({ value, end }) => [value !== undefined, end !== undefined])).toEqual([
      [false, false],
      [true, false],
      [false, true],
    ]);
  });

  it("is malformed if it is truncated anywhere", () => {
    fc.assert(
      fc.property(writeEntry, fc.nat(), (entry, cut) => {
        const written = encodeWriteEntry(entry);
        for (const decode of [decodeEntry, effectsOf])
          expect(() => decode(written.subarray(0, cut % written.length))).toThrow(MalformedRecordError);
      }),
      { numRuns: 300 },
    );
  });

  it("decoded from arbitrary bytes is either valid or reported as malformed", () => {
    const garbage = fc.tuple(fc.nat(4), fc.uint8Array({ maxLength: 60 }));
    fc.assert(
      fc.property(garbage, ([kind, rest]) => {
        try {
          decodeEntry(Uint8Array.of(kind, ...rest));
        } catch (error) {
          expect(error).toBeInstanceOf(MalformedRecordError);
        }
      }),
      { numRuns: 1000 },
    );
  });

  it("is reported as malformed if its type, or the type of one of its mutations, is unknown", () => {
    const key = Uint8Array.of(7, 7, 7);
    const entry: WriteEntry = {
      kind: "write",
      timeMs: 0,
      operationId: "",
      commandHash: 0,
      result: new Uint8Array(),
      effects: [{ key }],
    };
    const written = encodeWriteEntry(entry);
    expect(() => decodeEntry(Uint8Array.of(3, ...written.subarray(1)))).toThrow(MalformedRecordError);
    const effectKind = written.length - key.length - 2;
    expect(() => decodeEntry(Uint8Array.from(written).fill(9, effectKind, effectKind + 1))).toThrow(
      MalformedRecordError,
    );
  });
});

describe("reading the idempotency data of a log entry", () => {
  it("returns the request's id, hash and result, or nothing if the request had no id", () => {
    fc.assert(
      fc.property(writeEntry, (entry) => {
        const { operationId, commandHash, result } = entry;
        const expected = operationId === "" ? undefined : { operationId, commandHash, result };
        expect(operationOf(encodeWriteEntry(entry))).toEqual(expected);
      }),
      { numRuns: 200 },
    );
  });

  it("returns nothing for the no-op entry that starts a leader's ballot", () => {
    expect(operationOf(encodeOpenEntry(BALLOT_NONE))).toBeUndefined();
    expect(operationOf(new Uint8Array())).toBeUndefined();
  });
});
