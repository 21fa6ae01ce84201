/**
 * Memoizes one replica's state transitions. The consensus core is deterministic, so the inputs so far identify its
 * state. A new step is computed by replaying all of those inputs on a fresh replica.
 */
import { BALLOT_NONE, compareBallots, type Ballot } from "../../core/ballot.js";
import { SeededRandom } from "../../core/random.js";
import { LogTail } from "../../replication/consensus/log-tail.js";
import type { LogEntry, ConsensusMessage } from "../../replication/consensus/messages.js";
import { Replica } from "../../replication/consensus/replica.js";
import type { Outgoing } from "../../replication/consensus/replica-output.js";
import { DEFAULT_REPLICA_SETTINGS } from "../../replication/consensus/replica-settings.js";

/** Limits each Accept to one entry, so that entries can be delivered or lost individually. */
const SETTINGS = { ...DEFAULT_REPLICA_SETTINGS, acceptBytesMax: 1 };

export type Input =
  | { readonly kind: "message"; readonly from: string; readonly message: ConsensusMessage }
  | { readonly kind: "campaign" }
  | { readonly kind: "write"; readonly text: string }
  | { readonly kind: "crash" };

/**
 * The state that a crash destroys. Only `nothing` is realistic. The other values prove that the search can find bugs.
 */
export type Loss = "nothing" | "promise" | "log";

export interface NodeState {
  readonly id: number;
  readonly isOpen: boolean;
  readonly canCampaign: boolean;
  /** This replica's committed entries as text, starting at index 1. */
  readonly committed: readonly string[];
}

export interface Step {
  readonly state: NodeState;
  readonly sent: readonly Outgoing[];
}

/** A replica's disk. Every write is durable before any message that depends on it is sent. */
interface Disk {
  promised: Ballot;
  log: LogEntry[];
}

interface Known extends NodeState {
  readonly inputs: readonly Input[];
  readonly promised: Ballot;
}

export class NodeStates {
  readonly #self: string;
  readonly #voters: readonly string[];
  readonly #loss: Loss;
  readonly #states: Known[] = [];
  readonly #steps = new Map<string, Step>();

  constructor(self: string, options: { readonly voters: readonly string[]; readonly loss: Loss }) {
    this.#self = self;
    this.#voters = options.voters;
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
    const disk: Disk = { promised: BALLOT_NONE, log: [] };
    let boot = 1;
    let consensus = this.#start(disk, boot);
    let sent: Outgoing[] = [];
    for (const input of inputs) {
      if (input.kind === "crash") {
        if (this.#loss === "promise") disk.promised = BALLOT_NONE;
        if (this.#loss === "log") disk.log = [];
        consensus = this.#start(disk, ++boot);
      } else if (input.kind === "campaign") {
        consensus.campaign(0, { skipPreVote: true });
      } else if (input.kind === "write") {
        consensus.propose(Buffer.from(input.text));
      } else {
        consensus.receive(input.from, input.message, 0);
      }
      sent = drain(consensus, disk);
    }
    const state: Known = {
      id: this.#states.length,
      inputs,
      isOpen: consensus.isOpen,
      canCampaign: !consensus.isLeading && !consensus.isCampaigning,
      committed: disk.log.slice(0, consensus.commitIndex).map(textOf),
      promised: consensus.promised,
    };
    this.#states.push(state);
    return { state, sent };
  }

  #start(disk: Disk, boot: number): Replica {
    const tail = new LogTail();
    for (const entry of disk.log) tail.append(entry);
    return new Replica({
      partition: 0,
      self: this.#self,
      boot,
      configuration: { epoch: 1, voters: [this.#voters], learners: [] },
      random: new SeededRandom(1),
      settings: SETTINGS,
      restored: { promised: disk.promised, commitIndex: 0, tail, canVote: true },
    });
  }
}

/** Processes the core's output until there is none left. Returns the messages to send. */
function drain(consensus: Replica, disk: Disk): Outgoing[] {
  const sent: Outgoing[] = [];
  for (;;) {
    const { write, send, sendAfterWrite } = consensus.takeOutput();
    sent.push(...send, ...sendAfterWrite);
    if (write === undefined) return sent;
    if (write.truncateFrom !== undefined) disk.log.length = Math.min(disk.log.length, write.truncateFrom - 1);
    disk.log.push(...write.append);
    if (write.promised !== undefined) disk.promised = write.promised;
    consensus.persisted(write.mark, 0);
  }
}

function textOf({ ballot, bytes }: LogEntry): string {
  return `${ballot.round}.${ballot.nodeId}.${ballot.boot}:${Buffer.from(bytes).toString()}`;
}
