/** The tests of the search sink that run against both the fake server and the real one. */
import { beforeEach, describe, expect, it } from "vitest";
import type { NativeItem, ReturnedItem } from "../../client/index.js";
import { marshalItem } from "../../client/marshalling.js";
import type { ChangeEvent } from "../../sinks/change-event.js";
import { SearchIndex, type SearchIndexOptions } from "../../sinks/search/search-index.js";
import { TestIndex } from "../support/opensearch/test-index.js";
import { CONTENT_BYTES_MAX, METADATA_FIELDS } from "../support/search-cluster.js";
import { NEVER, recordOf } from "./records.js";

export function searchSink({ url, name }: TestIndex, more: Partial<SearchIndexOptions> = {}): SearchIndex {
  return new SearchIndex({
    streamLabel: "label",
    keyNames: ["pk"],
    url: `${url}/`,
    index: name,
    readItem: () => expect.fail("the sink read the table"),
    onWarning: (message) => expect.fail(message),
    ...more,
  });
}

export function describeSearchSink(url: () => string): void {
  describe("the sink that copies a table's stream to a search index", () => {
    let index: TestIndex;
    let table: Record<string, NativeItem>;
    let sink: SearchIndex;

    beforeEach(async () => {
      index = await new TestIndex(url()).create();
      table = {};
      sink = searchSink(index, {
        readItem: ({ pk }) => Promise.resolve(table[pk!.S!] && marshalItem(table[pk!.S!]!, "item")),
      });
    });

    /** These two change the table, and return the record. */
    const put = (pk: string, position: number, more: ReturnedItem = {}) => {
      const newImage = { pk, n: position, ...more };
      table[pk] = newImage;
      return recordOf(pk, position, { newImage });
    };
    const remove = (pk: string, position: number) => {
      Reflect.deleteProperty(table, pk);
      return recordOf(pk, position, { newImage: undefined });
    };
    const expectEqualAfter = async (...records: ChangeEvent[]) => {
      expect(await sink.deliver(records, NEVER)).toEqual([]);
      expect(await index.documents()).toEqual(table);
    };

    it("keeps a document for each item and deletes it with the item, without reading the table", async () => {
      sink = searchSink(index);
      await expectEqualAfter(put("a", 1), put("b", 2), put("a", 3));
      await expectEqualAfter(remove("a", 4), remove("c", 5));
    });

    it("handles redelivered changes idempotently", async () => {
      const changes = [put("a", 1), put("b", 2), put("a", 3), remove("b", 4)];
      await expectEqualAfter(...changes);
      await expectEqualAfter(...changes.slice(0, 2));
      await expectEqualAfter(...changes);
    });

    it("drops no change if the index has higher or equal versions from another history", async () => {
      await expectEqualAfter(put("a", 100), put("b", 101), put("c", 102), remove("c", 103), put("d", 4));
      await expectEqualAfter(put("a", 1), remove("b", 2), put("c", 3), put("d", 4, { price: 1 }));
      await expectEqualAfter(put("a", 5), put("b", 6), remove("c", 7));
      // The sink's own earlier request, if it arrived only now.
      expect(await index.write("a", 101, {})).toMatchObject({ status: 409 });
    });

    it("delivers changes whose recovery epoch does not fit into a version", async () => {
      for (const [epoch, position] of [
        [1_800_000_000, 9],
        [1_800_000_001, 2],
      ] as const) {
        const { dynamodb, ...record } = put("a", position);
        const sequenceNumber = `1${epoch}${dynamodb.SequenceNumber.slice(11)}`;
        await expectEqualAfter({ ...record, dynamodb: { ...dynamodb, SequenceNumber: sequenceNumber } });
      }
    });

    it("begins a stream in an index with documents only if it is told to adopt them for that stream", async () => {
      await sink.checkNewStream(NEVER);
      await expectEqualAfter(put("a", 1));
      for (const adopt of [undefined, "earlier"])
        await expect(searchSink(index, { adopt }).checkNewStream(NEVER)).rejects.toMatchObject({
          name: "StartError",
          message: expect.stringContaining("--adopt label"),
        });
      await searchSink(index, { adopt: "label" }).checkNewStream(NEVER);
    });

    it("has the index remember deletes for an hour, unless the operator has chosen a time", async () => {
      const chosen = await new TestIndex(url()).create({ "index.gc_deletes": "5s" });
      for (const [one, value] of [
        [index, "1h"],
        [chosen, "5s"],
      ] as const) {
        await searchSink(one).deliver([recordOf("a", 1)], NEVER);
        expect(JSON.stringify(await one.ok("GET", "/_settings/index.gc_deletes"))).toContain(`"${value}"`);
      }
    });

    it("deletes a document again that a late batch has brought back", async () => {
      const late = [put("a", 1), put("b", 2)];
      await expectEqualAfter(...late, remove("a", 3), put("b", 4));
      await index.forgetDeletes();
      await sink.deliver(late, NEVER);
      expect(await index.documents()).toHaveProperty("a");
      await sink.repairLate(late, NEVER);
      expect(await index.documents()).toEqual(table);
    });

    it("reports a rejected document, and still indexes the others", async () => {
      const wrong = put("b", 2, { price: "free" });
      const reason = expect.stringMatching(
        /^status 400: mapper_parsing_exception: failed to parse field \[price\]/,
      );
      expect(await sink.deliver([put("a", 1), wrong], NEVER)).toEqual([{ record: wrong, reason }]);
      expect(Object.keys(await index.documents())).toEqual(["a"]);
    });

    it("splits a request that is too large, and refuses only a document that is too large by itself", async () => {
      const text = "x ".repeat(CONTENT_BYTES_MAX / 6);
      const records = "abcdefg"
        .split("")
        .map((pk, i) => put(pk, i + 1, { text: pk === "c" ? text.repeat(4) : text }));
      expect(await sink.deliver(records, NEVER)).toEqual([
        { record: records[2], reason: expect.stringContaining("413") },
      ]);
      expect(Object.keys(await index.documents()).sort()).toEqual("abdefg".split(""));
    });

    it("renames attributes that have the name of a metadata field", async () => {
      const named = (suffix: string) =>
        Object.fromEntries([...METADATA_FIELDS, "_primary_term"].map((name) => [name + suffix, name]));
      const records = [
        put("a", 1, named("")),
        put("b", 2, { _id: "x", _id_: "y", _type: "z", map: { _id: 1 } }),
      ];
      expect(await sink.deliver(records, NEVER)).toEqual([]);
      expect(await index.documents()).toEqual({
        a: { pk: "a", n: 1, ...named("_") },
        b: { pk: "b", n: 2, _id__: "x", _id_: "y", _type: "z", map: { _id: 1 } },
      });
    });

    it.each<[string, (index: TestIndex) => Promise<unknown>]>([
      ["no write index", (one) => one.createAsAlias()],
      ["index_closed_exception", async (one) => (await one.create()).ok("POST", "/_close")],
      ["cluster_block_exception", (one) => one.create({ "index.blocks.write": true })],
      ["pipeline with id [gone]", (one) => one.create({ "index.default_pipeline": "gone" })],
    ])("lets changes wait after an error of the whole index: %s", async (reason, prepare) => {
      const broken = new TestIndex(url());
      await prepare(broken);
      await expect(searchSink(broken).deliver([recordOf("a", 1)], NEVER)).rejects.toThrow(reason);
    });

    it("lets changes wait for a missing index, and does not create it", async () => {
      const missing = new TestIndex(url());
      await expect(searchSink(missing).checkNewStream(NEVER)).rejects.toThrow("create it first");
      await expect(searchSink(missing).deliver([recordOf("a", 1)], NEVER)).rejects.toThrow("create it first");
      expect((await missing.request("GET", "/_count")).status).toBe(404);
    });
  });
}
