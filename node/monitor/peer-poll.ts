/** Sends a request to other nodes over the peer links, and replies to theirs. A node that is too slow is left out. */
import { z } from "zod";
import { sharedResult } from "../../core/async/single-flight.js";
import { within } from "../../core/async/within.js";
import type { Clock } from "../../core/clock.js";
import type { NodeId } from "../../core/ids.js";
import { FormatError, parseDocument } from "../../core/json-document.js";
import { PAYLOAD_BYTES_MAX } from "../../replication/message-limits.js";
import type { Transport } from "../../replication/transport.js";
import type { Topology } from "../../ring/topology.js";
import { REPLIES, type PollReply, type PollRequest } from "./poll-requests.js";

export const MONITOR_TOPIC = "monitor";

/** How long a request waits for a node whose link is still up. */
export const REPLY_TIMEOUT_MS = 1_000;
/** Requests share the replies of a poll for this long. */
const FRESH_MS = 500;
/** Stats by table are shared for this long for each row that was read, so they cost little however many there are. */
export const FRESH_MS_PER_ROW = 15;

const messageSchema = z.discriminatedUnion("kind", [
  z.object({
    kind: z.literal("ask"),
    id: z.number(),
    question: z.enum(Object.keys(REPLIES) as PollRequest[]),
    about: z.string().optional(),
  }),
  z.object({ kind: z.literal("answer"), id: z.number(), answer: z.unknown() }),
]);

export interface PeerPollOptions {
  readonly topology: () => Topology;
  readonly self: NodeId;
  readonly clock: Clock;
  readonly transport: Pick<Transport, "send" | "isLinked">;
  /**
   * This node's own replies. They never reject. Only those about the object store or other nodes may wait, so that a node with a stalled
   * disk can still say so.
   */
  readonly replies: {
    readonly [Name in PollRequest]: (about?: string) => PollReply<Name> | Promise<PollReply<Name>>;
  };
}

export class PeerPoll {
  readonly #options: PeerPollOptions;
  readonly #open = new Map<number, { onReply(from: NodeId, reply: unknown): void; end(): void }>();
  /** Starts at the time, so that a late reply to this node's previous run matches no request. */
  #lastId: number;

  constructor(options: PeerPollOptions) {
    this.#options = options;
    this.#lastId = options.clock.wallMs() * 1_000;
  }

  /** Resolves to the replies that arrive in time, by node. `nodes` may include this node. Never rejects. */
  async ask<Name extends PollRequest>(
    request: Name,
    nodes: readonly NodeId[],
    timeoutMs = REPLY_TIMEOUT_MS,
    about?: string,
  ): Promise<ReadonlyMap<NodeId, PollReply<Name>>> {
    const { self, replies } = this.#options;
    const [own, others] = await Promise.all([
      nodes.includes(self) ? replies[request](about) : undefined,
      this.#askOthers(request, nodes, timeoutMs, about),
    ]);
    return own === undefined ? others : new Map([[self, own as PollReply<Name>], ...others]);
  }

  #askOthers<Name extends PollRequest>(
    request: Name,
    nodes: readonly NodeId[],
    timeoutMs: number,
    about: string | undefined,
  ): Promise<ReadonlyMap<NodeId, PollReply<Name>>> {
    const { self, clock, transport } = this.#options;
    const replies = new Map<NodeId, PollReply<Name>>();
    const awaited = new Set(nodes.filter((nodeId) => nodeId !== self && transport.isLinked(nodeId)));
    if (awaited.size === 0) return Promise.resolve(replies);
    const id = ++this.#lastId;
    return new Promise((resolve) => {
      // If this node was busy when the time ran out, responses may be waiting in its sockets. Read them first.
      const cancel = clock.after(timeoutMs, () => clock.atTurnEnd(end));
      const end = (): void => {
        cancel();
        this.#open.delete(id);
        resolve(replies);
      };
      const onReply = (from: NodeId, reply: unknown): void => {
        if (!awaited.delete(from)) return;
        const { data, error } = REPLIES[request].safeParse(reply);
        if (data !== undefined) replies.set(from, data as PollReply<Name>);
        if (awaited.size === 0) end();
        if (error !== undefined) throw new FormatError(error.issues[0]!.path.join("."), `invalid ${request}`);
      };
      this.#open.set(id, { onReply, end });
      for (const nodeId of awaited) this.#send(nodeId, { kind: "ask", id, question: request, about });
    });
  }

  /** Handles a control message from a member. Throws FormatError if it is malformed. */
  receive(from: NodeId, bytes: Uint8Array): void {
    const message = parseDocument(messageSchema, bytes, PAYLOAD_BYTES_MAX);
    const { id } = message;
    if (message.kind === "answer") return this.#open.get(id)?.onReply(from, message.answer);
    const respond = (reply: unknown): void => this.#send(from, { kind: "answer", id, answer: reply });
    const reply = this.#options.replies[message.question](message.about);
    if (reply instanceof Promise) void reply.then(respond);
    else respond(reply);
  }

  /** Ends the open requests with the replies that they have. */
  askAll<Name extends PollRequest>(request: Name): Promise<ReadonlyMap<NodeId, PollReply<Name>>> {
    return this.ask(request, this.memberIds());
  }

  memberIds(): NodeId[] {
    return this.#options.topology().members.map(({ nodeId }) => nodeId);
  }

  /** Waits for `work`, but no longer than for a node's reply. */
  briefly(work: Promise<unknown>): Promise<unknown> {
    return within(this.#options.clock, REPLY_TIMEOUT_MS, () => work);
  }

  stop(): void {
    for (const open of this.#open.values()) open.end();
  }

  #send(to: NodeId, message: z.infer<typeof messageSchema>): void {
    const bytes = Buffer.from(JSON.stringify(message));
    this.#options.transport.send(to, { kind: "control", topic: MONITOR_TOPIC, bytes });
  }
}

/** Lets callers share a result for a moment, and for longer if it has many `rows`. */
export function sharedPoll<Result>(
  clock: Pick<Clock, "monotonicMs">,
  compute: () => Promise<Result>,
  rows: (result: Result) => number = () => 0,
): () => Promise<Result> {
  return sharedResult(clock, compute, (result) => Math.max(FRESH_MS, rows(result) * FRESH_MS_PER_ROW));
}
