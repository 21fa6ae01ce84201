/**
 * The leader's view of one follower's log, which determines what to send next.
 *
 * Normally the leader streams: it sends entries as soon as they are appended, up to a window of unacknowledged bytes.
 * After a refusal or a timeout it probes, sending one message at a time until the logs match again.
 *
 * Entries that are no longer in memory are not sent. Instead, the leader probes with the oldest entry in memory until
 * the follower has caught up from some peer. Probes therefore only move backwards, and the refusals eventually stop.
 * Probing with the newest entry could loop at full speed: the follower would refuse it because of a gap, then refuse
 * the entry before the gap because of a conflict that starts before the entries in memory.
 *
 * Source: Ongaro's thesis, section 10.2.1 (pipelining); etcd's tracker describes the same states.
 */
import type { Ballot } from "../../core/ballot.js";
import type { LogIndex } from "../../core/ids.js";
import { appended, NONE } from "../../core/lists.js";
import type { LogTail } from "./log-tail.js";
import type { LogEntry } from "./messages.js";

/** The part of the log that one Accept carries. */
export interface Span {
  readonly previousIndex: LogIndex;
  readonly previousBallot: Ballot;
  readonly entries: readonly LogEntry[];
}

export class FollowerProgress {
  /** Invariant: the follower's durable log equals ours up to here. */
  #matchIndex: LogIndex = 0;
  #nextIndex: LogIndex;
  #probing = false;
  /** True while a probe is in flight. */
  #probeSent = false;
  #confirmedRound = 0;
  #commitSent: LogIndex = 0;
  /** Time of the follower's last reply. */
  #heardMs: number;
  /** Start of the current wait for an acknowledgment, or undefined if no entries are in flight. */
  #waitingSinceMs: number | undefined;
  #unacked: { lastIndex: LogIndex; bytes: number }[] = [];
  #unackedBytes = 0;

  constructor(nextIndex: LogIndex, nowMs: number) {
    this.#nextIndex = nextIndex;
    this.#heardMs = nowMs;
  }

  get matchIndex(): LogIndex {
    return this.#matchIndex;
  }

  get confirmedRound(): number {
    return this.#confirmedRound;
  }

  get heardMs(): number {
    return this.#heardMs;
  }

