/**
 * Updates the topology in the system group with a compare-and-set, and retries on conflict. Any node can do this, since
 * the log orders the epochs (R29).
 */
import { CoveyError } from "../../core/errors.js";
import type { SystemChange, SystemGroup } from "../../replication/system-group/system-group.js";
import type { Refused } from "../changes/refusal.js";
import { applyChanges, type ChangeOutcome, type TopologyChange } from "../changes/topology-change.js";
import { undoesRecovery, type Topology } from "../../ring/topology.js";
import { topologyRecordsIn, type TopologyRecords } from "./topology-record.js";

/** Maximum number of writes for one change. Retries after a conflict and batches of `lineageChanges` both count. */
const ATTEMPTS_MAX = 20;

/** Given the newest topology, returns the changes to make (possibly none) or a refusal. */
export type Decide = (topology: Topology) => readonly TopologyChange[] | Refused;

interface Found {
  readonly topology: Topology;
  /** The system group records that `topology` was read from. A change fails if they are out of date. */
  readonly records: TopologyRecords;
  readonly isRecorded: boolean;
}

export interface TopologyWriterOptions {
  readonly systemGroup: SystemGroup;
  /** Returns the newest topology that this node has seen from any source. */
  readonly known: () => Topology;
  /**
   * Returns the next batch of other changes that the system group needs after an unsafe recovery. The last batch is committed
   * along with the first topology (R33).
   */
  readonly lineageChanges: (lineageId: string) => { changes: readonly SystemChange[]; isLast: boolean };
  /** Resolves to a refusal if the change would fence a store that is still needed (R41). */
  readonly checkFences: (before: Topology, after: Topology) => Promise<Refused | undefined>;
}

export class TopologyWriter {
  readonly #options: TopologyWriterOptions;

  constructor(options: TopologyWriterOptions) {
    this.#options = options;
  }

  /**
   * Commits the changes from `decide` as one new topology, or writes nothing if there are none. The exception is a
   * topology that an unsafe recovery installed directly on the nodes, bypassing the system group. That topology is
   * written to the group even if there are no changes.
   *
   * Throws CoveyError ServiceUnavailable if the system group is unreachable, or InternalServerError if the outcome is
   * unknown. Retrying is safe, because a change that was already applied is refused.
   *
   * With `isAfterLoss`, the system group's record may be older than a topology that the nodes already have (R42).
   */
  async change(decide: Decide, { isAfterLoss = false } = {}): Promise<ChangeOutcome> {
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      const { topology, records, isRecorded } = await this.#newest(isAfterLoss);
      const decision = decide(topology);
      if ("kind" in decision) return decision;
      if (decision.length === 0 && isRecorded) return { kind: "changed", topology };
      const outcome: ChangeOutcome =
        decision.length === 0 ? { kind: "changed", topology } : applyChanges(topology, decision);
      if (outcome.kind === "refused") return outcome;
      if (outcome.topology.fenced.length > topology.fenced.length) {
        const objection = await this.#options.checkFences(topology, outcome.topology);
        if (objection !== undefined) return objection;
      }
      const { systemGroup, lineageChanges } = this.#options;
      const { changes, isLast } = isRecorded
        ? { changes: [], isLast: true }
        : lineageChanges(topology.lineage!.id);
      const batch = isLast ? [...records.changesFor(outcome.topology), ...changes] : changes;
      if ((await systemGroup.compareAndSet(batch)) === undefined) await systemGroup.refresh();
      else if (isLast) return outcome;
    }
    throw new CoveyError("ServiceUnavailable", "the topology keeps changing; try again");
  }

  /**
   * Waits until this node has every change committed before the call. Use it before a `change` that may turn out to be
   * a no-op, since a no-op skips the compare-and-set that would catch a stale topology. Throws CoveyError.
   */
  async refresh(): Promise<void> {
    await this.#options.systemGroup.refresh();
  }

  async #newest(isAfterLoss: boolean): Promise<Found> {
    const found = this.#find();
    if (found !== undefined) return found;
    await this.#options.systemGroup.refresh();
    const newer = this.#find() ?? this.#beginningOfLineage();
    if (newer !== undefined) return newer;
    const records = topologyRecordsIn(this.#options.systemGroup);
    if (isAfterLoss) return { topology: this.#options.known(), records, isRecorded: true };
    throw new CoveyError("ServiceUnavailable", "this node's copy of the system group is behind; try again");
  }

  /**
   * Returns the topology recorded in this node's copy of the system group, or undefined if the node has already seen a
   * newer one. Throws CoveyError if this node ignores that topology, since a change to it would never take effect.
   */
  #find(): Found | undefined {
    const records = topologyRecordsIn(this.#options.systemGroup);
    const { topology } = records;
    const known = this.#options.known();
    // The initial topology (epoch 1) has no record.
    if (topology === undefined)
      return known.epoch === 1 ? { topology: known, records, isRecorded: true } : undefined;
    if (topology.epoch < known.epoch) return undefined;
    if (undoesRecovery(known, topology)) {
      throw new CoveyError(
        "ServiceUnavailable",
        `the system group's topology (epoch ${topology.epoch}) would undo a recovery that this node has applied`,
      );
    }
    return { topology, records, isRecorded: true };
  }

  /**
   * Returns the known topology if an unsafe recovery installed it directly and the system group has not recorded it yet
   * (R33). Call this only right after a refresh. If the group's record is still older at that point, nothing has been
   * written since the recovery, so the known topology is the newest.
   */
  #beginningOfLineage(): Found | undefined {
    const known = this.#options.known();
    if (known.lineage?.epoch !== known.epoch) return undefined;
    const records = topologyRecordsIn(this.#options.systemGroup);
    return { topology: known, records, isRecorded: false };
  }
}
