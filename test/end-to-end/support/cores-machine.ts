/** One `covey start --cores` with its own directory and ports, which stands for a machine. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { AdminClient, AdminError } from "../../../cli/admin/admin-client.js";
import { Connection } from "../../../cli/connection.js";
import type { Placement } from "../../../cli/local-cluster/plan.js";
import { isAtRest } from "../../../cli/cluster/member-change.js";
import type { RouteOutput } from "../../../node/admin/api/routes.js";
import { freePlacement } from "../../support/free-placement.js";
import { MAIN } from "../../support/local-nodes.js";
import { until } from "./waiting.js";
import { Program } from "./program.js";

const CORES_MAX = 3;

export class CoresMachine {
  readonly name: string;
  readonly place: Placement;
  readonly #secretFile: string | undefined;
  #program: Program | undefined;

  /** With a `secretFile`, the nodes use TLS and verify signatures. */
  static async prepare(parent: string, name: string, secretFile?: string): Promise<CoresMachine> {
    return new CoresMachine(name, await freePlacement(join(parent, name), CORES_MAX), secretFile);
  }

  private constructor(name: string, place: Placement, secretFile: string | undefined) {
    this.name = name;
    this.place = place;
    this.#secretFile = secretFile;
  }

  get program(): Program {
    return this.#program!;
  }

  get endpoint(): string {
    return this.#url(this.place.httpPort);
  }

  admin(core = 1): AdminClient {
    const connection = Connection.of({ clusterSecretFile: this.#secretFile }, {});
    return new AdminClient(this.#url(this.place.adminPort + core - 1), connection);
  }

  start(...flags: readonly string[]): Program {
    const { data, httpPort, grpcPort, adminPort, gossipPort } = this.place;
    const ports = { http: httpPort, grpc: grpcPort, admin: adminPort, gossip: gossipPort };
    const security = ["--tls", "true", "--auth", "verify", "--cluster-secret-file"];
    return (this.#program = new Program(MAIN, [
      ...["start", "--name", this.name, "--data", data],
      ...Object.entries(ports).flatMap(([kind, port]) => [`--${kind}-port`, String(port)]),
      ...(this.#secretFile === undefined ? [] : [...security, this.#secretFile]),
      ...flags,
    ]));
  }

  /** Resolves to the exit code once the supervisor and all its nodes have ended, since they share its output. */
  async stop(signal: "SIGTERM" | "SIGKILL" = "SIGTERM"): Promise<number | null | undefined> {
    this.#program?.signal(signal);
    return await this.#program?.ended;
  }

  /** Returns the id of each process that the supervisor has started for a node. */
  pidsOf(node: string): number[] {
    const started = this.program.output.matchAll(new RegExp(`"child":"${node}","pid":(\\d+)`, "g"));
    return Array.from(started, ([, pid]) => Number(pid));
  }

  coreDirectories(): string[] {
    return readdirSync(this.place.data).filter((entry) => entry.startsWith("core-"));
  }

  /** Resolves to the reasons why the machine is not ready. */
  async reasons(): Promise<readonly string[]> {
    return (await unlessDown(this.admin().call("readiness")))?.reasons ?? ["down"];
  }

  untilReady(): Promise<void> {
    return until(`${this.name} is ready`, async () => (await this.reasons()).length === 0);
  }

  /** Waits until the cluster consists of these nodes and nothing moves. */
  async untilMembers(names: readonly string[]): Promise<RouteOutput<"topology">> {
    let topology: RouteOutput<"topology"> | undefined;
    await until(`the members are ${names.join(", ")}`, async () => {
      topology = await unlessDown(this.admin().call("topology"));
      if (topology === undefined || !isAtRest(topology)) return false;
      const members = topology.members.map(({ name, state }) => (state === "active" ? name : state));
      return members.toSorted().join() === names.toSorted().join();
    });
    return topology!;
  }

  #url(port: number): string {
    return `${this.#secretFile === undefined ? "http" : "https"}://127.0.0.1:${port}`;
  }
}

function unlessDown<T>(call: Promise<T>): Promise<T | undefined> {
  return call.catch((error: unknown) => {
    if (error instanceof AdminError) return undefined;
    throw error;
  });
}
