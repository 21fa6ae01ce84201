/**
 * Runs all attacks concurrently against one node until this process is killed: compressed requests, large queries,
 * unfinished messages, unread responses, and idle connections to use up any remaining slots. The table from
 * `large-items.ts` must already exist.
 *
 *     node dist/bench/attacks/main.js <host:port of HTTP> <host:port of gRPC>
 */
import {
  leaveUnread,
  openIdle,
  requestBytes,
  sendGzipBombs,
  sendUnfinishedMessages,
  statusOf,
} from "./attacks.js";
import { largeBatch, largeQuery } from "./large-items.js";

const [http, grpc] = process.argv.slice(2) as [string, string];

const query = requestBytes("Query", largeQuery);
const queries = async (): Promise<void> => {
  for (;;) await statusOf(http, query);
};
for (let i = 0; i < 8; i++) void queries();
const unpacked = sendGzipBombs(http, 200);
leaveUnread(http, 40, requestBytes("BatchGetItem", largeBatch));
sendUnfinishedMessages(grpc, 40);
await openIdle(http, 1_000);
console.log("all attacks completed");
await unpacked;
console.log("every compressed request got a response");
