/**
 * Forms exactly one cluster from nodes that start together (R34).
 *
 * One node proposes the cluster, and it exists only once every bootstrap node has durably accepted the proposal. Any
 * two possible clusters therefore share a node, unless its disk was wiped in between, and a node holds only one
 * accepted proposal. Three rules make it safe to replace an accepted proposal whose cluster never formed:
 *
 * - Rule 1. Each round has a ballot. All N nodes first promise it durably and then reject lower ballots. Once all have
 *   promised, none of them can complete an earlier round.
 * - Rule 2. A node promises only if the new set of nodes includes every *name* in the proposal it has accepted. If a
 *   name has the same node id as before, that node has also promised and has not formed a cluster. If it has a
 *   different id, its disk was wiped. Either way, no remaining node has formed the old cluster or still can.
 * - Rule 3. A node that has formed a cluster never promises. It replies with the cluster and the request's ballot
 *   instead. The requester trusts the reply only if that is still its promised ballot and it has not accepted a
 *   different cluster in that round. A delayed reply could come from a cluster that has since been wiped and replaced.
 *
 * This is safe with any number of wiped disks if there are at most N nodes, and with no wiped disks if there are fewer
 * than 2N. Beyond that no rule can help, because two clusters need not share a node. Requiring the first seed
 * (`readiness.ts`) still prevents a cluster on each side of a network partition. `test/cluster/bootstrap/bootstrap.test.ts` explores
 * every event order in small configurations, with and without each rule.
 *
 * This is Paxos with both quorums set to all nodes (Howard, Malkhi, Spiegelman, "Flexible Paxos", 2016). The first
 * quorum includes every node that could know a chosen value, so a round does not have to adopt an earlier round's value
 * as in standard Paxos. Adopting it could mean waiting forever for a node whose disk was wiped. Majority quorums were
 * rejected, because majorities of {A,B,C} and {C,D,E} share at most one node, which may have been wiped.
 *
 * This is a pure state machine. Its driver must execute `persist` effects in order and call `persisted` with each
 * sequence number once the record is on disk. That call returns the messages that were waiting for the write.
 */
import { BALLOT_NONE, compareBallots, sameBallot, type Ballot } from "../../core/ballot.js";
import type { ClusterId, NodeId } from "../../core/ids.js";
import type { BootstrapMessage, BootstrapRecord, BootstrapSettings } from "./bootstrap-codec.js";
import {
  readinessOf,
  sameInitialMembers,
  type Candidate,
  type InitialMember,
  type Readiness,
  type Seed,
} from "./readiness.js";
import { partitionsFor } from "../../ring/partition-count.js";
import type { MemberDescription, TopologyInputs } from "../../ring/topology.js";

export interface BootstrapOptions {
  readonly self: MemberDescription;
  /** The number of nodes on this node's machine. The others join once the cluster has formed (S16). Default: 1. */
  readonly cores?: number;
  readonly settings: BootstrapSettings;
  /** Messages are resent after this long without a reply. */
  readonly retryMs: number;
  /**
   * Delay between backup proposers. In id order, the second node proposes after this long without seeing a proposal,
   * the third after twice as long, and so on.
   */
  readonly takeOverMs: number;
  /** Generates the id for a proposed cluster. */
  readonly newId: () => ClusterId;
}

export const BOOTSTRAP_RECORD_NONE: BootstrapRecord = Object.freeze({ promised: BALLOT_NONE });

export type BootstrapEffect =
  /** Durably replace the previous record with `record`, then call `persisted(sequence)`. */
  | { readonly kind: "persist"; readonly sequence: number; readonly record: BootstrapRecord }
  /** Messages may be lost, delayed, duplicated or reordered. */
  | { readonly kind: "send"; readonly to: NodeId; readonly message: BootstrapMessage }
  /**
   * Format the store for this cluster using `initialTopology(cluster)`. This effect is emitted again after a restart,
   * so handling it must be idempotent.
   */
  | { readonly kind: "form"; readonly cluster: TopologyInputs };

