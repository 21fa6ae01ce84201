/**
 * One of the three processes started by `../parts/replication-floor.ts`. It makes only the Node.js calls that a
 * replicated write needs, batched per event loop turn. It does not parse requests, validate anything or keep data.
 *
 * If the first byte of a request is a node number, the request is a write and that node is its leader. Any other value
 * means a read.
 *
 * The arguments are this node's number and a directory. The process sends its `Ports` to the parent and waits for the
 * ports of all nodes. It then replies to every message with its CPU time in microseconds.
 */
import { once } from "node:events";
import { connect, createServer as createPeerServer, type Http2Stream } from "node:http2";
import { createServer, type AddressInfo, type Server } from "node:net";
import { MessageReader, withPrefix } from "../../node/peer/call/grpc-messages.js";
import { systemFileSync } from "../../storage/directory/file-sync.js";
import { JournalFile } from "../../storage/journal/journal-file.js";

export interface Ports {
  readonly client: number;
  readonly peer: number;
}

const NODES = [0, 1, 2];
const MAJORITY = 2;
const Kind = { forward: 1, accept: 2, done: 3 };
const MESSAGE_BYTES = 256;
const BLOCK = Buffer.alloc(4096, 1);
const RESPONSE = `HTTP/1.1 200 OK\r\nContent-Length: 400\r\n\r\n${"x".repeat(400)}`;

const self = Number(process.argv[2]);
const peers = NODES.filter((node) => node !== self);
const journal = new JournalFile(process.argv[3]!, systemFileSync);
const links = new Map<number, { readonly stream: Http2Stream; readonly outbox: Buffer[] }>();
const awaited = new Map<number, () => void>();
const unsynced: (() => void)[] = [];
let lastId = 0;
let journalAt = 0;

function send(to: number, kind: number, id: number): void {
  const { stream, outbox } = links.get(to)!;
  const message = Buffer.allocUnsafe(MESSAGE_BYTES).fill(0);
  message[0] = kind;
  message.writeUInt32LE(id, 1);
  if (outbox.push(withPrefix(message)) === 1)
    setImmediate(() => stream.write(Buffer.concat(outbox.splice(0))));
}

/** Returns a new message id, and calls `then` after `count` replies with that id. */
function expectReplies(count: number, then: () => void): number {
  const id = ++lastId;
  awaited.set(id, () => {
    if (--count > 0) return;
    awaited.delete(id);
    then();
  });
  return id;
}

function sync(then: () => void): void {
  if (unsynced.push(then) === 1) setImmediate(writeGroup);
}

function writeGroup(): void {
  const count = unsynced.length;
  journalAt = (journalAt + BLOCK.length) % journal.bytes;
  void journal.write(BLOCK, journalAt).then(() => {
    for (const then of unsynced.splice(0, count)) then();
    if (unsynced.length > 0) setImmediate(writeGroup);
  });
}

function propose(then: () => void): void {
  const id = expectReplies(MAJORITY, then);
  for (const peer of peers) send(peer, Kind.accept, id);
  sync(() => awaited.get(id)?.());
}

function link(peer: number, stream: Http2Stream): void {
  links.set(peer, { stream, outbox: [] });
  const reader = new MessageReader(MESSAGE_BYTES, (message) => {
    const id = message.readUInt32LE(1);
    const reply = (): void => send(peer, Kind.done, id);
    if (message[0] === Kind.forward) propose(reply);
    else if (message[0] === Kind.accept) sync(reply);
    else awaited.get(id)?.();
  });
  stream.on("data", (chunk: Buffer) => reader.read(chunk));
}

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
}

// On loopback, each request arrives in a single chunk.
const clientServer = createServer({ noDelay: true }, (socket) =>
  socket.on("data", (request) => {
    const leader = request[0]!;
    const respond = (): void => void socket.write(RESPONSE, "latin1");
    if (leader === self) propose(respond);
    else if (links.has(leader)) send(leader, Kind.forward, expectReplies(1, respond));
    else respond();
  }),
);
const peerServer = createPeerServer().on("stream", (stream, headers) => {
  link(Number(headers["node"]), stream);
  stream.respond();
});

process.once("disconnect", () => process.exit());
await journal.open();
process.send!({ client: await listen(clientServer), peer: await listen(peerServer) } satisfies Ports);
const [ports] = (await once(process, "message")) as [Ports[]];
for (const peer of peers.filter((node) => node < self)) {
  const stream = connect(`http://127.0.0.1:${ports[peer]!.peer}`).request({ ":method": "POST", node: self });
  link(peer, stream);
  await once(stream, "response");
}
process.on("message", () => {
  const { user, system } = process.cpuUsage();
  process.send!(user + system);
});
process.send!("linked");
