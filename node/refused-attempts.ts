/**
 * Remembers how many attempts at an SDK's write have been refused without any effect, counting from the first (R11). An SDK
 * may send each attempt to another node. So every operation id has a keeper, with which the other nodes share their counts.
 *
 * A count is a fact that stays true, so any node may keep it, and the higher of two is right. A count that is lost or late
 * only makes an attempt look like a retry, which is always safe.
 */
import { z } from "zod";
import { BoundedMap } from "../core/bounded-map.js";
import type { Clock } from "../core/clock.js";
import type { NodeId, OperationId } from "../core/ids.js";
import { parseDocument } from "../core/json-document.js";
import type { Transport } from "../replication/transport.js";

export const REFUSALS_TOPIC = "refusals";

/** Maximum number of operations that are remembered, about 4 MB in total. SDKs retry within seconds. */
const OPERATIONS_MAX = 32_768;
const WAITING_MAX = 4_096;
const WAIT_MS_MAX = 250;
const MESSAGE_BYTES_MAX = 2_048;

const messageSchema = z.object({
  isReply: z.boolean(),
  /** Pairs a reply with its request. */
  number: z.number(),
  id: z.string(),
  count: z.number(),
});
type Message = z.infer<typeof messageSchema>;

interface Peers {
  readonly clock: Clock;
  readonly transport: Pick<Transport, "send">;
  /** Returns undefined if the keeper is this node, or cannot be asked. Nodes may disagree for a while. */
  readonly keeperOf: (id: OperationId) => NodeId | undefined;
}

export class RefusedAttempts {
  readonly #peers: Peers | undefined;
  readonly #counts: BoundedMap<OperationId, number>;
  /** Callbacks of the pending requests to keepers, by request number. */
  readonly #waiting = new Map<number, () => void>();
  #lastNumber = 0;

  /** Without `peers`, only this node's own refusals are known. */
  constructor(peers?: Peers, operationsMax: number = OPERATIONS_MAX) {
    this.#peers = peers;
    this.#counts = new BoundedMap(operationsMax);
  }

  countOf(id: OperationId): number {
    return this.#counts.get(id) ?? 0;
  }

  /** Records that the first `count` attempts were all refused. */
  record(id: OperationId, count: number): void {
    if (count > 0) this.#counts.set(id, Math.max(count, this.countOf(id)));
  }

  /**
   * Sends this node's count to the keeper, and learns the keeper's. Resolves after its reply or `WAIT_MS_MAX`, and never
   * rejects. Returns undefined if nothing was sent.
   */
  share(id: OperationId): Promise<void> | undefined {
    const keeper = this.#peers?.keeperOf(id);
    if (keeper === undefined || this.#waiting.size >= WAITING_MAX) return undefined;
    const number = ++this.#lastNumber;
    return new Promise((resolve) => {
      const end = (): void => {
        cancel();
        this.#waiting.delete(number);
        resolve();
      };
      const cancel = this.#peers!.clock.after(WAIT_MS_MAX, end);
      this.#waiting.set(number, end);
      this.#send(keeper, { isReply: false, number, id, count: this.countOf(id) });
    });
  }

  /** Handles a control message from a member. Throws FormatError if it is malformed. */
  receive(from: NodeId, bytes: Uint8Array): void {
    const { isReply, number, id, count } = parseDocument(messageSchema, bytes, MESSAGE_BYTES_MAX);
    this.record(id, count);
    if (isReply) this.#waiting.get(number)?.();
    else this.#send(from, { isReply: true, number, id, count: this.countOf(id) });
  }

  #send(to: NodeId, message: Message): void {
    const bytes = Buffer.from(JSON.stringify(message));
    this.#peers?.transport.send(to, { kind: "control", topic: REFUSALS_TOPIC, bytes });
  }
}
