/** Discovers the Kubernetes API settings from inside a pod. */
import { existsSync, readFileSync } from "node:fs";
import { CommandError } from "../../command-context.js";
import type { ApiServer } from "./api-client.js";

/** Mount point of the pod's service account credentials. */
const ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";

/**
 * Returns the server at `url`, or else the in-cluster one. Throws CommandError if there is no `url` and this is not a
 * pod.
 */
export function apiServer(url: string | undefined, environment: NodeJS.ProcessEnv): ApiServer {
  if (url !== undefined) return { url };
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port = "443" } = environment;
  if (host === undefined) throw new CommandError("not in a Kubernetes pod: use --api-server");
  return {
    url: `https://${host.includes(":") ? `[${host}]` : host}:${port}`,
    tokenFile: `${ACCOUNT}/token`,
    caFile: `${ACCOUNT}/ca.crt`,
  };
}

export function ownNamespace(): string {
  const file = `${ACCOUNT}/namespace`;
  return existsSync(file) ? readFileSync(file, "utf8").trim() : "default";
}

/** Returns a signal that is aborted when the process is asked to stop. */
export function stopSignal(): AbortSignal {
  const stop = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.once(signal, () => stop.abort());
  return stop.signal;
}
