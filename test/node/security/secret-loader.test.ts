import { mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pino } from "pino";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { ClusterSecret } from "../../../access/secret/cluster-secret.js";
import { newId, SystemClock } from "../../../core/system.js";
import { SecretLoader, type SecretLoaderOptions } from "../../../node/security/secret-loader.js";
import { DataDirectory } from "../../../storage/directory/data-directory.js";

const [OLD, NEW] = [new ClusterSecret(), new ClusterSecret()];

let root: string;
let directory: DataDirectory;
let errors: string[];

beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), "covey-secrets-"));
  directory = await DataDirectory.open({ path: join(root, "data"), durability: "fsync", newId });
  errors = [];
});
afterEach(async () => {
  await directory.close();
  rmSync(root, { recursive: true });
});

function give(...secrets: ClusterSecret[]): { clusterSecretFile: string } {
  const clusterSecretFile = join(root, "secret");
  writeFileSync(clusterSecretFile, secrets.map((secret) => secret.toLine()).join(""));
  return { clusterSecretFile };
}

function open(config: Partial<SecretLoaderOptions["config"]> = {}): Promise<SecretLoader | undefined> {
  const logger = pino({ level: "error" }, { write: (line) => void errors.push(line) });
  const alone = { expect: 1, seeds: [], insecure: false };
  return SecretLoader.open({ config: { ...alone, ...config }, directory, clock: new SystemClock(), logger });
}

const joinCluster = () =>
  directory.joinCluster({ clusterId: "cluster", partitionCount: 1, clusterVersion: 1 });

describe("a node's secrets", () => {
  it("are created for a new cluster of one, and found again (K4)", async () => {
    const created = (await open())!.report();
    expect(statSync(join(directory.path, "cluster-secret")).mode & 0o777).toBe(0o600);
    await joinCluster();
    expect((await open())!.report()).toEqual(created);
  });

  it("survive the removal of the node that created them", async () => {
    const created = (await open())!.report();
    await joinCluster();
    await directory.retire();
    await directory.close();
    directory = await DataDirectory.open({ path: directory.path, durability: "fsync", newId });
    expect((await open({ expect: 0 }))?.report()).toEqual(created);
  });

  it("keep a restarted node unready while one that stored keys need is missing", async () => {
    const wrapped = (await open(give(OLD, NEW)))!.secrets.seal("wrap", Buffer.alloc(32), "table");
    await joinCluster();
    const secretLoader = (await open(give(NEW)))!;
    secretLoader.protect({ wrappedKeys: () => [wrapped], rewrap: () => Promise.resolve(0) });
    expect(secretLoader.startupNotReadyReason()).toContain(OLD.fingerprint);
    give(NEW, OLD);
    await secretLoader.reload();
    expect(secretLoader.startupNotReadyReason()).toBe("");
    wrapped.fill(0);
    expect(secretLoader.startupNotReadyReason()).toBe("");
  });

  it("are not created where other nodes would lack them", async () => {
    expect(await open({ expect: 3 })).toBeUndefined();
    await joinCluster();
    expect(await open()).toBeUndefined();
  });

  it("must be those of the data directory, once it holds data (K3)", async () => {
    await open(give(NEW));
    await open(give(OLD));
    await joinCluster();
    await expect(open(give(NEW))).rejects.toThrow(
      `${OLD.fingerprint}, but the node was given ${NEW.fingerprint}`,
    );
    await expect(open()).rejects.toThrow("was given none");
  });

  it("are kept if the secret file becomes damaged or is another cluster's, which is logged once", async () => {
    const secretLoader = (await open(give(OLD)))!;
    await joinCluster();
    for (const secrets of [[], [], [NEW], [NEW]]) {
      give(...secrets);
      await secretLoader.reload();
    }
    expect(secretLoader.report().fingerprints).toEqual([OLD.fingerprint]);
    expect(errors).toHaveLength(2);
  });

  it("are dropped only when no stored key needs them (K2)", async () => {
    const secretLoader = (await open(give(OLD)))!;
    await joinCluster();
    const wrap = () => secretLoader.secrets.seal("wrap", Buffer.alloc(32), "table");
    let wrapped = wrap();
    secretLoader.protect({ wrappedKeys: () => [wrapped], rewrap: () => Promise.resolve(0) });
    for (const secrets of [[NEW, OLD], [NEW]]) {
      give(...secrets);
      await secretLoader.reload();
    }
    expect(secretLoader.report()).toEqual({
      fingerprints: [NEW.fingerprint, OLD.fingerprint],
      inUse: [OLD.fingerprint],
    });
    expect(errors).toEqual([expect.stringContaining("covey secret rewrap")]);
    wrapped = wrap();
    await secretLoader.reload();
    expect(directory.secretFingerprints).toEqual([NEW.fingerprint]);
  });
});
