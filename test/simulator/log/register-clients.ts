/**
 * Clients that operate on a few keys per partition through random nodes and record the results. Like real clients, they
 * retry with the same operation id when they get no response, sometimes on another node. They also occasionally repeat
 * an operation that has already succeeded.
 */
import { checkAtomicRead } from "../../checkers/atomic-batches.js";
import { checkRepetition } from "../../checkers/exactly-once.js";
import type { MonotonicReads } from "../../checkers/monotonic-reads.js";
import { OwnWrites } from "../../checkers/own-writes.js";
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import { PRINCIPALS } from "../faults/long-steps.js";
import { isVoter } from "../../../replication/consensus/quorum.js";
import { unreadKeyPrefix, type ReplicaCluster } from "./replica-cluster.js";
import type { History } from "../history.js";
import type { ReplicaNode } from "./replica-node.js";
import {
  decodeRead,
  decodeResult,
  encodeCommand,
  encodeRead,
  readCached,
  type RegisterCommand,
} from "./register-machine.js";
import { request, type RequestOutcome } from "./request.js";
import type { Clients } from "../recovery.js";
import type { World } from "../world/world.js";

const REGISTERS = 3;
const BATCH_KEYS = 3;
/** Number of concurrent increments that a client sends in one burst. */
const BURST = 16;
/**
 * Minimum time, regardless of clock skew, that a replica waits before forwarding an eventual read (R37). A replica
 * forwards the read if it still lacks a write that its own node has acknowledged. The read may then be served by a
 * replica that is further behind, so slower reads need not be monotonic.
 */
export const READ_FORWARD_MS = 10;
/** Maximum delay before a client repeats a successful operation. */
const LATE_MS = 6_000;
/** Maximum number of retries after an unknown outcome. */
const RETRIES_MAX = 2;

export const registerKeys = (partition: number): string[] =>
  Array.from({ length: REGISTERS }, (_, i) => `p${partition}k${i}`);
export const counterKey = (partition: number): string => `p${partition}c`;
/** Keys that are always written together. */
export const batchKeys = (partition: number): string[] =>
  Array.from({ length: BATCH_KEYS }, (_, i) => `p${partition}b${i}`);

export class RegisterClients implements Clients<ReplicaNode> {
  readonly #world: World;
  readonly #cluster: ReplicaCluster;
  readonly #history: History;
  readonly #monotonic: MonotonicReads;
  readonly #ownWrites = new OwnWrites();
  #nextValue = 0;
  #nextOperation = 0;
  #active = 0;
  #running = false;

  constructor(options: {
    readonly cluster: ReplicaCluster;
    readonly history: History;
    readonly monotonic: MonotonicReads;
  }) {
    this.#world = options.cluster.world;
    this.#cluster = options.cluster;
    this.#history = options.history;
    this.#monotonic = options.monotonic;
  }

  /** Number of clients that have not finished yet. */
  get active(): number {
    return this.#active;
  }

  start(clientCount: number): void {
    this.#running = true;
    for (let i = 0; i < clientCount; i++) {
      this.#client(this.#world.stream(`client ${i}`)).catch((error: unknown) => this.#world.fail(error));
    }
  }

  /** Stops starting new operations. */
  stop(): void {
    this.#running = false;
  }

  async probeWrite(random: Random, node: ReplicaNode, partition: number): Promise<boolean> {
    const command = { kind: "putAll", keys: batchKeys(partition), value: 0 } as const;
    return await this.#succeeds(() => this.#write(random, node, partition, command));
  }

  async probeRead(node: ReplicaNode, partition: number): Promise<boolean> {
    return await this.#succeeds(() => this.#readStrong(node, partition, counterKey(partition)));
  }