  accepted(matchIndex: LogIndex, nowMs: number): void {
    this.#heardMs = nowMs;
    this.#probing = false;
    this.#probeSent = false;
    if (matchIndex > this.#matchIndex) this.#matchIndex = matchIndex;
    this.#nextIndex = Math.max(this.#nextIndex, this.#matchIndex + 1);
    while (this.#unacked.length > 0 && this.#unacked[0]!.lastIndex <= this.#matchIndex) {
      this.#unackedBytes -= this.#unacked.shift()!.bytes;
    }
    this.#waitingSinceMs = this.#unacked.length > 0 ? nowMs : undefined;
  }

  refused(nextIndex: LogIndex, lastIndex: LogIndex, nowMs: number): void {
    this.#heardMs = nowMs;
    const hint = Math.max(this.#matchIndex + 1, Math.min(nextIndex, lastIndex + 1));
    // Ignore a refusal that would only repeat the probe in flight. Either it is for an Accept streamed before probing
    // began, or the follower is still too far behind.
    if (this.#probing && this.#probeSent && hint === this.#nextIndex) return;
    this.#probeFrom(hint);
  }

  confirmed(round: number, nowMs: number): void {
    this.#heardMs = nowMs;
    this.#confirmedRound = Math.max(this.#confirmedRound, round);
  }

  /** Resets after the link reconnects, because messages in flight were lost. */
  restart(): void {
    this.#probeFrom(this.#matchIndex > 0 ? this.#matchIndex + 1 : this.#nextIndex);
    this.#commitSent = 0;
  }

  /**
   * Resets after a configuration change. The follower must acknowledge its entries again under the new epoch (R30): it
   * may not have been a voter before, and may have promised a higher ballot since.
   */
  reconfigured(): void {
    this.restart();
    this.#matchIndex = 0;
    this.#confirmedRound = 0;
  }

  tick(nowMs: number, resendMs: number): void {
    if (this.#waitingSinceMs === undefined || nowMs - this.#waitingSinceMs < resendMs) return;
    this.#probeFrom(this.#matchIndex > 0 ? this.#matchIndex + 1 : this.#nextIndex);
  }

  /** Returns false if `next` would send no entries for a log that ends at `lastIndex`. */
  needsEntries(lastIndex: LogIndex): boolean {
    return this.#probing ? !this.#probeSent : this.#nextIndex <= lastIndex;
  }

  /**
   * Whether this commit index still has to be sent to the follower. False while probing, because a probe will carry it.
   */
  needsCommitNotice(commitIndex: LogIndex): boolean {
    return commitIndex > this.#commitSent && !this.#probing;
  }

  /**
   * Returns the spans to send now and marks them as sent. Every span carries the commit index. An empty span, which
   * carries nothing else, is returned only if `tell` is set.
   */
  next(
    tail: LogTail,
    bounds: { readonly acceptBytesMax: number; readonly windowBytesMax: number },
    nowMs: number,
    { commitIndex, tell }: { readonly commitIndex: LogIndex; readonly tell: boolean },
  ): readonly Span[] {
    if (this.#nextIndex > tail.lastIndex && !tell && !this.#probing) return NONE;
    if (this.#probing)
      return this.#probeSent ? [] : [this.#probe(tail, bounds.acceptBytesMax, nowMs, commitIndex)];
    let spans: Span[] | undefined;
    while (this.#nextIndex <= tail.lastIndex && this.#unackedBytes < bounds.windowBytesMax) {
      const span = spanAt(tail, this.#nextIndex, bounds.acceptBytesMax);
      if (span === undefined) {
        this.#probeFrom(this.#nextIndex);
        return appended(spans, this.#probe(tail, bounds.acceptBytesMax, nowMs, commitIndex));
      }
      spans = appended(spans, span);
      this.#sent(span, nowMs);
    }
    if (spans === undefined && tell && commitIndex > this.#commitSent) {
      const previousBallot = tail.ballotAt(this.#nextIndex - 1);
      if (previousBallot !== undefined)
        spans = [{ previousIndex: this.#nextIndex - 1, previousBallot, entries: NONE }];
    }
    if (spans !== undefined) this.#commitSent = commitIndex;
    return spans ?? NONE;
  }

  /**
   * Builds an Accept whose reply shows where the logs match. It carries the entries that the follower needs next, or
   * our last entry if the follower needs none. If the needed entries are no longer in memory, it carries only the
   * oldest entry in memory.
   */
  #probe(tail: LogTail, bytesMax: number, nowMs: number, commitIndex: LogIndex): Span {
    this.#probeSent = true;
    this.#commitSent = commitIndex;
    const next = Math.min(this.#nextIndex, tail.lastIndex);
    const span = spanAt(tail, next, bytesMax) ?? spanAt(tail, tail.baseIndex + 1, 1)!;
    this.#sent(span, nowMs);
    return span;
  }

  #sent(span: Span, nowMs: number): void {
    const lastIndex = span.previousIndex + span.entries.length;
    const bytes = span.entries.reduce((sum, entry) => sum + entry.bytes.length, 0);
    this.#unacked.push({ lastIndex, bytes });
    this.#unackedBytes += bytes;
    this.#waitingSinceMs ??= nowMs;
    if (!this.#probing) this.#nextIndex = lastIndex + 1;
  }

  #probeFrom(nextIndex: LogIndex): void {
    this.#nextIndex = nextIndex;
    this.#probing = true;
    this.#probeSent = false;
    this.#unacked = [];
    this.#unackedBytes = 0;
    this.#waitingSinceMs = undefined;
  }
}

/** Returns undefined if the entry before `from` is no longer in memory. */
function spanAt(tail: LogTail, from: LogIndex, bytesMax: number): Span | undefined {
  const previousBallot = tail.ballotAt(from - 1);
  if (previousBallot === undefined) return undefined;
  return { previousIndex: from - 1, previousBallot, entries: tail.slice(from, bytesMax) };
}
