/**
 * Checks that a voter remembers its promises and entries, even after a restart. Forgetting one loses data only if a rare race
 * follows, so the checks of the history would need hundreds of seeds to notice it.
 */
import { BALLOT_NONE, compareBallots, sameBallot, type Ballot } from "../../../core/ballot.js";
import type { LogIndex, NodeId, PartitionId } from "../../../core/ids.js";
import { quorumReached } from "../../../replication/consensus/quorum.js";
import { decodeBallot, PROMISE_KEY } from "../../../replication/log/records.js";
import { isRecoveringTail } from "../../../replication/consensus/standing.js";
import { InvariantViolation } from "../../checkers/violation.js";
import type { SimulatedProcess } from "../process.js";
import { Watch } from "../watch.js";
import type { Envelope } from "../world/network.js";

interface Votes {
  promised: Ballot;
  /** The node's last acknowledgment. */
  accepted: { readonly ballot: Ballot; readonly matchIndex: LogIndex };
  /** The last committed entry that others count on this node to have. */
  heldTo: LogIndex;
  /** The last ballot that the node used as leader, and the process run that used it. */
  led?: { readonly ballot: Ballot; readonly life: number };
}

export class VoteWatch extends Watch {
  readonly #votes = new Map<string, Votes>();

  /** Call this for every message that a node sends. */
  sent(node: SimulatedProcess, message: Envelope["message"]): void {
    if (message.kind !== "promised" && message.kind !== "accept" && message.kind !== "accepted") return;
    const { partition, ballot } = message;
    const consensus = node.isUp ? node.driver.replicaOf(partition)?.consensus : undefined;
    if (consensus === undefined) return;
    const votes = this.#votesOf(node.nodeId, partition);
    if (message.kind === "accepted") {
      if (!sameBallot(ballot, votes.accepted.ballot) || message.matchIndex > votes.accepted.matchIndex)
        votes.accepted = message;
      votes.heldTo = Math.max(votes.heldTo, Math.min(message.matchIndex, consensus.commitIndex));
    } else if (message.kind === "accept") {
      if (votes.led !== undefined && votes.led.life !== node.life && sameBallot(ballot, votes.led.ballot))
        this.#fail("R1", `${node.name} leads partition ${partition} with a ballot from before its restart`);
      votes.led = { ballot, life: node.life };
    } else if (message.granted && ballot.round > 0) {
      votes.promised = ballot;
      if (!this.corruptible.has(node.name)) {
        const synced = node.disk.syncedValue(partition, PROMISE_KEY);
        if (compareBallots(decodeBallot(synced), ballot) < 0)
          this.#fail(
            "R1",
            `${node.name} sends a promise in partition ${partition} that a power cut would lose`,
          );
      }
      // A voter with a damaged last record is exempt: it only votes for candidates that have the missing entries (R39).
      if (consensus.lastIndex < votes.heldTo && !isRecoveringTail(consensus.standing))
        this.#fail("R16", `${node.name} votes in partition ${partition} without entry ${votes.heldTo}`);
    }
  }

  /** Notes the entries that a leader could commit only by counting itself. */
  override messageHandled(node: SimulatedProcess): void {
    super.messageHandled(node);
    if (!node.isUp) return;
    for (const { partition, consensus } of node.driver.replicas()) {
      if (!consensus.isOpen) continue;
      const votes = this.#votesOf(node.nodeId, partition);
      if (votes.heldTo >= consensus.commitIndex) continue;
      const byOthers = quorumReached(consensus.configuration, (nodeId) => {
        const { ballot, matchIndex } = this.#votesOf(nodeId, partition).accepted;
        const order = compareBallots(ballot, consensus.promised);
        return order > 0 ? Infinity : order === 0 ? matchIndex : 0;
      });
      if (byOthers < consensus.commitIndex) votes.heldTo = consensus.commitIndex;
    }
  }

  override ready(node: SimulatedProcess): void {
    super.ready(node);
    if (this.corruptible.has(node.name)) return;
    for (const { partition, consensus } of node.driver.replicas()) {
      const { promised, heldTo } = this.#votesOf(node.nodeId, partition);
      if (compareBallots(consensus.promised, promised) < 0)
        this.#fail("R1", `${node.name} has forgotten a promise in partition ${partition}`);
      if (consensus.canVote && consensus.lastIndex < heldTo)
        this.#fail("R14", `${node.name} has lost the committed entry ${heldTo} of partition ${partition}`);
    }
  }

  #votesOf(nodeId: NodeId, partition: PartitionId): Votes {
    const name = `${nodeId} ${partition}`;
    if (!this.#votes.has(name)) {
      const accepted = { ballot: BALLOT_NONE, matchIndex: 0 };
      this.#votes.set(name, { promised: BALLOT_NONE, accepted, heldTo: 0 });
    }
    return this.#votes.get(name)!;
  }

  #fail(...violation: ConstructorParameters<typeof InvariantViolation>): void {
    this.world.fail(new InvariantViolation(...violation));
  }
}
