/**
 * The send queue of one stream: completed frames, oldest first, plus the frame being filled. There is a byte limit per
 * stream and a shared limit for all streams. When the shared limit is reached, only streams with long queues refuse
 * messages.
 */
import type { PeerMessage } from "../../replication/messages.js";
import type { MemoryShare } from "../memory/memory-share.js";
import { FrameWriter } from "./frame-writer.js";
import { RECORDS_MAX, type PeerLimits } from "./peer-limits.js";
import type { BallotOwners } from "./record-schemas.js";

/**
 * `full` means that the queue is at its limit. `unfit` means that the message cannot fit in any frame, which is a bug
 * in the sender. In both cases the message is not queued.
 */
export type Offer = "taken" | "full" | "unfit";

/**
 * A stream may always queue this many bytes plus one message, even when the shared limit is reached. This keeps one
 * stalled peer from breaking the links to other peers.
 */
const ALWAYS_TAKEN_BYTES = 8 * 1024 * 1024;

export class Outbox {
  readonly #limits: Pick<PeerLimits, "frameBytes" | "messageBytesMax" | "queueBytesMax">;
  readonly #memory: MemoryShare;
  readonly #filling = new FrameWriter();
  readonly #closed: { readonly bytes: Buffer; readonly messages: number }[] = [];
  #closedBytes = 0;
  #closedMessages = 0;

  /**
   * Only completed frames are charged to `memory`. The frame being filled is not, because it is sent at the end of the
   * turn.
   */
  constructor(
    limits: Pick<PeerLimits, "frameBytes" | "messageBytesMax" | "queueBytesMax">,
    memory: MemoryShare,
  ) {
    this.#limits = limits;
    this.#memory = memory;
  }

  get bytes(): number {
    return this.#closedBytes + this.#filling.bytes;
  }

  get messages(): number {
    return this.#closedMessages + this.#filling.messages;
  }

  offer(message: PeerMessage, owners?: BallotOwners): Offer {
    let bytes: number;
    try {
      bytes = this.#filling.message(message, owners);
    } catch (error) {
      if (error instanceof RangeError) return "unfit";
      throw error;
    }
    if (bytes > this.#limits.messageBytesMax || this.#isFull(bytes)) {
      this.#filling.undo(bytes);
      return bytes > this.#limits.messageBytesMax ? "unfit" : "full";
    }
    if (this.#filling.bytes >= this.#limits.frameBytes || this.#filling.messages >= RECORDS_MAX)
      this.#close();
    return "taken";
  }

  /** Adds a heartbeat or other signal to the current frame. Signals are rare and do not count as queued bytes. */
  signal(write: (frame: FrameWriter) => void): void {
    write(this.#filling);
  }

  /**
   * Removes and returns the oldest closed frame, or else the frame being filled. Returns `undefined` if the queue is
   * empty. The caller must copy the frame before it queues anything else.
   */
  take(): Buffer | undefined {
    if (this.#closed.length === 0) {
      return this.#filling.bytes === 0 ? undefined : this.#filling.lend();
    }
    const { bytes, messages } = this.#closed.shift()!;
    this.#closedBytes -= bytes.length;
    this.#closedMessages -= messages;
    this.#memory.release(bytes.length);
    return bytes;
  }

  /** Drops the closed frames and releases their memory. */
  discard(): void {
    this.#memory.release(this.#closedBytes);
    this.#closed.length = 0;
    this.#closedBytes = 0;
    this.#closedMessages = 0;
  }

  /**
   * Returns true if the message just appended exceeds a queue limit. A short queue ignores the shared limit, or else a
   * message larger than the memory share would reset the link on every retry.
   */
  #isFull(messageBytes: number): boolean {
    const { bytes } = this;
    if (bytes > this.#limits.queueBytesMax) return true;
    return bytes - messageBytes > ALWAYS_TAKEN_BYTES && !this.#memory.fits(this.#filling.bytes);
  }

  #close(): void {
    const messages = this.#filling.messages;
    const bytes = this.#filling.take();
    this.#closed.push({ bytes, messages });
    this.#closedBytes += bytes.length;
    this.#memory.add(bytes.length);
    this.#closedMessages += messages;
  }
}