export interface BootstrapStatus {
  /**
   * `waiting` means blocked on something external, `proposing` means leading a round, and `accepted` means taking part
   * in another node's round.
   */
  readonly kind: "waiting" | "proposing" | "accepted" | "formed";
  /** One sentence for the operator. */
  readonly reason: string;
}

/** A round that this node leads. */
interface Round {
  readonly ballot: Ballot;
  readonly initialMembers: readonly InitialMember[];
  /** Nodes that have promised, starting with this one. */
  readonly promised: readonly MemberDescription[];
  /** The number of nodes on the machines of those that have promised. */
  readonly cores: number;
  /** The proposal to accept. Set once all nodes have promised. */
  readonly cluster?: TopologyInputs | undefined;
  readonly accepted: readonly NodeId[];
}

/** The complete state of a `Bootstrap`, as plain JSON so that a model checker can store and compare it. */
export interface BootstrapState {
  readonly record: BootstrapRecord;
  /**
   * The record being written, and the effects to emit once it is durable. No other decisions are made in the meantime.
   */
  readonly writing?:
    | {
        readonly sequence: number;
        readonly record: BootstrapRecord;
        readonly then: readonly BootstrapEffect[];
      }
    | undefined;
  readonly sequence: number;
  readonly candidates: readonly Candidate[];
  readonly seeds: readonly Seed[];
  readonly round?: Round | undefined;
  /** The highest ballot round seen in refusals. */
  readonly roundSeen: number;
  /** When this node became ready or last received a message from a proposer. */
  readonly quietSinceMs?: number | undefined;
  readonly sentAtMs?: number | undefined;
  readonly announced: boolean;
  /** The last refusal's reason. */
  readonly obstacle?: string | undefined;
}

export class Bootstrap {
  readonly #options: BootstrapOptions;
  #state: BootstrapState;

  /** `record` is the last persisted record. */
  constructor(options: BootstrapOptions, record: BootstrapRecord = BOOTSTRAP_RECORD_NONE) {
    this.#options = options;
    this.#state = { record, sequence: 0, candidates: [], seeds: [], roundSeen: 0, announced: false };
  }

  /** Restores a saved state, for model checking. */
  static from(options: BootstrapOptions, state: BootstrapState): Bootstrap {
    const bootstrap = new Bootstrap(options);
    bootstrap.#state = state;
    return bootstrap;
  }

  get state(): BootstrapState {
    return this.#state;
  }

  get status(): BootstrapStatus {
    const { record, round, obstacle } = this.#state;
    if (record.formed !== undefined) return { kind: "formed", reason: `cluster ${record.formed.clusterId}` };
    const readiness = this.#readiness();
    if (readiness.kind === "notReady") return { kind: "waiting", reason: readiness.reason };
    const unkept = missingNames(record.accepted, readiness.initialMembers);
    if (unkept.length > 0) return { kind: "waiting", reason: acceptedProposalOf(unkept) };
    if (obstacle !== undefined) return { kind: "waiting", reason: obstacle };
    const count = readiness.initialMembers.length;
    if (round?.cluster !== undefined) {
      return {
        kind: "proposing",
        reason: `${round.accepted.length} of ${count} bootstrap nodes have accepted the proposal`,
      };
    }
    if (round !== undefined) {
      return {
        kind: "proposing",
        reason: `${round.promised.length} of ${count} bootstrap nodes have joined the round`,
      };
    }
    if (record.promised.round === 0)
      return { kind: "waiting", reason: "all bootstrap nodes are present, waiting for a proposal" };
    return { kind: "accepted", reason: `waiting for ${record.promised.nodeId} to form the cluster` };
  }

  /** Updates the lists of reachable nodes and seeds. Call it whenever either changes. */
  observe(candidates: readonly Candidate[], seeds: readonly Seed[]): void {
    this.#update({ candidates, seeds });
    if (this.#readiness().kind === "notReady") {
      this.#update({ round: undefined, quietSinceMs: undefined, obstacle: undefined });
    }
  }