  /** Reads the partition's final state, so that each key's history ends with a read. */
  async readEverything(node: ReplicaNode, partition: number): Promise<void> {
    const keys = [...registerKeys(partition), counterKey(partition)];
    const reads = keys.map((key) => this.#readStrong(node, partition, key));
    await Promise.all([...reads, this.#readBatch(node, partition, "strong")]);
  }

  async #succeeds(work: () => Promise<void>): Promise<boolean> {
    const { counts } = this.#history;
    const before = counts.ok;
    await work();
    return counts.ok > before;
  }

  async #client(random: Random): Promise<void> {
    this.#active++;
    for (;;) {
      await this.#world.sleep(nextBetween(random, 1, 60));
      if (!this.#running) break;
      const node = this.#anyNode(random);
      if (node !== undefined) {
        await this.#operate(random, node, nextInteger(random, this.#cluster.options.partitionCount));
      }
    }
    this.#active--;
  }

  #anyNode(random: Random): ReplicaNode | undefined {
    const up = this.#cluster.nodesUp;
    return up.length === 0 ? undefined : up[nextInteger(random, up.length)];
  }

  async #operate(random: Random, node: ReplicaNode, partition: number): Promise<void> {
    const registers = registerKeys(partition);
    const key = registers[nextInteger(random, registers.length)]!;
    const counter = counterKey(partition);
    const value = ++this.#nextValue;
    const write = (command: RegisterCommand): Promise<void> => this.#write(random, node, partition, command);
    const dice = random.next();
    if (dice < 0.15) return this.#readStrong(node, partition, key);
    if (dice < 0.2) {
      // The first read's barrier may still be waiting when the second read arrives (R43).
      const reader = this.#anyNode(random) ?? node;
      const read = () => (reader.isUp ? this.#readStrong(reader, partition, key) : undefined);
      await Promise.all([read(), write({ kind: "put", key, value }).then(read)]);
      return;
    }
    if (dice < 0.25) return this.#readStrong(node, partition, counter);
    if (dice < 0.3) return this.#readBatch(node, partition, "strong");
    if (dice < 0.34) return this.#readBatch(node, partition, "eventual");
    if (dice < 0.41) return this.#readEventual(node, partition, counter);
    if (dice < 0.55) return write({ kind: "put", key, value });
    if (dice < 0.6) return write({ kind: "put", key: `${unreadKeyPrefix(partition)}${value}`, value });
    if (dice < 0.68) return write({ kind: "add", key: counter, value: 1 });
    if (dice < 0.71) {
      const burst = Array.from({ length: BURST }, () => write({ kind: "add", key: counter, value: 1 }));
      await Promise.all(burst);
      return;
    }
    if (dice < 0.82) {
      const expected = random.next() < 0.3 ? null : nextInteger(random, value);
      return write({ kind: "compareAndSet", key, expected, value });
    }
    if (dice < 0.9) return write({ kind: "delete", key });
    if (dice < 0.94) return write({ kind: "putAll", keys: registers, value });
    return write({ kind: "putAll", keys: batchKeys(partition), value });
  }

  async #write(
    random: Random,
    node: ReplicaNode,
    partition: number,
    command: RegisterCommand,
  ): Promise<void> {
    const calledMs = this.#world.nowMs;
    const operationId = `op.${++this.#nextOperation}`;
    const principal = PRINCIPALS[this.#nextOperation % PRINCIPALS.length]!;
    let attempts = 0;
    const send = async (to: ReplicaNode, sent: RegisterCommand): Promise<RequestOutcome> => {
      const retry = ++attempts > 1;
      const { server } = to;
      const end = await request(this.#world, to, (partitions) =>
        partitions.write(partition, encodeCommand(sent), {
          operationId,
          retry,
          slice: to.scheduler.sliceOf(principal),
        }),
      );
      if (end.kind === "ok" && sent.kind === "add")
        this.#ownWrites.acknowledged(server, sent.key, (decodeResult(end.result).before ?? 0) + sent.value);
      return end;
    };
    let end = await send(node, command);
    const mayRepeat = (): boolean => this.#world.nowMs - calledMs < node.settings.operationWindowMs;
    for (let i = 0; i < RETRIES_MAX && end.kind === "unknown" && random.next() < 0.7 && mayRepeat(); i++) {
      const other = this.#anyNode(random);
      if (other === undefined) break;
      const again = await send(other, command);
      // If a retry definitely fails, then none of the attempts took effect (R11).
      if (again.kind !== "unknown") end = again;
    }
    if (end.kind === "mismatch") throw new Error(`${operationId} was refused as another operation`);
    const result = end.kind === "ok" ? decodeResult(end.result) : undefined;
    const applied = result?.applied === true;
    this.#history.finished({ operationId, partition, end: end.kind, applied });
    if (command.kind === "add") this.#history.incremented(command.key, end.kind);
    if (end.kind === "failed") return;
    const returnedMs = end.kind === "ok" ? this.#world.nowMs : Infinity;
    this.#world.trace(`${operationId} ${end.kind} ${JSON.stringify(result)}`);
    const about = { node: node.nodeId, operationId, calledMs, returnedMs };
    if (command.kind === "putAll") {
      const operation = { kind: "write", command: { kind: "put", value: command.value } } as const;
      for (const [i, key] of command.keys.entries())
        this.#history.record({ ...about, key, operation, result: i === 0 ? result : undefined });
    } else {
      this.#history.record({ ...about, key: command.key, operation: { kind: "write", command }, result });
    }
    if (end.kind === "ok" && applied && random.next() < 0.1) {
      if (random.next() < 0.5) await this.#world.sleep(nextBetween(random, 0, LATE_MS));
      if (mayRepeat()) await this.#repeat(random, operationId, command, end.result, send);
    }
  }

  /** Resends a successful operation's id, with either the same command or a different one. */
  async #repeat(
    random: Random,
    operationId: string,
    command: RegisterCommand,
    first: Uint8Array,
    send: (to: ReplicaNode, sent: RegisterCommand) => Promise<RequestOutcome>,
  ): Promise<void> {
    const samePayload = random.next() < 0.7;
    const node = this.#anyNode(random);
    if (node === undefined) return;
    const sent: RegisterCommand =
      samePayload || command.kind === "delete" ? command : { ...command, value: command.value + 1_000_000 };
    const end = await send(node, sent);
    if (end.kind === "failed" || end.kind === "unknown") return;
    this.#history.counts.repeated++;
    const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();
    checkRepetition({
      operationId,
      samePayload: sent === command,
      first: text(first),
      second: end.kind === "ok" ? text(end.result) : undefined,
    });
  }

