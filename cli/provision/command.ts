/**
 * The manifests in `deploy/` run `covey provision`, so that one `kubectl apply` is enough and no manifest contains a secret.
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
  const parent = program.command("provision").description("create the secrets of a cluster in Kubernetes");

  parent
    .command("cluster-secret")
    .description("create the cluster secret unless it exists, and publish the certificates to trust")
    .requiredOption("--mounted <file>", "where the Secret is mounted if it exists (required)")
    .option("--secret <name>", "name of the Secret", "covey-cluster-secret")
    .option("--ca-config-map <name>", "name of the ConfigMap for the certificates", "covey-ca")
    .option("--protect", "give a new Secret a finalizer, which blocks its deletion")
    .option("--namespace <name>", "default: this pod's namespace")
    .option("--api-server <url>", "Kubernetes API server, such as kubectl proxy; default: the in-cluster one")
    .action((options: SecretOptions) =>
      report(import("./jobs.js").then((jobs) => jobs.clusterSecret(options, context))),
    );

  withConnectionOptions(parent.command("controller-key"))
    .description("keep a valid access key for the controller in a file; runs until stopped")
    .requiredOption("--key-file <file>", "the file, which the controller also reads (required)")
    .option("--endpoint <host:port>", "DynamoDB endpoint", "covey-client:8000")
    .action((options: KeyOptions) =>
      report(import("./jobs.js").then((jobs) => jobs.controllerKey(options, context))),
    );
}
