/**
 * Encodes a PeerMessage as a peer.proto Record in the protobuf wire format.
 *
 * protobufjs would produce the same bytes, but this is the hottest path in node-to-node traffic. For 400-byte Accepts,
 * protobufjs takes two to three times as long to write, with generated or hand-written code, and almost four times as
 * long to read (see README.md). It wraps 64-bit integers in objects, and allocates new strings for the node ids that
 * repeat in every message.
 *
 * Source: Protocol Buffers, "Encoding" (base 128 varints, length-delimited records).
 */
import { sameBallot, type Ballot } from "../../core/ballot.js";
import type { ByteWriter } from "../../core/byte-writer.js";
import type { PeerMessage } from "../../replication/messages.js";
import { DELIMITED, fieldKey, FIXED32, FRAME, VARINT } from "./peer-fields.js";
import { ELEMENTS_MAX, TEXT_LENGTH_MAX } from "./peer-limits.js";
import {
  RECORDS,
  type BallotOwners,
  type FieldIo,
  type RecordSchema,
  type Schema,
} from "./record-schemas.js";

/** Writes records to `out`. Fields with a default value (0, false or "") are omitted, as proto3 requires. */
export class RecordWriter implements FieldIo {
  owners: BallotOwners = [];
  readonly #out: ByteWriter;
  /** The default for an omitted ballot field. */
  #ballot: Ballot | undefined;
  /**
   * Length-prefix sizes last used for each record kind and for list elements. The next prefix is usually the same size,
   * so reserving that much space avoids moving the data afterwards.
   */
  readonly #room: number[] = [];
  #elementRoom = 1;

  constructor(out: ByteWriter) {
    this.#out = out;
  }

  /**
   * Appends one record to the frame. Throws RangeError for an out-of-range number or an overlong list, leaving the
   * record partly written.
   */
  record(message: PeerMessage): void {
    const { number, fields } = RECORDS[message.kind] as RecordSchema<PeerMessage>;
    this.#ballot = undefined;
    const out = this.#out;
    const room = this.#room[number] ?? 1;
    const record = out.varint(fieldKey(FRAME.records, DELIMITED)).begin(room);
    const body = out.varint(fieldKey(number, DELIMITED)).begin(room);
    fields(this, message);
    out.end(body, room);
    this.#room[number] = out.end(record, room);
  }

  unsigned(field: number, value: number): number {
    if (value === 0) return value;
    if (!(value > 0 && value <= Number.MAX_SAFE_INTEGER && Number.isInteger(value))) {
      throw new RangeError(`field ${field} cannot carry ${value}`);
    }
    this.#out.varint(fieldKey(field, VARINT)).varint(value);
    return value;
  }

  unsigned32(field: number, value: number): number {
    return this.unsigned(field, value);
  }

  fixed32(field: number, value: number): number {
    if (value !== 0) this.#out.varint(fieldKey(field, FIXED32)).uint32LE(value);
    return value;
  }

  boolean(field: number, value: boolean): boolean {
    if (value) this.#out.varint(fieldKey(field, VARINT)).byte(1);
    return value;
  }

  choice<T extends string>(field: number, choices: readonly T[], value: T): T {
    this.unsigned(field, choices.indexOf(value) + 1);
    return value;
  }

  word<T extends string>(field: number, _words: readonly T[], _otherwise: T, value: T): T {
    this.id(field, value);
    return value;
  }

  id(field: number, value: string): string {
    if (value !== "") this.#out.varint(fieldKey(field, DELIMITED)).string(value);
    return value;
  }

  text(field: number, value: string): string {
    return this.id(field, value.slice(0, TEXT_LENGTH_MAX));
  }

  bytes(field: number, value: Uint8Array): Uint8Array {
    if (value.length !== 0) this.#out.varint(fieldKey(field, DELIMITED)).bytes(value);
    return value;
  }

  optionalBytes(field: number, value: Uint8Array | undefined): Uint8Array | undefined {
    if (value !== undefined) this.#out.varint(fieldKey(field, DELIMITED)).bytes(value);
    return value;
  }

  ballot(field: number, value: Ballot): Ballot {
    const first = this.#ballot;
    if (first === undefined) this.#ballot = value;
    else if (value === first || sameBallot(value, first)) return value;
    return this.#writeBallot(field, value);
  }

  entryBallot(field: number, value: Ballot): Ballot {
    const before = this.#ballot;
    if (before !== undefined && (value === before || sameBallot(value, before))) return value;
    this.#ballot = value;
    return this.#writeBallot(field, value);
  }

  optional<T>(field: number, schema: Schema<T>, value: T | undefined): T | undefined {
    return value === undefined ? undefined : this.#message(field, schema, value);
  }

  list<T>(field: number, schema: Schema<T>, value: readonly T[]): readonly T[] {
    // Reject an overlong list here, because the receiver would respond by closing the whole stream.
    if (value.length > ELEMENTS_MAX) throw new RangeError(`a list of ${value.length} elements is too long`);
    const out = this.#out;
    for (const element of value) {
      const room = this.#elementRoom;
      const mark = out.varint(fieldKey(field, DELIMITED)).begin(room);
      schema(this, element);
      this.#elementRoom = out.end(mark, room);
    }
    return value;
  }

  /** Starts a nested message field. Pass the returned mark to `#end` to finish it. */
  #begin(field: number): number {
    return this.#out.varint(fieldKey(field, DELIMITED)).begin(1);
  }

  #end(mark: number): void {
    this.#out.end(mark, 1);
  }

  #writeBallot(field: number, ballot: Ballot): Ballot {
    const mark = this.#begin(field);
    this.unsigned(1, ballot.round);
    const owner = this.owners.findIndex(
      ({ nodeId, boot }) => boot === ballot.boot && nodeId === ballot.nodeId,
    );
    if (owner >= 0) this.unsigned(4, owner + 1);
    else {
      this.id(2, ballot.nodeId);
      this.unsigned(3, ballot.boot);
    }
    this.#end(mark);
    return ballot;
  }

  #message<T>(field: number, schema: Schema<T>, value: T): T {
    const mark = this.#begin(field);
    schema(this, value);
    this.#end(mark);
    return value;
  }
}
