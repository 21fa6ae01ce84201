/** Handles join requests on a cluster member. `admission.ts` decides whether a node is admitted. */
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import type { NodeId } from "../../core/ids.js";
import type { Topology } from "../../ring/topology.js";
import { admissionOf, adviceFor, unsupportedBuild, type JoinContext } from "./admission.js";
import type { RunningAs } from "./member-updates.js";
import { Newcomers } from "./newcomers.js";
import type { TopologyMessage } from "./topology-message.js";
import type { TopologyWriter } from "./topology-writer.js";
import type { NodeVersions } from "./upgrade.js";

/** Maximum number of queued join requests. Further nodes have to retry. */
const ADMISSIONS_MAX = 100;

export interface JoinRequestsOptions {
  readonly clusterName: string;
  readonly clock: Clock;
  readonly versions: NodeVersions;
  readonly joining: Omit<JoinContext, "bytesOf" | "runningAs">;
  readonly runningAs: RunningAs;
  readonly writer: TopologyWriter;
  readonly topology: () => Topology;
  readonly estimateSizes: () => Promise<JoinContext["bytesOf"]>;
  readonly send: (to: NodeId, message: TopologyMessage) => void;
  readonly log: (what: object, message: string) => void;
  readonly fail: (error: unknown) => void;
}

export class JoinRequests {
  readonly newcomers = new Newcomers();
  readonly #options: JoinRequestsOptions;
  /** Serializes admissions, so that none is planned on a topology that is about to change. */
  #admissions: Promise<void> = Promise.resolve();
  /**
   * Nodes whose join request is queued. Used to drop duplicates, because a node retries every second even when the
   * system group is slow.
   */
  readonly #awaitingAdmission = new Set<NodeId>();

  constructor(options: JoinRequestsOptions) {
    this.#options = options;
  }

  /** Queues a join request. The node gets the new topology, or the reason why it was refused. */
  receive(from: NodeId, request: Extract<TopologyMessage, { kind: "join" }>): void {
    const { clusterName, member } = request;
    const refuse = (reason: string): void => this.#options.send(from, { kind: "joinRefused", reason });
    if (clusterName !== this.#options.clusterName)
      return refuse(`the cluster has clusterName "${this.#options.clusterName}", not "${clusterName}"`);
    if (member.nodeId !== from) return refuse("a node can request admission only for itself");
    const { joining, runningAs, versions, log, clock } = this.#options;
    const unsupportedIn = (topology: Topology) =>
      unsupportedBuild(request, topology, versions.version!.minimum);
    // Check before the node is listed as a newcomer, which an operator could admit as a replacement.
    const unsupported = unsupportedIn(this.#options.topology());
    if (unsupported !== undefined) return refuse(unsupported.reason);
    this.newcomers.asked(member, clock.monotonicMs());
    const waiting = this.#awaitingAdmission;
    if (waiting.has(from) || waiting.size >= ADMISSIONS_MAX) return;
    waiting.add(from);
    this.#admissions = this.#admissions
      .then(async () => {
        const bytesOf = await this.#options.estimateSizes();
        const outcome = await this.#options.writer.change(
          (topology) =>
            unsupportedIn(topology) ?? admissionOf(topology, member, { ...joining, runningAs, bytesOf }),
        );
        if (outcome.kind === "refused")
          return refuse(outcome.reason + adviceFor(this.#options.topology(), member));
        this.newcomers.admitted(member.nodeId);
        log({ peer: from, peerName: member.name, epoch: outcome.topology.epoch }, "node admitted to cluster");
        this.#options.send(from, { kind: "document", topology: outcome.topology });
      })
      .catch((error: unknown) => {
        if (error instanceof CoveyError)
          refuse(
            `the cluster cannot admit nodes now: ${error.message}${adviceFor(this.#options.topology(), member)}`,
          );
        else this.#options.fail(error);
      })
      .finally(() => waiting.delete(from));
  }
}
