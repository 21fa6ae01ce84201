/**
 * A group of replicas of one partition, with manual control of messages, disks and time. The test decides which
 * messages arrive, which are lost, and when a write becomes durable.
 */
import { BALLOT_NONE, type Ballot } from "../../../core/ballot.js";
import type { LogIndex, NodeId } from "../../../core/ids.js";
import { SeededRandom } from "../../../core/random.js";
import { encodeOpenEntry } from "../../../replication/consensus/entry.js";
import { LogTail } from "../../../replication/consensus/log-tail.js";
import type { LogEntry, ConsensusMessage } from "../../../replication/consensus/messages.js";
import { Replica } from "../../../replication/consensus/replica.js";
import type { Outgoing, Output } from "../../../replication/consensus/replica-output.js";
import {
  DEFAULT_REPLICA_SETTINGS,
  type ReplicaSettings,
} from "../../../replication/consensus/replica-settings.js";
import type { Configuration } from "../../../ring/configuration.js";

export interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: ConsensusMessage;
}

/** The state that survives a crash. */
export interface Disk {
  readonly promised: Ballot;
  readonly log: readonly LogEntry[];
}

const EMPTY_DISK: Disk = { promised: BALLOT_NONE, log: [] };

interface Write {
  readonly write: Output["write"];
  readonly sendAfterWrite: readonly Outgoing[];
}

/** One run of a replica, from start to restart, together with its persistent disk. */
export class Member {
  readonly replica: Replica;
  disk: Disk;
  readonly boot: number;
  /** Pending writes that are not durable yet, oldest first. */
  readonly writes: Write[] = [];
  /** Entries released for applying since the last restart. */
  readonly applied: LogEntry[] = [];
  /** Reads that are ready to be served, in order. */
  readonly reads: { readonly id: number; readonly index: LogIndex }[] = [];
  /** Number of times the replica reported losing its ballot. */
  lost = 0;

  constructor(replica: Replica, disk: Disk, boot: number) {
    this.replica = replica;
    this.disk = disk;
    this.boot = boot;
  }

  get readsReady(): number[] {
    return this.reads.map(({ id }) => id);
  }
}

export class ReplicaGroup {
  nowMs = 0;
  /** Undelivered messages, oldest first. */
  inFlight: Envelope[] = [];
  readonly #members = new Map<NodeId, Member>();
  readonly #settings: ReplicaSettings;
  /** Nodes that are cut off from the rest. */
  #island: readonly NodeId[] = [];
  readonly #random: SeededRandom;

  constructor(
    configuration: Configuration,
    options: {
      readonly settings?: Partial<ReplicaSettings>;
      readonly disks?: Readonly<Record<NodeId, Disk>>;
      readonly seed?: number;
    } = {},
  ) {
    this.#settings = { ...DEFAULT_REPLICA_SETTINGS, ...options.settings };
    this.#random = new SeededRandom(options.seed ?? 1);
    for (const nodeId of new Set([...configuration.voters.flat(), ...configuration.learners]))
      this.#start(nodeId, configuration, options.disks?.[nodeId] ?? EMPTY_DISK, 1);
  }

