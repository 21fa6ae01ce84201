/**
 * A cluster secret, from which the cluster's keys are derived, and the file format for secrets (K1).
 *
 * Source: RFC 5869 (HKDF).
 */
import { hkdfSync, randomBytes } from "node:crypto";

const SECRET_BYTES = 32;
const SECRETS_MAX = 8;
export const FINGERPRINT_BYTES = 8;
/** 32 bytes in base64. */
const SECRET_LINE = /^[A-Za-z0-9+/]{43}=$/;

export type KeyLabel = "gossip" | "authority" | "wrap" | "session" | "administrator" | "administrator id";

export class ClusterSecret {
  /** 16 hex digits that identify the secret without revealing it. */
  readonly fingerprint: string;
  readonly #bytes: Uint8Array;
  readonly #keys = new Map<KeyLabel, Buffer>();

  /** Generates a random secret by default. */
  constructor(bytes: Uint8Array = randomBytes(SECRET_BYTES)) {
    this.#bytes = bytes;
    this.fingerprint = this.#derive("fingerprint").toString("hex", 0, FINGERPRINT_BYTES);
  }

  /** Returns a 32-byte derived key, which the caller must not modify. */
  key(label: KeyLabel): Buffer {
    if (!this.#keys.has(label)) this.#keys.set(label, this.#derive(label));
    return this.#keys.get(label)!;
  }

  /** Returns the raw secret as a line for a secret file. */
  toLine(): string {
    return `${Buffer.from(this.#bytes).toString("base64")}\n`;
  }

  #derive(label: string): Buffer {
    return Buffer.from(hkdfSync("sha256", this.#bytes, "covey", label, SECRET_BYTES));
  }
}

/**
 * Parses one secret per line, skipping blank lines and # comments. Throws SyntaxError, whose message never contains a
 * secret.
 */
export function parseSecrets(text: string): ClusterSecret[] {
  const secrets: ClusterSecret[] = [];
  for (const [i, untrimmed] of text.split("\n").entries()) {
    const line = untrimmed.trim();
    if (line === "" || line.startsWith("#")) continue;
    if (!SECRET_LINE.test(line))
      throw new SyntaxError(`line ${i + 1} must be ${SECRET_BYTES} bytes in base64`);
    const secret = new ClusterSecret(Buffer.from(line, "base64"));
    if (secrets.some(({ fingerprint }) => fingerprint === secret.fingerprint))
      throw new SyntaxError(`line ${i + 1} repeats a secret`);
    secrets.push(secret);
  }
  if (secrets.length === 0 || secrets.length > SECRETS_MAX)
    throw new SyntaxError(`there must be 1 to ${SECRETS_MAX} secrets, not ${secrets.length}`);
  return secrets;
}
