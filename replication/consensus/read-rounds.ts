/**
 * Strong reads at the leader (R7). All reads waiting at the end of a turn share one round, in which a majority confirms
 * that it has promised no higher ballot. A read is ready when its round is confirmed and everything it depends on is
 * committed.
 *
 * Source: Ongaro's thesis, section 6.4 (read index).
 */
import type { LogIndex } from "../../core/ids.js";

export interface WaitingRead {
  readonly id: number;
  /** The read must see at least this index. */
  readonly index: LogIndex;
}

export class ReadRounds {
  #round = 0;
  #queued: WaitingRead[] = [];
  /** Ordered by round. */
  #inFlight: { round: number; reads: WaitingRead[] }[] = [];
  /** Confirmed reads that are waiting for their dependencies to commit. */
  #confirmed: WaitingRead[] = [];
  #sentMs = 0;
  #resend = false;

  get waiting(): boolean {
    return this.#queued.length > 0 || this.#inFlight.length > 0;
  }

  /** Whether any read is pending, including confirmed reads that only wait for a commit. */
  get any(): boolean {
    return this.waiting || this.#confirmed.length > 0;
  }

  request(read: WaitingRead): void {
    this.#queued.push(read);
  }

  /**
   * Starts a round for the new reads, if any. Returns the round to send or resend now, or undefined if there is none.
   */
  startRound(nowMs: number): number | undefined {
    if (this.#queued.length === 0 && !this.#resend) return undefined;
    if (this.#queued.length > 0) {
      this.#round++;
      this.#inFlight.push({ round: this.#round, reads: this.#queued });
      this.#queued = [];
    }
    this.#resend = false;
    this.#sentMs = nowMs;
    return this.#round;
  }

  tick(nowMs: number, resendMs: number): void {
    if (this.#inFlight.length > 0 && nowMs - this.#sentMs >= resendMs) this.#resend = true;
  }

  /** Resends the current round, because the set of voters may have changed. */
  sendAgain(): void {
    this.#resend = this.#inFlight.length > 0;
  }

  /** Removes and returns the reads that are ready, given the round that a majority has confirmed. */
  takeReady(confirmedRound: number, commitIndex: LogIndex): WaitingRead[] {
    while (this.#inFlight.length > 0 && this.#inFlight[0]!.round <= confirmedRound) {
      this.#confirmed.push(...this.#inFlight.shift()!.reads);
    }
    if (this.#confirmed.length === 0) return [];
    const ready = this.#confirmed.filter((read) => read.index <= commitIndex);
    if (ready.length > 0) this.#confirmed = this.#confirmed.filter((read) => read.index > commitIndex);
    return ready;
  }
}
