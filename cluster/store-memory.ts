/**
 * What nodes remember of each other's stores, so that a data directory that went back in time as a whole is noticed (R16):
 * nothing in such a copy can tell that it is one.
 *
 * Every node asks the other members which edition their store has, and what they remember of its own: within about a second
 * of being told that a store has a new edition, and all of them every ten seconds, as what is told may be lost.
 * Both are believed only as answers to a question that this node sent to a member's known address: a claim that anybody could
 * send would let outsiders cost a node its vote. What a node learns it keeps in its store, where it survives a kill.
 *
 * A store's edition grows once a second while the store is written (store-edition.ts). It is on stable storage, and so is
 * everything before it, when others hear of it: a store that has less than they remember has lost something.
 */
import type { Clock } from "../core/clock.js";
import { ByteReader, ByteWriter } from "../core/byte-writer.js";
import type { NodeId, StoreId } from "../core/ids.js";
import { pause } from "../core/pause.js";
import {
  distrustOlderCopy,
  outgrow,
  writeEdition,
  type StoreKeeper,
} from "../storage/directory/store-keeper.js";
import { isOutdated, type RememberedEdition, type StoreStart } from "../storage/directory/store-edition.js";
import type { Mutation, Store } from "../storage/store.js";

const TURN_MS = 1_000;
/** In one turn of so many, members are asked that have nothing new to tell. */
const QUIET_TURNS = 10;
/** Between two questions to a node that is there and has not opened its store yet. */
const AGAIN_MS = 100;

/** The topic of the control message that tells of a new edition. It is empty: only an answer is believed. */
export const STORE_TOPIC = "store";

/** In the node's own family, before the node id. */
const PREFIX = new TextEncoder().encode("store of ");
const PREFIX_END = new TextEncoder().encode("store of!");

export interface StorePeer {
  readonly nodeId: NodeId;
  readonly storeId: StoreId;
  /** Where it can be asked. */
  readonly address: string;
}

/** The newest state of a store that is remembered. */
export interface StoreState extends RememberedEdition {
  readonly bootCount: number;
}

export interface StoreReport {
  /** Of the node that answers. */
  readonly own: StoreState & StoreStart;
  /** The newest state of the asker's store that it remembers; undefined when it remembers none. */
  readonly yours: StoreState | undefined;
}

/** Never rejects. `later`: the node is there, and cannot tell yet. */
export type AskStore = (peer: StorePeer) => Promise<StoreReport | "later" | "unreachable">;

export interface StoreMemoryOptions {
  readonly store: Store;
  readonly keeper: StoreKeeper;
  readonly clock: Clock;
  readonly ask: AskStore;
  /** Tells a peer, if it can be reached, that this store has a new edition (`heardNews`). */
  readonly tell: (peer: StorePeer) => void;
  readonly fail: (error: unknown) => void;
}

interface Known extends StoreState {
  readonly address: string;
}

export class StoreMemory {
  readonly #options: StoreMemoryOptions;
  readonly #known: Map<NodeId, Known>;
  /** Writes of the store that are not worth an edition: those of this memory itself. */
  #ownWrites = 0;
  #coveredWrites = 0;
  #beganWithoutVote = false;
  /** Peers that have answered, and have told of nothing new since. */
  readonly #quiet = new Set<NodeId>();
  #turns = 0;
  #stopTimer: () => void = () => undefined;
  #turn: Promise<void> | undefined;

  private constructor(options: StoreMemoryOptions, known: Map<NodeId, Known>) {
    this.#options = options;
    this.#known = known;
  }

  /** The store must have been admitted (store-keeper.ts). */
  static async open(options: StoreMemoryOptions): Promise<StoreMemory> {
    const { store } = options;
    const range = { gte: PREFIX, lt: PREFIX_END, limit: Infinity };
    const rows = await store.scan(store.nodeFamily, range);
    const known = rows.map(({ key, value }) => [nodeOf(key), decodeKnown(value)] as const);
    return new StoreMemory(options, new Map(known));
  }

