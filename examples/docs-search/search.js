/**
 * Searches Covey's documentation by meaning, with a vector index and the stock AWS SDK. It starts a node of its own, in
 * memory. Without a question, it asks for one after another.
 *
 *     npm run example:search -- "How do I get back data that I deleted by mistake?"
 */
import { createInterface } from "node:readline";
import { DynamoDB, waitUntilTableExists } from "@aws-sdk/client-dynamodb";
import { startCovey } from "../../dist/covey/testing/index.cjs";
import { DIMENSIONS, embed } from "./model.js";
import { readPassages } from "./passages.js";

const TableName = "passages";
const IndexName = "by_meaning";
const PROMPT = "\nYour question (Ctrl+D to quit): ";

const covey = await startCovey();
const client = new DynamoDB(covey.config);
try {
  await createTable();
  const passages = await readPassages();
  console.log(`Embedding and storing ${passages.length} passages, which takes up to a minute.`);
  for (const passage of passages) await store(passage);

  const question = process.argv.slice(2).join(" ");
  if (question !== "") await search(question);
  else {
    process.stdout.write(PROMPT);
    for await (const line of createInterface({ input: process.stdin })) {
      if (line.trim() !== "") await search(line);
      process.stdout.write(PROMPT);
    }
  }
} finally {
  client.destroy();
  await covey.stop();
}

async function createTable() {
  await client.createTable({
    TableName,
    AttributeDefinitions: [
      { AttributeName: "page", AttributeType: "S" },
      { AttributeName: "position", AttributeType: "N" },
    ],
    KeySchema: [
      { AttributeName: "page", KeyType: "HASH" },
      { AttributeName: "position", KeyType: "RANGE" },
    ],
    BillingMode: "PAY_PER_REQUEST",
    VectorIndexes: [
      {
        IndexName,
        VectorAttribute: { AttributeName: "embedding" },
        Dimensions: DIMENSIONS,
        DistanceFunction: "COSINE",
        Projection: { ProjectionType: "ALL" },
      },
    ],
    // With this tag, a search finds every item whose write has been acknowledged.
    Tags: [{ Key: "covey:indexes", Value: "synchronous" }],
  });
  await waitUntilTableExists({ client, maxWaitTime: 30, minDelay: 1 }, { TableName });
}

async function store({ page, position, heading, text }) {
  await client.putItem({
    TableName,
    Item: {
      page: { S: page },
      position: { N: String(position) },
      heading: { S: heading },
      text: { S: text },
      embedding: { L: await vectorOf(`${heading}. ${text}`) },
    },
  });
}

async function search(question) {
  const SearchVector = await vectorOf(question);
  const { SearchResults } = await client.searchVectors({ TableName, IndexName, SearchVector, TopK: 3 });
  for (const { Item, Score } of SearchResults)
    console.log(`\n${Item.page.S}: ${Item.heading.S} (distance ${Score.toFixed(2)})\n  ${Item.text.S}`);
}

async function vectorOf(text) {
  const [embedding] = await embed([text]);
  return embedding.map((number) => ({ N: String(number) }));
}
