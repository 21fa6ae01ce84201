/** Asks other nodes a question over the peer links, and answers theirs. A node that is too slow is left out. */
import { z } from "zod";
import type { Clock } from "../../core/clock.js";
import type { NodeId } from "../../core/ids.js";
import { FormatError, parseDocument } from "../../core/json-document.js";
import { PAYLOAD_BYTES_MAX } from "../../replication/message-limits.js";
import type { Transport } from "../../replication/transport.js";
import { ANSWERS, type Answer, type Question } from "./questions.js";

export const MONITOR_TOPIC = "monitor";

/** How long a request waits for a node whose link is still up. */
export const ANSWER_TIMEOUT_MS = 1_000;

const messageSchema = z.discriminatedUnion("kind", [
  z.object({
    kind: z.literal("ask"),
    id: z.number(),
    question: z.enum(Object.keys(ANSWERS) as Question[]),
    about: z.string().optional(),
  }),
  z.object({ kind: z.literal("answer"), id: z.number(), answer: z.unknown() }),
]);

export interface PeerPollOptions {
  readonly self: NodeId;
  readonly clock: Clock;
  readonly transport: Pick<Transport, "send" | "isLinked">;
  /**
   * This node's own answers. They never reject. Only those about the object store may wait, so that a node with a stalled
   * disk can still say so.
   */
  readonly answers: { readonly [Name in Question]: (about?: string) => Answer<Name> | Promise<Answer<Name>> };
}

export class PeerPoll {
  readonly #options: PeerPollOptions;
  readonly #open = new Map<number, { onAnswer(from: NodeId, answer: unknown): void; end(): void }>();
  /** Starts at the time, so that a late answer to this node's previous run matches no question. */
  #lastId: number;

  constructor(options: PeerPollOptions) {
    this.#options = options;
    this.#lastId = options.clock.wallMs() * 1_000;
  }

  /** Resolves to the answers that arrive in time, by node. `nodes` may include this node. Never rejects. */
  async ask<Name extends Question>(
    question: Name,
    nodes: readonly NodeId[],
    timeoutMs = ANSWER_TIMEOUT_MS,
    about?: string,
  ): Promise<ReadonlyMap<NodeId, Answer<Name>>> {
    const { self, answers } = this.#options;
    const [own, others] = await Promise.all([
      nodes.includes(self) ? answers[question](about) : undefined,
      this.#askOthers(question, nodes, timeoutMs, about),
    ]);
    return own === undefined ? others : new Map([[self, own as Answer<Name>], ...others]);
  }

  #askOthers<Name extends Question>(
    question: Name,
    nodes: readonly NodeId[],
    timeoutMs: number,
    about: string | undefined,
  ): Promise<ReadonlyMap<NodeId, Answer<Name>>> {
    const { self, clock, transport } = this.#options;
    const answers = new Map<NodeId, Answer<Name>>();
    const awaited = new Set(nodes.filter((nodeId) => nodeId !== self && transport.isLinked(nodeId)));
    if (awaited.size === 0) return Promise.resolve(answers);
    const id = ++this.#lastId;
    return new Promise((resolve) => {
      // If this node was busy when the time ran out, responses may be waiting in its sockets. Read them first.
      const cancel = clock.after(timeoutMs, () => clock.atTurnEnd(end));
      const end = (): void => {
        cancel();
        this.#open.delete(id);
        resolve(answers);
      };
      const onAnswer = (from: NodeId, answer: unknown): void => {
        if (!awaited.delete(from)) return;
        const { data, error } = ANSWERS[question].safeParse(answer);
        if (data !== undefined) answers.set(from, data as Answer<Name>);
        if (awaited.size === 0) end();
        if (error !== undefined)
          throw new FormatError(error.issues[0]!.path.join("."), `invalid ${question}`);
      };
      this.#open.set(id, { onAnswer, end });
      for (const nodeId of awaited) this.#send(nodeId, { kind: "ask", id, question, about });
    });
  }

  /** Handles a control message from a member. Throws FormatError if it is malformed. */
  receive(from: NodeId, bytes: Uint8Array): void {
    const message = parseDocument(messageSchema, bytes, PAYLOAD_BYTES_MAX);
    const { id } = message;
    if (message.kind === "answer") return this.#open.get(id)?.onAnswer(from, message.answer);
    const respond = (answer: unknown): void => this.#send(from, { kind: "answer", id, answer });
    const answer = this.#options.answers[message.question](message.about);
    if (answer instanceof Promise) void answer.then(respond);
    else respond(answer);
  }

  /** Ends the open questions with the answers that they have. */
  stop(): void {
    for (const open of this.#open.values()) open.end();
  }

  #send(to: NodeId, message: z.infer<typeof messageSchema>): void {
    const bytes = Buffer.from(JSON.stringify(message));
    this.#options.transport.send(to, { kind: "control", topic: MONITOR_TOPIC, bytes });
  }
}
