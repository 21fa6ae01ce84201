/** What the subcommands of `covey provision` do. */
import { pause } from "../../core/async/pause.js";
import { StartError } from "../../core/start-error.js";
import { ApiClient, ApiError } from "../controller/kubernetes/api-client.js";
import { apiServer, ownNamespace, stopSignal } from "../controller/kubernetes/in-pod.js";
import { Connection, type ConnectionOptions } from "../connection.js";
import { IamClient } from "../identities/iam-client.js";
import { CommandError, type CommandContext } from "../command-context.js";
import { provisionClusterSecret, type ClusterSecretOptions } from "./cluster-secret.js";
import { provisionControllerKey } from "./controller-key.js";
import { KubernetesObjects } from "./objects.js";

const RETRY_MS = 2_000;
const KEY_CHECK_MS = 15_000;

export interface SecretOptions extends ClusterSecretOptions {
  readonly namespace?: string;
  readonly apiServer?: string;
}

export interface KeyOptions extends ConnectionOptions {
  readonly endpoint: string;
  readonly keyFile: string;
}

/** Retries without a limit, because a Job that gave up would be removed along with its log. */
export async function clusterSecret(options: SecretOptions, { clock, print }: CommandContext): Promise<void> {
  const api = new ApiClient(apiServer(options.apiServer, process.env));
  const objects = new KubernetesObjects(api, options.namespace ?? ownNamespace());
  const attempt = reporting(() => provisionClusterSecret(objects, options), print);
  while (!(await attempt())) await pause(clock, RETRY_MS);
}

export async function controllerKey(
  { endpoint, keyFile, ...administrator }: KeyOptions,
  { clock, print }: CommandContext,
): Promise<void> {
  const iam = new IamClient(endpoint, Connection.of(administrator));
  const attempt = reporting(() => provisionControllerKey(iam, keyFile), print);
  const stop = stopSignal();
  while (!stop.aborted) await pause(clock, (await attempt()) ? KEY_CHECK_MS : RETRY_MS, stop);
}

/** Wraps `attempt` so that it prints its outcome, unless that is the same as before, and resolves to whether it succeeded. */
function reporting(attempt: () => Promise<string>, print: CommandContext["print"]): () => Promise<boolean> {
  let said = "";
  const say = (line: string): void => {
    if (line !== said) print(`${line}\n`);
    said = line;
  };
  return async () => {
    try {
      say(await attempt());
      return true;
    } catch (error) {
      if (![CommandError, ApiError, StartError].some((kind) => error instanceof kind)) throw error;
      say(`waiting: ${(error as Error).message}`);
      return false;
    }
  };
}
