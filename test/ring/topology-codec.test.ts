import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { FormatError } from "../../core/json-document.js";
import { decodeTopology, encodeTopology } from "../../ring/topology-codec.js";
import { changed, describeMember, topologyOf } from "./topologies.js";

const base = topologyOf(["a", "b", "c", "d"]);
const target = ["b", "c", "d"];
const busy = changed(
  changed(changed(base, { kind: "replace", nodeId: "a", member: describeMember("a2"), fence: true }), {
    kind: "commitPlan",
    basedOn: 2,
    targets: base.partitions.map((_, partition) => ({ partition, replicas: target })),
  }),
  ...base.partitions.flatMap(({ replicas }, partition) =>
    replicas.includes("a") ? [{ kind: "addLearners" as const, partition, epoch: 1 }] : [],
  ),
);

describe("an encoded topology", () => {
  test("decodes to the original, whatever changes are in progress", () => {
    for (const topology of [base, busy]) {
      const decoded = decodeTopology(encodeTopology(topology));
      expect(decoded).toEqual(topology);
      // Key order matters, because the JSON from different nodes is compared as text.
      expect(JSON.stringify(decoded.partitions)).toBe(JSON.stringify(topology.partitions));
    }
  });

  test("may have fields and columns of a later release", () => {
    const document = JSON.parse(new TextDecoder().decode(encodeTopology(base))) as Record<
      string,
      unknown[][]
    >;
    const later = {
      ...document,
      later: true,
      // A column can only follow the optional ones, which are null if they have no value.
      members: document["members"]!.map((row) => [...row, null, "later"]),
      partitions: document["partitions"]!.map((row) => [...row, [], [], null, "later"]),
    };
    expect(decodeTopology(new TextEncoder().encode(JSON.stringify(later)))).toEqual(base);
  });

  test("is about 4 KB for 128 partitions on 5 nodes", () => {
    const bytes = encodeTopology(topologyOf(["a", "b", "c", "d", "e"], { partitionCount: 128 }));
    expect(bytes.length).toBeLessThan(4_096);
  });

  test("decodes to a topology or throws FormatError, whatever bytes are changed", () => {
    const bytes = encodeTopology(busy);
    const edits = fc.array(fc.tuple(fc.nat(bytes.length - 1), fc.constantFrom(...'0123456789",[]{}-a')), {
      minLength: 1,
      maxLength: 3,
    });
    fc.assert(
      fc.property(edits, fc.nat(bytes.length), (changes, length) => {
        const broken = Uint8Array.from(length % 7 === 0 ? bytes.slice(0, length) : bytes);
        for (const [at, character] of changes) if (at < broken.length) broken[at] = character.charCodeAt(0);
        try {
          const topology = decodeTopology(broken);
          expect(decodeTopology(encodeTopology(topology))).toEqual(topology);
        } catch (error) {
          expect(error).toBeInstanceOf(FormatError);
        }
      }),
      { numRuns: 1_000 },
    );
  });

  test("is refused with the location of the error if it is invalid", () => {
    const edit = (change: (document: Record<string, unknown>) => void): string => {
      const document = JSON.parse(new TextDecoder().decode(encodeTopology(base))) as Record<string, unknown>;
      change(document);
      try {
        decodeTopology(new TextEncoder().encode(JSON.stringify(document)));
      } catch (error) {
        return (error as FormatError).path;
      }
      return "decoded";
    };
    expect(edit((document) => (document["clusterVersion"] = 0))).toBe("clusterVersion");
    expect(edit((document) => (document["epoch"] = 0))).toBe("epoch");
    expect(edit((document) => (document["voters"] = [0, 0]))).toBe("voters");
    expect(edit((document) => (document["voters"] = [9]))).toBe("voters");
    expect(
      edit(
        (document) =>
          (document["partitions"] = [
            [1, 0, [0]],
            [1, 1, [0]],
            [1, 0, [0]],
          ]),
      ),
    ).toBe("partitions.1.next");
    expect(
      edit(
        (document) =>
          (document["partitions"] = [
            [1, 0, [0]],
            [1, 0, [0]],
            [1, 0, [0]],
          ]),
      ),
    ).toBe("partitions");
  });

  test("is refused quickly and with a short message, however many errors it has", () => {
    const row = ["", "", ...Array<unknown>(3).fill(Array(7).fill(""))];
    const { partitions, ...document } = JSON.parse(new TextDecoder().decode(encodeTopology(base))) as {
      partitions: unknown[];
    };
    const refusal = (rows: unknown[]): string => {
      const bytes = new TextEncoder().encode(JSON.stringify({ ...document, partitions: rows }));
      try {
        decodeTopology(bytes);
      } catch (error) {
        return (error as Error).message;
      }
      return "decoded";
    };
    expect(refusal(partitions)).toBe("decoded");
    expect(refusal(Array(16_384).fill(row))).toBe(
      "partitions.0.epoch: Invalid input: expected number, received string",
    );
    expect(refusal(Array(1_000_000).fill(0))).toBe("partitions: expected a list of 1 to 16384 entries");
  });
});
