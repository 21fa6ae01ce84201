/** The key of one secret and scope, ready to check many signatures. */
import { hash } from "node:crypto";
import { SIGNATURE_ALGORITHM, signingKey } from "../../core/signature.js";
import { HmacKey } from "../hmac-key.js";

const HASH_DIGITS = 64;
const DATE_AT = SIGNATURE_ALGORITHM.length + 1;

export class SigningKey {
  readonly #secretAccessKey: string;
  readonly #key: HmacKey;
  /** Each request overwrites its date and hash. */
  readonly #stringToSign: Buffer;

  constructor(secretAccessKey: string, scope: string) {
    this.#secretAccessKey = secretAccessKey;
    this.#key = new HmacKey(signingKey(secretAccessKey, scope));
    const lines = `${SIGNATURE_ALGORITHM}\n00000000T000000Z\n${scope}\n`;
    this.#stringToSign = Buffer.alloc(Buffer.byteLength(lines) + HASH_DIGITS, lines);
  }

  isOf(secretAccessKey: string): boolean {
    return this.#secretAccessKey === secretAccessKey;
  }

  /** `date` is a valid one, such as `20150830T123600Z`. The time taken does not depend on where the signature differs (A2). */
  accepts(signature: string, date: string, canonicalRequest: string): boolean {
    const text = this.#stringToSign;
    for (let i = 0; i < date.length; i++) text[DATE_AT + i] = date.charCodeAt(i);
    text.write(hash("sha256", canonicalRequest), text.length - HASH_DIGITS, "latin1");
    const expected = this.#key.digest(text, "hex");
    let difference = expected.length ^ signature.length;
    for (let i = 0; i < expected.length; i++) difference |= expected.charCodeAt(i) ^ signature.charCodeAt(i);
    return difference === 0;
  }
}
