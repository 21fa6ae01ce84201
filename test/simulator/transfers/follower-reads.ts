/**
 * A client that writes through the leader and immediately reads from a follower that has the entry. The read must see
 * the write (R37).
 */
import { sameBallot } from "../../../core/ballot.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { request } from "../log/request.js";
import { READ_FORWARD_MS } from "../log/register-clients.js";
import { decodeRead, decodeResult, encodeCommand, encodeRead } from "../log/register-machine.js";
import { PARTITION, replicaOn, type RunContext } from "./run-context.js";

/**
 * The key that this client increments. It sorts after the workload's keys, so one of the last chunks of each transfer
 * contains a row that changes constantly.
 */
const KEY = "tally";
const INCREMENT = encodeCommand({ kind: "add", key: KEY, value: 1 });

export class FollowerReads {
  /** Number of reads checked against R37. */
  checked = 0;
  readonly #context: RunContext;

  constructor(context: RunContext) {
    this.#context = context;
  }

  start(): void {
    this.#context.repeat([20, 200], () => this.#writeAndRead());
  }

  async #writeAndRead(): Promise<void> {
    const { world, nodes, options } = this.#context.cluster;
    const voters = nodes.slice(0, options.replicationFactor);
    const leader = voters.find((node) => replicaOn(node)?.isProposing);
    if (leader === undefined) return;
    const { consensus } = replicaOn(leader)!;
    const written = await request(world, leader, (partitions) => partitions.write(PARTITION, INCREMENT, {}));
    if (written.kind !== "ok" || !consensus.isOpen) return;
    const least = (decodeResult(written.result).before ?? 0) + 1;
    const { promised, commitIndex } = consensus;
    for (const node of voters.filter((voter) => voter !== leader)) {
      const follows = (): boolean => {
        const own = replicaOn(node)?.consensus;
        return (
          own?.canVote === true &&
          own.lastIndex >= commitIndex &&
          sameBallot(own.promised, promised) &&
          this.#context.cluster.network.isLinked(node.nodeId, leader.nodeId)
        );
      };
      if (!follows()) continue;
      const calledMs = world.nowMs;
      const read = await request(world, node, (partitions) =>
        partitions.read(PARTITION, encodeRead([KEY]), { consistency: "eventual" }),
      );
      if (read.kind !== "ok" || !follows() || world.nowMs - calledMs >= READ_FORWARD_MS) continue;
      this.checked++;
      const shown = decodeRead(read.result)[0] ?? 0;
      if (shown < least)
        throw new InvariantViolation(
          "R37",
          `${node.nodeId} shows ${shown} without waiting; ${least} was acknowledged`,
        );
    }
  }
}
