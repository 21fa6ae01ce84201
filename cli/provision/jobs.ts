/** What the subcommands of `covey provision` do. */
import { pause } from "../../core/pause.js";
import { StartError } from "../../core/start-error.js";
import { AdminClient, AdminError } from "../admin/admin-client.js";
import { ApiClient, ApiError } from "../autoscale/kubernetes/api-client.js";
import { apiServer, ownNamespace } from "../autoscale/kubernetes/in-pod.js";
import { StatefulSet } from "../autoscale/kubernetes/stateful-set.js";
import { Connection, type ConnectionOptions } from "../connection.js";
import { IamClient } from "../identities/iam-client.js";
import { CommandError, type CommandContext } from "../command-context.js";
import { provisionAutoscalerKey } from "./autoscaler-key.js";
import { provisionClusterSecret, type ClusterSecretOptions } from "./cluster-secret.js";
import { KubernetesObjects } from "./objects.js";

const RETRY_MS = 2_000;

interface KubernetesOptions {
  readonly namespace?: string;
  readonly apiServer?: string;
}

export type SecretOptions = KubernetesOptions & ClusterSecretOptions;

export interface KeyOptions extends KubernetesOptions, ConnectionOptions {
  readonly admin: string;
  readonly endpoint: string;
  readonly statefulset: string;
}

type Attempt = (api: ApiClient, namespace: string) => Promise<string>;

export function clusterSecret(options: SecretOptions, context: CommandContext): Promise<void> {
  const attempt: Attempt = (api, namespace) =>
    provisionClusterSecret(new KubernetesObjects(api, namespace), options);
  return untilDone(attempt, options, context);
}

export function autoscalerKey(options: KeyOptions, context: CommandContext): Promise<void> {
  const connection = Connection.of(options);
  const attempt: Attempt = (api, namespace) =>
    provisionAutoscalerKey(new KubernetesObjects(api, namespace), {
      admin: new AdminClient(options.admin, connection),
      iam: new IamClient(options.endpoint, connection),
      statefulSet: new StatefulSet(api, namespace, options.statefulset),
    });
  return untilDone(attempt, options, context);
}

/**
 * Retries `attempt` until it succeeds. There is no limit, because a Job that gave up would be removed along with its
 * log.
 */
async function untilDone(
  attempt: Attempt,
  options: KubernetesOptions,
  { clock, print }: CommandContext,
): Promise<void> {
  const api = new ApiClient(apiServer(options.apiServer, process.env));
  let said = "";
  for (;;) {
    try {
      print(`${await attempt(api, options.namespace ?? ownNamespace())}\n`);
      return;
    } catch (error) {
      if (![CommandError, ApiError, AdminError, StartError].some((kind) => error instanceof kind))
        throw error;
      const { message } = error as Error;
      if (message !== said) print(`waiting: ${message}\n`);
      said = message;
    }
    await pause(clock, RETRY_MS);
  }
}
