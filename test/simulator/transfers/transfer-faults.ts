/** Forces voters to need transfers, then stalls or crashes the source and the receiver mid-transfer. */
import { nextBetween, nextInteger } from "../../../core/random.js";
import type { TransferChunk, TransferRequest } from "../../../replication/messages.js";
import type { FaultKind } from "../faults/faults.js";
import type { Nemesis } from "../faults/nemesis.js";
import type { ReplicaNode } from "../log/replica-node.js";
import type { Envelope } from "../world/network.js";
import { FALSE_ALARM } from "./copy-watch.js";
import type { Learner } from "./learner.js";
import { replicaOn, FAULT_MS_MAX, type RunContext } from "./run-context.js";

/** A stall affects the disk operations issued within this window. */
const STALL_WINDOW_MS = 30;
/** Maximum sync latency of a healthy disk. */
const SYNC_MS_MAX = 2;
/**
 * How long one voter is kept from receiving writes before the victim loses its store. Messages from the remaining voter
 * are then dropped for `SILENT_MS`.
 */
const BEHIND_MS = 400;
const SILENT_MS = 3_000;

interface Options {
  readonly context: RunContext;
  readonly nemesis: Nemesis;
  readonly learner: Learner;
  /** The number of the voter with a bad disk, or empty if there is none. */
  readonly corruptible: readonly number[];
}

export class TransferFaults {
  readonly #context: RunContext;
  readonly #nemesis: Nemesis;
  readonly #learner: Learner;
  readonly #victim: ReplicaNode | undefined;
  /** The id of the transfer that most recently sent a chunk to each node. */
  readonly #receiving = new Map<ReplicaNode, number>();
  /**
   * True while the victim is about to lose its store. Its Prepares are withheld so that no peer learns of its last
   * ballot.
   */
  #isWipePending = false;
  /** Messages to `#deaf` and from `#silent` are dropped. */
  #deaf: ReplicaNode | undefined;
  #silent: ReplicaNode | undefined;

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
      if (node === this.#victim && this.#context.shouldInject("silentWitness", 0.4, node.nodeId))
        await this.#silenceWitness(node, voters);
      else if (node === this.#victim && this.#context.shouldInject("quarantine", 0.6, node.nodeId))
        replicaOn(node)!.recovery.quarantine(FALSE_ALARM);
      else this.#injectSoon("isolate", node, nextBetween(random, 300, 1_500));
    });
  }

  /** Called for every outgoing message. Returns true to withhold it. */
  sent({ from, to, message }: Envelope): boolean {
    const { cluster } = this.#context;
    const [sender, addressee] = [cluster.nodeOf(from), cluster.nodeOf(to)];
    if (sender === this.#silent || addressee === this.#deaf) return true;
    if (message.kind === "transferRequest") this.#requested(addressee, sender, message);
    if (message.kind === "transferChunk" && !message.refused) this.#served(sender, addressee, message);
    const campaigns = message.kind === "prepare" && message.ballot.round > 0;
    return campaigns && sender === this.#victim && this.#forgetsBallot(sender);
  }

  #requested(source: ReplicaNode, receiver: ReplicaNode, { afterKey }: TransferRequest): void {
    const context = this.#context;
    if (context.shouldInject("snapshotStall", afterKey === undefined ? 0.1 : 0.005, source.nodeId))
      this.#stall(source, "lateMs");
    const mayReopen = receiver === this.#learner.node && this.#learner.cancelsMoves;
    if (mayReopen && context.shouldInject("reopenedInTransfer", 0.06, receiver.nodeId)) {
      // Delay the chunk until the move has restarted, so that it is sent under the new epoch.
      this.#stall(source, "lateMs", nextBetween(context.random, 200, 1_000));
      this.#learner.leave();
    }
  }

  #served(source: ReplicaNode, receiver: ReplicaNode, { transferId, last }: TransferChunk): void {
    const context = this.#context;
    // Inject faults mostly on a transfer's first and last chunks, because those are the ones that get synced.
    const weight = last || this.#receiving.get(receiver) !== transferId ? 1 : 0.03;
    this.#receiving.set(receiver, transferId);
    if (context.shouldInject("syncStall", 0.2 * weight, receiver.nodeId)) this.#stall(receiver, "slowness");
    if (context.shouldInject("writeStall", 0.12 * weight, receiver.nodeId)) this.#stall(receiver, "writeMs");
    if (context.shouldInject("readStall", 0.05 * weight, receiver.nodeId)) this.#stall(receiver, "readMs");
    if (context.shouldInject("sourceCrash", 0.06 * weight, source.nodeId)) this.#crash(source);
    if (context.shouldInject("receiverCrash", last ? 0.25 : 0.08 * weight, receiver.nodeId))
      this.#crash(receiver);
  }

  /**
   * Randomly decides whether to withhold a Prepare and wipe its sender's disk. Returns true to withhold it. After
   * restarting, the node may reuse the same round while the old Prepare is replayed (see `late-messages.ts`).
   */
  #forgetsBallot(node: ReplicaNode): boolean {
    if (this.#isWipePending) return true;
    if (!this.#context.shouldInject("forgottenBallot", 0.4, node.nodeId)) return false;
    this.#isWipePending = true;
    this.#context.cluster.world.after(0, () => {
      this.#isWipePending = false;
      this.#wipe(node);
    });
    return true;
  }

  /**
   * Wipes the victim's disk when only one other voter, the witness, shares its latest entries, and then drops the
   * witness's messages. The witness's links stay up, so replies that it sent before the victim restarted can still
   * arrive (R16, R38).
   */
  async #silenceWitness(victim: ReplicaNode, voters: readonly ReplicaNode[]): Promise<void> {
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

  #wipe(node: ReplicaNode): void {
    if (this.#context.isOver) return;
    node.crash({ powerCut: true });
    node.disk.clear();
    this.#injectSoon("crash", node, 50);
  }

  #stall(
    { disk }: ReplicaNode,
    what: "slowness" | "writeMs" | "readMs" | "lateMs",
    stallMs = nextBetween(this.#context.random, 3_000, FAULT_MS_MAX),
  ): void {
    const [stalled, sound] = what === "slowness" ? [stallMs / SYNC_MS_MAX, 1] : [stallMs, 0];
    disk[what] = stalled;
    this.#context.cluster.world.after(STALL_WINDOW_MS, () => (disk[what] = sound));
  }

  #crash(node: ReplicaNode): void {
    const { random } = this.#context;
    this.#injectSoon(random.next() < 0.5 ? "crash" : "powerCut", node, nextBetween(random, 5, 500));
  }

  /** Injects a fault within the next few milliseconds. */
  #injectSoon(kind: FaultKind, node: ReplicaNode, durationMs: number): void {
    const { cluster, random } = this.#context;
    const nodes = [...new Set([cluster.nodes.indexOf(node), ...cluster.nodes.keys()])];
    const fault = { number: 0, kind, atMs: nextBetween(random, 0, 5), durationMs, nodes, strength: 0 };
    this.#nemesis.start([fault], () => `${kind} (${node.nodeId}) for ${durationMs.toFixed(0)} ms`);
  }
}
