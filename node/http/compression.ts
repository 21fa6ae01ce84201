/**
 * gzip and deflate in both directions. What comes in is never unpacked past the size that a plain request may have, nor
 * before there is room for the result.
 */
import { promisify } from "node:util";
import { constants, deflate, gunzip, gzip, inflate } from "node:zlib";
import { CoveyError, quoted } from "../../core/errors.js";
import type { MemoryShare } from "../memory/memory-share.js";
import type { Allowance } from "../security/allowance.js";
import { RequestTooLarge } from "./request-body.js";

/** "deflate" is the format of RFC 1950, with a header and a checksum around the deflated data. */
export type Coding = "gzip" | "deflate";

const UNPACK = { gzip: promisify(gunzip), deflate: promisify(inflate) };
const PACK = { gzip: promisify(gzip), deflate: promisify(deflate) };

/** The first bytes of every gzip, and the length of its shortest (RFC 1952). */
const MAGIC = 0x1f8b;
const GZIP_BYTES_MIN = 18;
/** No deflated data become longer than by this factor. */
const EXPANSION_MAX = 1_032;
/** How much longer deflated requests, which do not say their length, are expected to become. */
const EXPANSION_USUAL = 16;
/** About how fast zlib unpacks. It does so on another thread, where it cannot be timed. */
const BYTES_PER_MS = 1_000_000;

/** What unpacking is charged to. */
interface Accounts {
  readonly memory: MemoryShare;
  readonly allowance: Allowance | undefined;
}

/**
 * The body as it was before `contentEncoding` was applied. Another buffer than `body` was taken from `memory`, and the caller
 * releases it. Throws, with nothing taken, CoveyError when it cannot be undone or `memory` is full, RequestTooLarge when
 * the result would be over `bytesMax`.
 */
export async function decodeBody(
  body: Buffer,
  contentEncoding: string,
  bytesMax: number,
  accounts: Accounts,
): Promise<Buffer> {
  const encoding = contentEncoding.trim().toLowerCase();
  if (encoding === "identity" || encoding === "") return body;
  if (encoding !== "gzip" && encoding !== "deflate") {
    throw broken(`Content-Encoding ${quoted(encoding)} is not supported; use gzip or deflate`);
  }
  const expectedBytes = encoding === "gzip" ? claimedBytes(body) : body.length * EXPANSION_USUAL;
  if (encoding === "gzip" && expectedBytes > bytesMax) throw new RequestTooLarge(bytesMax);
  const unpacked =
    (await unpack(body, encoding, Math.min(expectedBytes, bytesMax), accounts)) ??
    // It is longer than expected, as a gzip in several parts is.
    (await unpack(body, encoding, bytesMax, accounts));
  if (unpacked === undefined) throw new RequestTooLarge(bytesMax);
  return unpacked;
}

/** How long a gzip says that its last part becomes. */
function claimedBytes(body: Buffer): number {
  if (body.length < GZIP_BYTES_MIN || body.readUInt16BE(0) !== MAGIC) throw notPacked("gzip");
  const bytes = body.readUInt32LE(body.length - 4);
  if (bytes > body.length * EXPANSION_MAX) throw notPacked("gzip");
  return bytes;
}

/** Resolves to `undefined`, with nothing taken, when the result is longer than `bytesMax`. */
async function unpack(
  body: Buffer,
  coding: Coding,
  bytesMax: number,
  { memory, allowance }: Accounts,
): Promise<Buffer | undefined> {
  memory.take(bytesMax);
  allowance?.charge(bytesMax / BYTES_PER_MS);
  let unpacked: Buffer | undefined;
  try {
    // One piece of the right length: small ones leave holes in the heap that the operating system never gets back.
    const chunkSize = Math.max(constants.Z_MIN_CHUNK, bytesMax + 1);
    return (unpacked = await UNPACK[coding](body, { maxOutputLength: Math.max(1, bytesMax), chunkSize }));
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === "ERR_BUFFER_TOO_LARGE") return undefined;
    throw notPacked(coding, cause);
  } finally {
    memory.release(bytesMax - (unpacked?.length ?? 0));
  }
}

function notPacked(coding: Coding, cause?: unknown): CoveyError {
  return broken(`The body is not valid ${coding}`, cause);
}

/** The client's mistake, but the service answers it with status 500. */
function broken(message: string, cause?: unknown): CoveyError {
  return new CoveyError("InternalServerError", message, { cause });
}

/** Fast rather than small: a node's processor is scarcer than the wire. */
export function compressBody(body: Uint8Array, coding: Coding): Promise<Buffer> {
  return PACK[coding](body, { level: constants.Z_BEST_SPEED });
}
