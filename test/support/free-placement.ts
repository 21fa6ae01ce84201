/** Finds ports for the clusters of tests and benchmarks. */
import { readFileSync } from "node:fs";
import { StartError } from "../../core/start-error.js";
import { requireFreePorts } from "../../cli/local-cluster/free-ports.js";
import { planNodes, PORTS, type Placement } from "../../cli/local-cluster/plan.js";

/** Below where the system takes ports of outgoing connections from, so that those of a killed node stay free for its return. */
const PORT_MIN = 10_000;
const PORT_MAX = Math.max(PORT_MIN + 2_000, Math.min(32_000, outgoingPortMin()));
/** Room for the ports of one purpose, unless there are more nodes. */
const PORTS_EACH = 16;
export const PORT_ATTEMPTS_MAX = 20;

/** Never given out again by this process: their nodes may not be listening yet. */
const reserved = new Set<number>();

/** Ports for so many nodes, every one of which was free a moment ago. Rejects if it finds none. */
export async function freePlacement(data: string, count: number): Promise<Placement> {
  const room = Math.max(PORTS_EACH, count);
  let cause: StartError | undefined;
  for (let attempt = 0; attempt < PORT_ATTEMPTS_MAX; attempt++) {
    const first = PORT_MIN + Math.floor(Math.random() * (PORT_MAX - PORT_MIN - 4 * room));
    const placement: Placement = {
      data,
      httpPort: first,
      grpcPort: first + room,
      adminPort: first + 2 * room,
      gossipPort: first + 3 * room,
    };
    const plans = planNodes(placement, count);
    const ports = plans.flatMap((plan) => PORTS.map(({ key }) => plan[key]));
    if (ports.some((port) => reserved.has(port))) continue;
    for (const port of ports) reserved.add(port);
    try {
      await requireFreePorts(plans);
      return placement;
    } catch (error) {
      if (!(error instanceof StartError)) throw error;
      cause = error;
    }
  }
  throw new Error(`found no free ports for ${count} nodes`, { cause });
}

/** As Linux has it by default where it cannot be asked. */
function outgoingPortMin(): number {
  try {
    return parseInt(readFileSync("/proc/sys/net/ipv4/ip_local_port_range", "utf8"), 10);
  } catch {
    return 32_768;
  }
}
