/** Tracks the highest ballot that a replica has promised, and generates higher ballots of its own (R1). */
import { compareBallots, type Ballot } from "../../core/ballot.js";
import type { NodeId } from "../../core/ids.js";
import { FailedAssertion } from "./assertion.js";

export class BallotPromise {
  readonly #self: NodeId;
  readonly #boot: number;
  /** Invariant: never decreases. */
  #ballot: Ballot;
  /** The highest round seen anywhere. Our next ballot must exceed it. */
  #roundSeen: number;
  #isChanged = false;

  /** `ballot` is the promise loaded from disk. */
  constructor(options: { readonly self: NodeId; readonly boot: number; readonly ballot: Ballot }) {
    this.#self = options.self;
    this.#boot = options.boot;
    this.#ballot = options.ballot;
    this.#roundSeen = options.ballot.round;
  }

  get ballot(): Ballot {
    return this.#ballot;
  }

  /** Whether the promise has been raised since the last `takeChange`. */
  get isChanged(): boolean {
    return this.#isChanged;
  }

  /** Records the round of any ballot, whether or not we promised it. */
  sawRound(round: number): void {
    this.#roundSeen = Math.max(this.#roundSeen, round);
  }

  /** Returns a ballot for this replica that is higher than any it has seen. */
  next(): Ballot {
    return {
      round: Math.max(this.#roundSeen, this.#ballot.round) + 1,
      nodeId: this.#self,
      boot: this.#boot,
    };
  }

  /** Throws unless `ballot` is higher than the current one. */
  raise(ballot: Ballot): void {
    if (compareBallots(ballot, this.#ballot) <= 0)
      throw new FailedAssertion(
        "R1",
        `the promise would go from round ${this.#ballot.round} to ${ballot.round}`,
      );
    this.#ballot = ballot;
    this.sawRound(ballot.round);
    this.#isChanged = true;
  }

  /** Returns the promise to persist, or undefined if it has not changed since the last call. */
  takeChange(): Ballot | undefined {
    if (!this.#isChanged) return undefined;
    this.#isChanged = false;
    return this.#ballot;
  }
}
