/**
 * Delays messages for seconds, duplicates them, and replays old replies right after a node sends a new request, when
 * the node could mistake them for the real reply. Messages survive restarts of either node. They are never altered or
 * forged.
 */
import { nextBetween, nextInteger } from "../../../core/random.js";
import { RecordKind } from "../../../core/record-kind.js";
import type { PeerMessage } from "../../../replication/messages.js";
import type { Envelope } from "../world/network.js";
import { PARTITION, FAULT_MS_MAX, type RunContext } from "./run-context.js";

type Kind = PeerMessage["kind"];

/** For each kind of request, the message kinds that could be mistaken for its reply. */
const REPLIES: Partial<Record<Kind, readonly Kind[]>> = {
  transferRequest: ["transferChunk", "caughtUp"],
  catchUp: ["caughtUp", "transferChunk"],
  prepare: ["promised"],
  fetch: ["fetched"],
  commitRequest: ["commitReply"],
  barrierRequest: ["barrierReply"],
  quorumRead: ["quorumReadReply"],
  forward: ["forwardReply"],
};
/**
 * Message kinds saved for replay. Excludes `forward`, because a stream delivers each request only once and within a
 * bounded time (R10, R11).
 */
const KEPT = new Set<Kind>([
  ...Object.values(REPLIES).flat(),
  "transferRequest",
  "catchUp",
  "prepare",
  "takeOver",
]);

export class LateMessages {
  readonly #context: RunContext;
  /** Saved messages, keyed by route, oldest first. */
  readonly #sent = new Map<string, Envelope[]>();

  constructor(context: RunContext) {
    this.#context = context;
  }

  /** Called for every outgoing message. Returns true if the message is held back. */
  sent(envelope: Envelope): boolean {
    const { from, to, message } = envelope;
    for (const kind of REPLIES[message.kind] ?? []) this.#reply(envelope, kind);
    if (!KEPT.has(message.kind)) return false;
    const route = routeOf(from, to, message.kind);
    const earlier = this.#sent.get(route) ?? [];
    this.#sent.set(route, earlier);
    const isHeld = this.#repeatRequest(envelope, earlier);
    earlier.push(envelope);
    if (isHeld) return true;
    if (this.#context.shouldInject("doubled", 0.02, route)) this.#deliver(envelope, 5);
    if (this.#context.shouldInject("doubledLate", 0.02, route)) this.#deliver(envelope, FAULT_MS_MAX);
    if (!this.#context.shouldInject("held", 0.005, route)) return false;
    this.#deliver(envelope, FAULT_MS_MAX);
    return true;
  }

  /**
   * Replays old replies so that they race with the real reply to this request. The candidates are the latest reply, a
   * random one, and one with the same id as the request.
   */
  #reply({ from, to, message }: Envelope, kind: Kind): void {
    const context = this.#context;
    const route = routeOf(to, from, kind);
    // Replay only messages from the current epoch, because the receiver would ignore any others (R31).
    const { epoch } = context.cluster.configurations[PARTITION]!;
    const old = (this.#sent.get(route) ?? []).filter(
      ({ message: m }) => !("epoch" in m) || m.epoch === epoch,
    );
    if (old.length === 0) return;
    const goesOn =
      message.kind === "fetch" || (message.kind === "transferRequest" && message.afterKey !== undefined);
    const probability = goesOn || message.kind === "forward" ? 0.02 : 0.5;
    if (context.shouldInject("latestReply", probability, route))
      this.#deliver(old.at(-1)!, context.random.next() < 0.5 ? 0.1 : 500);
    if (context.shouldInject("oldReply", probability, route)) this.#deliver(this.#oneOf(old), 1);
    const id = idOf(message);
    const alike = id === undefined ? [] : old.filter((envelope) => idOf(envelope.message) === id);
    if (alike.length > 0 && (!goesOn || context.shouldInject("earlierPage", 0.02, route)))
      this.#deliver(this.#oneOf(alike), 0.1);
  }

  /** Returns true if the request is held back. */
  #repeatRequest(request: Envelope, earlier: readonly Envelope[]): boolean {
    const { from, to, message } = request;
    const { network, world } = this.#context.cluster;
    const route = routeOf(from, to, message.kind);
    if (message.kind === "transferRequest" && message.afterKey !== undefined) {
      // Replay the opening requests of the last two transfers. The older request makes the source drop its current
      // snapshot, and the newer one makes it open a new snapshot mid-transfer.
      // Some seeds delay the replay while items are being copied, so that the second snapshot contains newer writes.
      const delayMs = world.seed % 4 === 0 && message.afterKey[0] === RecordKind.item ? 1_000 : 0;
      if (!this.#context.shouldInject("firstRequestsAgain", delayMs > 0 ? 0.3 : 0.03, route)) return false;
      const firsts = earlier.filter(({ message: m }) => m.kind === message.kind && m.afterKey === undefined);
      for (const envelope of firsts.slice(-2)) network.deliverLater(envelope, delayMs);
      if (delayMs === 0) return false;
      network.deliverLater(request, delayMs);
      // Pause other faults so that this transfer can finish.
      this.#context.calmUntilMs = world.nowMs + 2 * delayMs;
      return true;
    }
    if (message.kind === "prepare" && message.ballot.round > 0) {
      const { round, boot } = message.ballot;
      for (const envelope of earlier) {
        const old = envelope.message;
        if (old.kind !== "prepare" || old.ballot.round !== round || old.ballot.boot === boot) continue;
        this.#context.count(boot < old.ballot.boot ? "sameRoundLowerBoot" : "sameRoundHigherBoot", route);
        this.#deliver(envelope, this.#context.random.next() < 0.5 ? 1 : 500);
      }
    }
    return false;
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

/**
 * Returns the id that pairs a request with its reply. For a ballot this is only the round, which can repeat across
 * restarts.
 */
function idOf(message: PeerMessage): number | undefined {
  if ("transferId" in message) return message.transferId;
  if ("requestNumber" in message) return message.requestNumber;
  if ("requestId" in message) return message.requestId;
  return "ballot" in message ? message.ballot.round : undefined;
}
