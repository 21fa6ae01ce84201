/** Reads the admin port of a node of a local cluster, as its administrator if the cluster is secure. */
import { Connection } from "../connection.js";
import { LOCAL_HOST, type NodePlan } from "./plan.js";

const TIMEOUT_MS = 2_000;

/** The returned function resolves to the page as JSON, and rejects when the node does not answer. */
export function adminPageReader(plan: NodePlan, path: string): () => Promise<{ ok: boolean; page: unknown }> {
  const isSecure = plan.isSecure === true;
  const connection = isSecure ? Connection.of({ clusterSecretFile: plan.secretFile }) : Connection.of({}, {});
  const address = `${isSecure ? "https" : "http"}://${LOCAL_HOST}:${plan.adminPort}`;
  return async () => {
    const { status, text } = await connection.send({
      address,
      path,
      service: "covey",
      timeoutMs: TIMEOUT_MS,
    });
    return { ok: status === 200, page: JSON.parse(text) };
  };
}
