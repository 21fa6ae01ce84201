/** Mutants of the replicated log, covering promises, ballots, accepting, committing and applying. */
import { caughtBy, patch, type Mutant } from "./mutant.js";

const ACCEPTOR = "replication/consensus/acceptor.ts";
const PROMISE = "replication/consensus/ballot-promise.ts";
const CAMPAIGN = "replication/consensus/campaign.ts";
const PROPOSER = "replication/consensus/proposer.ts";
const PARTITION = "replication/partition/partition-replica.ts";
const TURNS = "replication/context/group-commit.ts";
const RESTORE = "replication/log/restore.ts";
const SYNC = `const sync = turn.promise ? "always" : turn.durable ? "group" : "none";`;

const byLog = caughtBy("log");
const byExplorer = caughtBy("explorer");

export const LOG_MUTANTS: readonly Mutant[] = [
  byLog(
    "R12",
    "a candidate does not ask again when a link comes up",
    patch(CAMPAIGN, "this.#otherVoters().includes(peer)", "false"),
  ),
  byLog(
    "R1, R14",
    "promises are not synced",
    patch(TURNS, SYNC, `const sync = turn.promise ? "none" : "group";`),
  ),
  byLog(
    "R14",
    "entries are not synced",
    patch(TURNS, SYNC, `const sync = turn.promise ? "always" : "none";`),
  ),
  byLog(
    "R14",
    "replies are sent before their write is durable",
    patch(
      PARTITION,
      "for (const { to, message } of output.send) transport.send(to, this.#pipeline.traces.sent(message));",
      "for (const { to, message } of [...output.send, ...output.sendAfterWrite]) transport.send(to, message);",
    ),
  ),
  byLog(
    "R14",
    "a leader counts its own entries before they are durable",
    patch(
      PROPOSER,
      "nodeId === this.#self ? this.#selfMatch : (this.#followers",
      "nodeId === this.#self ? this.#log.lastIndex : (this.#followers",
    ),
  ),
  byLog(
    "R1, R16",
    "an amnesiac voter: the promise is forgotten at a restart",
    patch(RESTORE, "promised: decodeBallot(promise),", "promised: decodeBallot(undefined),"),
  ),
  byLog(
    "R16",
    "a replica votes after a transfer that was interrupted",
    patch(RESTORE, "complete: installing === undefined,", "complete: true,"),
  ),
  byLog(
    "R1",
    "a restarted leader continues its ballot",
    patch(
      PROMISE,
      "round: Math.max(this.#roundSeen, this.#ballot.round) + 1,",
      "round: Math.max(this.#roundSeen, this.#ballot.round) + (this.#ballot.nodeId === this.#self ? 0 : 1),",
    ),
    patch(PROMISE, "this.#boot = options.boot;", "this.#boot = 1;"),
    patch(
      PROMISE,
      "if (compareBallots(ballot, this.#ballot) <= 0)",
      "if (compareBallots(ballot, this.#ballot) < 0)",
    ),
  ),
  byLog(
    "R2",
    "a new leader keeps its own log instead of the most advanced one",
    patch(
      CAMPAIGN,
      "if (best === this.#self) return this.#won(ballot);",
      "if (best !== undefined) return this.#won(ballot);",
    ),
  ),
  byExplorer(
    "R2",
    "the longest log is adopted, whatever its ballot",
    patch(
      CAMPAIGN,
      "const order = compareLogs(log, bestLog);",
      "const order = log.lastIndex - bestLog.lastIndex;",
    ),
  ),
  byLog(
    "R2",
    "a union of logs: a new leader adds what it lacks to what it has",
    patch(
      CAMPAIGN,
      "this.#log.adopt(message.entries);\n    const lastFetched",
      "this.#log.adopt(message.entries.filter((entry) => entry.index > this.#log.lastIndex));\n    const lastFetched",
    ),
  ),
  byExplorer(
    "R3",
    "an entry of an older ballot counts as committed without OPEN",
    patch(
      PROPOSER,
      "if (reached >= this.openIndex) this.#log.commitTo(reached);",
      "this.#log.commitTo(reached);",
    ),
  ),
  byLog(
    "R4",
    "a log that does not match is extended",
    patch(ACCEPTOR, "if (!sameBallot(ballot, message.previousBallot)) {", "if (ballot.round < 0) {"),
  ),
  byLog(
    "R1, R4",
    "accepts of a beaten ballot are taken",
    patch(ACCEPTOR, "if (order < 0) {", "if (order < -1_000_000) {"),
  ),
  byLog(
    "R5",
    "entries are applied when they are accepted",
    patch(
      ACCEPTOR,
      "this.#log.learnCommit(message.commitIndex);\n    this.#log.learnMatched(",
      "this.#log.commitTo(verified);\n    this.#log.learnMatched(",
    ),
  ),
  byLog(
    "R4",
    "one replica is a quorum for commits",
    patch(
      "replication/consensus/quorum.ts",
      "Math.max(Math.min(a, b), Math.min(c, Math.max(a, b)))",
      "Math.max(a, b, c)",
    ),
  ),
];
