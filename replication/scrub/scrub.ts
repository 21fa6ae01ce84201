/**
 * Detects and repairs silent corruption, one partition at a time. The replicas build Merkle trees of their state at the
 * same applied index, and rows that differ are replaced with the majority's version.
 *
 * The state at a given index is identical on all replicas by construction, so any difference is caused by a disk fault,
 * a memory fault or a bug. Each replica pauses applying at exactly the requested index while it opens a snapshot, so
 * write load causes no false alarms. The leader runs the scrub, because its request arrives before any entry that could
 * take a replica past that index.
 *
 * A partition with a single replica has nothing to compare. It is still read, which verifies the store's checksums.
 *
 * Sources: Dynamo, section 4.7 (Merkle trees); Bairavasundaram et al., "An Analysis of Data Corruption in the Storage
 * Stack", FAST 2008 (motivation). Rules R9, R15, R18.
 */
import { backoffMs } from "../../core/async/backoff.js";
import { batchesOf } from "../../core/batches.js";
import { firstIdOf, type LogIndex, type NodeId, type PartitionId } from "../../core/ids.js";
import { tokenOf } from "../../core/token.js";
import { votersOf } from "../../ring/configuration.js";
import type { Row } from "../../storage/store.js";
import { replicasOf } from "../consensus/quorum.js";
import type { Replica } from "../consensus/replica.js";
import { BATCH_BYTES_MAX } from "../message-limits.js";
import { differingLeaves, encodeLeafSet, isLeaves, leafOf } from "./merkle-tree.js";
import type {
  AnyScrubReply,
  ScrubHeader,
  ScrubHeal,
  AnyScrubRequest,
  ScrubReply,
  ScrubRows,
} from "../messages.js";
import type { NodeContext } from "../context/node-context.js";
import { comparableUpTo, differencesOf, sameBytes, type RowDifference } from "./row-vote.js";
import type { ScrubSource } from "./scrub-source.js";

/** Number of indexes to try before giving up, since a replica may already be past the first one. */
const ATTEMPTS = 3;
/**
 * Delay before scrubbing a partition again after a scrub failed or found differences. It doubles with every retry that
 * reads the partition, up to the scrub interval.
 */
const RETRY_MS = 60_000;
/**
 * Overhead added to each row's size when batching repairs. It also keeps a message's row count within the transport's
 * limit.
 */
const ROW_OVERHEAD_BYTES = 100;

/** The result of one scrub. */
export interface ScrubReport {
  readonly partition: PartitionId;
  readonly appliedIndex: LogIndex;
  /** The nodes whose replicas were compared. */
  readonly replicas: readonly NodeId[];
  /** Number of rows in this node's replica. */
  readonly rowCount: number;
  readonly differences: number;
  /** Number of differences on which no majority agreed. */
  readonly undecided: number;
}

/** The local replica of the partition being scrubbed. */
interface ScrubbedReplica {
  readonly partition: PartitionId;
  readonly consensus: Replica;
  readonly appliedIndex: LogIndex;
  readonly scrub: ScrubSource;
}

/** A scrub in progress. */
interface ScrubRun {
  readonly replica: ScrubbedReplica;
  readonly epoch: number;
  /** The id of the current attempt, or 0 if no request has been sent yet. */
  id: number;
  /** The peers that have not replied to the current request yet. */
  readonly waiting: Map<NodeId, Waiting>;
}

interface Waiting {
  readonly request: AnyScrubRequest;
  readonly settle: (reply: AnyScrubReply | undefined) => void;
  readonly deadlineMs: number;
}

export class Scrub {
  readonly #context: NodeContext;
  readonly #replicas: () => Iterable<ScrubbedReplica>;
  readonly #dueMs = new Map<PartitionId, number>();
  /** Per-partition retry count for the backoff. A clean scrub resets it. */
  readonly #retries = new Map<PartitionId, number>();
  #current: ScrubRun | undefined;
  #running: Promise<unknown> = Promise.resolve();
  #lastId: number;
  #stopped = false;

  constructor(context: NodeContext, replicas: () => Iterable<ScrubbedReplica>) {
    this.#context = context;
    this.#replicas = replicas;
    this.#lastId = firstIdOf(context.boot);
  }

