/**
 * Dispatches incoming control messages to the receiver for their topic. Unreadable messages are dropped, and logged at
 * most once per sender, topic and interval.
 */
import type { Clock } from "../../core/clock.js";
import type { NodeId } from "../../core/ids.js";
import { FormatError } from "../../core/json-document.js";
import { ReportLimit } from "../../gossip/swim/report-limit.js";
import type { ControlMessage } from "../../replication/messages.js";
import type { Logger } from "../logging.js";

const REPORT_INTERVAL_MS = 10_000;
const REPORT_KEYS_MAX = 256;
/**
 * Size limit for messages from nodes outside the cluster. It is large enough for the biggest topology sent to a joining
 * node, and small enough to parse in well under a second.
 */
const NON_MEMBER_BYTES_MAX = 1024 * 1024;

/** Handles the control messages of one topic. Throws FormatError for a malformed message. */
export type ControlReceiver = (from: NodeId, bytes: Uint8Array) => void;

export class ControlMessages {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #isMember: (nodeId: NodeId) => boolean;
  readonly #receivers: ReadonlyMap<string, ControlReceiver>;
  readonly #reports = new ReportLimit(REPORT_INTERVAL_MS, REPORT_KEYS_MAX);

  constructor(
    parts: {
      readonly clock: Clock;
      readonly logger: Logger;
      readonly isMember: (nodeId: NodeId) => boolean;
    },
    receivers: Readonly<Record<string, ControlReceiver>>,
  ) {
    this.#clock = parts.clock;
    this.#logger = parts.logger;
    this.#isMember = parts.isMember;
    this.#receivers = new Map(Object.entries(receivers));
  }

  /** Dispatches a message. An unknown topic is treated as an unreadable message. */
  receive(from: NodeId, { topic, bytes }: ControlMessage): void {
    try {
      if (bytes.length > NON_MEMBER_BYTES_MAX && !this.#isMember(from))
        throw new FormatError("", `${bytes.length} bytes from a node outside the cluster`);
      const receiver = this.#receivers.get(topic);
      if (receiver === undefined) throw new FormatError("", "unknown topic");
      receiver(from, bytes);
    } catch (error) {
      if (!(error instanceof FormatError)) throw error;
      if (
        this.#reports.allows(`${this.#receivers.has(topic) ? topic : ""} ${from}`, this.#clock.monotonicMs())
      )
        this.#logger.warn(
          { err: error, peer: from, topic, bytes: bytes.length },
          "unreadable control message ignored",
        );
    }
  }
}
