/**
 * Control messages as they arrive: each goes to the part of the node that its topic is for. Bytes that this part cannot read
 * are refused here, with one line in the log for each sender, topic and interval.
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
 * Of a message from a node outside the cluster: enough for the largest topology that a newcomer is told, and read in a
 * fraction of a second whatever it holds.
 */
const STRANGER_BYTES_MAX = 1024 * 1024;

/** Throws FormatError when the bytes cannot be read. */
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

  /** A topic that this version does not know counts as unreadable. */
  receive(from: NodeId, { topic, bytes }: ControlMessage): void {
    try {
      if (bytes.length > STRANGER_BYTES_MAX && !this.#isMember(from))
        throw new FormatError("", `${bytes.length} bytes from a node outside the cluster`);
      const receiver = this.#receivers.get(topic);
      if (receiver === undefined) throw new FormatError("", "unknown topic");
      receiver(from, bytes);
    } catch (error) {
      if (!(error instanceof FormatError)) throw error;
      if (this.#reports.pass(`${this.#receivers.has(topic) ? topic : ""} ${from}`, this.#clock.monotonicMs()))
        this.#logger.warn(
          { err: error, peer: from, topic, bytes: bytes.length },
          "unreadable control message ignored",
        );
    }
  }
}
