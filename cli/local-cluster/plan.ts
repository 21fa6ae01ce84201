/** Assigns a name, a directory and ports to each node of a local cluster. */
import { join } from "node:path";
import { StartError } from "../../core/start-error.js";
import type { LocalClusterOptions } from "./options.js";

export const LOCAL_HOST = "127.0.0.1";

export interface NodePlan {
  readonly name: string;
  /** Set only with `--regions`. */
  readonly region?: string | undefined;
  readonly dataDirectory: string;
  readonly logFile: string;
  readonly httpPort: number;
  readonly grpcPort: number;
  readonly adminPort: number;
  readonly gossipPort: number;
  /** Number of bootstrap nodes, or 0 for a node that joins later. */
  readonly expect: number;
  /** Path of the cluster secret file. If absent, the node takes its secret, if any, from the environment. */
  readonly secretFile?: string | undefined;
  /**
   * Enables TLS and signature verification, which are otherwise only the default for nodes that listen on a
   * non-loopback address (D2).
   */
  readonly isSecure?: boolean | undefined;
  /** The folder that all nodes share for backups, exports and imports. */
  readonly objectStore?: string | undefined;
  /** Additional flags, which override the others. */
  readonly flags?: readonly string[];
}

/** A node's ports, each with its flag and a description for error messages. */
export const PORTS = [
  { key: "httpPort", flag: "--http-port", purpose: "the DynamoDB endpoint", datagram: false },
  { key: "grpcPort", flag: "--grpc-port", purpose: "gRPC", datagram: false },
  { key: "adminPort", flag: "--admin-port", purpose: "the admin port", datagram: false },
  { key: "gossipPort", flag: "--gossip-port", purpose: "gossip", datagram: true },
] as const;

/** The parent directory of the nodes and the first port of each range. */
export type Placement = Pick<
  LocalClusterOptions,
  "data" | "httpPort" | "grpcPort" | "adminPort" | "gossipPort"
>;

/** Returns the plans in order, starting with node-1. Throws StartError if the port ranges overlap or exceed 65535. */
export function planNodes(options: Placement, nodes: number, initialMembers: number = nodes): NodePlan[] {
  const plans = Array.from({ length: nodes }, (_, i): NodePlan => {
    const name = `node-${i + 1}`;
    return {
      name,
      dataDirectory: join(options.data, name, "data"),
      logFile: join(options.data, name, "log"),
      httpPort: options.httpPort + i,
      grpcPort: options.grpcPort + i,
      adminPort: options.adminPort + i,
      gossipPort: options.gossipPort + i,
      expect: i < initialMembers ? initialMembers : 0,
    };
  });
  requireDistinctPorts(plans);
  return plans;
}

export function urlOf(plan: NodePlan, port: "httpPort" | "adminPort"): string {
  return `${plan.isSecure === true ? "https" : "http"}://${LOCAL_HOST}:${plan[port]}`;
}

/** Returns the `covey start` arguments for one node. */
export function startArguments(plan: NodePlan, plans: readonly NodePlan[]): string[] {
  return [
    "start",
    ...["--data", plan.dataDirectory],
    ...["--name", plan.name],
    ...["--expect", String(plan.expect)],
    ...["--seeds", plans.map(({ gossipPort }) => `${LOCAL_HOST}:${gossipPort}`).join(",")],
    ...PORTS.flatMap(({ key, flag }) => [flag, String(plan[key])]),
    ...(plan.region === undefined ? [] : ["--region", plan.region]),
    ...(plan.secretFile === undefined ? [] : ["--cluster-secret-file", plan.secretFile]),
    ...(plan.isSecure === true ? ["--tls", "true", "--auth", "verify"] : []),
    ...(plan.objectStore === undefined ? [] : ["--object-store", plan.objectStore]),
    ...(plan.flags ?? []),
  ];
}

/** Throws StartError. */
export function requireDistinctPorts(plans: readonly NodePlan[]): void {
  const users = new Map<number, string>();
  for (const plan of plans) {
    for (const { key, flag, purpose } of PORTS) {
      const user = `${purpose} of ${plan.name}${plan.region === undefined ? "" : ` in ${plan.region}`}`;
      const port = plan[key];
      if (port > 65_535) {
        throw new StartError(
          "configuration",
          `${user} would need port ${port}, but the highest port is 65535: lower ${flag}`,
        );
      }
      const other = users.get(port);
      if (other !== undefined) {
        throw new StartError(
          "configuration",
          `${other} and ${user} would both need port ${port}: change ${flag}`,
        );
      }
      users.set(port, user);
    }
  }
}
