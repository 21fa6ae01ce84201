/**
 * The same application as `chat.ts`, written with Covey's own client. The client takes plain JavaScript values and
 * sends requests over gRPC directly to the node that holds the item. Run it against any node's gRPC endpoint:
 *
 *     node dist/examples/chat-client.js 127.0.0.1:7000
 */
import assert from "node:assert/strict";
import { pathToFileURL } from "node:url";
import { ConditionalCheckFailedError, CoveyClient } from "../client/index.js";

const CHATS = 10;
const MESSAGES = 100;

interface Message {
  chat_id: string;
  message_id: number;
  text: string;
  edits?: number;
}

/**
 * Creates a table, uses it and deletes it. `endpoint` is the "host:port" of a node's gRPC server. `print` receives one
 * line per step. Rejects if a step gives an unexpected result.
 */
export async function chatClient(
  endpoint: string,
  print: (line: string) => void = () => {},
  tableName = "chat-client",
): Promise<void> {
  const client = new CoveyClient({ endpoints: [endpoint] });
  const chat = client.table<Message, "chat_id" | "message_id">(tableName);
  const inChat = {
    keyConditionExpression: "chat_id = :chat",
    expressionAttributeValues: { ":chat": "chat-3" },
    consistentRead: true,
  };
  const first = { chat_id: "chat-3", message_id: 0 };
  try {
    await client.createTable({
      tableName,
      attributeDefinitions: [
        { attributeName: "chat_id", attributeType: "S" },
        { attributeName: "message_id", attributeType: "N" },
      ],
      keySchema: [
        { attributeName: "chat_id", keyType: "HASH" },
        { attributeName: "message_id", keyType: "RANGE" },
      ],
    });
    await client.waitUntilTableExists({ tableName });
    print(`created table ${tableName}`);

    const { writtenCount } = await chat.putAll(messages());
    print(`wrote ${writtenCount} messages in ${CHATS} chats`);

    const range = await chat.query({
      ...inChat,
      keyConditionExpression: "chat_id = :chat AND message_id BETWEEN :from AND :to",
      expressionAttributeValues: { ":chat": "chat-3", ":from": 9, ":to": 20 },
    });
    assert.deepEqual(messageIds(range), upTo(20).slice(9));
    print(`read messages 9 to 20 of chat-3, in order: ${range.count}`);

    const newest = await chat.query({ ...inChat, scanIndexForward: false, limit: 5 });
    assert.deepEqual(messageIds(newest), [99, 98, 97, 96, 95]);
    print(`read the newest ${newest.count} messages of chat-3, in reverse`);

    const pages: number[][] = [];
    for await (const page of chat.paginateQuery({ ...inChat, limit: 30 })) {
      if (page.count > 0) pages.push(messageIds(page));
    }
    assert.deepEqual(
      pages.map((page) => page.length),
      [30, 30, 30, 10],
    );
    assert.deepEqual(pages.flat(), upTo(99));
    print(`read chat-3 in ${pages.length} pages by limit and lastEvaluatedKey`);

    const scanned = new Set<string>();
    for await (const message of chat.paginateParallelScan({ totalSegments: 4, consistentRead: true }).items())
      scanned.add(`${message.chat_id}/${message.message_id}`);
    assert.equal(scanned.size, CHATS * MESSAGES);
    print(`scanned all ${scanned.size} messages`);

    const updated = await chat.update(first, {
      updateExpression: "SET #text = :text, edits = if_not_exists(edits, :none) + :one",
      expressionAttributeNames: { "#text": "text" },
      expressionAttributeValues: { ":text": "edited", ":none": 0, ":one": 1 },
    });
    assert.deepEqual(updated, { ...first, text: "edited", edits: 1 });
    print("edited a message");

    const putTwice = chat.put(
      { ...first, text: "again" },
      { conditionExpression: "attribute_not_exists(chat_id)" },
    );
    await assert.rejects(putTwice, ConditionalCheckFailedError);
    print("was refused a message that exists: ConditionalCheckFailedError");

    const get = () => chat.get(first, { consistentRead: true });
    assert.equal((await get())?.text, "edited");
    await chat.delete(first);
    assert.equal(await get(), undefined);
    print("deleted a message");

    await client.deleteTable({ tableName });
    print(`deleted table ${tableName}`);
  } finally {
    client.close();
  }
}

/** Yields all messages, assigned to chats round-robin. */
function* messages(): Generator<Message> {
  for (let n = 0; n < CHATS * MESSAGES; n++)
    yield { chat_id: `chat-${n % CHATS}`, message_id: Math.floor(n / CHATS), text: `message ${n}` };
}

function messageIds(page: { readonly items: readonly Message[] }): number[] {
  return page.items.map((message) => message.message_id);
}

function upTo(last: number): number[] {
  return Array.from({ length: last + 1 }, (_, n) => n);
}

if (process.argv[1] !== undefined && import.meta.url === pathToFileURL(process.argv[1]).href) {
  await chatClient(process.argv[2] ?? "127.0.0.1:7000", console.log);
}