  /** Advances the timers and returns the effects to carry out. Call this at least every `retryMs`. */
  tick(nowMs: number): BootstrapEffect[] {
    const { record, announced, writing } = this.#state;
    if (record.formed !== undefined) {
      this.#update({ announced: true });
      return announced ? [] : [{ kind: "form", cluster: record.formed }];
    }
    if (writing !== undefined || !this.#isTimeToSend(nowMs)) return [];
    const readiness = this.#readiness();
    if (readiness.kind === "notReady") {
      this.#update({ sentAtMs: nowMs });
      return this.#askFormed();
    }
    const { quietSinceMs = nowMs } = this.#state;
    this.#update({ quietSinceMs });
    if (nowMs - quietSinceMs < this.#proposalDelayMs(readiness.initialMembers)) return [];
    this.#update({ sentAtMs: nowMs });
    return this.#propose(readiness.initialMembers);
  }

  receive(from: NodeId, message: BootstrapMessage, nowMs: number): BootstrapEffect[] {
    const { record, writing } = this.#state;
    if (message.kind === "formed") return this.#learn(message);
    if (record.formed !== undefined) {
      const isRequest = message.kind === "prepare" || message.kind === "accept" || message.kind === "ask";
      return isRequest
        ? [send(from, { kind: "formed", ballot: message.ballot, cluster: record.formed })]
        : [];
    }
    // Drop the message while a write is in flight, so that decisions are based only on durable state. The sender will
    // retry.
    if (writing !== undefined) return [];
    switch (message.kind) {
      case "prepare":
        return this.#promise(from, message, nowMs);
      case "accept":
        return this.#accept(from, message, nowMs);
      case "promise":
      case "accepted":
        return this.#count(from, message);
      case "refuse":
        return this.#yield(message, nowMs);
      case "ask":
        return [];
    }
  }

  /**
   * Call this once the record with this sequence number is on disk. Returns the effects that were waiting for the
   * write.
   */
  persisted(sequence: number): BootstrapEffect[] {
    const { writing } = this.#state;
    if (writing?.sequence !== sequence) return [];
    this.#update({ record: writing.record, writing: undefined });
    if (writing.record.formed !== undefined) this.#update({ announced: true, round: undefined });
    return [...writing.then, ...this.#advance()];
  }

  #readiness(): Readiness {
    const { self, settings } = this.#options;
    const { candidates, seeds } = this.#state;
    return readinessOf({ ...settings, nodeId: self.nodeId, name: self.name }, candidates, seeds);
  }

  #isTimeToSend(nowMs: number): boolean {
    const { sentAtMs } = this.#state;
    return sentAtMs === undefined || nowMs - sentAtMs >= this.#options.retryMs;
  }

  /**
   * Returns how long this node waits before proposing. The node with the lowest id proposes immediately, unless another
   * node has already started a round.
   */
  #proposalDelayMs(initialMembers: readonly InitialMember[]): number {
    const { self, takeOverMs } = this.#options;
    if (this.#state.round !== undefined) return 0;
    const rank = initialMembers.findIndex(({ nodeId }) => nodeId === self.nodeId);
    const { promised } = this.#state.record;
    const another = promised.round > 0 && promised.nodeId !== self.nodeId;
    return takeOverMs * (another ? rank + 1 : rank);
  }

  /** Starts a round, or resends the current round's messages to nodes that have not replied. */
  #propose(initialMembers: readonly InitialMember[]): BootstrapEffect[] {
    const { record, round, roundSeen } = this.#state;
    if (round !== undefined && sameInitialMembers(round.initialMembers, initialMembers))
      return this.#roundMessages(round);
    if (missingNames(record.accepted, initialMembers).length > 0) return [];
    const { self, cores = 1 } = this.#options;
    const ballot: Ballot = {
      round: Math.max(record.promised.round, roundSeen) + 1,
      nodeId: self.nodeId,
      // No boot id is needed. A node persists its own promise before using a ballot, so it cannot reuse the ballot
      // after a restart.
      boot: 0,
    };
    const begun: Round = { ballot, initialMembers, promised: [self], cores, accepted: [] };
    this.#update({ round: begun, obstacle: undefined });
    return this.#persist({ ...record, promised: ballot }, this.#roundMessages(begun));
  }

