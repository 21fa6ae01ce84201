/**
 * The Jobs in `deploy/` run `covey provision`, so that one `kubectl apply` is enough and no manifest contains a secret.
 */
import type { Command } from "commander";
import type { CommandContext } from "../command-context.js";
import { withConnectionOptions } from "../connection-flags.js";
import type { KeyOptions, SecretOptions } from "./jobs.js";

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

  add("cluster-secret", "create the cluster secret unless it exists, and publish the certificates to trust")
    .requiredOption("--mounted <file>", "where the Secret is mounted if it exists (required)")
    .option("--protect", "give a new Secret a finalizer, which blocks its deletion")
    .action((options: SecretOptions) =>
      report(import("../handlers.js").then(({ provision }) => provision.clusterSecret(options, context))),
    );

  withConnectionOptions(add("autoscaler-key", "create the autoscaler's access key unless it exists"))
    .option("--admin <host:port>", "admin port of the nodes, ready or not", "covey:8080")
    .option("--endpoint <host:port>", "DynamoDB endpoint", "covey-client:8000")
    .option("--statefulset <name>", "name of the StatefulSet", "covey")
    .action((options: KeyOptions) =>
      report(import("../handlers.js").then(({ provision }) => provision.autoscalerKey(options, context))),
    );
}
