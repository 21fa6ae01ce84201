import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { DecimalNumber } from "../../client/index.js";
import { documentId, plainJson, SearchIndex, versionOf } from "../../sinks/search-index.js";
import { Receiver } from "../support/receiver.js";
import { SearchCluster } from "../support/search-cluster.js";
import { NEVER, recordOf, STREAM_ARN } from "./records.js";

describe("the sink that copies a table's stream to a search index", () => {
  let cluster: SearchCluster;
  let sink: SearchIndex;

  beforeEach(async () => {
    cluster = await new SearchCluster().start();
    sink = new SearchIndex({
      streamArn: STREAM_ARN,
      keyNames: ["pk"],
      url: `${cluster.url}/`,
      index: "things",
    });
  });
  afterEach(() => cluster.stop());

  const deletion = (pk: string, index: number) => {
    const record = recordOf(pk, index);
    delete (record.dynamodb as { newImage?: object }).newImage;
    return record;
  };

  it("keeps a document for each item, and deletes it with the item", async () => {
    expect(await sink.deliver([recordOf("a", 1), recordOf("b", 2), recordOf("a", 3)], NEVER)).toEqual([]);
    expect(cluster.documents("things")).toEqual(
      new Map([
        ["a", { pk: "a", n: 3 }],
        ["b", { pk: "b", n: 2 }],
      ]),
    );
    expect(await sink.deliver([deletion("a", 4), deletion("c", 5)], NEVER)).toEqual([]);
    expect([...cluster.documents("things").keys()]).toEqual(["b"]);
  });

  it("handles redelivered changes idempotently", async () => {
    const changes = [recordOf("a", 1), recordOf("a", 2), deletion("b", 3)];
    await sink.deliver(changes, NEVER);
    expect(await sink.deliver([recordOf("a", 1), recordOf("b", 2)], NEVER)).toEqual([]);
    expect(cluster.documents("things")).toEqual(new Map([["a", { pk: "a", n: 2 }]]));
    expect(cluster.conflictCount).toBe(2);
  });

  it("reports a rejected document, and still indexes the others", async () => {
    const wrong = recordOf("b", 2, { newImage: { pk: "b", price: "free" } });
    const reason = "status 400: document_parsing_exception: price is not a number";
    expect(await sink.deliver([recordOf("a", 1), wrong], NEVER)).toEqual([{ record: wrong, reason }]);
    expect([...cluster.documents("things").keys()]).toEqual(["a"]);
  });

  it("fails a delivery, so that it is retried, when the search server returns status 500", async () => {
    cluster.failsWith = 500;
    await expect(sink.deliver([recordOf("a", 1)], NEVER)).rejects.toThrow("returned status 500");
  });

  it("fails a delivery, so that it is retried, when an error concerns the whole index, not one document", async () => {
    for (const [status, type] of [
      [404, "index_not_found_exception"],
      [403, "cluster_block_exception"],
      [400, "index_closed_exception"],
    ]) {
      cluster.failsEachWith = { status: status as number, error: { type, reason: "of the index" } };
      await expect(sink.deliver([recordOf("a", 1)], NEVER)).rejects.toThrow(`${type}: of the index`);
    }
  });

  it("fails a delivery, so that it is retried, when the response does not come from a search server", async () => {
    const receiver = await new Receiver().start();
    const astray = new SearchIndex({
      streamArn: STREAM_ARN,
      keyNames: ["pk"],
      url: receiver.url,
      index: "i",
    });
    try {
      for (const body of ["", "<html>Log in</html>", "{}", "null", '{"errors":false,"items":[]}']) {
        receiver.respond = () => ({ status: 200, body });
        await expect(astray.deliver([recordOf("a", 1)], NEVER)).rejects.toThrow(
          `${receiver.url} did not respond like a search index: ${body}`,
        );
      }
    } finally {
      await receiver.stop();
    }
  });
});

describe("a document sent to a search index", () => {
  it("has an id built from the item's key, whatever characters the key contains", () => {
    expect(documentId(["a/b", 5])).toBe("a%2Fb/5");
    expect(documentId([Uint8Array.of(255)])).toBe("%2Fw%3D%3D");
    expect(documentId(["é".repeat(1_000)])).toMatch(/^[0-9a-f]{64}$/);
  });

  it("has a higher 63-bit version for each later change, even after a forced recovery from quorum loss", () => {
    const sequence = (recoveryEpoch: number, index: number) =>
      `1${String(recoveryEpoch).padStart(10, "0")}${String(index).padStart(15, "0")}000`;
    const versions = [sequence(0, 9), sequence(0, 10), sequence(3, 1), sequence(1_000_000, 2 ** 42)].map(
      versionOf,
    );
    expect([...versions].sort((a, b) => (a < b ? -1 : 1))).toEqual(versions);
    expect(versions.at(-1)).toBeLessThan(2n ** 63n);
  });

  it("keeps all digits of numbers, and has lists for sets and base64 for binaries", () => {
    const text = plainJson({
      big: 12345678901234567890n,
      exact: new DecimalNumber("0.12345678901234567890"),
      set: new Set([1, 2]),
      list: [null, true, { __proto__x: "y" }],
      bytes: Uint8Array.of(1),
    });
    expect(text).toBe(
      '{"big":12345678901234567890,"exact":0.12345678901234567890,"set":[1,2],' +
        '"list":[null,true,{"__proto__x":"y"}],"bytes":"AQ=="}',
    );
  });
});
