/**
 * The Jobs in `deploy/` run `covey provision`, so that one `kubectl apply` is enough and no manifest contains a secret.
 */
import type { Command } from "commander";
import { pause } from "../../core/pause.js";
import { StartError } from "../../core/start-error.js";
import { AdminClient, AdminError } from "../admin/admin-client.js";
import { ApiClient, ApiError } from "../autoscale/kubernetes/api-client.js";
import { apiServer, ownNamespace } from "../autoscale/kubernetes/in-pod.js";
import { StatefulSet } from "../autoscale/kubernetes/stateful-set.js";
import { Connection, withConnectionOptions, type ConnectionOptions } from "../connection.js";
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

interface KeyOptions extends KubernetesOptions, ConnectionOptions {
  readonly admin: string;
  readonly endpoint: string;
  readonly statefulset: string;
}

type Attempt = (api: ApiClient, namespace: string) => Promise<string>;

export function addProvisionCommands(
  program: Command,
  context: CommandContext,
  report: (done: Promise<void>) => Promise<void>,
): void {
  const parent = program
    .command("provision")
    .description("create the Secrets of a cluster in Kubernetes; retries until it succeeds");
  const add = (name: string, description: string): Command =>
    parent
      .command(name)
      .description(description)
      .option("--namespace <name>", "default: this pod's namespace")
      .option(
        "--api-server <url>",
        "Kubernetes API server, such as kubectl proxy; default: the in-cluster one",
      );
  const run = (options: KubernetesOptions, attempt: Attempt): Promise<void> =>
    report(untilDone(attempt, options, context));

  add("cluster-secret", "create the cluster secret unless it exists, and publish the certificates to trust")
    .requiredOption("--mounted <file>", "where the Secret is mounted if it exists (required)")
    .option("--protect", "give a new Secret a finalizer, which blocks its deletion")
    .action((options: KubernetesOptions & ClusterSecretOptions) =>
      run(options, (api, namespace) =>
        provisionClusterSecret(new KubernetesObjects(api, namespace), options),
      ),
    );

  withConnectionOptions(add("autoscaler-key", "create the autoscaler's access key unless it exists"))
    .option("--admin <host:port>", "admin port of the nodes, ready or not", "covey:8080")
    .option("--endpoint <host:port>", "DynamoDB endpoint", "covey-client:8000")
    .option("--statefulset <name>", "name of the StatefulSet", "covey")
    .action((options: KeyOptions) => {
      const connection = Connection.of(options);
      return run(options, (api, namespace) =>
        provisionAutoscalerKey(new KubernetesObjects(api, namespace), {
          admin: new AdminClient(options.admin, connection),
          iam: new IamClient(options.endpoint, connection),
          statefulSet: new StatefulSet(api, namespace, options.statefulset),
        }),
      );
    });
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
