/**
 * Sends one client request to one node. The outcome is unknown if the node crashes or does not respond in time. The
 * client waits slightly longer than the node's own timeout.
 */
import { CoveyError } from "../../../core/errors.js";
import type { CachedPartitions } from "../../../replication/local-partitions.js";
import type { PartitionRequests } from "../../../replication/partitions.js";
import type { ReplicaNode } from "./replica-node.js";
import type { World } from "../world/world.js";

const WAIT_MS = 500;

export type RequestOutcome =
  | { readonly kind: "ok"; readonly result: Uint8Array }
  /** The request had no effect and never will. */
  | { readonly kind: "failed" }
  /** The operation id was already used for a different command. The request had no effect. */
  | { readonly kind: "mismatch" }
  | { readonly kind: "unknown" };

export function request(
  world: World,
  node: ReplicaNode,
  call: (partitions: PartitionRequests & CachedPartitions) => Promise<Uint8Array>,
): Promise<RequestOutcome> {
  const { clock, settings } = node;
  const replied = new Promise<RequestOutcome>((resolve) => {
    clock.deliver(() => {
      call(node.driver).then(
        (result) => resolve({ kind: "ok", result }),
        (error: unknown) => {
          if (error instanceof CoveyError) resolve(outcomeOf(error));
          else world.fail(error);
        },
      );
    });
  });
  const timedOut = new Promise<RequestOutcome>((resolve) => {
    const giveUp = (): void => resolve({ kind: "unknown" });
    const cancel = world.after(settings.requestTimeoutMs + WAIT_MS, giveUp);
    void clock.ended.then(giveUp);
    void replied.then(cancel);
  });
  return Promise.race([replied, timedOut]);
}

function outcomeOf(error: CoveyError): RequestOutcome {
  if (error.code === "IdempotentParameterMismatchException") return { kind: "mismatch" };
  return { kind: error.outcome === "none" ? "failed" : "unknown" };
}
