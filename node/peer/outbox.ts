/**
 * What waits to leave on one stream: closed frames, oldest first, and the frame that is being filled. Bounded by bytes, of
 * this stream and of all together; when all together hold too much, only streams with much of it are refused more.
 */
import type { PeerMessage } from "../../replication/messages.js";
import type { MemoryShare } from "../memory/memory-share.js";
import { FrameWriter } from "./frame-writer.js";
import { RECORDS_MAX, type PeerLimits } from "./peer-limits.js";

/**
 * `full`: the bound is reached. `unfit`: no frame can carry this message, a bug of its sender. In both cases the
 * message was not taken.
 */
export type Offer = "taken" | "full" | "unfit";

/** So much may always wait for a stream, and one more message: one peer that does not read must not cost others their links. */
const ALWAYS_TAKEN_BYTES = 8 * 1024 * 1024;

export class Outbox {
  readonly #limits: Pick<PeerLimits, "frameBytes" | "messageBytesMax" | "queueBytesMax">;
  readonly #memory: MemoryShare;
  readonly #filling = new FrameWriter();
  readonly #closed: { readonly bytes: Buffer; readonly messages: number }[] = [];
  #closedBytes = 0;
  #closedMessages = 0;

  /** Closed frames are taken from `memory`: what fits one frame leaves at the end of its turn. */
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

  offer(message: PeerMessage): Offer {
    let bytes: number;
    try {
      bytes = this.#filling.message(message);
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

  /** Adds a heartbeat or another signal to the frame that is being filled. Signals are few and do not count as queued. */
  signal(write: (frame: FrameWriter) => void): void {
    write(this.#filling);
  }

  /** The next frame to leave, all that has gathered when nothing older waits; `undefined` when there is nothing. */
  take(): Buffer | undefined {
    if (this.#closed.length === 0) {
      return this.#filling.bytes === 0 ? undefined : this.#filling.take();
    }
    const { bytes, messages } = this.#closed.shift()!;
    this.#closedBytes -= bytes.length;
    this.#closedMessages -= messages;
    this.#memory.release(bytes.length);
    return bytes;
  }

  /** Nothing of it will leave any more. */
  discard(): void {
    this.#memory.release(this.#closedBytes);
    this.#closed.length = 0;
    this.#closedBytes = 0;
    this.#closedMessages = 0;
  }

  /** A short queue takes any message. Otherwise one that is larger than the memory share would reset the link for ever. */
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
