/**
 * Collects outgoing messages for one peer into a peer.proto frame. Messages are encoded when they are queued, not when
 * the frame is flushed. This lets the queue limit count actual bytes, and no message object is retained beyond the
 * current event-loop turn.
 */
import { ByteWriter } from "../../core/byte-writer.js";
import { covey } from "../../proto/generated/peer.js";
import type { PeerMessage } from "../../replication/messages.js";
import { GOODBYE_REASONS, type Goodbye, type Hello } from "./hello.js";
import { FRAME } from "./peer-fields.js";
import { TEXT_LENGTH_MAX } from "./peer-limits.js";
import type { BallotOwners } from "./record-schemas.js";
import { RecordWriter } from "./record-writer.js";

/** Initial buffer size, which fits a frame of 32 typical writes. A buffer that has grown shrinks back to this size. */
const BUFFER_BYTES = 16_384;

export class FrameWriter {
  readonly #out = new ByteWriter(BUFFER_BYTES);
  readonly #fields = new RecordWriter(this.#out);
  #messages = 0;

  get bytes(): number {
    return this.#out.length;
  }

  /** Number of messages in the frame, excluding hellos, goodbyes and heartbeats. */
  get messages(): number {
    return this.#messages;
  }

  /** Appends a message and returns its encoded size. Throws RangeError if the wire format cannot represent it. */
  message(message: PeerMessage, owners: BallotOwners = []): number {
    this.#fields.owners = owners;
    const before = this.#out.length;
    try {
      this.#fields.record(message);
    } catch (error) {
      this.#out.truncate(before);
      throw error;
    }
    this.#messages++;
    return this.#out.length - before;
  }

  /** Removes the last appended message. */
  undo(bytes: number): void {
    this.#out.truncate(this.#out.length - bytes);
    this.#messages--;
  }

  hello(hello: Hello): void {
    this.#fields.bytes(FRAME.hello, covey.peer.v1.Hello.encode(hello).finish());
  }

  goodbye(goodbye: Goodbye): void {
    const reason = GOODBYE_REASONS.indexOf(goodbye.reason);
    const detail = goodbye.detail.slice(0, TEXT_LENGTH_MAX);
    this.#fields.optionalBytes(FRAME.goodbye, covey.peer.v1.Goodbye.encode({ reason, detail }).finish());
  }

  /** Adds a ping. `number` must be at least 1. */
  ping(number: number): void {
    this.#fields.unsigned(FRAME.ping, number);
  }

  pong(number: number): void {
    this.#fields.unsigned(FRAME.pong, number);
  }

  bulkWanted(): void {
    this.#fields.boolean(FRAME.bulkWanted, true);
  }

  /** Returns the frame and starts a new one. */
  take(): Buffer {
    return Buffer.from(this.lend());
  }

  /** Like `take`, but without a copy: the frame is valid only until something is added to the next one. */
  lend(): Buffer {
    this.#messages = 0;
    return this.#out.lend(BUFFER_BYTES);
  }
}
