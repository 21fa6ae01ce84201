/**
 * Finds out which members have applied a change of the system group. In a large cluster only the group's voters get digests
 * from all members, so the other nodes ask a voter (S19).
 */
import { z } from "zod";
import { within } from "../../core/async/within.js";
import type { Clock } from "../../core/clock.js";
import type { LogIndex, NodeId } from "../../core/ids.js";
import { list, parseDocument } from "../../core/json-document.js";
import type { Transport } from "../../replication/transport.js";
import { nameSchema } from "../../ring/topology-codec.js";
import { TOPOLOGY_LIMITS } from "../../ring/topology.js";

export const PROGRESS_TOPIC = "progress";

/** The voter itself waits for up to half a second. */
const REPLY_MS = 800;
const MESSAGE_BYTES_MAX = 1024 * 1024;

const about = { id: nameSchema };
const messageSchema = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("request"), ...about, version: z.int().min(0) }),
  z.object({ kind: z.literal("reply"), ...about, applied: list(nameSchema, 0, TOPOLOGY_LIMITS.members) }),
]);

export interface MemberProgressOptions {
  readonly clock: Clock;
  readonly transport: Pick<Transport, "send">;
  readonly newId: () => string;
  /** Returns the voter to ask. Undefined if this node hears from all members, or can reach no voter. */
  readonly voterToAsk: () => NodeId | undefined;
  /** Returns the members that have told this node that they have applied `version`, and this node if it has. */
  readonly known: (version: LogIndex) => NodeId[];
  /** Resolves when this node's linked neighbors have applied `version`, or are too slow. Never rejects. */
  readonly untilNeighbors: (version: LogIndex) => Promise<void>;
}

export class MemberProgress {
  readonly #options: MemberProgressOptions;
  readonly #open = new Map<string, (applied: readonly NodeId[]) => void>();

  constructor(options: MemberProgressOptions) {
    this.#options = options;
  }

  /** Resolves to the members that are known to have applied `version`. Never rejects. */
  async membersAt(version: LogIndex): Promise<ReadonlySet<NodeId>> {
    const { clock, newId, voterToAsk, known } = this.#options;
    const voter = voterToAsk();
    if (voter === undefined) return new Set(known(version));
    const id = newId();
    const reply = new Promise<readonly NodeId[]>((resolve) => this.#open.set(id, resolve));
    this.#send(voter, { kind: "request", id, version });
    const applied = await within(clock, REPLY_MS, () => reply);
    this.#open.delete(id);
    return new Set([...known(version), ...(applied ?? [])]);
  }

  /** Handles a control message from a member. Throws FormatError if it is malformed. */
  receive(from: NodeId, bytes: Uint8Array): void {
    const message = parseDocument(messageSchema, bytes, MESSAGE_BYTES_MAX);
    if (message.kind === "reply") return this.#open.get(message.id)?.(message.applied);
    const { known, untilNeighbors } = this.#options;
    const { id, version } = message;
    void untilNeighbors(version).then(() => this.#send(from, { kind: "reply", id, applied: known(version) }));
  }

  #send(to: NodeId, message: z.infer<typeof messageSchema>): void {
    const bytes = Buffer.from(JSON.stringify(message));
    this.#options.transport.send(to, { kind: "control", topic: PROGRESS_TOPIC, bytes });
  }
}
