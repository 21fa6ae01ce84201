/**
 * Memoizes one replica's state transitions. The consensus core is deterministic, so the inputs so far identify its
 * state. A new step is computed by replaying all of those inputs on a fresh replica.
 */
import { BALLOT_NONE, compareBallots, type Ballot } from "../../core/ballot.js";
import { SeededRandom } from "../../core/random.js";
import { LogTail } from "../../replication/consensus/log-tail.js";
import type {
  BallotCheck,
  BallotCheckResult,
  LogEntry,
  ConsensusMessage,
} from "../../replication/consensus/messages.js";
import { isVoter } from "../../replication/consensus/quorum.js";
import type { ReadBarrier } from "../../replication/consensus/read-barrier.js";
import { Replica } from "../../replication/consensus/replica.js";
import { DEFAULT_REPLICA_SETTINGS } from "../../replication/consensus/replica-settings.js";
import { votersOf, type Configuration } from "../../ring/configuration.js";

/** Limits each Accept to one entry, so that entries can be delivered or lost individually. */
const SETTINGS = { ...DEFAULT_REPLICA_SETTINGS, acceptBytesMax: 1 };

/** A barrier's request and reply stand for one read each, and go to all voters, so that any majority can pass it. */
export type Message =
  | ConsensusMessage
  | { readonly kind: "check"; readonly read: string; readonly check: BallotCheck }
  | { readonly kind: "checked"; readonly read: string; readonly result: BallotCheckResult };

export type Input =
  | { readonly kind: "message"; readonly from: string; readonly message: Message }
  | { readonly kind: "campaign" }
  | { readonly kind: "write" | "read"; readonly text: string }
  | { readonly kind: "configure"; readonly configuration: Configuration }
  | { readonly kind: "crash" };

/**
 * The state that a crash destroys. With `olderCopy`, the replica returns as it was before its last promise, and so has
 * no vote (R16). `promise` and `log` are not realistic, and prove that the search can find bugs.
 */
export type Loss = "nothing" | "olderCopy" | "promise" | "log";

export interface NodeState {
  readonly id: number;
  readonly isOpen: boolean;
  readonly canCampaign: boolean;
  readonly knowsLeader: boolean;
  readonly epoch: number;
  readonly openedEpoch: number;
  /** This replica's committed entries as text, starting at index 1. */
  readonly committed: readonly string[];
}

export interface Step {
  readonly state: NodeState;
  readonly sent: readonly Outgoing[];
  /** The read that passed its barrier in this step, and the index that it waits for. */
  readonly served: { readonly read: string; readonly index: number } | undefined;
}

interface Outgoing {
  readonly to: string;
  readonly message: Message;
}

/** A replica's disk. Every write is durable before any message that depends on it is sent. */
interface Disk {
  promised: Ballot;
  log: readonly LogEntry[];
  beforeLastPromise: Pick<Disk, "promised" | "log"> | undefined;
}

interface Known extends NodeState {
  readonly inputs: readonly Input[];
  readonly promised: Ballot;
}

export class NodeStates {
  readonly #self: string;
  readonly #configuration: Configuration;
  readonly #loss: Loss;
  readonly #states: Known[] = [];
  readonly #steps = new Map<string, Step>();

  constructor(self: string, options: { readonly configuration: Configuration; readonly loss: Loss }) {
    this.#self = self;
    this.#configuration = options.configuration;
    this.#loss = options.loss;
    this.#run([]);
  }

  get first(): NodeState {
    return this.#states[0]!;
  }

  /**
   * Applies an input. Equal inputs must have the same `name`. Throws if the core throws or the promised ballot
   * decreases.
   */
  step(state: NodeState, name: string, input: Input): Step {
    const key = `${state.id} ${name}`;
    let step = this.#steps.get(key);
    if (step === undefined) {
      const before = this.#states[state.id]!;
      step = this.#run([...before.inputs, input]);
      const after = this.#states[step.state.id]!;
      if (compareBallots(after.promised, before.promised) < 0 && input.kind !== "crash")
        throw new Error(`the promise of ${this.#self} went down`);
      this.#steps.set(key, step);
    }
    return step;
  }

