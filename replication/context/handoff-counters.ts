/** Metrics for hinted handoff and transfers. */

import type { LogEntry } from "../messages.js";

/** Counts since the node started. */
export class HandoffCounters {
  /** Number and size of the missed entries that this node sent to other replicas. */
  entriesHandedOver = 0;
  bytesHandedOver = 0;
  /** Missed entries that this node's replicas received from others. */
  entriesCaughtUp = 0;
  /** Hints dropped for exceeding the size or age limit. A replica that lacks them needs a transfer (R17). */
  entriesDropped = 0;
  /** Number of incoming transfers started and finished. */
  transfersBegun = 0;
  transfersFinished = 0;
  /** Bytes of rows received in transfers. */
  transferBytes = 0;

  handedOver(entries: readonly LogEntry[]): void {
    this.entriesHandedOver += entries.length;
    for (const { bytes } of entries) this.bytesHandedOver += bytes.length;
  }
}