  #roundMessages(round: Round): BootstrapEffect[] {
    const { ballot, initialMembers, promised, cluster, accepted } = round;
    const replied = cluster === undefined ? promised.map(({ nodeId }) => nodeId) : accepted;
    const message: BootstrapMessage =
      cluster === undefined
        ? { kind: "prepare", ballot, initialMembers, settings: this.#options.settings }
        : { kind: "accept", ballot, cluster };
    return initialMembers
      .filter(({ nodeId }) => nodeId !== this.#options.self.nodeId && !replied.includes(nodeId))
      .map(({ nodeId }) => send(nodeId, message));
  }

  /** Handles phase 1 (prepare). */
  #promise(
    from: NodeId,
    message: Extract<BootstrapMessage, { kind: "prepare" }>,
    nowMs: number,
  ): BootstrapEffect[] {
    const { ballot, initialMembers, settings } = message;
    const { record } = this.#state;
    const { self, cores = 1 } = this.#options;
    const promise = send(from, { kind: "promise", ballot, member: self, cores });
    const order = compareBallots(ballot, record.promised);
    if (order === 0) return [promise];
    const refuse = (reason: string): BootstrapEffect[] => [
      send(from, { kind: "refuse", ballot, promised: record.promised, reason }),
    ];
    const { name } = self;
    if (order < 0) return refuse(`${name} is in a later round`);
    const readiness = this.#readiness();
    if (readiness.kind === "notReady") return refuse(`${name}: ${readiness.reason}`);
    if (!sameInitialMembers(readiness.initialMembers, initialMembers))
      return refuse(`${name} sees different nodes`);
    const difference = differenceOf(this.#options.settings, settings);
    if (difference !== undefined) return refuse(`${name} has a different ${difference}`);
    const unkept = missingNames(record.accepted, initialMembers);
    if (unkept.length > 0) return refuse(`${name}: ${acceptedProposalOf(unkept)}`);
    this.#update({ round: undefined, quietSinceMs: nowMs, obstacle: undefined });
    return this.#persist({ ...record, promised: ballot }, [promise]);
  }

  /** Handles phase 2 (accept). */
  #accept(
    from: NodeId,
    { ballot, cluster }: Extract<BootstrapMessage, { kind: "accept" }>,
    nowMs: number,
  ): BootstrapEffect[] {
    const { record } = this.#state;
    if (!sameBallot(ballot, record.promised)) {
      const reason = `${this.#options.self.name} is in a different round`;
      return [send(from, { kind: "refuse", ballot, promised: record.promised, reason })];
    }
    const accepted = send(from, { kind: "accepted", ballot });
    if (record.accepted !== undefined && sameBallot(record.accepted.ballot, ballot)) return [accepted];
    this.#update({ quietSinceMs: nowMs });
    return this.#persist({ ...record, accepted: { ballot, cluster } }, [accepted]);
  }

