/**
 * One request of a client to one node. A node that dies, or does not answer in time, leaves the outcome unknown; the client
 * waits a little longer than the node should.
 */
import { CoveyError } from "../../core/errors.js";
import type { CachedPartitions } from "../../replication/local-partitions.js";
import type { Partitions } from "../../replication/partitions.js";
import type { SimulatedNode } from "./node.js";
import type { World } from "./world/world.js";

const PATIENCE_MS = 500;

export type Ending =
  | { readonly kind: "ok"; readonly result: Uint8Array }
  /** It had no effect and will have none. */
  | { readonly kind: "failed" }
  /** The operation id was used before, with another command. It had no effect. */
  | { readonly kind: "mismatch" }
  | { readonly kind: "unknown" };

export function request(
  world: World,
  node: SimulatedNode,
  call: (partitions: Partitions & CachedPartitions) => Promise<Uint8Array>,
): Promise<Ending> {
  const { clock, requestTimeoutMs } = node;
  const answered = new Promise<Ending>((resolve) => {
    clock.deliver(() => {
      call(node.driver).then(
        (result) => resolve({ kind: "ok", result }),
        (error: unknown) => {
          if (error instanceof CoveyError) resolve(endingOf(error));
          else world.fail(error);
        },
      );
    });
  });
  const unanswered = new Promise<Ending>((resolve) => {
    const giveUp = (): void => resolve({ kind: "unknown" });
    const cancel = world.after(requestTimeoutMs + PATIENCE_MS, giveUp);
    void clock.ended.then(giveUp);
    void answered.then(cancel);
  });
  return Promise.race([answered, unanswered]);
}

function endingOf(error: CoveyError): Ending {
  if (error.code === "IdempotentParameterMismatchException") return { kind: "mismatch" };
  return { kind: error.outcome === "none" ? "failed" : "unknown" };
}
