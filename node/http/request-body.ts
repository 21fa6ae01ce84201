/**
 * Reads a request body. An oversized body is read and discarded for a while, so that a client that writes everything
 * before reading still gets the error response. If the client keeps sending, the connection is closed.
 */
import type { IncomingMessage } from "node:http";
import { concatInSlices } from "../../core/byte-slices.js";
import type { TimeSlice } from "../../core/scheduler.js";
import type { UnauthenticatedConnections } from "../../core/connections/unauthenticated-connections.js";
import type { MemoryShare } from "../memory/memory-share.js";

/** An oversized body is discarded up to this multiple of the size limit. Beyond that, the connection is closed. */
const DISCARDED_FACTOR = 4;
/**
 * Chunks are merged in groups of this size, because even a one-byte chunk has about 200 bytes of unaccounted overhead.
 */
const PIECES_JOINED = 256;
/**
 * Limits the number of chunks, because each one costs CPU. A body may have this many, plus one for every
 * `BYTES_PER_PIECE` bytes (W7).
 */
const PIECES_FREE = 8_192;
const BYTES_PER_PIECE = 64;
/** About how fast Node.js reads and decrypts. It reads megabytes from each connection in one turn, unless that is paused. */
const BYTES_PER_MS = 512 * 1024;
/** Reading pauses only after this many bytes of a body, so that small ones never wait for uploads. */
const UNPAUSED_BYTES = 64 * 1024;

/** The request exceeds the size limit. Results in HTTP status 413. */
export class RequestTooLarge extends Error {
  override readonly name = "RequestTooLarge";

  constructor(bytesMax: number) {
    super(`Request size exceeded ${bytesMax} bytes`);
  }
}

/** The client disconnected before its request was complete, so no response is sent. */
export class RequestAborted extends Error {
  override readonly name = "RequestAborted";

  constructor() {
    super("the client disconnected before its request was complete");
  }
}

/**
 * Resolves to the raw body. Its length is charged to `memory`, and the caller must release it.
 *
 * Rejects with RequestTooLarge or RequestAborted, or with a ThrottlingException if `memory` is full. Nothing stays
 * charged after an error.
 */
export function readBody(
  request: IncomingMessage,
  declaredBytes: number | undefined,
  bytesMax: number,
  {
    memory,
    unauthenticated,
    slice,
  }: {
    readonly memory: MemoryShare;
    readonly unauthenticated: UnauthenticatedConnections;
    readonly slice: TimeSlice;
  },
): Promise<Buffer> {
  // The client may have disconnected while the request waited for the gate.
  if (request.destroyed) return Promise.reject(new RequestAborted());
  return new Promise((resolve, reject) => {
    if (declaredBytes !== undefined && declaredBytes > bytesMax * DISCARDED_FACTOR) {
      reject(new RequestTooLarge(bytesMax));
      return;
    }
    const { socket } = request;
    const chunks: Buffer[] = [];
    let chunksJoined = 0;
    let piecesSeen = 0;
    let bytesSeen = 0;
    let bytesTaken = 0;
    /** The error to reject with. Once it is set, the rest of the body is discarded. */
    let refusal: Error | undefined;
    let complete = false;

    const refuse = (why: Error) => {
      refusal = why;
      chunks.length = 0;
      memory.release(bytesTaken);
      unauthenticated.hold(socket, -bytesTaken);
      bytesTaken = 0;
    };

    request.on("data", (chunk: Buffer) => {
      bytesSeen += chunk.length;
      if (++piecesSeen > PIECES_FREE + bytesSeen / BYTES_PER_PIECE) return void request.destroy();
      if (bytesSeen > UNPAUSED_BYTES) {
        const spend = (): void => slice.spend(chunk.length / BYTES_PER_MS);
        if (slice.isUsedUp && !request.isPaused()) {
          request.pause();
          // Counting the chunk only then limits how many uploads resume in one turn.
          void slice.run(() => {
            spend();
            request.resume();
          });
        } else spend();
      }
      if (refusal) {
        if (bytesSeen > bytesMax * DISCARDED_FACTOR) request.destroy();
        return;
      }
      if (bytesSeen > bytesMax) {
        refuse(new RequestTooLarge(bytesMax));
        return;
      }
      try {
        memory.take(chunk.length, bytesTaken);
      } catch (full) {
        refuse(full as Error);
        return;
      }
      bytesTaken += chunk.length;
      chunks.push(chunk);
      if (chunks.length - chunksJoined === PIECES_JOINED)
        chunks.push(Buffer.concat(chunks.splice(chunksJoined++)));
      unauthenticated.hold(socket, chunk.length);
    });
    request.on("end", () => {
      complete = true;
      unauthenticated.hold(socket, -bytesTaken);
      if (refusal) reject(refusal);
      else resolve(chunks.length === 1 ? chunks[0]! : concatInSlices(chunks, slice));
    });
    request.on("close", () => {
      if (complete) return;
      refuse(new RequestAborted());
      reject(refusal!);
    });
  });
}
