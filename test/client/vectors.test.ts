import { expect, it, onTestFinished } from "vitest";
import { StreamCluster } from "./streams/stream-cluster.js";

it("the client stores a Float32Array, and finds it through a vector index", async () => {
  const cluster = await StreamCluster.start();
  onTestFinished(() => cluster.stop());
  const client = cluster.connect();
  const [tableName, indexName] = ["books", "Similar"];
  const index = {
    indexName,
    vectorAttribute: { attributeName: "embedding" },
    dimensions: 2,
    distanceFunction: "COSINE",
    projection: { projectionType: "ALL" },
  } as const;
  await client.createTable({
    tableName,
    keySchema: [{ attributeName: "id", keyType: "HASH" }],
    attributeDefinitions: [{ attributeName: "id", attributeType: "S" }],
    vectorIndexes: [index],
  });
  const { table } = await client.waitUntilIndexActive({ tableName, indexName });
  expect(table.vectorIndexes).toMatchObject([index]);

  const item = { id: "dune", embedding: Float32Array.of(0.6, 0.8) };
  const { consumedCapacity } = await client.putItem({ tableName, item, returnConsumedCapacity: "INDEXES" });
  expect(consumedCapacity?.vectorIndexes).toEqual({ Similar: { vectorWriteRequestBytes: 1_024 } });
  await cluster.node.feed();

  const search = { tableName, indexName, topK: 3, projectionExpression: "id, embedding" };
  expect(await client.searchVectors({ ...search, searchVector: Float32Array.of(1, 0) })).toEqual({
    searchResults: [{ item: { id: "dune", embedding: [0.6, 0.8] }, score: expect.closeTo(0.4) }],
  });
});
