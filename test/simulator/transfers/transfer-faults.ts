/** Makes voters need transfers, and stalls or kills the source and the receiver while one is under way. */
import { nextBetween, nextInteger } from "../../../core/random.js";
import type { TransferChunk, TransferRequest } from "../../../replication/messages.js";
import type { FaultKind } from "../faults/faults.js";
import type { Nemesis } from "../faults/nemesis.js";
import type { SimulatedNode } from "../node.js";
import type { Envelope } from "../world/network.js";
import { FALSE_ALARM } from "./copy-watch.js";
import type { Learner } from "./learner.js";
import { replicaOn, TROUBLE_MS_MAX, type RunContext } from "./run-context.js";

/** What a disk is asked within this time stalls. */
const STALL_WINDOW_MS = 30;
/** The longest sync of a sound disk. */
const SYNC_MS_MAX = 2;
/** How long one voter misses writes before a store is lost, and how long the other is silent afterwards. */
const BEHIND_MS = 400;
const SILENT_MS = 3_000;

interface Options {
  readonly context: RunContext;
  readonly nemesis: Nemesis;
  readonly learner: Learner;
  /** The voter with a bad disk, by number, if there is one. */
  readonly corruptible: readonly number[];
}

export class TransferFaults {
  readonly #context: RunContext;
  readonly #nemesis: Nemesis;
  readonly #learner: Learner;
  readonly #victim: SimulatedNode | undefined;
  /** The latest transfer of which each node was sent a chunk. */
  readonly #receiving = new Map<SimulatedNode, number>();
  /** The victim is about to lose its store, and nobody is to hear of its last ballot. */
  #isDoomed = false;
  /** Messages to the one, and from the other, are lost. */
  #deaf: SimulatedNode | undefined;
  #silent: SimulatedNode | undefined;

  constructor({ context, nemesis, learner, corruptible }: Options) {
    this.#context = context;
    this.#nemesis = nemesis;
    this.#learner = learner;
    this.#victim = context.cluster.nodes.find((_, number) => corruptible.includes(number));
  }

  start(): void {
    const { cluster, random } = this.#context;
    const voters = cluster.nodes.filter((node) => node !== this.#learner.node);
    this.#context.repeat([1_000, 3_000], async () => {
      if (!voters.every((node) => replicaOn(node)?.consensus.canVote === true)) return;
      const node = this.#victim ?? voters[nextInteger(random, voters.length)]!;
      if (node === this.#victim && this.#context.strikes("silentWitness", 0.4, node.nodeId))
        await this.#silenceWitness(node, voters);
      else if (node === this.#victim && this.#context.strikes("quarantine", 0.6, node.nodeId))
        replicaOn(node)!.quarantine(FALSE_ALARM);
      else this.#inflict("isolate", node, nextBetween(random, 300, 1_500));
    });
  }

  /** Returns true if the message is not to arrive now. */
  sent({ from, to, message }: Envelope): boolean {
    const { cluster } = this.#context;
    const [sender, addressee] = [cluster.nodeOf(from), cluster.nodeOf(to)];
    if (sender === this.#silent || addressee === this.#deaf) return true;
    if (message.kind === "transferRequest") this.#requested(addressee, sender, message);
    if (message.kind === "transferChunk" && !message.refused) this.#served(sender, addressee, message);
    const campaigns = message.kind === "prepare" && message.ballot.round > 0;
    return campaigns && sender === this.#victim && this.#forgetsBallot(sender);
  }

  #requested(source: SimulatedNode, receiver: SimulatedNode, { afterKey }: TransferRequest): void {
    const context = this.#context;
    if (context.strikes("snapshotStall", afterKey === undefined ? 0.1 : 0.005, source.nodeId))
      this.#stall(source, "lateMs");
    const mayReopen = receiver === this.#learner.node && this.#learner.isRestless;
    if (mayReopen && context.strikes("reopenedInTransfer", 0.06, receiver.nodeId)) {
      // The chunk leaves when the move has begun again, under the new epoch.
      this.#stall(source, "lateMs", nextBetween(context.random, 200, 1_000));
      this.#learner.leave();
    }
  }

  #served(source: SimulatedNode, receiver: SimulatedNode, { transferId, last }: TransferChunk): void {
    const context = this.#context;
    // The first and the last chunk are the ones that are synced.
    const weight = last || this.#receiving.get(receiver) !== transferId ? 1 : 0.03;
    this.#receiving.set(receiver, transferId);
    if (context.strikes("syncStall", 0.2 * weight, receiver.nodeId)) this.#stall(receiver, "slowness");
    if (context.strikes("writeStall", 0.12 * weight, receiver.nodeId)) this.#stall(receiver, "writeMs");
    if (context.strikes("readStall", 0.05 * weight, receiver.nodeId)) this.#stall(receiver, "readMs");
    if (context.strikes("sourceCrash", 0.06 * weight, source.nodeId)) this.#crash(source);
    if (context.strikes("receiverCrash", last ? 0.25 : 0.08 * weight, receiver.nodeId)) this.#crash(receiver);
  }

  /** Its next start may then take the same round, and meet this Prepare (see late-messages.ts). */
  #forgetsBallot(node: SimulatedNode): boolean {
    if (this.#isDoomed) return true;
    if (!this.#context.strikes("forgottenBallot", 0.4, node.nodeId)) return false;
    this.#isDoomed = true;
    this.#context.cluster.world.after(0, () => {
      this.#isDoomed = false;
      this.#wipe(node);
    });
    return true;
  }

  /**
   * The victim loses entries that only one other voter has, and that one falls silent. Its links stay up, so its answers to
   * the victim's earlier starts still arrive (R16, R38).
   */
  async #silenceWitness(victim: SimulatedNode, voters: readonly SimulatedNode[]): Promise<void> {
    const { world } = this.#context.cluster;
    const others = voters.filter((node) => node !== victim);
    const witness = others.find((node) => replicaOn(node)?.isProposing) ?? others[0];
    this.#deaf = others.find((node) => node !== witness);
    await world.sleep(BEHIND_MS);
    [this.#deaf, this.#silent] = [undefined, witness];
    this.#wipe(victim);
    await world.sleep(SILENT_MS);
    this.#silent = undefined;
  }

  #wipe(node: SimulatedNode): void {
    if (this.#context.isOver) return;
    node.crash({ powerCut: true });
    node.disk.clear();
    this.#inflict("crash", node, 50);
  }

  #stall(
    { disk }: SimulatedNode,
    what: "slowness" | "writeMs" | "readMs" | "lateMs",
    stallMs = nextBetween(this.#context.random, 3_000, TROUBLE_MS_MAX),
  ): void {
    const [stalled, sound] = what === "slowness" ? [stallMs / SYNC_MS_MAX, 1] : [stallMs, 0];
    disk[what] = stalled;
    this.#context.cluster.world.after(STALL_WINDOW_MS, () => (disk[what] = sound));
  }

  #crash(node: SimulatedNode): void {
    const { random } = this.#context;
    this.#inflict(random.next() < 0.5 ? "crash" : "powerCut", node, nextBetween(random, 5, 500));
  }

  /** Within a few milliseconds. */
  #inflict(kind: FaultKind, node: SimulatedNode, durationMs: number): void {
    const { cluster, random } = this.#context;
    const nodes = [...new Set([cluster.nodes.indexOf(node), ...cluster.nodes.keys()])];
    const fault = { number: 0, kind, atMs: nextBetween(random, 0, 5), durationMs, nodes, strength: 0 };
    this.#nemesis.start([fault], () => `${kind} (${node.nodeId}) for ${durationMs.toFixed(0)} ms`);
  }
}
