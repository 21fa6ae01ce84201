/** Takes a replica out of service when its data is corrupt or is being replaced, and brings it back after a transfer (R15, R18). */
import { SnapshotLostError } from "../../storage/errors.js";
import type { Row } from "../../storage/store.js";
import type { TransferReceiver } from "../catch-up/transfer-receiver.js";
import type { Replica } from "../consensus/replica.js";
import type { NodeContext } from "../context/node-context.js";
import type { LogRetention } from "../log/log-retention.js";
import type { RangeRecord } from "../log/range-record.js";
import { isCorrupt, type Applied } from "../log/records.js";
import type { AppliedState } from "./applied-state.js";

interface ReplicaRecoveryOptions {
  readonly context: Pick<NodeContext, "counters" | "onCorruption" | "fail">;
  readonly consensus: Replica;
  readonly applied: Pick<AppliedState, "abandon" | "replaced">;
  readonly log: Pick<LogRetention, "reset">;
  readonly catchUp: { readonly receiver: Pick<TransferReceiver, "needTransfer"> };
  readonly isClosed: () => boolean;
  /** Stops the replica from voting, and fails or redirects its pending requests. */
  readonly loseVote: () => void;
  readonly wake: () => void;
}

export class ReplicaRecovery {
  readonly #options: ReplicaRecoveryOptions;
  #transferring = false;
  /** Set when the data on disk is found to be corrupt. Cleared when a transfer replaces it. */
  #isQuarantined = false;

  constructor(options: ReplicaRecoveryOptions) {
    this.#options = options;
  }

  /** True while a transfer is replacing the replica's data. */
  get transferring(): boolean {
    return this.#transferring;
  }

  /** Handles a failed read. Corruption quarantines the replica, a lost snapshot is ignored, and any other error stops the node. */
  readFailed(error: unknown): void {
    if (error instanceof SnapshotLostError) return;
    if (isCorrupt(error)) this.quarantine(error);
    else this.#options.context.fail(error);
  }

  /** Marks the data on disk as untrusted. The replica does not vote or serve reads until a transfer has replaced it. */
  quarantine(cause: unknown): void {
    const { context, consensus, catchUp, isClosed, loseVote, wake } = this.#options;
    if (this.#isQuarantined || isClosed()) return;
    this.#isQuarantined = true;
    context.counters.quarantines++;
    context.onCorruption({ kind: "quarantined", partition: consensus.partition, cause });
    catchUp.receiver.needTransfer();
    loseVote();
    wake();
  }

  /** Called before a transfer starts replacing the replica's data. */
  beginTransfer(): void {
    this.#transferring = true;
    this.#options.applied.abandon();
    this.#options.loseVote();
  }

  /** Called once a transfer is complete and on disk. `locks` and `range` come from the snapshot. */
  finishTransfer({ index, ballot }: Applied, locks: readonly Row[], range: RangeRecord): void {
    const { consensus, log, applied, wake } = this.#options;
    this.#transferring = false;
    this.#isQuarantined = false;
    consensus.installed(index, ballot);
    log.reset(index + 1);
    applied.replaced(index, locks, range);
    wake();
  }
}
