/** Drains any member through its peer link, and judges from fresh readings whether its machine may stop. */
import { CoveyError } from "../../core/errors.js";
import type { NodeId } from "../../core/ids.js";
import { memberOf, type Topology } from "../../ring/topology.js";
import type { ParsedInput, RouteOutput } from "../admin/api/routes.js";
import { judgeStop, type StopJudgement } from "../admin/api/stop-safety.js";
import type { PeerPoll, PeerPollOptions } from "./peer-poll.js";

const DRAIN_TIMEOUT_MS = 8_000;

export interface MemberDrainsOptions extends Pick<PeerPollOptions, "self" | "transport" | "topology"> {
  /** Opens the idle links to these nodes, or gives up after a few seconds. */
  readonly dial: (nodes: readonly NodeId[]) => Promise<void>;
}

export class MemberDrains {
  readonly #options: MemberDrainsOptions;
  readonly #poll: PeerPoll;

  constructor(options: MemberDrainsOptions, poll: PeerPoll) {
    this.#options = options;
    this.#poll = poll;
  }

  /** Rejects with CoveyError if there is no such member, or it does not reply. */
  async drainMember({
    node,
    draining,
  }: Omit<ParsedInput<"drainMember">, "force">): Promise<RouteOutput<"drainMember">> {
    const { self, transport } = this.#options;
    const member = this.#memberCalled(node);
    if (member.nodeId !== self && !transport.isLinked(member.nodeId))
      throw new CoveyError("ServiceUnavailable", `${member.name} is unreachable, so nothing was changed`);
    const [reply] = (
      await this.#poll.ask(draining ? "drain" : "undrain", [member.nodeId], DRAIN_TIMEOUT_MS)
    ).values();
    if (reply !== undefined) return { draining: reply };
    throw new CoveyError(
      "InternalServerError",
      `${member.name} did not answer, but may have got the request`,
    );
  }

  /**
   * Judges a stop of a member's machine, by default of this one. Resolves to undefined if this node has left the cluster, and
   * rejects with CoveyError if there is no such member.
   */
  async judgeStop(node?: string): Promise<StopJudgement | undefined> {
    const { self, topology, transport, dial } = this.#options;
    const member = node === undefined ? memberOf(topology(), self) : this.#memberCalled(node);
    if (member === undefined) return undefined;
    // Shared readings will not do: they would miss a drain that has just begun.
    await dial(this.#poll.memberIds().filter((nodeId) => transport.isLinked(nodeId)));
    const readings = await this.#poll.askAll("reading");
    const reports = new Map(Array.from(readings, ([nodeId, { details }]) => [nodeId, details]));
    const { members, voters, partitions, replicationFactor } = topology();
    const voting = members.map((one) => ({ ...one, votes: voters.includes(one.nodeId) }));
    return judgeStop({ members: voting, partitions, replicationFactor }, reports, member.machine);
  }

  #memberCalled(node: string): Topology["members"][number] {
    const { members } = this.#options.topology();
    const [member, ...others] = members.filter(({ nodeId, name }) => nodeId === node || name === node);
    if (member === undefined || others.length > 0)
      throw new CoveyError("ResourceNotFoundException", "no single member has this id or name");
    return member;
  }
}
