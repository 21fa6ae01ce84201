import type { Command } from "commander";

/** Adds the flags that `Connection` reads. */
export function withConnectionOptions(command: Command): Command {
  return command
    .option(
      "--cluster-secret-file <file>",
      "act as administrator (COVEY_CLUSTER_SECRET_FILE); default: sign with AWS_ACCESS_KEY_ID",
    )
    .option(
      "--ca-file <file>",
      'use TLS and trust these authorities, as printed by "covey ca" (COVEY_CA_FILE)',
    );
}
