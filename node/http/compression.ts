/**
 * Compresses and decompresses bodies with gzip or deflate. Decompression reserves its memory in advance, and its output
 * has the same size limit as an uncompressed request.
 */
import { promisify } from "node:util";
import { constants, deflate, gunzip, gzip, inflate } from "node:zlib";
import { CoveyError, quoted } from "../../core/errors.js";
import type { MemoryShare } from "../memory/memory-share.js";
import type { CpuBudget } from "../security/cpu-budget.js";
import { RequestTooLarge } from "./request-body.js";

/** "deflate" means the zlib format of RFC 1950, which wraps the deflated data in a header and a checksum. */
export type Coding = "gzip" | "deflate";

const UNPACK = { gzip: promisify(gunzip), deflate: promisify(inflate) };
const PACK = { gzip: promisify(gzip), deflate: promisify(deflate) };

/** The gzip magic number and the minimum length of a gzip stream (RFC 1952). */
const MAGIC = 0x1f8b;
const GZIP_BYTES_MIN = 18;
/** Maximum possible compression ratio of deflate. */
const EXPANSION_MAX = 1_032;
/** Assumed compression ratio for deflate bodies, which do not state their original length. */
const EXPANSION_USUAL = 16;
/**
 * Approximate zlib decompression speed, used to estimate CPU time. The actual time cannot be measured, because zlib
 * runs on another thread.
 */
const BYTES_PER_MS = 1_000_000;

/** The memory share and CPU budget that decompression is charged to. */
interface Accounts {
  readonly memory: MemoryShare;
  readonly cpuBudget: CpuBudget | undefined;
}

/**
 * Decompresses the body according to `contentEncoding`. If the result is not `body` itself, it is charged to `memory`
 * and the caller must release it.
 *
 * Throws CoveyError if the body cannot be decoded or `memory` is full, and RequestTooLarge if the result would exceed
 * `bytesMax`. Nothing stays charged after an error.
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
  // The result may be longer than expected, as with a multi-member gzip. The limit then rises in steps, because each
  // try is charged for its whole limit (W9).
  for (let bytes = expectedBytes; ; bytes = Math.max(bytes, body.length, 1) * EXPANSION_USUAL) {
    const unpacked = await unpack(body, encoding, Math.min(bytes, bytesMax), accounts);
    if (unpacked !== undefined) return unpacked;
    if (bytes >= bytesMax) throw new RequestTooLarge(bytesMax);
  }
}

/** Returns the uncompressed length stated in the gzip trailer, which covers only the last member. */
function claimedBytes(body: Buffer): number {
  if (body.length < GZIP_BYTES_MIN || body.readUInt16BE(0) !== MAGIC) throw notPacked("gzip");
  const bytes = body.readUInt32LE(body.length - 4);
  if (bytes > body.length * EXPANSION_MAX) throw notPacked("gzip");
  return bytes;
}

/**
 * Decompresses `body` and charges the result to `memory`. Resolves to `undefined`, with no memory charged, if the
 * result would exceed `bytesMax`.
 */
async function unpack(
  body: Buffer,
  coding: Coding,
  bytesMax: number,
  { memory, cpuBudget }: Accounts,
): Promise<Buffer | undefined> {
  memory.take(bytesMax);
  cpuBudget?.charge(bytesMax / BYTES_PER_MS);
  let unpacked: Buffer | undefined;
  try {
    // Use one chunk of the full size, because small chunks fragment the heap and the OS never gets that memory back.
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

/**
 * Creates the error for a body that cannot be decoded. It is the client's fault, but DynamoDB responds with status 500,
 * so we do too.
 */
function broken(message: string, cause?: unknown): CoveyError {
  return new CoveyError("InternalServerError", message, { cause });
}

/** Compresses at the fastest level, because CPU is scarcer than bandwidth on a node. */
export function compressBody(body: Uint8Array, coding: Coding): Promise<Buffer> {
  return PACK[coding](body, { level: constants.Z_BEST_SPEED });
}
