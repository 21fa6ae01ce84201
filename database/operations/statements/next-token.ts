/**
 * The pagination token of a SELECT. It holds a digest of the statement and its parameters, followed by the storage key
 * of the last row read, all encoded as base64url. The token is invalid for any other statement. Forging one only
 * changes where the read starts; it cannot reach other rows.
 */
import { createHash } from "node:crypto";
import type { AttributeValue } from "../../../core/items/attribute-value.js";
import { compareBytes } from "../../../core/bytes.js";
import { validationError, type CoveyError } from "../../../core/errors.js";

const DIGEST_BYTES = 16;

export interface TokenOwner {
  readonly text: string;
  /** In canonical form. */
  readonly parameters: readonly AttributeValue[];
}

export function encodeNextToken(owner: TokenOwner, lastKey: Uint8Array): string {
  return Buffer.concat([digestOf(owner), lastKey]).toString("base64url");
}

/** Returns the storage key. Throws ValidationException if the token is malformed or belongs to another statement. */
export function decodeNextToken(owner: TokenOwner, token: string): Uint8Array {
  const bytes = Buffer.from(token, "base64url");
  if (bytes.length <= DIGEST_BYTES || bytes.toString("base64url") !== token) {
    throw validationError("Invalid NextToken");
  }
  if (compareBytes(bytes.subarray(0, DIGEST_BYTES), digestOf(owner)) !== 0) throw foreignToken();
  return bytes.subarray(DIGEST_BYTES);
}

export function foreignToken(): CoveyError {
  return validationError("NextToken does not match request");
}

function digestOf({ text, parameters }: TokenOwner): Buffer {
  const owner = JSON.stringify([text, parameters]);
  return createHash("sha256").update(owner).digest().subarray(0, DIGEST_BYTES);
}