  /**
   * Starts the next due scrub, one partition at a time, and abandons requests that cannot complete. Called about once a
   * second.
   */
  maintain(nowMs: number): void {
    const current = this.#current;
    if (current !== undefined) {
      const { replica, epoch, waiting } = current;
      const isOver = replica.consensus.configuration.epoch !== epoch || !this.#runsScrubs(replica);
      for (const [peer, { deadlineMs, settle }] of waiting) {
        if (isOver || nowMs > deadlineMs || !this.#context.transport.isLinked(peer)) settle(undefined);
      }
      return;
    }
    if (this.#context.settings.scrubIntervalMs === 0) return;
    // Pick the most overdue partition. Otherwise the last partitions would starve when a full round takes longer than
    // the interval.
    let next: { readonly replica: ScrubbedReplica; readonly dueMs: number } | undefined;
    for (const replica of this.#replicas()) {
      const dueMs = this.#dueOf(replica.partition, nowMs);
      if (dueMs <= (next?.dueMs ?? nowMs) && this.#runsScrubs(replica)) next = { replica, dueMs };
    }
    if (next !== undefined) void this.scrub(next.replica);
  }

  /**
   * Compares a partition's replicas as soon as the current scrub has finished. Resolves to undefined if they could not
   * be compared.
   */
  scrub(replica: ScrubbedReplica): Promise<ScrubReport | undefined> {
    const scrubbed = this.#running
      .then(() => this.#run(replica))
      .catch((error: unknown) => {
        this.#context.fail(error);
        return undefined;
      });
    this.#running = scrubbed;
    return scrubbed;
  }

  /**
   * Abandons the request to a peer whose link broke. Messages in flight are lost even if the link has already
   * reconnected.
   */
  linkBroke(peer: NodeId): void {
    this.#current?.waiting.get(peer)?.settle(undefined);
  }

  /** Postpones a partition's scrub, because another node has just scrubbed it. */
  scrubbedElsewhere(partition: PartitionId): void {
    this.#scheduleNext(partition);
  }

  onReply(from: NodeId, reply: AnyScrubReply): void {
    const waiting = this.#current?.waiting.get(from);
    if (waiting !== undefined && isReplyTo(waiting.request, reply)) waiting.settle(reply);
  }

  /** Starts no more scrubs. Resolves when the current one has finished. */
  async stop(): Promise<void> {
    this.#stopped = true;
    for (const { settle } of this.#current?.waiting.values() ?? []) settle(undefined);
    await this.#running;
  }

  // Scheduling.

  /**
   * Returns when a partition's scrub is due. First scrubs are spread over the interval by node and partition, so that
   * they do not all start together.
   */
  #dueOf(partition: PartitionId, nowMs: number): number {
    let dueMs = this.#dueMs.get(partition);
    if (dueMs === undefined) {
      const share = tokenOf(Buffer.from(`${this.#context.self}/${partition}`)) / 2 ** 32;
      dueMs = nowMs + share * this.#context.settings.scrubIntervalMs;
      this.#dueMs.set(partition, dueMs);
    }
    return dueMs;
  }

  #scheduleNext(partition: PartitionId): void {
    const { clock, settings } = this.#context;
    this.#retries.delete(partition);
    this.#dueMs.set(partition, clock.monotonicMs() + settings.scrubIntervalMs);
  }

  #scheduleRetry(partition: PartitionId, { wasRead }: { readonly wasRead: boolean }): void {
    const { clock, settings } = this.#context;
    const retries = this.#retries.get(partition) ?? 0;
    const delayMs = backoffMs({ minMs: RETRY_MS, maxMs: settings.scrubIntervalMs }, retries);
    if (wasRead) this.#retries.set(partition, retries + 1);
    this.#dueMs.set(partition, clock.monotonicMs() + delayMs);
  }

  /**
   * Whether this node runs the partition's scrubs. They are run by the leader or, if there is none, by the first
   * reachable voter.
   */
  #runsScrubs({ consensus }: ScrubbedReplica): boolean {
    if (!consensus.canVote || consensus.configuration.voters.length > 1) return false;
    if (consensus.isLeading) return true;
    const { self, transport } = this.#context;
    const { leader } = consensus;
    // The last leader keeps running scrubs even if it has restarted and no longer leads, because the other replicas
    // still defer to it.
    if (leader === self) return true;
    if (leader !== undefined && transport.isLinked(leader)) return false;
    const first = votersOf(consensus.configuration).find((id) => id === self || transport.isLinked(id));
    return first === self;
  }

  // Running a scrub.

  async #run(replica: ScrubbedReplica): Promise<ScrubReport | undefined> {
    if (this.#stopped) return undefined;
    const { configuration } = replica.consensus;
    const scrub: ScrubRun = { replica, epoch: configuration.epoch, id: 0, waiting: new Map() };
    this.#current = scrub;
    const report = await this.#compare(scrub);
    await this.#send(scrub, this.#replicasOf(replica), { rows: [], last: true, quarantine: false });
    this.#current = undefined;
    const { counters } = this.#context;
    if (report === undefined) counters.scrubsGivenUp++;
    else counters.scrubs++;
    if (report?.differences === 0) this.#scheduleNext(replica.partition);
    else this.#scheduleRetry(replica.partition, { wasRead: scrub.id !== 0 });
    return report;
  }

  async #compare(scrub: ScrubRun): Promise<ScrubReport | undefined> {
    const { consensus, partition } = scrub.replica;
    if (consensus.configuration.voters.length > 1) return undefined;
    const treesNeeded = replicasOf(consensus.configuration).length === 1 ? 1 : 2;
    if (this.#replicasOf(scrub.replica).length < treesNeeded) return undefined;
    let atLeast: LogIndex = 0;
    for (let attempt = 0; attempt < ATTEMPTS && !this.#stopped; attempt++) {
      // The leader's uncommitted entries are about to be committed, so use its last index.
      const last = consensus.isLeading ? consensus.lastIndex : scrub.replica.appliedIndex;
      const appliedIndex = Math.max(last, atLeast);
      scrub.id = ++this.#lastId;
      const request = { kind: "scrubRequest", ...headerOf(scrub), appliedIndex } as const;
      const replies = await this.#ask<ScrubReply>(scrub, this.#replicasOf(scrub.replica), request);
      const trees = [...replies].filter(([, { tree }]) => isLeaves(tree));
      atLeast = Math.max(atLeast, ...[...replies.values()].map((reply) => reply.appliedIndex));
      const own = replies.get(this.#context.self);
      if (atLeast > appliedIndex) continue;
      if (own === undefined || trees.length < treesNeeded) return undefined;
      const [, first] = trees[0]!;
      const leaves = new Set(trees.flatMap(([, { tree }]) => differingLeaves(first.tree, tree)));
      const replicas = trees.map(([nodeId]) => nodeId);
      const report = { partition, appliedIndex, replicas, rowCount: own.rowCount };
      if (leaves.size === 0) return { ...report, differences: 0, undecided: 0 };
      const found = await this.#settleRows(scrub, replicas, appliedIndex, encodeLeafSet(leaves));
      return found === undefined ? undefined : { ...report, ...found };
    }
    return undefined;
  }

  /** Compares the rows of the given leaves page by page, and repairs those that differ. */
  async #settleRows(
    scrub: ScrubRun,
    replicas: readonly NodeId[],
    appliedIndex: LogIndex,
    leaves: Uint8Array,
  ): Promise<{ differences: number; undecided: number } | undefined> {
    const { counters } = this.#context;
    const voters = votersOf(scrub.replica.consensus.configuration);
    let differences = 0;
    let undecided = 0;
    let afterKey: Uint8Array | undefined;
    do {
      const pages = await this.#rows(scrub, replicas, leaves, afterKey);
      if (pages.size < replicas.length) return undefined;
      const upTo = comparableUpTo(pages.values());
      const found = differencesOf(pages, voters, upTo);
      differences += found.length;
      undecided += found.filter(({ decided }) => !decided).length;
      this.#reportDifferences(scrub, appliedIndex, found);
      for (const nodeId of replicas) await this.#heal(scrub, nodeId, found);
      afterKey = upTo;
    } while (afterKey !== undefined);
    counters.rowsDifferent += differences;
    counters.rowsUndecided += undecided;
    if (undecided > 0) await this.#breakTie(scrub, replicas, voters);
    return { differences, undecided };
  }

  /**
   * Sends a replica its repairs. The rows come from several replicas' pages, so they may need more than one message.
   */
  async #heal(scrub: ScrubRun, nodeId: NodeId, differences: readonly RowDifference[]): Promise<void> {
    const right = differences
      .filter(({ wrong }) => wrong.includes(nodeId))
      .map(({ key, value = new Uint8Array() }) => ({ key, value }));
    const bytesOf = ({ key, value }: Row): number => ROW_OVERHEAD_BYTES + key.length + value.length;
    for (const rows of batchesOf(right, bytesOf, BATCH_BYTES_MAX))
      await this.#send(scrub, [nodeId], { rows, last: false, quarantine: false });
  }

