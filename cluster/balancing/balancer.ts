/**
 * Lets leaders and replicas follow the load (S35). The node on duty asks all members for their load, gets moves from
 * `changes/load-plan.ts`, and commits them to the topology. Replication and `topology/moves.ts` then carry them out.
 */
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import type { Epoch, NodeId, PartitionId } from "../../core/ids.js";
import type { Transport } from "../../replication/transport.js";
import type { Topology } from "../../ring/topology.js";
import { obstacleToBalancing, type LoadChange } from "../changes/load-change.js";
import type { LoadSample, NodeLoad } from "../changes/load-model.js";
import {
  planForLoad,
  REST_SAMPLES,
  SAMPLES,
  type HotPartition,
  type LoadInput,
} from "../changes/load-plan.js";
import type { TopologyDriver } from "../topology/topology-driver.js";
import { decodeLoadMessage, encodeLoadMessage, LOAD_TOPIC, type LoadMessage } from "./load-message.js";

const SAMPLE_MS = 5_000;

export interface BalancingTuning extends Pick<LoadInput, "busyCpu"> {
  /** The time between two samples. All other times are multiples of it. */
  readonly sampleMs?: number;
}

export interface BalancerOptions extends BalancingTuning {
  readonly clock: Clock;
  readonly transport: Pick<Transport, "send">;
  readonly driver: Pick<TopologyDriver, "self" | "topology" | "onDuty" | "writer" | "take" | "isReachable">;
  readonly release: string;
  readonly isDead: (nodeId: NodeId) => boolean;
  readonly log: (what: object, message: string) => void;
  readonly fail: (error: unknown) => void;
}

/** Returns whether this node is fit to lead, and its load since the previous call. */
export type LoadSource = () => { readonly isReady: boolean; readonly load: NodeLoad };

/** What only the node on duty knows. */
export interface BalancerStatus {
  /** Why nothing may move now, or "". */
  readonly waitingFor: string;
  readonly hot: readonly HotPartition[];
}

type Reply = Extract<LoadMessage, { kind: "load" }>;

interface Round {
  readonly id: number;
  readonly topology: Topology;
  readonly beganMs: number;
  readonly replies: Map<NodeId, Reply>;
}

export class Balancer {
  readonly #options: BalancerOptions;
  readonly #sampleMs: number;
  #source: LoadSource | undefined;
  #stopTimer: (() => void) | undefined;
  /** Starts at the time, so that a late reply to this node's previous run matches no round. */
  #lastRound: number;
  /** The round that still lacks replies. */
  #round: Round | undefined;
  /** The samples since the topology last changed. Undefined until a round has started the nodes' meters. */
  #window:
    | { readonly epoch: Epoch; readonly samples: readonly LoadSample[]; readonly atMs: number }
    | undefined;
  /** When this node learned of each partition's last move. Every node keeps this, because any may come on duty. */
  readonly #movedMs = new Map<PartitionId, number>();
  #noticedEpoch = 0;
  #waitingFor = "";
  #hot: readonly HotPartition[] = [];
  #isCommitting = false;

  constructor(options: BalancerOptions) {
    this.#options = options;
    this.#sampleMs = options.sampleMs ?? SAMPLE_MS;
    this.#lastRound = Math.floor(options.clock.wallMs());
  }

  /** Undefined unless this node is on duty, and the topology allows moves. */
  get status(): BalancerStatus | undefined {
    const { onDuty, self, topology } = this.#options.driver;
    if (onDuty !== self || obstacleToBalancing(topology) !== undefined) return undefined;
    return { waitingFor: this.#waitingFor, hot: this.#hot };
  }

  start(source: LoadSource): void {
    this.#source = source;
    this.#stopTimer = this.#options.clock.every(this.#sampleMs, () => this.#tick());
  }

  stop(): void {
    this.#stopTimer?.();
    this.#source = undefined;
  }

  /** Handles a member's message on `LOAD_TOPIC`. Throws FormatError if it is malformed. */
  receive(from: NodeId, bytes: Uint8Array): void {
    this.#handle(from, decodeLoadMessage(bytes));
  }

  #tick(): void {
    const { driver, clock } = this.#options;
    const { topology } = driver;
    this.#noticeMoves(topology);
    const unfinished = this.#round;
    this.#round = undefined;
    if (driver.onDuty !== driver.self || topology.members.length === 1) return this.#wait("");
    this.#abandonCopies(topology);
    // Every node can tell this reason itself, and it must not be reported after it has ended.
    if (obstacleToBalancing(topology) !== undefined) return this.#wait("");
    const absent = topology.members.find(({ nodeId }) => !driver.isReachable(nodeId));
    if (absent !== undefined) return this.#wait(`${absent.name} is unreachable`);
    const silent = unfinished?.topology.members.find(({ nodeId }) => !unfinished.replies.has(nodeId));
    if (silent !== undefined) this.#wait(`${silent.name} does not report its load`);
    const id = ++this.#lastRound;
    this.#round = { id, topology, beganMs: clock.monotonicMs(), replies: new Map() };
    for (const { nodeId } of topology.members) this.#send(nodeId, { kind: "ask", round: id });
  }

