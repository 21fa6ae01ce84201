/** What a pod knows of its Kubernetes cluster. */
import { existsSync, readFileSync } from "node:fs";
import { CommandError } from "../../surroundings.js";
import type { ApiServer } from "./api-client.js";

/** Where a pod finds the credentials of its service account. */
const ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";

/** Throws CommandError outside of a pod. */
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
