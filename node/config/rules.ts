/** Validation rules that involve more than one setting. */
import { exposedHost, isWildcard, sourceOf } from "./exposure.js";
import { DURATION, formatQuantity, SIZE } from "./quantities.js";
import type { NodeConfig } from "./settings.js";

/**
 * Minimum ratio of `memoryBytesMax` to `requestBytesMax`. It ensures that the largest request fits in the memory share
 * for decompressed requests (node/memory), excluding the part reserved for small requests.
 */
const REQUESTS_HELD_MIN = 10;

/** Returns one message for each violated rule. */
export function brokenRules(config: NodeConfig): string[] {
  const problems: string[] = [];
  if (isWildcard(config.advertiseHost)) {
    problems.push(
      `advertiseHost is required: other nodes cannot reach ${sourceOf(config, "gossipHost")} = "${config.gossipHost}"`,
    );
  }
  if (config.httpHeadersTimeoutMs > config.httpReceiveTimeoutMs) {
    problems.push(
      `httpHeadersTimeout = ${formatQuantity(DURATION, config.httpHeadersTimeoutMs)} must not exceed httpReceiveTimeout = ${formatQuantity(DURATION, config.httpReceiveTimeoutMs)}`,
    );
  }
  if (config.requestBytesMax > config.memoryBytesMax / REQUESTS_HELD_MIN) {
    problems.push(
      `memorySizeMax = ${formatQuantity(SIZE, config.memoryBytesMax)} must be at least ${REQUESTS_HELD_MIN} times requestSizeMax = ${formatQuantity(SIZE, config.requestBytesMax)}`,
    );
  }
  if ((config.tlsCertFile === undefined) !== (config.tlsKeyFile === undefined))
    problems.push("set both tlsCertFile and tlsKeyFile, or neither");
  if (config.tlsCertFile !== undefined && !config.tls) problems.push("tlsCertFile needs tls = true");
  return [...problems, ...sharedPorts(config), ...securityProblems(config)];
}

/**
 * Returns the problems with the security settings. A node that listens beyond loopback needs a cluster secret, TLS and
 * signature verification, unless `insecure` is set (D1).
 */
function securityProblems(config: NodeConfig): string[] {
  const sources = [config.clusterSecretFile, config.clusterSecretCommand].filter((one) => one !== undefined);
  if (sources.length > 1) return ["set clusterSecretFile or clusterSecretCommand, not both"];
  const exposed = exposedHost(config);
  if (exposed === undefined || config.insecure) {
    const needsSecret = config.tls || config.auth === "verify";
    const setting = config.tls ? "tls = true" : `auth = "${config.auth}"`;
    return needsSecret && sources.length === 0
      ? [`${setting} needs a cluster secret: set clusterSecretFile`]
      : [];
  }
  const where = `${sourceOf(config, exposed)} = "${config[exposed]}" is beyond loopback`;
  if (sources.length === 0)
    return [
      `${where}: set clusterSecretFile ("covey secret new" prints a secret), or set insecure = true to let anyone read and write`,
    ];
  const secure = { tls: true, auth: "verify" } as const;
  return (Object.keys(secure) as (keyof typeof secure)[])
    .filter((name) => config[name] !== secure[name])
    .map((name) => `${where}: ${name} = ${JSON.stringify(config[name])} needs insecure = true`);
}

function sharedPorts(config: NodeConfig): string[] {
  const problems: string[] = [];
  const seen = new Map<number, string>();
  for (const name of ["gossipPort", "grpcPort", "httpPort", "adminPort"] as const) {
    const port = config[name];
    const other = seen.get(port);
    if (port !== 0 && other !== undefined)
      problems.push(`${name} and ${other} must differ, but both are ${port}`);
    seen.set(port, name);
  }
  return problems;
}
