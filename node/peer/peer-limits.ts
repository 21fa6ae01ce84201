/** Size limits and liveness timeouts for peer streams. */
import { MESSAGE_BYTES_MAX } from "../../replication/message-limits.js";

/** Version of the handshake, which must be equal on both ends. Releases keep it, and differ in cluster versions instead (S27). */
export const PROTOCOL_VERSION = 9;

/** Maximum size of an id, topic or operation id (64 characters of up to 4 bytes each). */
export const ID_BYTES_MAX = 256;
/** Maximum length of an error message, in characters. Longer messages are truncated when sent. */
export const TEXT_LENGTH_MAX = 4096;
/** Maximum encoded size of `TEXT_LENGTH_MAX` characters. */
export const TEXT_BYTES_MAX = 4 * TEXT_LENGTH_MAX;
/** Maximum number of entries, rows or positions in one message. */
export const ELEMENTS_MAX = 65_536;
/** Maximum number of messages in one frame. */
export const RECORDS_MAX = 65_536;
/** Maximum size of a store query or its reply, which hold a few ids and numbers. */
export const STORE_QUERY_BYTES_MAX = 16 * 1024;

export interface PeerLimits {
  /** A frame is closed once it reaches this size. Larger frames cost less per message but delay later messages more. */
  readonly frameBytes: number;
  /** Maximum message size. Together with `frameBytes`, it bounds the frame size. Both ends must use the same value. */
  readonly messageBytesMax: number;
  /** Maximum bytes queued for one stream. Beyond this, the stream is closed and its queue is lost. */
  readonly queueBytesMax: number;
  /**
   * Maximum bytes handed to HTTP/2 but not yet written to the socket. At the limit, new messages accumulate into larger
   * frames.
   */
  readonly inFlightBytesMax: number;
  /** How often each end pings. */
  readonly heartbeatMs: number;
  /** A stream is closed if it receives nothing, or fails to open, within this many heartbeats. At least 2. */
  readonly silentHeartbeatsMax: number;
  /**
   * Bounds of the reconnect backoff, which doubles from the minimum to the maximum. Jitter shortens it by up to half.
   */
  readonly backoffMinMs: number;
  readonly backoffMaxMs: number;
  /** How long `stop` waits for streams to close gracefully. */
  readonly stopTimeoutMs: number;
}

const BULK_TIMEOUT_FACTOR = 5;

/**
 * Gives the bulk stream a longer timeout than the exchange stream, because a large chunk on a slow network does not
 * count as activity until it has fully arrived. This does not delay failure detection, because the bulk stream closes
 * with the exchange stream.
 */
export function bulkLimits(limits: PeerLimits): PeerLimits {
  return { ...limits, silentHeartbeatsMax: BULK_TIMEOUT_FACTOR * limits.silentHeartbeatsMax };
}

export const DEFAULT_PEER_LIMITS: PeerLimits = {
  frameBytes: 512 * 1024,
  messageBytesMax: MESSAGE_BYTES_MAX,
  queueBytesMax: 2 * MESSAGE_BYTES_MAX,
  inFlightBytesMax: 1024 * 1024,
  heartbeatMs: 500,
  silentHeartbeatsMax: 4,
  backoffMinMs: 50,
  backoffMaxMs: 2_000,
  stopTimeoutMs: 1_000,
};
