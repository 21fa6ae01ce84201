/** What the search sink believes about OpenSearch. Both the real server and the fake one must pass. */
import { describe, expect, it, onTestFinished } from "vitest";
import { CONTENT_BYTES_MAX, METADATA_FIELDS } from "../search-cluster.js";
import { TestIndex } from "./test-index.js";

const failure = (status: number, type: string, reason = "") => ({
  status,
  error: { type, reason: expect.stringContaining(reason) },
});

export function describeBeliefs(url: () => string): void {
  const named = () => new TestIndex(url());

  describe("a search server", () => {
    it("takes an equal version, and names its own when it refuses a lower one", async () => {
      const index = await named().create();
      const conflict = failure(409, "version_conflict_engine_exception", "current version [5]");
      expect(await index.write("a", 5, { n: 1 })).toMatchObject({ status: 201 });
      expect(await index.write("a", 5, { n: 2 })).toMatchObject({ status: 200 });
      expect(await index.write("a", 4, { n: 3 })).toMatchObject(conflict);
      expect(await index.write("a", 4)).toMatchObject(conflict);
      expect(await index.documents()).toEqual({ a: { n: 2 } });
      expect(await index.ok("GET", "/_count")).toMatchObject({ count: 1, _shards: { failed: 0 } });
    });

    it("remembers the version of a deleted document only for index.gc_deletes", async () => {
      const index = await named().create();
      expect(await index.write("a", 5)).not.toHaveProperty("error");
      expect(await index.write("a", 4, {})).toMatchObject({ status: 409 });
      await index.forgetDeletes();
      expect(await index.write("a", 4, {})).toMatchObject({ status: 201 });
    });

    it("shows index.gc_deletes only if it is set, and can keep the value that it has", async () => {
      const index = await named().create();
      expect(await index.ok("GET", "/_settings/index.gc_deletes")).toEqual({});
      for (const value of ["1h", "2h"])
        await index.ok("PUT", "/_settings?preserve_existing=true", { "index.gc_deletes": value });
      expect(await index.ok("GET", "/_settings/index.gc_deletes")).toEqual({
        [index.name]: { settings: { index: { gc_deletes: "1h" } } },
      });
    });

    it.each([{}, undefined])(
      "creates a missing index for a versioned write of %j, but not for a read",
      async (source) => {
        const index = named();
        for (const path of ["/_count", "/_settings/index.gc_deletes"])
          expect((await index.request("GET", path)).status).toBe(404);
        await index.write("a", 1, source);
        await index.ok("GET", "/_count");
      },
    );

    it("reports errors of a whole index for each action, also for a delete", async () => {
      const [alias, closed, blocked] = [
        await named().createAsAlias(),
        await named().create(),
        await named().create(),
      ];
      await closed.ok("POST", "/_close");
      await blocked.ok("PUT", "/_settings", { "index.blocks.write": true });
      for (const [index, expected] of [
        [alias, failure(400, "illegal_argument_exception", "no write index")],
        [closed, failure(400, "index_closed_exception")],
        [blocked, failure(403, "cluster_block_exception")],
      ] as const) {
        expect(await index.write("a", 1, {})).toMatchObject(expected);
        expect(await index.write("a", undefined)).toMatchObject(expected);
      }
    });

    it("reports the shard limit for each action that would create an index", async () => {
      const limit = (value: number | null) =>
        fetch(`${url()}/_cluster/settings`, {
          method: "PUT",
          headers: { "content-type": "application/json" },
          body: JSON.stringify({ transient: { "cluster.max_shards_per_node": value } }),
        });
      await limit(1);
      onTestFinished(async () => {
        await limit(null);
      });
      expect(await named().write("a", 1, {})).toMatchObject(
        failure(400, "validation_exception", "maximum shards"),
      );
    });

    it("reports a missing pipeline for a document, but not for a delete", async () => {
      const index = await named().create({ "index.default_pipeline": "gone" });
      expect(await index.write("a", 1, {})).toMatchObject(
        failure(400, "illegal_argument_exception", "pipeline with id [gone] does not exist"),
      );
      expect(await index.write("a", undefined)).not.toHaveProperty("error");
    });

    it("refuses a document with a wrong type, or with a metadata field at its top level", async () => {
      const index = await named().create();
      expect(await index.write("a", 1, { price: "free" })).toMatchObject(
        failure(400, "mapper_parsing_exception"),
      );
      for (const name of METADATA_FIELDS)
        expect(await index.write("a", 1, { [name]: "x" }), name).toMatchObject({ status: 400 });
      expect(await index.write("a", 1, { _type: "x", inner: { _id: "x" } })).toMatchObject({ status: 201 });
    });

    it("refuses a whole request if it is too large, or if a version is", async () => {
      const index = await named().create();
      expect(await index.write("a", 1, { text: "x".repeat(CONTENT_BYTES_MAX) })).toEqual({ status: 413 });
      expect(await index.write("a", 1e19, {})).toEqual({ status: 400 });
    });
  });
}
