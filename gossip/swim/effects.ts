/**
 * Collects the protocol's effects until the driver drains them, and piggybacks pending updates on outgoing datagrams.
 */
import type { NodeId } from "../../core/ids.js";
import { retransmitLimit, type Dissemination } from "./dissemination.js";
import type { GossipEvent } from "./gossip-event.js";
import { SEAL_BYTES } from "../wire/keyring.js";
import type { Address } from "../wire/member.js";
import {
  claimRoomBytes,
  CLAIM_OVERHEAD_BYTES,
  DATAGRAM_BYTES_MAX,
  encodeHeader,
  encodePacket,
  type Message,
  type Sender,
} from "../wire/packet.js";

/**
 * An action for the driver to perform. Packets are plaintext at this point, and the driver encrypts them. Effects are
 * executed in order, and none has to wait for a disk write.
 */
export type SwimEffect =
  | { readonly kind: "datagram"; readonly to: Address; readonly bytes: Uint8Array }
  /**
   * Sends one packet over TCP and passes the reply to `receive`. It may fail silently, because the protocol has its own
   * timeouts.
   */
  | {
      readonly kind: "exchange";
      readonly to: RequestTarget;
      readonly bytes: Uint8Array;
      readonly timeoutMs: number;
    }
  /** Replies to the packet just received, on the same stream. */
  | { readonly kind: "reply"; readonly bytes: Uint8Array }
  | { readonly kind: "event"; readonly event: GossipEvent };

/** The origin of a packet. */
export interface Source extends Address {
  readonly transport: "datagram" | "stream";
  /** Set if the packet is a reply to our own request and came from the address that we sent the request to. */
  readonly asked?: RequestTarget | undefined;
  /** True if the reply came from a seed's address, even if we contacted that node as an ordinary member. */
  readonly isSeed?: boolean;
}

/** The target of a request: either a member at its known address, or a seed address with no node id. */
export interface RequestTarget extends Address {
  readonly nodeId?: NodeId;
}

/** The destination of a packet. The node id is used to skip updates that this member has already been sent. */
export interface Recipient extends Address {
  readonly nodeId: NodeId;
}

/** The sender of a request, which is where the reply goes. */
export type Requester = Source & Recipient;

const ROOM_BYTES = DATAGRAM_BYTES_MAX - SEAL_BYTES;

export class Effects {
  readonly #news: Dissemination;
  readonly #retransmitMultiplier: number;
  #effects: SwimEffect[] = [];
  #header: Uint8Array = new Uint8Array(0);
  #memberCount = 1;

  constructor(news: Dissemination, retransmitMultiplier: number) {
    this.#news = news;
    this.#retransmitMultiplier = retransmitMultiplier;
  }

  setSender(sender: Sender): void {
    this.#header = encodeHeader(sender);
  }

  /** Sets the number of live members, which determines how often updates are retransmitted. */
  setMemberCount(count: number): void {
    this.#memberCount = count;
  }

  /**
   * Sends `message` as a datagram. The claim `first` is attached if it fits, and the remaining space is filled with
   * pending updates.
   */
  datagram(to: Recipient, message: Message, first?: Uint8Array): void {
    const claims = this.#claims(to, message, first);
    this.#effects.push({ kind: "datagram", to, bytes: encodePacket(this.#header, message, claims) });
  }

  /** Sends a packet that contains only claims. Sends nothing if there are none for that member. */
  gossip(to: Recipient, first?: Uint8Array): void {
    const message = { kind: "gossip" } as const;
    const claims = this.#claims(to, message, first);
    if (claims.length === 0) return;
    this.#effects.push({ kind: "datagram", to, bytes: encodePacket(this.#header, message, claims) });
  }

  /** Sends a message without any updates, for recipients that are not members. */
  bare(to: Address, message: Message): void {
    this.#effects.push({ kind: "datagram", to, bytes: encodePacket(this.#header, message, []) });
  }

  /** Replies to a packet over the transport that it arrived on. */
  replyTo(asker: Requester, message: Message, first?: Uint8Array): void {
    if (asker.transport === "datagram") return this.datagram(asker, message, first);
    this.reply(message, this.#claims(asker, message, first));
  }

  /** Replies on the stream with exactly the given claims. */
  reply(message: Message, claims: readonly Uint8Array[]): void {
    this.#effects.push({ kind: "reply", bytes: encodePacket(this.#header, message, claims) });
  }

  exchange(to: RequestTarget, message: Message, claims: readonly Uint8Array[], timeoutMs: number): void {
    const bytes = encodePacket(this.#header, message, claims);
    this.#effects.push({ kind: "exchange", to, bytes, timeoutMs });
  }

  report(event: GossipEvent): void {
    this.#effects.push({ kind: "event", event });
  }

  /** Returns and clears the effects collected since the last call. */
  drain(): SwimEffect[] {
    const effects = this.#effects;
    if (effects.length > 0) this.#effects = [];
    return effects;
  }

  /** Returns `first`, if it fits, followed by as many pending updates for that member as there is room for. */
  #claims(to: Recipient, message: Message, first: Uint8Array | undefined): Uint8Array[] {
    let room = claimRoomBytes(this.#header, message, ROOM_BYTES);
    const claims: Uint8Array[] = [];
    if (first !== undefined && first.length + CLAIM_OVERHEAD_BYTES <= room) {
      claims.push(first);
      room -= first.length + CLAIM_OVERHEAD_BYTES;
    }
    const news = this.#news.take({
      recipient: to.nodeId,
      bytesMax: room,
      overheadBytes: CLAIM_OVERHEAD_BYTES,
      limit: retransmitLimit(this.#retransmitMultiplier, this.#memberCount),
      others: this.#memberCount - 1,
    });
    return claims.concat(news);
  }
}
