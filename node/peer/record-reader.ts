/**
 * Decodes a peer.proto Record into a PeerMessage. It runs for every message that the node receives.
 *
 * The input is untrusted. Malformed data throws a WireError, and the lengths of lists and strings are checked before
 * allocation. Kinds and fields from newer versions are skipped. Byte fields are views into the received frame.
 */
import type { Ballot } from "../../core/ballot.js";
import { appended } from "../../core/lists.js";
import type { PeerMessage } from "../../replication/messages.js";
import { DELIMITED, fieldKey, FIXED32, VARINT } from "./peer-fields.js";
import { ELEMENTS_MAX, ID_BYTES_MAX, TEXT_BYTES_MAX } from "./peer-limits.js";
import {
  RECORDS,
  type BallotOwners,
  type FieldIo,
  type RecordSchema,
  type Schema,
} from "./record-schemas.js";
import { NO_BYTES, WireError, type WireReader } from "./wire-reader.js";

const SCHEMAS: (Schema<PeerMessage> | undefined)[] = [];
for (const { number, fields } of Object.values(RECORDS) as RecordSchema<PeerMessage>[])
  SCHEMAS[number] = fields;

/** Placeholder for a schema's `message` argument when reading. */
const NOTHING: object = Object.freeze({});

export class RecordReader implements FieldIo {
  readonly #from: WireReader;
  readonly #owners: BallotOwners;
  /** The default for an omitted ballot field. */
  #ballot: Ballot | undefined;

  constructor(from: WireReader, owners: BallotOwners) {
    this.#owners = owners;
    this.#from = from;
  }

  /**
   * Reads the record whose key was just consumed. For an unknown kind, returns its field number instead of a message.
   */
  record(): PeerMessage | number {
    const from = this.#from;
    let message: PeerMessage | number = 0;
    const outerEnd = from.enter();
    while (from.more) {
      const key = from.key();
      const schema = SCHEMAS[key >>> 3];
      if (schema === undefined || (key & 7) !== DELIMITED) {
        from.skip(key);
        if (typeof message === "number") message = key >>> 3;
      } else {
        this.#ballot = undefined;
        message = this.#message(schema, key);
      }
    }
    from.leave(outerEnd);
    return message;
  }

  unsigned(field: number): number {
    return this.#from.next(fieldKey(field, VARINT)) ? this.#from.unsigned() : 0;
  }

  unsigned32(field: number): number {
    return this.#from.next(fieldKey(field, VARINT)) ? this.#from.unsigned32() : 0;
  }

  fixed32(field: number): number {
    return this.#from.next(fieldKey(field, FIXED32)) ? this.#from.fixed32() : 0;
  }

  boolean(field: number): boolean {
    return this.#from.next(fieldKey(field, VARINT)) && this.#from.boolean();
  }

  choice<T extends string>(field: number, choices: readonly T[]): T {
    const number = this.unsigned(field);
    const choice = choices[number - 1];
    if (choice === undefined) throw new WireError(`enumeration value ${number}`);
    return choice;
  }

  word<T extends string>(field: number, words: readonly T[], otherwise: T): T {
    const word = this.id(field) as T;
    return words.includes(word) ? word : otherwise;
  }

  id(field: number): string {
    return this.#from.next(fieldKey(field, DELIMITED)) ? this.#from.string(ID_BYTES_MAX) : "";
  }

  text(field: number): string {
    return this.#from.next(fieldKey(field, DELIMITED)) ? this.#from.string(TEXT_BYTES_MAX) : "";
  }

  bytes(field: number): Uint8Array {
    return this.#from.next(fieldKey(field, DELIMITED)) ? this.#from.bytes() : NO_BYTES;
  }

  optionalBytes(field: number): Uint8Array | undefined {
    return this.#from.next(fieldKey(field, DELIMITED)) ? this.#from.bytes() : undefined;
  }

  ballot(field: number): Ballot {
    const ballot = this.#optionalBallot(field) ?? this.#ballot;
    if (ballot === undefined) throw new WireError("a message without its ballot");
    this.#ballot ??= ballot;
    return ballot;
  }

  entryBallot(field: number): Ballot {
    const ballot = this.#optionalBallot(field) ?? this.#ballot;
    if (ballot === undefined) throw new WireError("an entry without a ballot");
    this.#ballot = ballot;
    return ballot;
  }

  optional<T>(field: number, schema: Schema<T>): T | undefined {
    const key = fieldKey(field, DELIMITED);
    return this.#from.next(key) ? this.#message(schema, key) : undefined;
  }

  list<T>(field: number, schema: Schema<T>): readonly T[] {
    const key = fieldKey(field, DELIMITED);
    let elements: T[] | undefined;
    while (this.#from.next(key)) {
      if (elements?.length === ELEMENTS_MAX) throw new WireError(`more than ${ELEMENTS_MAX} elements`);
      elements = appended(elements, this.#message(schema, key));
    }
    return elements ?? [];
  }

  #optionalBallot(field: number): Ballot | undefined {
    const from = this.#from;
    const key = fieldKey(field, DELIMITED);
    if (!from.next(key)) return undefined;
    const outerEnd = from.enter();
    const round = this.unsigned(1);
    const nodeId = this.id(2);
    const boot = this.unsigned(3);
    const number = this.unsigned(4);
    from.finish(outerEnd, key);
    if (number === 0) return { round, nodeId, boot };
    const owner = this.#owners[number - 1];
    if (owner === undefined) throw new WireError(`a ballot with the unknown owner ${number}`);
    return { round, nodeId: owner.nodeId, boot: owner.boot };
  }

  #message<T>(schema: Schema<T>, key: number): T {
    const from = this.#from;
    const outerEnd = from.enter();
    const message = schema(this, NOTHING as T);
    from.finish(outerEnd, key);
    return message as T;
  }
}
