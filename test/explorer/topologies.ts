/**
 * Explores every history of a few nodes' topologies: changes, unsafe recoveries whose lost nodes keep running, restored snapshots,
 * accepted losses, and any delay of any message. The real code judges each topology and plans each recovery. The system group is
 * reduced to its last record, which a majority commits in one step.
 *
 * The checks do not use epochs or lineages. They use the true ancestry of the topologies, which no node knows.
 */
import { applyChanges } from "../../cluster/changes/topology-change.js";
import { baseOfChange, judgeTopology, type Verdict } from "../../cluster/changes/topology-judge.js";
import { planRecovery, recoveryOf, type SurvivorState } from "../../cluster/changes/unsafe-recovery.js";
import { BALLOT_NONE } from "../../core/ballot.js";
import { majorityOf } from "../../ring/configuration.js";
import { memberOf, sameNodes, type Topology } from "../../ring/topology.js";
import { describeMember, topologyOf } from "../ring/topologies.js";

export type Change = "move" | "accept loss" | `${"join" | "remove" | "votes to"} ${string}`;

/** Each change, recovery and restore may happen once, at any time. Nodes are single letters, and the first three founders vote. */
export interface Scenario {
  readonly founders: string;
  /** A leader takes the first that is left, so that different lineages can share them out. */
  readonly changes: readonly Change[];
  /** The nodes that each recovery declares lost. */
  readonly recoveries?: readonly string[];
  /** The nodes that go back to their first state. */
  readonly restores?: string;
}

interface Version {
  readonly id: number;
  readonly topology: Topology;
  /** Includes itself. */
  readonly ancestors: ReadonlySet<Version>;
  readonly isRecovery: boolean;
  /** The nodes whose stores are fenced, and the members whose stores are not. */
  readonly fenced: ReadonlySet<string>;
  readonly admitted: ReadonlySet<string>;
}

interface Node {
  readonly own: Version;
  readonly record: Version;
  /** Orders the nodes' logs, as ballots and indexes do. */
  readonly written: number;
  /** A restored node has no vote until it is rebuilt, or its loss is accepted. */
  readonly store: "sound" | "restored" | "accepted";
  /** The recovery for which it has reported its state. */
  readonly promised?: Version | undefined;
}

interface World {
  readonly nodes: Readonly<Record<string, Node>>;
  readonly changes: readonly Change[];
  readonly recoveries: readonly string[];
  readonly restores: string;
}

type Step = readonly [name: string, take: () => World | undefined];

/** Returns the number of states. Throws with the shortest history that breaks a check. */
export function exploreTopologies(scenario: Scenario): number {
  return new Histories(scenario).explore();
}

class Histories {
  readonly #versions = new Map<string, Version | undefined>();
  readonly #checked = new Set<string>();
  readonly #founded: Node;
  readonly #first: World;

