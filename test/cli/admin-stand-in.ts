/** Fakes the admin endpoints that CLI commands read. Each node has its own topology, which may be stale. */
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import type { CommandContext } from "../../cli/command-context.js";
import { SystemClock } from "../../core/system.js";
import type { RouteOutput } from "../../node/admin/api/routes.js";

interface StandInMember {
  readonly name: string;
  readonly state: "joining" | "active" | "leaving";
}

export interface StandInTopology {
  /** 0 if the node does not belong to a cluster. */
  readonly epoch: number;
  readonly members: readonly StandInMember[];
  readonly isMoving?: boolean;
  /** The last entry of the node's log, which is also committed. */
  readonly logIndex?: number;
  readonly partitionCount?: number;
  /** Replaces fields of `/topology`. */
  readonly view?: Partial<RouteOutput<"topology">>;
}

const NOT_MEMBER = {
  error: { code: "ServiceUnavailable", message: "this node does not belong to a cluster yet" },
};

const POLL_MS = 10;

/** Returns a context for a command whose pauses are short. */
export function hurriedContext(print: (text: string) => void, isConfirmed = true): CommandContext {
  const clock = new SystemClock();
  clock.after = (_ms, callback) => {
    const timer = setTimeout(callback, POLL_MS);
    return () => clearTimeout(timer);
  };
  return { clock, adminAddress: "", httpAddress: "", print, confirm: () => Promise.resolve(isConfirmed) };
}

export class AdminStandIn {
  readonly #servers = new Map<string, Server>();
  readonly #topologies = new Map<string, StandInTopology>();
  /** Answers further requests, by path. A result with an `error` gets status 409. */
  readonly routes = new Map<string, () => object>();

  /** Sets a node's topology, and starts the node if it does not exist yet. */
  async set(name: string, topology: StandInTopology): Promise<void> {
    this.#topologies.set(name, topology);
    if (this.#servers.has(name)) return;
    const server = createServer((request, response) => {
      const page = this.routes.get(request.url!)?.() ?? this.#page(name, request.url!);
      response.writeHead(page === NOT_MEMBER ? 503 : "error" in page ? 409 : 200, {
        "content-type": "application/json",
      });
      response.end(JSON.stringify(page));
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    this.#servers.set(name, server);
  }

  address(name: string): string {
    return `127.0.0.1:${(this.#servers.get(name)!.address() as AddressInfo).port}`;
  }

  async stop(): Promise<void> {
    for (const server of this.#servers.values()) {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    }
  }

  #page(name: string, path: string): RouteOutput<"status" | "load" | "topology"> | typeof NOT_MEMBER {
    const {
      epoch,
      members,
      isMoving = false,
      logIndex = 0,
      partitionCount = 1,
      view,
    } = this.#topologies.get(name)!;
    const waitingFor = epoch === 0 ? "waiting for others" : "";
    if (path === "/status") {
      const known = Array.from(this.#servers.keys(), (name) => ({
        nodeId: name,
        name,
        zone: "default",
        state: "alive" as const,
        grpcAddress: "",
        httpAddress: "",
        adminAddress: this.address(name),
        draining: false,
        expect: 3,
      }));
      const node = known.find((member) => member.name === name)!;
      const indexes = {
        lastIndex: logIndex,
        commitIndex: logIndex,
        appliedIndex: logIndex,
        logFirstIndex: 0,
      };
      const partitions = [{ partition: 0, leading: false, logBytes: 0, ...indexes }];
      const details = { clusterId: "c", epoch, version: "0", uptimeMs: 1, partitions };
      return { node, ready: epoch > 0, waitingFor, members: known, ...details };
    }
    if (path === "/load") {
      const use = { uptimeMs: 1, cpuMs: 0, cpuCores: 1, mainThreadMs: 0, requests: 0, requestsThrottled: 0 };
      return { waitingFor, ...use, diskBytes: 1, diskBytesUsed: 0, replicasWithoutVote: 0, epoch };
    }
    if (path !== "/topology") throw new Error(`unexpected request for ${path}`);
    if (epoch === 0) return NOT_MEMBER;
    return {
      nodeId: name,
      clusterId: "c",
      epoch,
      clusterVersion: 1,
      onDuty: name,
      leftovers: [],
      replicationFactor: 3,
      fenced: [],
      members: members.map(({ name, state }) => ({
        nodeId: name,
        storeId: name,
        name,
        state,
        zone: "default",
        machine: name.replace(/-core\d+$/, ""),
        weight: 1,
        replaces: "",
        partitions: 8,
        votes: true,
      })),
      progress: { partitionsDone: 0, partitionsLeft: 0, bytesDone: 0, bytesLeft: 0, moves: [] },
      waiting: [],
      lostMajority: { systemGroup: false, partitions: [] },
      warnings: [],
      partitions: Array.from({ length: partitionCount }, () => ({
        epoch,
        phase: isMoving ? "joint" : "stable",
        replicas: members.slice(0, 3).map(({ name }) => name),
      })),
      ...view,
    };
  }
}