  async #readStrong(node: ReplicaNode, partition: number, key: string): Promise<void> {
    const calledMs = this.#world.nowMs;
    const end = await this.#read(node, partition, [key], "strong");
    if (end === undefined) return;
    this.#world.trace(`read ${key} ${end[0]}`);
    this.#history.record({
      key,
      node: node.nodeId,
      operation: { kind: "read" },
      calledMs,
      returnedMs: this.#world.nowMs,
      result: { value: end[0]! },
    });
  }

  /**
   * Checks that a batch is read atomically. This holds for eventual reads too, because one replica serves the read from
   * a single view.
   */
  async #readBatch(node: ReplicaNode, partition: number, consistency: "strong" | "eventual"): Promise<void> {
    const keys = batchKeys(partition);
    const values = await this.#read(node, partition, keys, consistency);
    if (values !== undefined) checkAtomicRead(keys, values);
  }

  async #readEventual(node: ReplicaNode, partition: number, key: string): Promise<void> {
    // Check monotonicity only if this node serves the read itself. A non-voter, or a replica that has lost its data,
    // may forward each read to a different replica.
    const servesLocally = (): boolean =>
      node.isUp &&
      isVoter(node.driver.configurationOf(partition), node.nodeId) &&
      node.driver.replicaOf(partition)?.consensus.canVote === true;
    const before = servesLocally();
    const calledMs = this.#world.nowMs;
    const reader = node.server;
    const floor = this.#monotonic.floor(reader, key);
    const least = this.#ownWrites.least(reader, key);
    const values = await this.#read(node, partition, [key], "eventual");
    if (values !== undefined) this.#ownWrites.shown(reader, key, values[0]!, least);
    const isQuick = this.#world.nowMs - calledMs < READ_FORWARD_MS;
    if (values !== undefined && before && servesLocally() && isQuick)
      this.#monotonic.shown(reader, key, values[0]!, floor);
  }

  async #read(
    node: ReplicaNode,
    partition: number,
    keys: readonly string[],
    consistency: "strong" | "eventual",
  ): Promise<(number | null)[] | undefined> {
    const end = await request(
      this.#world,
      node,
      async (partitions) =>
        readCached(keys, partitions.cachedView(partition, { consistency })) ??
        partitions.read(partition, encodeRead(keys), { consistency }),
    );
    this.#history.counts[end.kind === "ok" ? "ok" : "failed"]++;
    return end.kind === "ok" ? decodeRead(end.result) : undefined;
  }
}
