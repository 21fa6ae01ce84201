/**
 * Goal: a node that lacks the secret for the stored keys never becomes ready, however far its copy of the system group
 * lags (K2). Method: run real cluster services on a simulated network, and start the last node after a table is
 * created.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pino } from "pino";
import { beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { kernelRandomBytes } from "../../../core/crypto/kernel-random.js";
import { ClusterSecret } from "../../../access/secret/cluster-secret.js";
import { SYSTEM_PARTITION } from "../../../core/ids.js";
import { Scheduler } from "../../../core/scheduler.js";
import { CACHED_KEYS } from "../../../database/records/cached-keys.js";
import { ClusterServices, type ClusterServicesOptions } from "../../../node/runtime/cluster-services.js";
import { Arrivals } from "../../../core/connections/arrivals.js";
import { settings, withDerivedSettings } from "../../../node/config/settings.js";
import { SecretLoader, type SecretLoaderOptions } from "../../../node/security/secret-loader.js";
import { initialTopology, type Topology } from "../../../ring/topology.js";
import { CachedStore } from "../../../storage/cache/cached-store.js";
import { startIdOf } from "../../simulator/log/identity.js";
import { SimulatedClock, Skew } from "../../simulator/world/clock.js";
import { Network } from "../../simulator/world/network.js";
import { World } from "../../simulator/world/world.js";
import { MemoryStore } from "../../support/memory-store.js";
import { tableRequest } from "../../support/tables.js";

const [OLD, NEW] = [new ClusterSecret(), new ClusterSecret()];

let world: World;
let network: Network;
let topology: Topology;

const pass = (ms: number) => world.run(world.nowMs + ms);

async function start(nodeId: string, secrets: ClusterSecret[]) {
  const root = mkdtempSync(join(tmpdir(), "covey-participant-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const clusterSecretFile = join(root, "secret");
  const write = (all: ClusterSecret[]) =>
    writeFileSync(clusterSecretFile, all.map((one) => one.toLine()).join(""));
  write(secrets);
  const clock = new SimulatedClock(world, new Skew(world, { wallOffsetMs: 0, rate: 1 }));
  const config = withDerivedSettings(settings.parse({ dataDirectory: root, clusterSecretFile }), nodeId);
  const options = {
    config,
    arrivals: new Arrivals(clock, config),
    directory: {
      path: root,
      nodeId,
      startId: startIdOf(1),
      bootCount: 1,
      build: { release: "0.3.0" },
      storeState: { kind: "trusted", isLossUnrecorded: false },
      secretFingerprints: [],
      recordSecrets: () => undefined,
    },
    clock,
    scheduler: new Scheduler(clock),
    random: world.stream(nodeId),
    logger: pino({ enabled: false }),
    platform: {
      randomBytes: kernelRandomBytes,
      newUuid: () => nodeId,
      diskWatch: { stalled: false },
      diskBytes: async () => Infinity,
      openBackup: () => ({}),
    },
    gossip: { members: () => [], member: () => undefined },
    neighbors: () => undefined,
    store: new CachedStore(new MemoryStore({ partitionCount: 1 }), { budgetBytes: 0, layout: CACHED_KEYS }),
    topology,
    onTopology: () => undefined,
    fail: (error: unknown) => world.fail(error),
  } as unknown as ClusterServicesOptions & SecretLoaderOptions;
  const secretLoader = (await SecretLoader.open(options))!;
  const transport = network.attach(nodeId, clock, {
    onMessage: (from, message) => {
      if (message.kind !== "control") services.replication.onMessage(from, message);
    },
    onLink: (peer, up) => services.replication.onLink(peer, up),
    afterMessage: () => undefined,
  }) as ClusterServicesOptions["transport"];
  const services: ClusterServices = new ClusterServices({ ...options, secretLoader, transport });
  await world.within(1_000, services.start());
  const give = (...all: ClusterSecret[]): Promise<void> => {
    write(all);
    return secretLoader.reload();
  };
  return { services, give };
}

/** Starts every member except the last, and creates a table whose keys need the `OLD` secret. */
async function found(...ids: string[]): Promise<void> {
  world = new World(1);
  network = new Network(world);
  const members = ids.map((nodeId) => ({
    nodeId,
    storeId: nodeId,
    name: nodeId,
    zone: "",
    machine: nodeId,
    weight: 1,
  }));
  topology = initialTopology({ clusterId: "x", members, partitionCount: 1, replicationFactor: 1 });
  const { services } = await start(ids[0]!, [OLD, NEW]);
  for (const id of ids.slice(1, -1)) await start(id, [OLD, NEW]);
  await pass(2_000);
  services.database.start();
  await world.within(10_000, services.database.execute("CreateTable", tableRequest("things", "pk:S"), {}));
}

async function expectNeverReady(services: ClusterServices): Promise<void> {
  await world.run(world.nowMs + 5_000, () => services.startupNotReadyReason === "");
  expect(services.startupNotReadyReason).not.toBe("");
}

describe("a non-voting replica of the cluster metadata", () => {
  beforeEach(() => found("a", "b"));

  it.each([
    ["starts without a needed secret", [NEW]],
    ["drops a needed secret while its copy is empty", [OLD, NEW]],
  ])(
    "is not ready until it has the secret that decrypts the table encryption keys (if it %s)",
    async (_what, secrets) => {
      expect(topology.voters).toEqual(["a"]);
      const { services, give } = await start("b", secrets);
      await give(NEW);
      await expectNeverReady(services);
      expect(services.startupNotReadyReason).toContain(OLD.fingerprint);
      await give(NEW, OLD);
      expect(services.startupNotReadyReason).toBe("");
    },
  );

  it("is not ready while it has no metadata yet and cannot reach a voting replica", async () => {
    network.detach("a");
    await expectNeverReady((await start("b", [NEW])).services);
  });
});

it("a voting metadata replica is not ready until it has checked that it can decrypt the encryption keys", async () => {
  await found("a", "b", "c");
  const { services } = await start("c", [NEW]);
  const { view } = services.replication.replicaOf(SYSTEM_PARTITION)!;
  let resume!: () => void;
  const stall = new Promise<void>((resolve) => (resume = resolve));
  const get = view.get.bind(view);
  view.get = (key) => stall.then(() => get(key));
  await pass(2_000);
  await expectNeverReady(services);
  resume();
  await expectNeverReady(services);
  expect(services.startupNotReadyReason).toContain(OLD.fingerprint);
});
