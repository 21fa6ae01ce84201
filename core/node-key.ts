/**
 * The key pair of a data directory. The node id is the fingerprint of the public key, so anyone who knows the id can
 * verify that a statement came from the node, without a certificate or prior contact. Statements from a node whose id
 * was generated without a key (16 hex digits) are accepted without verification.
 *
 * A proof consists of the public key and an Ed25519 signature. `purpose` prevents a proof from being reused in another
 * context.
 */
import {
  createHash,
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  sign,
  verify,
  type KeyObject,
} from "node:crypto";
import type { NodeId } from "./ids.js";

const PUBLIC_KEY_BYTES = 32;
export const PROOF_BYTES = PUBLIC_KEY_BYTES + 64;

/** The bytes that precede a 32-byte Ed25519 public key in its SubjectPublicKeyInfo (RFC 8410). */
const PUBLIC_KEY_PREFIX = Buffer.from("302a300506032b6570032100", "hex");

/** Matches a node id derived from a key: the letter `k`, which is not a hex digit, followed by 75 bits in base32. */
const KEYED_ID = /^k[a-z2-7]{15}$/;
const DIGITS = "abcdefghijklmnopqrstuvwxyz234567";

export type Purpose = "gossip record" | "peer greeting";

export class NodeKey {
  readonly nodeId: NodeId;
  readonly #privateKey: KeyObject;
  readonly #publicKey: Buffer;

  private constructor(privateKey: KeyObject) {
    this.#privateKey = privateKey;
    const encoded = createPublicKey(privateKey).export({ format: "der", type: "spki" });
    this.#publicKey = encoded.subarray(PUBLIC_KEY_PREFIX.length);
    this.nodeId = fingerprint(this.#publicKey);
  }

  static create(): NodeKey {
    return new NodeKey(generateKeyPairSync("ed25519").privateKey);
  }

  /** Parses the output of `toString`. Throws on any other text. */
  static parse(text: string): NodeKey {
    return new NodeKey(createPrivateKey({ key: Buffer.from(text, "base64"), format: "der", type: "pkcs8" }));
  }

  /** Serializes the private key, for storage on the node's own disk. */
  toString(): string {
    return this.#privateKey.export({ format: "der", type: "pkcs8" }).toString("base64");
  }

  prove(purpose: Purpose, statement: Uint8Array): Uint8Array {
    return Buffer.concat([this.#publicKey, sign(null, signed(purpose, statement), this.#privateKey)]);
  }
}

/** Whether the id was derived from a key, in which case the node's statements need a proof. */
export function isKeyed(nodeId: NodeId): boolean {
  return KEYED_ID.test(nodeId);
}

/** Verifies that the statement was signed by the node with this id. */
export function isProven(
  nodeId: NodeId,
  purpose: Purpose,
  { statement, proof }: { readonly statement: Uint8Array; readonly proof: Uint8Array },
): boolean {
  if (proof.length !== PROOF_BYTES) return false;
  const publicKey = proof.subarray(0, PUBLIC_KEY_BYTES);
  if (fingerprint(publicKey) !== nodeId) return false;
  const key = createPublicKey({
    key: Buffer.concat([PUBLIC_KEY_PREFIX, publicKey]),
    format: "der",
    type: "spki",
  });
  return verify(null, signed(purpose, statement), key, proof.subarray(PUBLIC_KEY_BYTES));
}

function signed(purpose: Purpose, statement: Uint8Array): Buffer {
  return Buffer.concat([Buffer.from(`covey ${purpose}\0`), statement]);
}

function fingerprint(publicKey: Uint8Array): NodeId {
  const digest = createHash("sha256").update(publicKey).digest();
  // Each digit encodes the low five bits of one byte.
  return `k${Array.from(digest.subarray(0, 15), (byte) => DIGITS[byte % 32]).join("")}`;
}