  /** Fetches the next page from each replica, omitting replicas that cannot provide one. */
  async #rows(
    scrub: ScrubRun,
    replicas: readonly NodeId[],
    leaves: Uint8Array,
    afterKey: Uint8Array | undefined,
  ): Promise<Map<NodeId, ScrubRows>> {
    const request = { kind: "scrubRowsRequest", ...headerOf(scrub), leaves, afterKey } as const;
    const pages = await this.#ask<ScrubRows>(scrub, replicas, request);
    for (const [nodeId, { refused, last, rows }] of pages)
      if (refused || (!last && rows.length === 0)) pages.delete(nodeId);
    return pages;
  }

  /**
   * Breaks a tie when all voters replied but no majority agrees on a row. Quarantines the last voter that is not the
   * leader, so that a transfer replaces its data. Only one voter is quarantined, because the others must still form a
   * quorum. After the transfer, two replicas agree and form a majority.
   */
  async #breakTie(scrub: ScrubRun, replicas: readonly NodeId[], voters: readonly NodeId[]): Promise<void> {
    const loser = voters.findLast((nodeId) => nodeId !== this.#context.self);
    const all = voters.every((nodeId) => replicas.includes(nodeId));
    if (loser === undefined || voters.length < 3 || !all || !scrub.replica.consensus.isLeading) return;
    await this.#send(scrub, [loser], { rows: [], last: false, quarantine: true });
  }

  #reportDifferences(scrub: ScrubRun, appliedIndex: LogIndex, differences: readonly RowDifference[]): void {
    const { partition } = scrub.replica;
    for (const { key, wrong } of differences)
      this.#context.onCorruption({ kind: "rowDiffers", partition, appliedIndex, leaf: leafOf(key), wrong });
  }

  // Messages.

  #replicasOf({ consensus }: ScrubbedReplica): NodeId[] {
    const { self, transport } = this.#context;
    return replicasOf(consensus.configuration).filter(
      (nodeId) => nodeId === self || transport.isLinked(nodeId),
    );
  }

  /** Sends a request to the replicas, including the local one, and returns the replies by node. Some may be missing. */
  async #ask<Reply extends AnyScrubReply>(
    scrub: ScrubRun,
    replicas: readonly NodeId[],
    request: AnyScrubRequest,
  ): Promise<Map<NodeId, Reply>> {
    const replies = new Map<NodeId, Reply>();
    if (this.#stopped) return replies;
    await Promise.all(
      replicas.map(async (nodeId) => {
        const reply = await (nodeId === this.#context.self
          ? scrub.replica.scrub.reply(nodeId, request)
          : this.#askOther(scrub, nodeId, request));
        if (reply !== undefined) replies.set(nodeId, reply as Reply);
      }),
    );
    return replies;
  }

  #askOther(scrub: ScrubRun, nodeId: NodeId, request: AnyScrubRequest): Promise<AnyScrubReply | undefined> {
    const { clock, settings, transport } = this.#context;
    return new Promise((resolve) => {
      scrub.waiting.set(nodeId, {
        request,
        settle: (reply) => {
          scrub.waiting.delete(nodeId);
          resolve(reply);
        },
        deadlineMs: clock.monotonicMs() + settings.scrubReplyTimeoutMs,
      });
      transport.send(nodeId, request);
    });
  }

  async #send(
    scrub: ScrubRun,
    replicas: readonly NodeId[],
    what: Pick<ScrubHeal, "rows" | "last" | "quarantine">,
  ): Promise<void> {
    const { self, transport } = this.#context;
    for (const nodeId of replicas) {
      const heal: ScrubHeal = { kind: "scrubHeal", ...headerOf(scrub), ...what };
      if (nodeId === self) await scrub.replica.scrub.heal(self, heal);
      else transport.sendBulk(nodeId, heal);
    }
  }
}

function headerOf({ replica, epoch, id }: ScrubRun): ScrubHeader {
  return { partition: replica.partition, epoch, scrubId: id };
}

/** Whether the reply belongs to this request, since a reply to an earlier one may still arrive. */
function isReplyTo(request: AnyScrubRequest, reply: AnyScrubReply): boolean {
  if (reply.scrubId !== request.scrubId) return false;
  if (request.kind === "scrubRequest") return reply.kind === "scrubReply";
  return reply.kind === "scrubRows" && sameBytes(reply.afterKey, request.afterKey);
}