  get ids(): NodeId[] {
    return [...this.#members.keys()];
  }

  member(nodeId: NodeId): Member {
    return this.#members.get(nodeId)!;
  }

  replica(nodeId: NodeId): Replica {
    return this.member(nodeId).replica;
  }

  // Actions

  /** Runs `act` on one replica and collects its output. */
  at<T>(nodeId: NodeId, act: (replica: Replica) => T): T {
    const result = act(this.replica(nodeId));
    this.#takeOutput(nodeId);
    return result;
  }

  campaign(nodeId: NodeId): void {
    this.at(nodeId, (replica) => replica.campaign(this.nowMs));
  }

  /** Makes all of a node's pending writes durable. */
  persist(nodeId: NodeId): void {
    const member = this.member(nodeId);
    for (const { write, sendAfterWrite } of member.writes.splice(0)) {
      if (write !== undefined) {
        const { truncateFrom = Infinity, append, promised = member.disk.promised } = write;
        const kept = member.disk.log.filter(({ index }) => index < truncateFrom);
        member.disk = { promised, log: [...kept, ...append] };
        this.at(nodeId, (replica) => replica.persisted(write.mark, this.nowMs));
      }
      this.#post(nodeId, sendAfterWrite);
    }
  }

  /** Delivers the oldest message that matches `which`. Throws if there is none. */
  deliver(which: (envelope: Envelope) => boolean): void {
    const at = this.inFlight.findIndex(which);
    if (at < 0) throw new Error("no such message is on its way");
    const [envelope] = this.inFlight.splice(at, 1);
    this.#hand(envelope!);
  }

  /** Drops every message that matches `which`. */
  drop(which: (envelope: Envelope) => boolean = () => true): void {
    this.inFlight = this.inFlight.filter((envelope) => !which(envelope));
  }

  /** Cuts these nodes off from the others. With no arguments, heals the network. */
  isolate(...nodeIds: NodeId[]): void {
    this.#island = nodeIds;
  }

  /** Delivers messages and persists writes until the group is idle. */
  settle(): void {
    for (let step = 0; this.#step(() => true); step++)
      if (step > 10_000) throw new Error("the replicas do not come to rest");
  }

  /** Delivers messages that match `which` and persists writes until `done` returns true. Throws if it never does. */
  settleUntil(done: () => boolean, which: (envelope: Envelope) => boolean = () => true): void {
    for (let step = 0; !done(); step++)
      if (step > 10_000 || !this.#step(which)) throw new Error("it does not come to that");
  }

  /** Advances time on all replicas. */
  advance(ms: number): void {
    this.nowMs += ms;
    for (const nodeId of this.ids) this.at(nodeId, (replica) => replica.tick(this.nowMs));
  }

  /** Restarts a node from its durable state. Messages in flight are kept. */
  restart(nodeId: NodeId): void {
    const { replica, disk, boot } = this.member(nodeId);
    this.#start(nodeId, replica.configuration, disk, boot + 1);
  }

  /** Elects a node as leader and commits its OPEN entry. Throws if the election fails. */
  elect(nodeId: NodeId): void {
    this.campaign(nodeId);
    this.settle();
    if (!this.replica(nodeId).isOpen) throw new Error(`${nodeId} was not elected`);
  }

  /** Proposes an entry and returns its index, or undefined if the replica cannot propose. */
  propose(nodeId: NodeId, content: string): LogIndex | undefined {
    return this.at(nodeId, (replica) => replica.propose(Buffer.from(content)));
  }

  // Inspection

  /** Formats a node's log as text, showing each entry's ballot round and content. */
  log(nodeId: NodeId): string {
    const { tail } = this.replica(nodeId);
    return asText(tail.slice(tail.baseIndex + 1, Infinity));
  }

  applied(nodeId: NodeId): string {
    return asText(this.member(nodeId).applied);
  }

  /** Returns the kinds of the messages in flight from one node to another. */
  kinds(from: NodeId, to: NodeId): string[] {
    return this.inFlight
      .filter((envelope) => envelope.from === from && envelope.to === to)
      .map(({ message }) => message.kind);
  }

  /**
   * Takes the first available action: deliver the oldest message, persist a write, or send a pending commit notice.
   * Returns false if there was nothing to do.
   */
  #step(which: (envelope: Envelope) => boolean): boolean {
    if (this.inFlight.some(which)) {
      this.deliver(which);
      return true;
    }
    const writer = this.ids.find((nodeId) => this.member(nodeId).writes.length > 0);
    const teller = this.ids.find((nodeId) => this.replica(nodeId).hasUnsentCommit);
    if (writer !== undefined) this.persist(writer);
    else if (teller !== undefined) this.at(teller, (replica) => replica.sendCommitNotice());
    return writer !== undefined || teller !== undefined;
  }

  #start(nodeId: NodeId, configuration: Configuration, disk: Disk, boot: number): void {
    const tail = new LogTail();
    for (const entry of disk.log) tail.append(entry);
    const replica = new Replica({
      partition: 0,
      self: nodeId,
      boot,
      configuration,
      random: this.#random,
      settings: this.#settings,
      standing: { kind: "voting", mustFollow: false },
      restored: { promised: disk.promised, commitIndex: 0, tail },
    });
    this.#members.set(nodeId, new Member(replica, disk, boot));
  }

  #hand({ from, to, message }: Envelope): void {
    const replica = this.#members.get(to)?.replica;
    if (replica === undefined || this.#island.includes(from) !== this.#island.includes(to)) return;
    // Drop messages from other epochs, as the real driver does (R31).
    if (message.epoch !== replica.configuration.epoch) return;
    this.at(to, () => replica.receive(from, message, this.nowMs));
  }

  #takeOutput(nodeId: NodeId): void {
    const member = this.member(nodeId);
    const { write, send, sendAfterWrite, committed, readsReady, lost, diskRequests } =
      member.replica.takeOutput();
    if (write !== undefined || sendAfterWrite.length > 0) member.writes.push({ write, sendAfterWrite });
    member.applied.push(...committed);
    member.reads.push(...readsReady);
    if (lost) member.lost++;
    for (const request of diskRequests) {
      const entries = member.disk.log.filter(({ index }) => index >= request.fromIndex);
      this.#post(nodeId, [member.replica.fetchedFrom(request, entries, false)!]);
    }
    this.#post(nodeId, send);
  }

  #post(from: NodeId, outgoing: readonly Outgoing[]): void {
    for (const { to, message } of outgoing) this.inFlight.push({ from, to, message });
  }
}

export function asText(entries: readonly LogEntry[]): string {
  return entries.map(({ ballot, bytes }) => `${ballot.round}${contentOf(bytes)}`).join(" ");
}

function contentOf(bytes: Uint8Array): string {
  return bytes[0] === encodeOpenEntry(BALLOT_NONE)[0] ? "open" : Buffer.from(bytes).toString();
}

/** Parses a log in the format of `asText`. All ballots belong to `nodeId`. */
export function logOf(text: string, nodeId: NodeId = "z"): LogEntry[] {
  let ballot = BALLOT_NONE;
  return text.split(" ").map((word, i) => {
    const [, round, content] = /^(\d+)(.*)$/.exec(word)!;
    const bytes = content === "open" ? encodeOpenEntry(ballot) : Buffer.from(content!);
    ballot = { round: Number(round), nodeId, boot: 1 };
    return { index: i + 1, ballot, bytes };
  });
}

/** Returns a disk that holds this log and a promise for the ballot of its last entry. */
export function diskOf(text: string): Disk {
  const log = logOf(text);
  return { promised: log.at(-1)!.ballot, log };
}
