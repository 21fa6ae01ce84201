/** Polls a local cluster node's admin port. In a secure cluster, requests are signed as the administrator. */
import type { RouteOutput } from "../../node/admin/api/routes.js";
import { AdminClient, AdminError } from "../admin/admin-client.js";
import { Connection } from "../connection.js";
import { urlOf, type NodePlan } from "./plan.js";

const TIMEOUT_MS = 2_000;

/**
 * Calls an admin route. Resolves to undefined if the node cannot serve it yet, for example because it is not listening.
 */
export type AdminPoller = <Name extends "readiness" | "topology">(
  name: Name,
) => Promise<RouteOutput<Name> | undefined>;

export function createAdminPoller(plan: NodePlan): AdminPoller {
  const isSecure = plan.isSecure === true;
  const connection = isSecure ? Connection.of({ clusterSecretFile: plan.secretFile }) : Connection.of({}, {});
  const client = new AdminClient(urlOf(plan, "adminPort"), connection);
  return async (name) => {
    try {
      const output = await client.call<"readiness" | "topology">(name, undefined, { timeoutMs: TIMEOUT_MS });
      return output as RouteOutput<typeof name>;
    } catch (error) {
      if (error instanceof AdminError) return undefined;
      throw error;
    }
  };
}
