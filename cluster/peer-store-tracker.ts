/**
 * Tracks the state of the other nodes' stores in order to detect a data directory that was rolled back as a whole
 * (R16). A rolled-back node cannot detect this on its own.
 *
 * Each node asks the other members for their store generation and for the generation they remember for its own store.
 * It asks a peer within about a second of being notified of a new generation, and asks all peers every ten seconds in
 * case a notification was lost. It only trusts replies to requests that it sent to a member's known address, because
 * otherwise an outsider could take away a node's vote with a forged message. The results are saved in the store, so
 * they survive a crash.
 *
 * A store's generation increases once a second while the store is being written (`store-generation.ts`). A generation
 * and all earlier writes are durable before peers learn of it, so a store that is behind what its peers remember has
 * lost data.
 */
import { singleFlight, type SingleFlight } from "../core/async/single-flight.js";
import type { Clock } from "../core/clock.js";
import { ByteReader, ByteWriter } from "../core/byte-writer.js";
import type { NodeId, StoreId } from "../core/ids.js";
import { pause } from "../core/async/pause.js";
import {
  advancePast,
  OLDER_COPY,
  writeGeneration,
  type GenerationRecord,
} from "../storage/directory/store-admission.js";
import {
  isOutdated,
  type RememberedGeneration,
  type StoreStart,
} from "../storage/directory/store-generation.js";
import type { Mutation, Store } from "../storage/store.js";

const TURN_MS = 1_000;
/** Members that have announced no change are polled once in this many rounds. */
const QUIET_TURNS = 10;
/** Retry interval for a node that is up but has not opened its store yet. */
const AGAIN_MS = 100;

/**
 * Control message topic for announcing a new store generation. The message is empty, because only replies are trusted.
 */
export const STORE_TOPIC = "store";

/** Key prefix in the node's own column family. The peer's node id follows it. */
const PREFIX = new TextEncoder().encode("store of ");
const PREFIX_END = new TextEncoder().encode("store of!");

export interface StorePeer {
  readonly nodeId: NodeId;
  readonly storeId: StoreId;
  /** Address at which to query the peer. */
  readonly address: string;
}

/** The latest remembered state of a store. */
export interface RememberedStore extends RememberedGeneration {
  readonly bootCount: number;
}

export interface StoreReport {
  /** State of the replying node's store. */
  readonly own: RememberedStore & StoreStart;
  /** The latest state that the replying node remembers for the requester's store, if any. */
  readonly yours: RememberedStore | undefined;
}

/** Queries a peer for its report. Never rejects. Resolves to `later` if the node is up but cannot report yet. */
export type AskStore = (peer: StorePeer) => Promise<StoreReport | "later" | "unreachable">;

export interface PeerStoreTrackerOptions {
  readonly store: Store;
  readonly generationRecord: GenerationRecord;
  readonly clock: Clock;
  readonly ask: AskStore;
  /** Notifies a peer, if reachable, that this store has a new generation. The peer handles it in `markChanged`. */
  readonly tell: (peer: StorePeer) => void;
  readonly fail: (error: unknown) => void;
}

interface Known extends RememberedStore {
  readonly address: string;
}

export class PeerStoreTracker {
  readonly #options: PeerStoreTrackerOptions;
  readonly #known: Map<NodeId, Known>;
  /** Number of writes made by this class, which do not trigger a new generation. */
  #ownWrites = 0;
  #coveredWrites = 0;
  /** Peers that have replied and have not announced a change since. */
  readonly #quiet = new Set<NodeId>();
  #turns = 0;
  #stopTimer: () => void = () => undefined;
  #turn: SingleFlight<void> | undefined;

  private constructor(options: PeerStoreTrackerOptions, known: Map<NodeId, Known>) {
    this.#options = options;
    this.#known = known;
  }

  /** Loads the remembered peer states. The store must already have passed the checks in `store-admission.ts`. */
  static async open(options: PeerStoreTrackerOptions): Promise<PeerStoreTracker> {
    const { store } = options;
    const range = { gte: PREFIX, lt: PREFIX_END, limit: Infinity };
    const rows = await store.scan(store.nodeFamily, range);
    const known = rows.map(({ key, value }) => [nodeOf(key), decodeKnown(value)] as const);
    return new PeerStoreTracker(options, new Map(known));
  }

