/**
 * Mutants of the read barrier: one for each condition of R43, except the epoch. No read goes wrong without that check
 * alone. A move goes on only after an OPEN of the new epoch is committed (R30), and a reader of the old epoch lacks that
 * entry, so the check of its log refuses the read too.
 */
import { caughtBy, patch, type Mutant } from "./mutant.js";

const BARRIER = "replication/consensus/read-barrier.ts";
const EXCHANGE = "replication/context/barrier-exchange.ts";
const READS = "replication/partition/strong-reads.ts";
const REPLICA = "replication/consensus/replica.ts";
const IS_QUORUM = "isQuorum(this.#configuration, (nodeId) => nodes.includes(nodeId))";
const PROMISES = "|| !this.#acceptor.promises(ballot)) return NOT_CONFIRMED;";

const mutant = caughtBy("log");
const byExplorer = caughtBy("explorer");

export const BARRIER_MUTANTS: readonly Mutant[] = [
  mutant("R43", "a barrier needs only the leader", patch(BARRIER, IS_QUORUM, "nodes.length >= 1")),
  byExplorer(
    "R43",
    "a barrier needs two of any number of voters",
    patch(BARRIER, IS_QUORUM, "nodes.length >= 2"),
  ),
  mutant(
    "R43",
    "a barrier uses the reader's own commit index",
    patch(
      REPLICA,
      "{ isConfirmed: true, commitIndex: 0 }",
      "{ isConfirmed: true, commitIndex: this.commitIndex }",
    ),
    patch(
      BARRIER,
      "if (nodeId === this.ballot.nodeId) this.#leaderCommitIndex =",
      "this.#leaderCommitIndex ??=",
    ),
  ),
  mutant(
    "R43",
    "a voter confirms a barrier after it has promised a higher ballot",
    patch(REPLICA, PROMISES, "|| !this.canVote) return NOT_CONFIRMED;"),
  ),
  byExplorer(
    "R43",
    "a replica without a vote confirms a barrier",
    patch(REPLICA, PROMISES, "|| !sameBallot(ballot, this.promised)) return NOT_CONFIRMED;"),
  ),
  byExplorer(
    "R43",
    "a node confirms a barrier as the leader without an open ballot",
    patch(REPLICA, "return this.#proposer?.isOpen === true\n", "return this.commitIndex >= 0\n"),
  ),
  byExplorer(
    "R43",
    "a barrier commits entries that the leader has replaced",
    patch(REPLICA, " || !sameBallot(ours, ballot)"),
  ),
  mutant(
    "R43",
    "a read joins a barrier that has begun",
    patch(
      EXCHANGE,
      "if (this.#next.size === 0) clock",
      `const begun = [...this.#peers.values()].flatMap(({ asked }) => asked.flatMap(({ waiting }) => waiting));
      const joined = begun.find((one) => one.consensus === consensus && one.reads.length > 0);
      if (joined !== undefined) return joined.reads.push(after) > 0;
      if (this.#next.size === 0) clock`,
    ),
  ),
  mutant(
    "R43",
    "a barrier takes the reply to an earlier one",
    patch(EXCHANGE, "asked.requestId === requestId", "asked.requestId >= requestId"),
  ),
  mutant(
    "R43",
    "a read waits for ever in the stalled store of a follower",
    patch(READS, ", ...this.#reading.takeAll(isDue)"),
  ),
  mutant(
    "R43",
    "a new leader turns reads away until its ballot is open",
    patch(READS, "if (!this.#replica.isLeading) return settle(", "if (!this.#replica.isOpen) return settle("),
  ),
  mutant(
    "R43",
    "a barrier keeps asking the follower that refuses fastest",
    patch(EXCHANGE, "this.#refusedBy.set(one.consensus, from);"),
  ),
  caughtBy("transfers")(
    "R38",
    "a barrier takes a reply from before a restart",
    patch(EXCHANGE, "firstIdOf(options.boot)", "0"),
  ),
  caughtBy("splits")(
    "S28",
    "barriers are used before the upgrade is finished",
    patch(EXCHANGE, " || clusterVersion() < CLUSTER_VERSION_0_3"),
  ),
];