  #handle(from: NodeId, message: LoadMessage): void {
    const source = this.#source;
    if (source === undefined) return;
    if (message.kind === "ask") {
      const { release } = this.#options;
      return this.#send(from, { kind: "load", round: message.round, release, ...source() });
    }
    const round = this.#round;
    if (round?.id !== message.round) return;
    round.replies.set(from, message);
    if (!round.topology.members.every(({ nodeId }) => round.replies.has(nodeId))) return;
    this.#round = undefined;
    this.#decide(round);
  }

  #decide({ topology, replies, beganMs }: Round): void {
    const { clock, release, busyCpu } = this.#options;
    const { epoch, members } = topology;
    const unready = members.find(({ nodeId }) => !replies.get(nodeId)!.isReady);
    if (unready !== undefined) return this.#wait(`${unready.name} is not ready`);
    if ([...replies.values()].some((reply) => reply.release !== release))
      return this.#wait("the nodes run different releases");
    this.#waitingFor = "";
    const sample = new Map(members.map(({ nodeId }) => [nodeId, replies.get(nodeId)!.load]));
    const window = this.#window;
    // The first replies cover an unknown time, or one in which moves began.
    const continues = window?.epoch === epoch && beganMs - window.atMs <= 2 * this.#sampleMs;
    const samples = continues ? [...window.samples, sample].slice(-SAMPLES.replica) : [];
    this.#window = { epoch, samples, atMs: beganMs };
    if (samples.length < SAMPLES.leader) return;
    const { moves, hot } = planForLoad({
      topology,
      samples,
      busyCpu,
      isResting: (id) => this.#movedMs.has(id),
    });
    this.#hot = hot;
    if (moves.length === 0) return;
    const change = { kind: "followLoad", basedOn: epoch, atMs: Math.round(clock.wallMs()), moves } as const;
    this.#commit([change], beganMs, "moves for the load begun");
  }

  #wait(reason: string): void {
    this.#waitingFor = reason;
    this.#window = undefined;
    this.#hot = [];
  }

  #noticeMoves({ balancing, epoch }: Topology): void {
    const { clock } = this.#options;
    const [nowMs, wallMs, restMs] = [clock.monotonicMs(), clock.wallMs(), REST_SAMPLES * this.#sampleMs];
    // The rest of a partition that is being copied begins when it has arrived.
    const begun = (balancing?.moves ?? []).filter(
      // After a restart, only their times tell which moves are recent.
      (move) => (this.#noticedEpoch > 0 ? move.epoch > this.#noticedEpoch : move.atMs > wallMs - restMs),
    );
    for (const partition of [...begun.map((move) => move.partition), ...(balancing?.copying ?? [])])
      this.#movedMs.set(partition, nowMs);
    this.#noticedEpoch = epoch;
    for (const [partition, movedMs] of this.#movedMs)
      if (nowMs - movedMs >= restMs) this.#movedMs.delete(partition);
  }

  /** No operator waits for these moves, so nobody would cancel one that a dead node holds up. */
  #abandonCopies({ balancing, partitions }: Topology): void {
    const { isDead, driver, clock } = this.#options;
    const changes = (balancing?.copying ?? [])
      .filter((id) => partitions[id]!.target?.some((nodeId) => nodeId !== driver.self && isDead(nodeId)))
      .map((partition) => ({ kind: "abandonCopy", partition }) as const);
    if (changes.length > 0) this.#commit(changes, clock.monotonicMs(), "moves for the load abandoned");
  }

  /** Commits nothing once the facts from `sinceMs` are old. */
  #commit(changes: readonly LoadChange[], sinceMs: number, message: string): void {
    const { driver, clock, log, fail } = this.#options;
    if (this.#isCommitting) return;
    this.#isCommitting = true;
    const late = { kind: "refused", code: "stale", reason: "the decision is out of date" } as const;
    driver.writer
      .change(() => (clock.monotonicMs() - sinceMs > 2 * this.#sampleMs ? late : changes))
      .then((outcome) => {
        if (outcome.kind === "refused") return log({ reason: outcome.reason }, "balancing postponed");
        log({ epoch: outcome.topology.epoch, changes }, message);
        return driver.take(outcome.topology);
      })
      .finally(() => (this.#isCommitting = false))
      .catch((error: unknown) => {
        // There was no majority, or the outcome is unknown. The next round starts from whatever the topology then is.
        if (error instanceof CoveyError) log({ err: error }, "balancing postponed");
        else fail(error);
      });
  }

  #send(to: NodeId, message: LoadMessage): void {
    const { driver, transport } = this.#options;
    if (to === driver.self) this.#handle(to, message);
    else transport.send(to, { kind: "control", topic: LOAD_TOPIC, bytes: encodeLoadMessage(message) });
  }
}