  /** Replays `inputs`. Returns the final state and the messages sent in the last step. */
  #run(inputs: readonly Input[]): Step {
    const disk: Disk = { promised: BALLOT_NONE, log: [], beforeLastPromise: undefined };
    let boot = 1;
    let consensus = this.#start(disk, boot, this.#configuration);
    const barriers = new Map<string, ReadBarrier>();
    let sent: Outgoing[] = [];
    let served: Step["served"];
    for (const input of inputs) {
      [sent, served] = [[], undefined];
      if (input.kind === "crash") {
        if (this.#loss === "promise") disk.promised = BALLOT_NONE;
        if (this.#loss === "log") disk.log = [];
        if (this.#loss === "olderCopy") Object.assign(disk, disk.beforeLastPromise);
        consensus = this.#start(disk, ++boot, consensus.configuration);
        barriers.clear();
      } else if (input.kind === "campaign") {
        consensus.campaign(0, { skipPreVote: true });
      } else if (input.kind === "configure") {
        consensus.configure(input.configuration, 0);
      } else if (input.kind === "message") {
        const { from, message } = input;
        if (message.kind === "check") {
          const result = consensus.checkBallot(from, message.check, 0);
          sent.push({ to: from, message: { kind: "checked", read: message.read, result } });
        } else if (message.kind === "checked") {
          barriers.get(message.read)?.add(from, message.result);
          served = pass(consensus, barriers, message.read);
        } else if (message.epoch === consensus.configuration.epoch) {
          consensus.receive(from, message, 0);
        }
      } else if (input.kind === "write") {
        consensus.propose(Buffer.from(input.text));
      } else {
        sent = this.#beginRead(consensus, barriers, input.text);
        served = pass(consensus, barriers, input.text);
      }
      sent.push(...drain(consensus, disk));
    }
    const state: Known = {
      id: this.#states.length,
      inputs,
      isOpen: consensus.isOpen,
      canCampaign:
        isVoter(consensus.configuration, this.#self) && !consensus.isLeading && !consensus.isCampaigning,
      knowsLeader: consensus.leader !== undefined,
      epoch: consensus.configuration.epoch,
      openedEpoch: consensus.openedEpoch,
      committed: disk.log.slice(0, consensus.commitIndex).map(textOf),
      promised: consensus.promised,
    };
    this.#states.push(state);
    return { state, sent, served };
  }

  #beginRead(consensus: Replica, barriers: Map<string, ReadBarrier>, read: string): Outgoing[] {
    const barrier = consensus.beginBarrier();
    if (barrier === undefined) return [];
    barriers.set(read, barrier);
    const others = votersOf(consensus.configuration).filter((to) => to !== this.#self);
    return others.map((to) => ({ to, message: { kind: "check", read, check: barrier } }));
  }

  #start(disk: Disk, boot: number, configuration: Configuration): Replica {
    const tail = new LogTail();
    for (const entry of disk.log) tail.append(entry);
    return new Replica({
      partition: 0,
      self: this.#self,
      boot,
      configuration,
      random: new SeededRandom(1),
      settings: SETTINGS,
      standing: { kind: boot === 1 || this.#loss !== "olderCopy" ? "voting" : "noData", mustFollow: false },
      restored: { promised: disk.promised, commitIndex: 0, tail },
    });
  }
}

/** Ends a read if its barrier has all the results that it needs. Returns it if it may be served. */
function pass(consensus: Replica, barriers: Map<string, ReadBarrier>, read: string): Step["served"] {
  const barrier = barriers.get(read);
  const index = barrier?.readIndex;
  if (barrier === undefined || index === undefined) return undefined;
  barriers.delete(read);
  return consensus.passBarrier(barrier.ballot, index, 0) ? { read, index } : undefined;
}

/** Processes the core's output until there is none left. Returns the messages to send. */
function drain(consensus: Replica, disk: Disk): Outgoing[] {
  const sent: Outgoing[] = [];
  for (;;) {
    const { write, send, sendAfterWrite } = consensus.takeOutput();
    sent.push(...send, ...sendAfterWrite);
    if (write === undefined) return sent;
    if (write.promised !== undefined) disk.beforeLastPromise = { promised: disk.promised, log: disk.log };
    disk.log = [...disk.log.slice(0, (write.truncateFrom ?? Infinity) - 1), ...write.append];
    if (write.promised !== undefined) disk.promised = write.promised;
    consensus.persisted(write.mark, 0);
  }
}

function textOf({ ballot, bytes }: LogEntry): string {
  return `${ballot.round}.${ballot.nodeId}.${ballot.boot}:${Buffer.from(bytes).toString()}`;
}
