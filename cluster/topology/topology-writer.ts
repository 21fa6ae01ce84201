/**
 * Updates the topology in the system group with a compare-and-set, and retries on conflict. Any node can do this, since
 * the log orders the epochs (R29).
 */
import { CoveyError } from "../../core/errors.js";
import type { SystemChange, SystemGroup } from "../../replication/system-group/system-group.js";
import type { Refused } from "../changes/refusal.js";
import { applyChanges, type ChangeOutcome, type TopologyChange } from "../changes/topology-change.js";
import { baseOfChange } from "../changes/topology-judge.js";
import type { Topology } from "../../ring/topology.js";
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
  readonly leadsSystemGroup: () => boolean;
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
   * Commits the changes from `decide` as one new topology, or writes nothing if there are none. A topology that the
   * system group lacks, as after an unsafe recovery, is written even then.
   *
   * Throws CoveyError ServiceUnavailable if the system group is unreachable, or InternalServerError if the outcome is
   * unknown. Retrying is safe, because a change that was already applied is refused.
   */
  async change(decide: Decide): Promise<ChangeOutcome> {
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      const { topology, records, isRecorded } = await this.#newest();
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
      const lineageId = topology.lineage?.id;
      const isNewLineage = lineageId !== undefined && lineageId !== records.topology?.lineage?.id;
      const { changes, isLast } = isNewLineage ? lineageChanges(lineageId) : { changes: [], isLast: true };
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

  /** Overrules the record only after a refresh, because this node's copy of the system group may merely be behind. */
  async #newest(): Promise<Found> {
    let found = this.#find();
    if (found?.isRecorded !== true) {
      await this.refresh();
      found = this.#find();
    }
    if (found !== undefined) return found;
    throw new CoveyError(
      "ServiceUnavailable",
      "this node's topology and the system group's are of different lineages",
    );
  }

  #find(): Found | undefined {
    const { systemGroup, known, leadsSystemGroup } = this.#options;
    const [own, records] = [known(), topologyRecordsIn(systemGroup)];
    // The initial topology (epoch 1) has no record.
    if (records.topology === undefined) return { topology: own, records, isRecorded: own.epoch === 1 };
    const topology = baseOfChange(own, records.topology, leadsSystemGroup());
    return topology && { topology, records, isRecorded: topology === records.topology };
  }
}