  constructor({ founders, changes, recoveries = [], restores = "" }: Scenario) {
    const own = this.#next(undefined, "found", () => topologyOf([...founders], { partitionCount: 1 }))!;
    this.#founded = { own, record: own, written: 0, store: "sound" };
    const nodes = Object.fromEntries([...founders].map((id) => [id, this.#founded]));
    this.#first = { nodes, changes, recoveries, restores };
  }

  explore(): number {
    const seen = new Set([keyOf(this.#first)]);
    const queue = [{ world: this.#first, history: "" }];
    for (const { world, history } of queue) {
      let last = "";
      try {
        this.#check(world);
        for (const [name, take] of this.#steps(world)) {
          last = name;
          const next = take();
          if (next !== undefined && seen.size < seen.add(keyOf(next)).size)
            queue.push({ world: next, history: `${history}${name}\n` });
        }
      } catch (error) {
        throw new Error(`${(error as Error).message}, after:\n${history}${last}`, { cause: error });
      }
    }
    return seen.size;
  }

  *#steps(world: World): Generator<Step> {
    const nodes = running(world);
    for (const [id, node] of nodes) {
      yield [`${id} applies its log`, () => offer(world, id, node.record)];
      for (const [peer, other] of nodes.filter(([one]) => areLinked(world, id, one))) {
        yield [`${id} gets the topology of ${peer}`, () => offer(world, id, other.own, peer)];
        if (other.written > node.written && shareGroup(world, id, peer)) {
          const store = node.store === "restored" ? "sound" : node.store;
          const log = { record: other.record, written: other.written, store } as const;
          yield [`${id} gets the log of ${peer}`, () => changed(world, id, log)];
        }
      }
      for (const quorum of quorumsOf(world, id))
        yield [`${id} commits with ${quorum.join()}`, () => this.#commit(world, id, quorum)];
      for (const lost of world.recoveries)
        yield [`${id} plans a recovery without ${lost}`, () => this.#gather(world, id, lost)];
      if (node.promised !== undefined && node.promised.topology.epoch > node.record.topology.epoch)
        yield [`${id} installs the recovery`, () => offer(world, id, node.promised!)];
      if (world.restores.includes(id)) {
        const rest = { ...world, restores: world.restores.replace(id, "") };
        const restored = { ...this.#founded, store: "restored", promised: undefined } as const;
        yield [`${id} is restored`, () => changed(rest, id, restored)];
      }
      if (node.store === "restored")
        yield [`${id} accepts its loss`, () => changed(world, id, { store: "accepted" })];
    }
  }

  /** The leader records its own topology if the group lacks it, then its accepted loss, and then the next change. */
  #commit(world: World, leader: string, quorum: readonly string[]): World | undefined {
    const { own, record, store } = world.nodes[leader]!;
    const base = baseOfChange(own.topology, record.topology, true);
    if (base === undefined && verdictOf(world, leader, record) === "superseded") return undefined;
    if (base === own.topology && isGivenUp(own, record))
      throw new Error(`the leader ${leader} undoes a lineage`);
    if (base === undefined || (base !== own.topology && offer(world, leader, record) === undefined))
      throw new Error(`the leader ${leader} can never change the topology again`);
    if (base !== own.topology) return undefined;
    const change = record !== own ? undefined : store === "accepted" ? "accept loss" : world.changes[0];
    if (change === undefined && record === own) return undefined;
    // Each restored node begins a lineage of its own.
    const step = store === "accepted" ? `loss of ${leader}` : `${change}`;
    const next = change ? this.#next(own, step, (name) => after(base, change, name)) : own;
    if (next === undefined) return undefined;
    const written = 1 + Math.max(...Object.values(world.nodes).map((node) => node.written));
    for (const id of quorum) world = changed(world, id, { record: next, written });
    if (change === undefined) return world;
    world = offer(world, leader, next)!;
    if (store === "accepted") return changed(world, leader, { store: "sound" });
    if (change.startsWith("join")) world = changed(world, change.at(-1)!, { ...this.#founded, own: next });
    return { ...world, changes: world.changes.slice(1) };
  }

  #gather(world: World, operator: string, lost: string): World | undefined {
    const survivors = running(world).filter(
      ([id]) => !lost.includes(id) && (id === operator || areMembers(world, id, operator)),
    );
    if (lost.includes(operator)) return undefined;
    const promised = this.#recovery(survivors, lost);
    if (promised === undefined) return undefined;
    for (const [id, { own }] of survivors) {
      if (dropsRecovery(own, promised)) throw new Error(`the plan undoes a recovery that ${id} has applied`);
      world = changed(world, id, { promised });
    }
    return { ...world, recoveries: world.recoveries.filter((one) => one !== lost) };
  }

  /** Returns undefined if the plan is refused, or leaves the system group as it is. */
  #recovery(survivors: readonly (readonly [string, Node])[], lost: string): Version | undefined {
    const newest = survivors.map(([, { own }]) => own).reduce((a, b) => (epochOf(b) > epochOf(a) ? b : a));
    const name = `recover ${lost} ${keyOf({ ...this.#first, nodes: Object.fromEntries(survivors) })}`;
    const recover = (): Topology | undefined => {
      const states = new Map(survivors.map(([id, node]) => [id, stateOf(node)]));
      const members = [...lost].filter((id) => memberOf(newest.topology, id));
      const plan = planRecovery(states, members, () => 1);
      if (plan.kind === "refused" || plan.system === undefined) return undefined;
      const id = `${newest.id} ${lost} ${plan.epochMin} ${plan.system.survivor}`;
      const outcome = applyChanges(newest.topology, recoveryOf(plan, id));
      return outcome.kind === "changed" ? outcome.topology : undefined;
    };
    // Many reports lead to the same topology, which must be one version.
    const topology = this.#next(newest, name, recover)?.topology;
    return topology && this.#next(newest, topology.lineage!.id, () => topology, true);
  }

  #next(
    parent: Version | undefined,
    step: string,
    make: (name: string) => Topology | undefined,
    isRecovery = false,
  ) {
    const name = `${parent?.id} ${step}`;
    if (!this.#versions.has(name)) {
      const [topology, ancestors] = [make(name), new Set(parent?.ancestors)];
      const fenced = new Set(topology?.fenced.map((storeId) => storeId.replace(/^store-/, "")));
      const admitted = new Set(topology?.members.map(({ nodeId }) => nodeId).filter((id) => !fenced.has(id)));
      const version = topology && {
        id: this.#versions.size,
        topology,
        ancestors,
        isRecovery,
        fenced,
        admitted,
      };
      if (version !== undefined) ancestors.add(version);
      this.#versions.set(name, version);
    }
    return this.#versions.get(name);
  }

  /** The checks look only at each node's two topologies and its store, which many worlds have in common. */
  #check(world: World): void {
    let key = "";
    for (const [id, { own, record, store }] of Object.entries(world.nodes))
      key += `${id} ${own.id} ${record.id} ${store},`;
    if (this.#checked.has(key)) return;
    this.#checked.add(key);
    for (const [id, node] of running(world)) {
      checkStrangers(world, id);
      checkBase(world, id);
      checkSuperseded(world, id);
      if (node.own.topology.voters.includes(id)) checkCatchUp(world, id);
      const { voters, members } = node.own.topology;
      const others = members.flatMap(({ nodeId }) => (nodeId === id ? [] : nodeId)).join("");
      const mustRecover = node.store === "sound" && voters.join() !== id;
      if (mustRecover && this.#recovery([[id, node]], others) === undefined)
        throw new Error(`${id} cannot be recovered as the only survivor`);
    }
  }
}

/** A node that can reach its voters believes neither another cluster, nor a copy of its own that was started from snapshots. */
function checkStrangers(world: World, id: string): void {
  const { own, store } = world.nodes[id]!;
  const copy = { ...own.topology, epoch: epochOf(own) + 1 };
  const local = { mayBeOutdated: store !== "sound", isReachable: () => true };
  if (judgeTopology(own.topology, { ...copy, clusterId: "other" }, id, local) === "adopt")
    throw new Error(`${id} adopts the topology of another cluster`);
  const older = { ...own.topology, lineage: { id: "copy", epoch: epochOf(own), lost: [] } };
  const verdicts = [copy, older].map((one) => judgeTopology(own.topology, one, "stranger", local));
  if (verdicts.includes("superseded") || (store === "sound" && verdicts.includes("adopt")))
    throw new Error(`${id} believes a copy of its cluster`);
}

/** A node whose history has been given up learns that from any member that knows. No other node believes that of itself. */
function checkSuperseded(world: World, id: string): void {
  const { own } = world.nodes[id]!;
  for (const [peer, { own: other }] of running(world).filter(([one]) => areLinked(world, id, one))) {
    const verdict = verdictOf(world, id, other, peer);
    if (isAdmitted(own, peer) && isGivenUp(own, other) && verdict !== "adopt" && verdict !== "superseded")
      throw new Error(`${id} does not notice that its history has been given up`);
    const isWrong =
      !isAdmitted(own, peer) ||
      !dropsLineage(other, own) ||
      other.ancestors.has(own) ||
      undoesRecovery(own, other);
    if (verdict === "superseded" && isWrong) throw new Error(`${id} gives up its history because of ${peer}`);
  }
}

/** A follower's change builds on the later of two topologies in one history, and never overrules a leader of another. */
function checkBase(world: World, id: string): void {
  const { own } = world.nodes[id]!;
  for (const [leader, { own: recorded, record }] of running(world)) {
    if (record !== recorded || !shareGroup(world, id, leader)) continue;
    const base = baseOfChange(own.topology, recorded.topology, false);
    const later = recorded.ancestors.has(own) ? recorded : own.ancestors.has(recorded) ? own : undefined;
    if (later !== undefined && base !== later.topology)
      throw new Error(`a change by ${id} does not build on the latest topology`);
    if (base === own.topology && own !== recorded && offer(world, leader, own, id) === undefined)
      throw new Error(`${id} overwrites the record of ${leader} with a topology that ${leader} ignores`);
  }
}

/** Every member that is merely behind a voter catches up, although only that voter announces its topology (S19). */
function checkCatchUp(world: World, voter: string): void {
  const goal = world.nodes[voter]!.own;
  const behind = running(world).filter(
    ([id, { own, record }]) => goal.ancestors.has(own) && goal.ancestors.has(record) && isAdmitted(goal, id),
  );
  const ids = behind.map(([id]) => id);
  const isReachable = (id: string): boolean => ids.includes(id);
  const owns = new Map(behind.map(([id, { own }]) => [id, own]));
  for (let round = 0; round < ids.length; round++) {
    for (const [id, { store, record }] of behind) {
      const judge = (offered: Version, sender?: string) => {
        const local = { mayBeOutdated: store !== "sound", isReachable };
        const verdict = judgeTopology(owns.get(id)!.topology, offered.topology, sender, local);
        if (verdict === "adopt") owns.set(id, offered);
        return verdict;
      };
      judge(record);
      if (judge(goal, voter) !== "fetch") continue;
      for (const member of ids)
        if (memberOf(owns.get(id)!.topology, member)) judge(owns.get(member)!, member);
    }
  }
  const stuck = ids.find((id) => owns.get(id) !== goal);
  if (stuck !== undefined) throw new Error(`${stuck} never catches up with ${voter}`);
}

/** What must hold whenever a node goes from one topology to another. */
function checkSuccession(id: string, before: Version, next: Version): void {
  const [old, now] = [before.topology, next.topology];
  if (before.ancestors.has(next)) throw new Error(`${id} goes back`);
  if (old.fenced.some((storeId) => !now.fenced.includes(storeId))) throw new Error(`${id} lifts a fence`);
  if (undoesRecovery(before, next)) throw new Error(`${id} undoes a recovery`);
  // Nobody knows which epochs an accepted loss has lost, so a node that missed two of them may see one twice.
  if (!next.ancestors.has(before) && !dropsRecovery(next, before)) return;
  const configurations = [
    [old.votersEpoch, now.votersEpoch, old.voters, now.voters],
    [
      old.partitions[0]!.epoch,
      now.partitions[0]!.epoch,
      old.partitions[0]!.replicas,
      now.partitions[0]!.replicas,
    ],
  ] as const;
  for (const [oldEpoch, epoch, oldVoters, voters] of configurations)
    if (isAdmitted(next, id) && epoch < oldEpoch + Number(!sameNodes(oldVoters, voters)))
      throw new Error(`${id} uses the epoch of a configuration twice (R31)`);
}

/** The operator may overrule a recovery with another, by declaring the nodes that have it lost. */
function undoesRecovery(before: Version, next: Version): boolean {
  return dropsRecovery(before, next) && !dropsRecovery(next, before);
}

/** Whether only `other` has begun a lineage since the two histories parted, and `own` has fenced nobody meanwhile. */
function isGivenUp(own: Version, other: Version): boolean {
  const isFenceKept = own.topology.fenced.every((storeId) => other.topology.fenced.includes(storeId));
  return isFenceKept && dropsLineage(other, own) && !dropsLineage(own, other);
}

function dropsLineage(before: Version, next: Version): boolean {
  return [...before.ancestors].some(
    (one) => one.topology.lineage?.epoch === epochOf(one) && !next.ancestors.has(one),
  );
}

function dropsRecovery(before: Version, next: Version): boolean {
  return [...before.ancestors].some((one) => one.isRecovery && !next.ancestors.has(one));
}

/** The node is cut off from all others, which makes it the most trusting. */
function verdictOf(world: World, id: string, offered: Version, sender?: string): Verdict {
  const { own, store } = world.nodes[id]!;
  const local = { mayBeOutdated: store !== "sound", isReachable: (one: string) => one === id };
  return judgeTopology(own.topology, offered.topology, sender, local);
}

/** Returns undefined unless the node adopts the topology. */
function offer(world: World, id: string, offered: Version, sender?: string): World | undefined {
  const { own, promised } = world.nodes[id]!;
  if (verdictOf(world, id, offered, sender) !== "adopt") return undefined;
  checkSuccession(id, own, offered);
  const isOpen = promised !== undefined && epochOf(promised) > epochOf(offered);
  return changed(world, id, { own: offered, promised: isOpen ? promised : undefined });
}

/** Applies a change in one step, with its moves. The only partition stays on the voters. */
function after(topology: Topology, change: Change, name: string): Topology | undefined {
  const id = change.at(-1)!;
  const next = { ...topology, epoch: topology.epoch + 1 };
  const withVoters = (voters: readonly string[]): Topology => ({
    ...next,
    voters,
    votersEpoch: topology.votersEpoch + 1,
    partitions: [{ epoch: topology.partitions[0]!.epoch + 1, replicas: voters, phase: "stable" }],
  });
  if (change === "move") return next;
  if (change === "accept loss") return { ...next, lineage: { id: name, epoch: next.epoch, lost: [] } };
  if (change.startsWith("join"))
    return { ...next, members: [...next.members, { ...describeMember(id), state: "active" }] };
  if (memberOf(topology, id)?.state !== "active") return undefined;
  if (change.startsWith("votes to")) return withVoters([id]);
  if (topology.voters.includes(id)) return undefined;
  const members = next.members.filter(({ nodeId }) => nodeId !== id);
  return { ...next, members, fenced: [...next.fenced, `store-${id}`] };
}

/** Returns the smallest majorities with which the node can lead. */
function quorumsOf(world: World, leader: string): string[][] {
  const { own, written } = world.nodes[leader]!;
  const { voters } = own.topology;
  if (!voters.includes(leader)) return [];
  const subsets: string[][] = [[]];
  for (const [id, node] of running(world)) {
    const mayVote = voters.includes(id) && node.store !== "restored" && node.written <= written;
    if (mayVote && (id === leader || shareGroup(world, id, leader)))
      subsets.push(...subsets.map((some) => [...some, id]));
  }
  return subsets.filter((some) => some.includes(leader) && some.length === majorityOf(voters.length));
}

function stateOf({ own, record, written, store }: Node): SurvivorState {
  const copy = {
    lastBallot: BALLOT_NONE,
    lastIndex: written,
    commitIndex: 0,
    complete: store !== "restored",
  };
  const epochBound = Math.max(epochOf(own), epochOf(record));
  const copies = new Map([[0, copy]]);
  return { topology: own.topology, epochBound, system: copy, copies, lastChild: 0, leftovers: [] };
}

const epochOf = ({ topology }: Version): number => topology.epoch;
const isFenced = ({ fenced }: Version, id: string): boolean => fenced.has(id);
const isAdmitted = ({ admitted }: Version, id: string): boolean => admitted.has(id);

/** A node exits once its own topology shuts it out. */
const running = ({ nodes }: World) => Object.entries(nodes).filter(([id, { own }]) => isAdmitted(own, id));
const areLinked = ({ nodes }: World, a: string, b: string): boolean =>
  a !== b && !isFenced(nodes[a]!.own, b) && !isFenced(nodes[b]!.own, a);
const areMembers = ({ nodes }: World, a: string, b: string): boolean =>
  isAdmitted(nodes[a]!.own, b) && isAdmitted(nodes[b]!.own, a);
/** Whether the replicas of the system group accept each other's messages (R31). */
const shareGroup = (world: World, a: string, b: string): boolean =>
  areMembers(world, a, b) &&
  world.nodes[a]!.own.topology.votersEpoch === world.nodes[b]!.own.topology.votersEpoch;

/** Object spreads would take much of the search's time here. */
function changed({ nodes, changes, recoveries, restores }: World, id: string, change: Partial<Node>): World {
  const next: Record<string, Node> = Object.assign({}, nodes);
  next[id] = Object.assign({}, nodes[id], change);
  return { nodes: next, changes, recoveries, restores };
}

/** Only the order of the logs matters. */
function keyOf({ nodes, changes, recoveries, restores }: World): string {
  const all = Object.values(nodes);
  const numbers = [changes.length];
  for (const [i, id] of Object.keys(nodes).entries()) {
    const { own, record, written, store, promised } = all[i]!;
    let rank = 0;
    for (const other of all) if (other.written < written) rank++;
    numbers.push(
      id.charCodeAt(0),
      own.id,
      record.id,
      rank,
      store.charCodeAt(0),
      promised ? promised.id + 1 : 0,
    );
  }
  // One character for each number is much cheaper than its digits.
  return `${String.fromCodePoint(...numbers)} ${recoveries.join()} ${restores}`;
}
