/**
 * Holds messages for seconds, doubles them, and repeats old ones at the worst moment: when their receiver has just asked
 * something that they could pass for the answer to. They outlive restarts of either node. None is altered or made up.
 */
import { nextBetween, nextInteger } from "../../../core/random.js";
import type { PeerMessage } from "../../../replication/messages.js";
import type { Envelope } from "../world/network.js";
import { PARTITION, TROUBLE_MS_MAX, type RunContext } from "./run-context.js";

type Kind = PeerMessage["kind"];

/** By question: what might be taken for its answer. */
const ANSWERS: Partial<Record<Kind, readonly Kind[]>> = {
  transferRequest: ["transferChunk", "caughtUp"],
  catchUp: ["caughtUp", "transferChunk"],
  prepare: ["promised"],
  fetch: ["fetched"],
  commitQuestion: ["commitAnswer"],
  quorumRead: ["quorumReadReply"],
  forward: ["forwardReply"],
};
/** Not `forward`: a stream carries a request once, and in time (R10, R11). */
const KEPT = new Set<Kind>([
  ...Object.values(ANSWERS).flat(),
  "transferRequest",
  "catchUp",
  "prepare",
  "takeOver",
]);

export class LateMessages {
  readonly #context: RunContext;
  /** By route, oldest first. */
  readonly #sent = new Map<string, Envelope[]>();

  constructor(context: RunContext) {
    this.#context = context;
  }

  /** Returns true if it holds the message back. */
  sent(envelope: Envelope): boolean {
    const { from, to, message } = envelope;
    for (const kind of ANSWERS[message.kind] ?? []) this.#answer(envelope, kind);
    if (!KEPT.has(message.kind)) return false;
    const route = routeOf(from, to, message.kind);
    const earlier = this.#sent.get(route) ?? [];
    this.#sent.set(route, earlier);
    this.#repeatRequest(envelope, earlier);
    earlier.push(envelope);
    if (this.#context.strikes("doubled", 0.02, route)) this.#deliver(envelope, 5);
    if (this.#context.strikes("doubledLate", 0.02, route)) this.#deliver(envelope, TROUBLE_MS_MAX);
    if (!this.#context.strikes("held", 0.005, route)) return false;
    this.#deliver(envelope, TROUBLE_MS_MAX);
    return true;
  }

  /** Old answers race the real one: the latest, any, and one that bears the question's id. */
  #answer({ from, to, message }: Envelope, kind: Kind): void {
    const context = this.#context;
    const route = routeOf(to, from, kind);
    // Those of other epochs would not be looked at (R31).
    const { epoch } = context.cluster.configurations[PARTITION]!;
    const old = (this.#sent.get(route) ?? []).filter(
      ({ message: m }) => !("epoch" in m) || m.epoch === epoch,
    );
    if (old.length === 0) return;
    const goesOn =
      message.kind === "fetch" || (message.kind === "transferRequest" && message.afterKey !== undefined);
    const probability = goesOn || message.kind === "forward" ? 0.02 : 0.5;
    if (context.strikes("latestAnswer", probability, route))
      this.#deliver(old.at(-1)!, context.random.next() < 0.5 ? 0.1 : 500);
    if (context.strikes("oldAnswer", probability, route)) this.#deliver(this.#oneOf(old), 1);
    const id = idOf(message);
    const alike = id === undefined ? [] : old.filter((envelope) => idOf(envelope.message) === id);
    if (alike.length > 0 && (!goesOn || context.strikes("earlierPage", 0.02, route)))
      this.#deliver(this.#oneOf(alike), 0.1);
  }

  #repeatRequest({ from, to, message }: Envelope, earlier: readonly Envelope[]): void {
    const { network } = this.#context.cluster;
    const route = routeOf(from, to, message.kind);
    if (message.kind === "transferRequest" && message.afterKey !== undefined) {
      // The first request of the transfer before makes the source drop its snapshot; this one's opens another.
      if (!this.#context.strikes("firstRequestsAgain", 0.03, route)) return;
      const firsts = earlier.filter(({ message: m }) => m.kind === message.kind && m.afterKey === undefined);
      for (const envelope of firsts.slice(-2)) network.deliverLater(envelope, 0);
    } else if (message.kind === "prepare" && message.ballot.round > 0) {
      const { round, boot } = message.ballot;
      for (const envelope of earlier) {
        const old = envelope.message;
        if (old.kind !== "prepare" || old.ballot.round !== round || old.ballot.boot === boot) continue;
        this.#context.count(boot < old.ballot.boot ? "sameRoundLowerBoot" : "sameRoundHigherBoot", route);
        this.#deliver(envelope, this.#context.random.next() < 0.5 ? 1 : 500);
      }
    }
  }

  #deliver(envelope: Envelope, withinMs: number): void {
    this.#context.cluster.network.deliverLater(envelope, nextBetween(this.#context.random, 0, withinMs));
  }

  #oneOf(envelopes: readonly Envelope[]): Envelope {
    return envelopes[nextInteger(this.#context.random, envelopes.length)]!;
  }
}

function routeOf(from: string, to: string, kind: Kind): string {
  return `${from}>${to} ${kind}`;
}

/** What a question and its answer have in common. Of a ballot only the round, which starts may share. */
function idOf(message: PeerMessage): number | undefined {
  if ("transferId" in message) return message.transferId;
  if ("question" in message) return message.question;
  if ("requestId" in message) return message.requestId;
  return "ballot" in message ? message.ballot.round : undefined;
}
