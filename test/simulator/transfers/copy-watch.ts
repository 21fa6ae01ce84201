/**
 * Checks after every disk write that replicas at the same applied index hold the same rows (I6, R18). A check at the
 * end of the run would miss differences that were since overwritten by a scrub, a later transfer or a client write.
 */
import { compareBytes } from "../../../core/bytes.js";
import type { LogIndex } from "../../../core/ids.js";
import { checksumOf } from "../../../replication/catch-up/transfer-source.js";
import { operationOf } from "../../../replication/consensus/entry.js";
import { isVoter } from "../../../replication/consensus/quorum.js";
import type { Corruption } from "../../../replication/context/integrity.js";
import {
  decodeLogEntry,
  decodeOperations,
  INSTALLING_KEY,
  LOG_START,
  logKey,
  OPERATIONS_END,
  OPERATIONS_START,
  operationsKey,
  SCRUBBED_RANGES,
  withoutVersion,
} from "../../../replication/log/records.js";
import type { Mutation } from "../../../storage/store.js";
import type { LogAgreement } from "../../checkers/log-agreement.js";
import { checkReplicaStates } from "../../checkers/replica-states.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { appliedOn } from "../applied-watch.js";
import type { SimulatedProcess } from "../process.js";
import { replay, stateOn } from "../replayed-state.js";
import { UNFINISHED_TRANSFER, Watch } from "../watch.js";
import type { SimulatedDisk } from "../world/disk.js";
import type { World } from "../world/world.js";
import { PARTITION, replicaOn } from "./run-context.js";

/**
 * The cause given for quarantines that the simulator forces. This simulation flips no bits, so any other corruption
 * report is a failure.
 */
export const FALSE_ALARM = new Error("the simulator wants a transfer");

export class CopyWatch extends Watch {
  readonly #agreement: LogAgreement;
  /** Checksum of the rows at each index, taken from the first replica to reach it. */
  readonly #checksums = new Map<LogIndex, number>();
  /** The highest index that each node has applied, including on a store that it has since lost. */
  readonly #reached = new Map<SimulatedProcess, LogIndex>();

  constructor(world: World, agreement: LogAgreement, onStopped: (node: SimulatedProcess) => void) {
    super({ world, agreement, onStopped, partitionCount: 1, corruptible: [] });
    this.#agreement = agreement;
  }

  /**
   * Resets `#reached` to the applied index on disk when a node restarts with a healthy store. The store may have lost
   * unsynced writes, but no other node relied on them.
   */
  override ready(node: SimulatedProcess): void {
    super.ready(node);
    if (!node.distrusted) this.#reached.set(node, appliedOn(node.disk, PARTITION) ?? 0);
  }

  override written(node: SimulatedProcess, disk: SimulatedDisk, mutations: readonly Mutation[]): void {
    super.written(node, disk, mutations);
    const changes = mutations.filter(({ family, key }) => family === PARTITION && key[0] !== LOG_START[0]);
    if (changes.length === 0 || disk.rowsNow(PARTITION, UNFINISHED_TRANSFER).length > 0) return;
    const index = appliedOn(disk, PARTITION) ?? 0;
    const reached = this.#reached.get(node) ?? 0;
    this.#reached.set(node, Math.max(reached, index));
    this.guard(() => {
      this.#checkRows(node, index);
      if (!changes.some(({ key }) => key === INSTALLING_KEY)) return;
      this.#checkOperations(node, index);
      if (index < reached && votes(node))
        throw new InvariantViolation(
          "R16",
          `${node.nodeId} had applied ${reached}, and votes with a copy at ${index}`,
        );
    });
  }

  /**
   * Checks the commit index on voters only. The learner's commit index legitimately decreases when its replica is
   * reopened.
   */
  override messageHandled(node: SimulatedProcess): void {
    if (votes(node)) super.messageHandled(node);
  }

  override corrupted(node: SimulatedProcess, found: Corruption): void {
    if (found.kind !== "quarantined" || found.cause !== FALSE_ALARM) super.corrupted(node, found);
  }

  #checkRows({ nodeId, disk }: SimulatedProcess, index: LogIndex): void {
    const rows = SCRUBBED_RANGES.flatMap((range) => disk.rowsNow(PARTITION, { ...range, limit: Infinity }));
    const checksum = checksumOf(rows);
    if (!this.#checksums.has(index)) this.#checksums.set(index, checksum);
    if (this.#checksums.get(index) === checksum) return;
    const replayed = replay(this.#agreement.entries(PARTITION).slice(0, index));
    checkReplicaStates(PARTITION, replayed, [
      { nodeId: `at index ${index}, ${nodeId}`, state: stateOn(disk, PARTITION) },
    ]);
    throw new InvariantViolation("I6", `the first replica to reach index ${index} had wrong rows`);
  }

  /**
   * Checks that a replica installed by a transfer remembers every applied operation, and stores each in the record
   * where a retry would look for it (R11).
   */
  #checkOperations({ nodeId, disk }: SimulatedProcess, appliedIndex: LogIndex): void {
    const records = disk
      .rowsNow(PARTITION, { gte: OPERATIONS_START, lt: OPERATIONS_END, limit: Infinity })
      .map(({ key, value }) => ({ key, operations: decodeOperations(withoutVersion(value)) }));
    for (const [i, stored] of this.#agreement.entries(PARTITION).slice(0, appliedIndex).entries()) {
      const id = operationOf(decodeLogEntry(logKey(i + 1), stored).bytes)?.operationId;
      const wanted = operationsKey(i + 1);
      const record = records.findLast(({ key }) => compareBytes(key, wanted) <= 0);
      if (id !== undefined && record?.operations.some(({ operationId }) => operationId === id) !== true)
        throw new InvariantViolation(
          "R11",
          `${nodeId}'s copy at ${appliedIndex} lacks ${id} of entry ${i + 1}`,
        );
    }
  }
}

function votes(node: SimulatedProcess): boolean {
  const replica = replicaOn(node);
  return replica !== undefined && isVoter(replica.consensus.configuration, node.nodeId);
}