  /** Records a reply to the round that this node leads. */
  #count(
    from: NodeId,
    message: Extract<BootstrapMessage, { kind: "promise" } | { kind: "accepted" }>,
  ): BootstrapEffect[] {
    const { round } = this.#state;
    if (round === undefined || !sameBallot(message.ballot, round.ballot)) return [];
    if (!round.initialMembers.some(({ nodeId }) => nodeId === from)) return [];
    if (message.kind === "promise") {
      if (round.promised.some(({ nodeId }) => nodeId === from) || message.member.nodeId !== from) return [];
      const promised = [...round.promised, message.member];
      this.#update({ round: { ...round, promised, cores: round.cores + message.cores } });
    } else {
      if (round.accepted.includes(from)) return [];
      this.#update({ round: { ...round, accepted: [...round.accepted, from] } });
    }
    return this.#advance();
  }

  /** Advances the round once all nodes have replied. */
  #advance(): BootstrapEffect[] {
    const { record, round, writing } = this.#state;
    if (round === undefined || writing !== undefined || !sameBallot(record.promised, round.ballot)) return [];
    const { initialMembers, promised, cluster, accepted, ballot } = round;
    if (cluster === undefined) {
      if (promised.length < initialMembers.length) return [];
      const { self, settings, newId } = this.#options;
      const proposed: TopologyInputs = {
        clusterId: newId(),
        arnScope: settings.arnScope,
        clusterVersion: settings.clusterVersion,
        members: [...promised].sort((a, b) => (a.nodeId < b.nodeId ? -1 : 1)),
        partitionCount: settings.partitionCount ?? partitionsFor(round.cores),
        replicationFactor: settings.replicationFactor,
      };
      const asking: Round = { ...round, cluster: proposed, accepted: [self.nodeId] };
      this.#update({ round: asking });
      return this.#persist(
        { ...record, accepted: { ballot, cluster: proposed } },
        this.#roundMessages(asking),
      );
    }
    if (accepted.length < initialMembers.length) return [];
    const told = initialMembers
      .filter(({ nodeId }) => nodeId !== this.#options.self.nodeId)
      .map(({ nodeId }) => send(nodeId, { kind: "formed", ballot, cluster }));
    return this.#persist({ ...record, formed: cluster }, [{ kind: "form", cluster }, ...told]);
  }

  /** Abandons a refused round. It is retried later with a higher ballot. */
  #yield({ ballot, promised, reason }: Extract<BootstrapMessage, { kind: "refuse" }>, nowMs: number): [] {
    const { round, roundSeen } = this.#state;
    if (round === undefined || !sameBallot(ballot, round.ballot)) return [];
    this.#update({
      round: undefined,
      roundSeen: Math.max(roundSeen, promised.round),
      obstacle: reason,
      quietSinceMs: nowMs,
    });
    return [];
  }

  /** Handles a `formed` message, which says that the cluster exists. Stale messages are ignored (rule 3 above). */
  #learn({ ballot, cluster }: Extract<BootstrapMessage, { kind: "formed" }>): BootstrapEffect[] {
    const { record, writing } = this.#state;
    if (record.formed !== undefined || writing !== undefined || !sameBallot(ballot, record.promised))
      return [];
    const { accepted } = record;
    const acceptedInThisRound = accepted !== undefined && sameBallot(accepted.ballot, ballot);
    if (acceptedInThisRound && accepted.cluster.clusterId !== cluster.clusterId) return [];
    if (!cluster.members.some(({ nodeId }) => nodeId === this.#options.self.nodeId)) return [];
    this.#update({ round: undefined });
    return this.#persist({ ...record, formed: cluster }, [{ kind: "form", cluster }]);
  }

  #askFormed(): BootstrapEffect[] {
    const { candidates, record } = this.#state;
    return candidates
      .filter(({ clusterId, nodeId }) => clusterId !== undefined && nodeId !== this.#options.self.nodeId)
      .map(({ nodeId }) => send(nodeId, { kind: "ask", ballot: record.promised }));
  }

  #persist(record: BootstrapRecord, then: readonly BootstrapEffect[]): BootstrapEffect[] {
    const sequence = this.#state.sequence + 1;
    this.#update({ sequence, writing: { sequence, record, then } });
    return [{ kind: "persist", sequence, record }];
  }

  #update(changes: Partial<BootstrapState>): void {
    this.#state = { ...this.#state, ...changes };
  }
}

/**
 * Returns the names in the accepted proposal that are missing from `initialMembers`. The proposal cannot be replaced while
 * any are missing.
 */
function missingNames(
  accepted: BootstrapRecord["accepted"],
  initialMembers: readonly InitialMember[],
): string[] {
  const names = new Set(initialMembers.map(({ name }) => name));
  return (accepted?.cluster.members ?? []).map(({ name }) => name).filter((name) => !names.has(name));
}

function acceptedProposalOf(names: readonly string[]): string {
  return `already accepted a bootstrap proposal with ${names.join(", ")}: start each of them, or a new node with the same name`;
}

function differenceOf(a: BootstrapSettings, b: BootstrapSettings): string | undefined {
  if (a.clusterVersion !== b.clusterVersion) return "release of Covey";
  const fields = ["clusterName", "expect", "partitionCount", "replicationFactor"] as const;
  return (
    fields.find((field) => a[field] !== b[field]) ??
    (["region", "accountId"] as const).find((field) => a.arnScope?.[field] !== b.arnScope?.[field])
  );
}

function send(to: NodeId, message: BootstrapMessage): BootstrapEffect {
  return { kind: "send", to, message };
}