  /** Builds the reply for the node that owns the store `asker`. */
  report(asker: StoreId): StoreReport {
    const {
      storeId,
      storeGeneration: generation,
      bootCount,
      startId,
      startGeneration,
    } = this.#options.generationRecord;
    const yours = [...this.#known.values()].find((known) => known.storeId === asker);
    return { own: { storeId, generation, bootCount, startId, startGeneration }, yours };
  }

  /**
   * Whether a peer's store is older than the state remembered for it. Such a peer must be ignored until it has detected
   * the rollback itself.
   */
  isOutdated(peer: StoreStart): boolean {
    return isOutdated(peer, this.report(peer.storeId).yours);
  }

  /** The remembered nodes, with their last known addresses. */
  get peers(): StorePeer[] {
    return [...this.#known].map(([nodeId, { storeId, address }]) => ({ nodeId, storeId, address }));
  }

  /**
   * Asks the peers whether this store was rolled back. Call it before this node's replicas vote. If a peer remembers a
   * newer state than the store had at startup, the store loses its vote, unless an operator has accepted the loss.
   * Skips unreachable peers and waits up to `waitMs` for the rest.
   */
  async consult(peers: readonly StorePeer[], waitMs: number): Promise<void> {
    const { clock } = this.#options;
    let isOver = false;
    let later: RememberedStore | undefined;
    const hear = async (peer: StorePeer): Promise<void> => {
      for (;;) {
        const report = await this.#options.ask(peer);
        if (isOver || report === "unreachable") return;
        if (report !== "later") {
          later = this.#laterOf(later, report.yours);
          return;
        }
        await pause(clock, AGAIN_MS);
      }
    };
    const all = Promise.all(peers.map(hear));
    await new Promise<void>((resolve) => {
      const cancel = clock.after(waitMs, resolve);
      void all.then(() => {
        cancel();
        resolve();
      });
    });
    isOver = true;
    const { store, generationRecord } = this.#options;
    if (later === undefined) return;
    await generationRecord.noteStore("lacksWrites", OLDER_COPY);
    await advancePast(store, generationRecord, later);
  }

  /**
   * Starts polling the other members. If one of them remembers a newer state of this store, and the store has `failed`
   * as a result, calls `onOutdated` once. The process must then exit.
   */
  start(peers: () => readonly StorePeer[], onOutdated: () => void): void {
    const { clock, fail } = this.#options;
    this.#turn = singleFlight(() => this.#takeTurn(peers(), onOutdated).catch(fail));
    this.#stopTimer = clock.every(TURN_MS, () => void this.#turn!());
  }

  /**
   * Schedules a peer to be polled in the next round. Call this when it announces a new store generation or has just
   * connected.
   */
  markChanged(from: NodeId): void {
    this.#quiet.delete(from);
  }

  /** Stops polling and starts a final generation if there were writes. Call this before closing the store. */
  async stop(): Promise<void> {
    this.#stopTimer();
    await this.#turn?.running;
    await this.#advance();
  }

  async #takeTurn(peers: readonly StorePeer[], onOutdated: () => void): Promise<void> {
    if (await this.#advance()) for (const peer of peers) this.#options.tell(peer);
    const isForAll = this.#turns++ % QUIET_TURNS === 0;
    const asked = peers.filter(({ nodeId }) => isForAll || !this.#quiet.has(nodeId));
    // Mark the peers as quiet before asking them, so that a change announced while the request is in flight triggers
    // another poll.
    for (const { nodeId } of asked) this.#quiet.add(nodeId);
    const reports = await Promise.all(asked.map((peer) => this.#options.ask(peer)));
    const mutations: Mutation[] = [];
    let later: RememberedStore | undefined;
    for (const [i, peer] of asked.entries()) {
      const report = reports[i]!;
      if (typeof report === "string") {
        this.#quiet.delete(peer.nodeId);
        continue;
      }
      later = this.#laterOf(later, report.yours);
      mutations.push(...this.#remember(peer, report.own));
    }
    await this.#write(mutations);
    const { store, generationRecord } = this.#options;
    if (later === undefined) return;
    // An accepted loss does not cover a start that may have reused the ballot rounds of a forgotten one.
    const mayRepeat =
      generationRecord.storeState.kind === "usedAsIs" && later.bootCount >= generationRecord.bootCount;
    await generationRecord.noteStore(mayRepeat ? "failure" : "olderCopy", OLDER_COPY);
    if (generationRecord.storeState.kind !== "failed") return advancePast(store, generationRecord, later);
    this.#stopTimer();
    onOutdated();
  }

  /** Starts a new generation if anything was written since the last one. Returns whether it did. */
  async #advance(): Promise<boolean> {
    const { store, generationRecord } = this.#options;
    const writes = store.writeCount - this.#ownWrites;
    if (writes === this.#coveredWrites) return false;
    this.#coveredWrites = writes;
    this.#ownWrites++;
    const generation = generationRecord.storeGeneration + 1;
    await writeGeneration(store, generationRecord.storeId, generation);
    generationRecord.noteGeneration(generation);
    return true;
  }

  #remember({ nodeId, storeId, address }: StorePeer, own: StoreReport["own"]): Mutation[] {
    if (own.storeId !== storeId) return [];
    const known = this.#known.get(nodeId);
    // If the peer's store was rolled back, keep the state we remember until the peer has detected the rollback and
    // advanced its generation past that state.
    const isLater =
      known?.storeId !== storeId || (!isOutdated(own, known) && own.generation > known.generation);
    if (!isLater && address === known.address) return [];
    const { generation, bootCount, startId } = isLater ? own : known;
    const news = { storeId, generation, bootCount, startId, address };
    this.#known.set(nodeId, news);
    return [{ family: this.#options.store.nodeFamily, key: keyOf(nodeId), value: encodeKnown(news) }];
  }

  /** Returns `b` if it shows that this store was rolled back and is newer than `a`. Otherwise returns `a`. */
  #laterOf(a: RememberedStore | undefined, b: RememberedStore | undefined): RememberedStore | undefined {
    if (!isOutdated(this.#options.generationRecord, b)) return a;
    return a === undefined || b!.generation > a.generation ? b : a;
  }

  async #write(mutations: readonly Mutation[]): Promise<void> {
    if (mutations.length === 0) return;
    this.#ownWrites++;
    await this.#options.store.write(mutations, { sync: "group" });
  }
}

function keyOf(nodeId: NodeId): Uint8Array {
  return Buffer.concat([PREFIX, Buffer.from(nodeId)]);
}

function nodeOf(key: Uint8Array): NodeId {
  return Buffer.from(key.subarray(PREFIX.length)).toString();
}

function encodeKnown({ storeId, generation, bootCount, startId, address }: Known): Uint8Array {
  const numbers = new ByteWriter().uint48(generation).uint48(bootCount);
  return numbers.string(storeId).string(startId).string(address).finish();
}

function decodeKnown(value: Uint8Array): Known {
  const reader = new ByteReader(value);
  const [generation, bootCount] = [reader.uint48(), reader.uint48()];
  const [storeId, startId, address] = [reader.string(), reader.string(), reader.string()];
  return { generation, bootCount, storeId, startId, address };
}
