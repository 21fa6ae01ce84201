/** The flags of the local cluster launcher. */
import { Command, InvalidArgumentError } from "commander";
import { REGION_PATTERN } from "../../core/ids.js";

export interface LocalClusterOptions {
  /** Number of nodes. Defaults to the size recorded in the data directory, or to `DEFAULT_NODES` for a new cluster. */
  readonly nodes: number | undefined;
  /** The regions to run, each as a cluster. Defaults to those recorded in the data directory. */
  readonly regions?: readonly string[];
  readonly data: string;
  /** Ports of the first node. Each subsequent node uses the next higher port. */
  readonly httpPort: number;
  readonly grpcPort: number;
  readonly adminPort: number;
  readonly gossipPort: number;
  readonly readyTimeoutMs: number;
  /** Enables TLS, signature verification and policies. */
  readonly secure?: boolean;
  /** Loads the sample tables once the nodes are ready. */
  readonly sample?: boolean;
  /** Whether to print the nodes' logs. */
  readonly verbose: boolean;
}

export const DEFAULT_NODES = 3;
const NODES_MAX = 32;
/** As many as a global table can have. */
const REGIONS_MAX = 5;

/** Creates the launcher's command line, which calls `run` with the validated options. */
export function createLauncherProgram(run: (options: LocalClusterOptions) => Promise<void>): Command {
  const port = wholeNumber(1, 65_535);
  return new Command("covey-local-cluster")
    .description(
      "Runs a Covey cluster on this machine, one process per node, until Ctrl-C. COVEY_* variables apply to every node.",
    )
    .option(
      "--nodes <number>",
      `number of nodes (default: as before, or ${DEFAULT_NODES} in a new data directory); additional nodes join the cluster`,
      wholeNumber(1, NODES_MAX),
    )
    .option(
      "--regions <name,...>",
      "run a linked cluster for each region (default: as before); each further region's ports are 10 higher",
      parseRegions,
    )
    .option("--data <directory>", "directory for the data and logs of all nodes", ".covey")
    .option("--http-port <number>", "DynamoDB port of the first node", port, 8000)
    .option("--grpc-port <number>", "gRPC port of the first node", port, 7000)
    .option("--admin-port <number>", "admin port of the first node", port, 8080)
    .option("--gossip-port <number>", "gossip port of the first node", port, 7946)
    .option(
      "--ready-timeout-ms <number>",
      "how long to wait until all nodes are ready",
      wholeNumber(100, 3_600_000),
      120_000,
    )
    .option("--secure", "use TLS, verify signatures and enforce policies, as nodes do beyond loopback")
    .option("--sample", "load the sample tables: chat, leaderboard, carts and sessions")
    .option("--verbose", "print the nodes' logs", false)
    .allowExcessArguments(false)
    .configureOutput({
      outputError: (message, write) =>
        write(
          `covey: ${message
            .trim()
            .replace(/^error: /, "")
            .replaceAll("\n", " ")}\n`,
        ),
    })
    .action((options: Omit<LocalClusterOptions, "nodes"> & { nodes?: number }) =>
      run({ ...options, nodes: options.nodes }),
    );
}

function parseRegions(text: string): string[] {
  const names = text.split(",");
  const isValid = names.every((name, i) => REGION_PATTERN.test(name) && names.indexOf(name) === i);
  if (isValid && names.length <= REGIONS_MAX) return names;
  throw new InvalidArgumentError(
    `It must be up to ${REGIONS_MAX} different names, such as us-east-1,eu-west-1.`,
  );
}

function wholeNumber(min: number, max: number): (text: string) => number {
  return (text) => {
    const value = /^\d{1,10}$/.test(text) ? Number(text) : NaN;
    if (!(value >= min && value <= max)) {
      throw new InvalidArgumentError(`It must be a whole number from ${min} to ${max}.`);
    }
    return value;
  };
}