  /** The answer to a node with this store. */
  report(asker: StoreId): StoreReport {
    const { storeId, storeEdition: edition, bootCount, startId, startEdition } = this.#options.keeper;
    const yours = [...this.#known.values()].find((known) => known.storeId === asker);
    return { own: { storeId, edition, bootCount, startId, startEdition }, yours };
  }

  /** Whether a peer's store has less than is remembered of it: it must not be heard before it knows that itself. */
  isOutdated(peer: StoreStart): boolean {
    return isOutdated(peer, this.report(peer.storeId).yours);
  }

  /** The nodes that are remembered, where they could be asked last. */
  get peers(): StorePeer[] {
    return [...this.#known].map(([nodeId, { storeId, address }]) => ({ nodeId, storeId, address }));
  }

  /**
   * To be called before this node's replicas vote. If one of these peers remembers more of this store than the start found,
   * the store has no vote, unless an operator accepted the loss. A node that cannot be reached is not waited for, and any
   * other for `waitMs` at most.
   */
  async consult(peers: readonly StorePeer[], waitMs: number): Promise<void> {
    const { clock } = this.#options;
    let isOver = false;
    let later: StoreState | undefined;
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
    const { store, keeper } = this.#options;
    if (later === undefined) return;
    if (!keeper.isLossAccepted) await distrustOlderCopy(keeper);
    await outgrow(store, keeper, later);
  }

  /**
   * Begins to ask `peers`, the other members. `onOutdated` is called, once, when one of them remembers more of this store
   * than it had: the next start has no vote, and this one must end. One that began without a vote may go on, and so may one
   * whose loss is accepted, unless an earlier start may have led in the same rounds.
   */
  start(peers: () => readonly StorePeer[], onOutdated: () => void): void {
    const { clock, fail, keeper } = this.#options;
    this.#beganWithoutVote = keeper.distrusted !== undefined;
    this.#stopTimer = clock.every(TURN_MS, () => {
      this.#turn ??= this.#takeTurn(peers(), onOutdated)
        .catch(fail)
        .finally(() => (this.#turn = undefined));
    });
  }

  /** A peer's store has a new edition, or the peer has just been connected. */
  heardNews(from: NodeId): void {
    this.#quiet.delete(from);
  }

  /** Before the store is closed. */
  async stop(): Promise<void> {
    this.#stopTimer();
    await this.#turn;
    await this.#advance();
  }

  async #takeTurn(peers: readonly StorePeer[], onOutdated: () => void): Promise<void> {
    if (await this.#advance()) for (const peer of peers) this.#options.tell(peer);
    const isForAll = this.#turns++ % QUIET_TURNS === 0;
    const asked = peers.filter(({ nodeId }) => isForAll || !this.#quiet.has(nodeId));
    // Before the answers: what is told from now on may not be in them.
    for (const { nodeId } of asked) this.#quiet.add(nodeId);
    const reports = await Promise.all(asked.map((peer) => this.#options.ask(peer)));
    const mutations: Mutation[] = [];
    let later: StoreState | undefined;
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
    const { store, keeper } = this.#options;
    if (later === undefined) return;
    const isAccepted = keeper.isLossAccepted && later.bootCount < keeper.bootCount;
    if (this.#beganWithoutVote || isAccepted) return outgrow(store, keeper, later);
    this.#stopTimer();
    await distrustOlderCopy(keeper);
    onOutdated();
  }

  /** Makes a new edition, if anything was written since the last one. Answers whether there is one. */
  async #advance(): Promise<boolean> {
    const { store, keeper } = this.#options;
    const writes = store.writeCount - this.#ownWrites;
    if (writes === this.#coveredWrites) return false;
    this.#coveredWrites = writes;
    this.#ownWrites++;
    const edition = keeper.storeEdition + 1;
    await writeEdition(store, keeper.storeId, edition);
    keeper.noteEdition(edition);
    return true;
  }

  #remember({ nodeId, storeId, address }: StorePeer, own: StoreReport["own"]): Mutation[] {
    if (own.storeId !== storeId) return [];
    const known = this.#known.get(nodeId);
    // A store that went back is remembered as it was, until its node knows that and goes on from there.
    const isLater = known?.storeId !== storeId || (!isOutdated(own, known) && own.edition > known.edition);
    if (!isLater && address === known.address) return [];
    const { edition, bootCount, startId } = isLater ? own : known;
    const news = { storeId, edition, bootCount, startId, address };
    this.#known.set(nodeId, news);
    return [{ family: this.#options.store.nodeFamily, key: keyOf(nodeId), value: encodeKnown(news) }];
  }

  /** The later of two states that show that this start found too little; undefined when neither does. */
  #laterOf(a: StoreState | undefined, b: StoreState | undefined): StoreState | undefined {
    if (!isOutdated(this.#options.keeper, b)) return a;
    return a === undefined || b!.edition > a.edition ? b : a;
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

function encodeKnown({ storeId, edition, bootCount, startId, address }: Known): Uint8Array {
  const numbers = new ByteWriter().uint48(edition).uint48(bootCount);
  return numbers.string(storeId).string(startId).string(address).finish();
}

function decodeKnown(value: Uint8Array): Known {
  const reader = new ByteReader(value);
  const [edition, bootCount] = [reader.uint48(), reader.uint48()];
  const [storeId, startId, address] = [reader.string(), reader.string(), reader.string()];
  return { edition, bootCount, storeId, startId, address };
}
