import { randomUUID } from "node:crypto";
import { beforeEach, describe, expect, it } from "vitest";
import { kernelRandomBytes } from "../../../core/crypto/kernel-random.js";
import { ClusterSecret } from "../../../access/secret/cluster-secret.js";
import { ClusterSecrets, sealerOf } from "../../../access/secret/cluster-secrets.js";
import { DamagedObjectError, OBJECT_BYTES_MAX } from "../../../core/object-store.js";
import { ArchiveKeys, NO_SECRET } from "../../../database/backup/store/archive-keys.js";
import type { BackupStore } from "../../../database/backup/store/backup-store.js";
import { BackupStores, type BackupStoresOptions } from "../../../database/backup/store/backup-stores.js";
import { LocalSystemGroup } from "../../support/local-partitions.js";
import { ManualClock } from "../../support/manual-clock.js";
import { INLINE_COMPRESSION, MemoryObjectStore } from "../../support/memory-objects.js";

const NEVER = new AbortController().signal;
const TEXT = "a confidential line\n".repeat(50);
const UNAVAILABLE = "ContinuousBackupsUnavailableException";
const [OLD, NEW] = [new ClusterSecret(), new ClusterSecret()];

let objects: MemoryObjectStore;
let files: Map<string, Uint8Array>;
let cluster: BackupStoresOptions & { readonly clock: ManualClock };
beforeEach(() => {
  objects = new MemoryObjectStore();
  files = objects.objectsIn("backups");
  cluster = {
    group: new LocalSystemGroup(),
    clock: new ManualClock(),
    clusterId: "first",
    objects,
    backupBucket: "backups",
    compression: INLINE_COMPRESSION,
    secrets: new ClusterSecrets([OLD]),
    newUuid: randomUUID,
    randomBytes: kernelRandomBytes,
    membersWithout: async () => [],
  };
});

const node = (options: Partial<BackupStoresOptions> = {}) => new BackupStores({ ...cluster, ...options });
/** A node of a new cluster that has only the store and these secrets. */
const successor = (...secrets: ClusterSecret[]) =>
  node({
    group: new LocalSystemGroup(),
    clusterId: "second",
    secrets: secrets[0] && new ClusterSecrets(secrets),
  });
const write = async (stores: BackupStores, name = "a/b") =>
  await (await stores.own(NEVER)).put(name, Buffer.from(TEXT), NEVER);
const read = async (store: Promise<BackupStore>, name = "a/b") =>
  String(await (await store).get(name, NEVER));
const named = (prefix: string) => [...files.keys()].filter((name) => name.startsWith(prefix));

async function listed(store: BackupStore, after?: string): Promise<string[]> {
  const names: string[] = [];
  for await (const { name } of store.list("a/", { after }, NEVER)) names.push(name);
  return names;
}

describe("backup objects", () => {
  it("all stay readable if the cluster lost its backup encryption keys and created new ones while the backup volume was unmounted", async () => {
    await write(node());
    const volume = new Map(files);
    files.clear();
    const group = new LocalSystemGroup();
    await write(node({ group }), "a/new");
    for (const [name, content] of volume) files.set(name, content);
    for (const name of ["a/b", "a/new"]) expect(await read(node({ group }).own(NEVER), name)).toBe(TEXT);
    expect(await read(successor(OLD).of("first", NEVER))).toBe(TEXT);
  });

  it("are compressed and encrypted, and have names relative to the cluster's folder", async () => {
    const stored = await write(node());
    await write(node(), "a/c");
    const file = Buffer.from(files.get("first/a/b")!);
    expect(stored).toMatchObject({ name: "a/b", bytes: file.length });
    expect(file.length).toBeLessThan(TEXT.length / 4);
    await expect(INLINE_COMPRESSION.gunzip(file.subarray(33), 1_000)).rejects.toThrow("incorrect header");
    const store = await node().own(NEVER);
    expect(String(await store.get("a/b", NEVER, stored.sha256))).toBe(TEXT);
    expect([await listed(store), await listed(store, "a/b")]).toEqual([["a/b", "a/c"], ["a/c"]]);
  });

  it.each([true, false])(
    "fail to read if any byte was changed, and the error names the object (cluster has a secret: %s)",
    async (hasSecret) => {
      const stores = node(hasSecret ? {} : { secrets: undefined });
      await write(stores);
      const whole = files.get("first/a/b")!;
      const flipped = Array.from(whole, (byte, at) => whole.with(at, byte ^ 1));
      for (const damaged of [...flipped, whole.subarray(0, -1), whole.subarray(0, 5), new Uint8Array()]) {
        files.set("first/a/b", damaged);
        await expect(read(stores.own(NEVER))).rejects.toMatchObject({ objectName: "a/b" });
      }
      files.set("first/a/renamed", whole);
      await expect(read(stores.own(NEVER), "a/renamed")).rejects.toThrow("a/renamed is damaged");
      await expect(read(stores.own(NEVER), "a/none")).rejects.toThrow(
        new DamagedObjectError("a/none", "is missing"),
      );
      await write(stores);
      await expect((await stores.own(NEVER)).get("a/b", NEVER, "00")).rejects.toThrow("a/b was replaced");
    },
  );
});

describe("the encryption keys for backups", () => {
  it("are created only once when several nodes write their first backup object at the same time", async () => {
    await Promise.all(["x", "y", "z"].map((name) => write(node(), name)));
    expect([named("first/id/").length, named("first/keys/")]).toEqual([1, [`first/keys/${OLD.fingerprint}`]]);
    for (const name of ["x", "y", "z"])
      expect(await read(successor(OLD).of("first", NEVER), name)).toBe(TEXT);
  });

  it("are read back from the object store if the cluster has lost its own copy", async () => {
    await write(node());
    expect(await read(node({ group: new LocalSystemGroup() }).own(NEVER))).toBe(TEXT);
  });

  it("are written to the object store again within an hour if someone deletes them there", async () => {
    const stores = node();
    await write(stores);
    files.delete(named("first/keys/")[0]!);
    cluster.clock.advance(3_600_001);
    await stores.own(NEVER);
    expect(await read(successor(OLD).of("first", NEVER))).toBe(TEXT);
  });

  it("stay encrypted with the old cluster secret during a rotation, until the re-encrypted copy is in the object store (K2)", async () => {
    const stores = node();
    await write(stores);
    cluster.secrets!.replace([NEW, OLD]);
    objects.before = (action) => void (objects.isAway ||= action === "put");
    await expect(stores.rewrap()).rejects.toMatchObject({ reason: "unreachable" });
    expect(stores.wrappedKeys().map(sealerOf)).toEqual([OLD.fingerprint]);

    [objects.before, objects.isAway] = [undefined, false];
    expect([await stores.rewrap(), await stores.rewrap()]).toEqual([1, 0]);
    expect(stores.wrappedKeys().map(sealerOf)).toEqual([NEW.fingerprint]);
    expect(await read(successor(NEW).of("first", NEVER))).toBe(TEXT);
    await expect(successor(OLD).of("first", NEVER)).rejects.toMatchObject({
      code: UNAVAILABLE,
      message: expect.stringContaining(`fingerprint ${NEW.fingerprint}`),
    });
  });

  it("are replaced for new backups when a cluster gets its first secret, as the old key was stored in the clear", async () => {
    await write(node({ secrets: undefined }));
    const copied = new Map(files);
    await write(node(), "later");
    expect(named("first/keys/")).toEqual([`first/keys/${OLD.fingerprint}`]);
    for (const name of ["a/b", "later"])
      expect(await read(successor(OLD).of("first", NEVER), name)).toBe(TEXT);
    for (const [name, bytes] of copied) files.set(name, bytes);
    await expect(read(successor().of("first", NEVER), "later")).rejects.toThrow("unknown key");
  });
});

describe("an attacker who can write to the backup store", () => {
  const planted = ArchiveKeys.generate("first", kernelRandomBytes);

  it.each([NO_SECRET, OLD.fingerprint])(
    "cannot make a cluster use the attacker's encryption key by planting the file keys/%s",
    async (name) => {
      files.set(`first/keys/${name}`, planted.wrap(undefined));
      const refusal = name === NO_SECRET ? "not sealed with a cluster secret" : "is damaged";
      await expect(write(node())).rejects.toThrow(refusal);
      await expect(successor(OLD).of("first", NEVER)).rejects.toThrow(refusal);
    },
  );

  it("cannot forge backed-up users and roles with an old encryption key that was stored in the clear", async () => {
    await write(node({ secrets: undefined }), "catalog/forged");
    await write(node(), "catalog/real");
    const store = successor(OLD).of("first", NEVER);
    expect(await read(store, "catalog/real")).toBe(TEXT);
    await expect(read(store, "catalog/forged")).rejects.toThrow("a key that anyone could read");
  });

  it("cannot make a node accept an oversized or malformed backup object", async () => {
    files.set(`first/keys/${NO_SECRET}`, planted.wrap(undefined));
    files.set("first/huge", Buffer.alloc(OBJECT_BYTES_MAX + 1));
    files.set("first/invalid", planted.seal("invalid", Buffer.from("not gzip")));
    const store = successor().of("first", NEVER);
    await expect(read(store, "huge")).rejects.toThrow("huge is damaged: it is too large");
    await expect(read(store, "invalid")).rejects.toThrow(DamagedObjectError);
  });
});

describe("checking that the backup store is the expected one (B18)", () => {
  it("an unmounted volume counts as unreachable, not as empty, and nothing is written to it", async () => {
    await write(node());
    const store = await node().own(NEVER);
    files.clear();
    const calls = [
      store.put("a/c", Buffer.of(1), NEVER),
      store.delete("a/b", NEVER),
      store.get("a/b", NEVER),
    ];
    for (const { reason } of (await Promise.allSettled([
      ...calls,
      listed(store),
      write(node()),
    ])) as PromiseRejectedResult[])
      expect(reason).toMatchObject({ reason: "unreachable", message: expect.stringContaining("mounted") });
    expect(files.size).toBe(0);
  });

  it("backup requests are refused unless every node sees the same store", async () => {
    let theirs = new MemoryObjectStore();
    const stores = node({
      membersWithout: async (id) => {
        const problem = await node({ objects: theirs }).problemWith(id, NEVER);
        return problem === "" ? [] : [{ name: "node-2", problem }];
      },
    });
    const refusal = {
      code: UNAVAILABLE,
      message: expect.stringMatching(/^node-2 cannot use the object store/),
    };
    await expect(stores.requireEverywhere(NEVER)).rejects.toMatchObject(refusal);
    expect([files.size, stores.isUsed]).toEqual([0, false]);
    theirs = objects;
    await stores.requireEverywhere(NEVER);
    theirs = new MemoryObjectStore();
    await expect(stores.requireEverywhere(NEVER)).rejects.toMatchObject(refusal);
  });

  it("backup requests fail with a clear error if the store is unconfigured or unreachable", async () => {
    await expect(node({ objects: undefined }).requireEverywhere(NEVER)).rejects.toThrow("set objectStore");
    objects.isAway = true;
    await expect(node().requireEverywhere(NEVER)).rejects.toMatchObject({ code: UNAVAILABLE });
  });
});

describe("other clusters' backups in a shared object store", () => {
  it("are found by listing the folders that contain encryption keys", async () => {
    objects.missingBuckets.add("backups");
    expect(await node().others(NEVER)).toEqual([]);
    objects.missingBuckets.clear();
    for (const clusterId of ["a", "a-b", "first", "z"])
      await write(node({ clusterId, group: new LocalSystemGroup() }));
    for (const name of ["README", "photos/1", "photos/été"]) files.set(name, Buffer.of());
    expect((await node().others(NEVER)).sort()).toEqual(["a", "a-b", "z"]);
    await expect(node().of("photos", NEVER)).rejects.toMatchObject({ code: "BackupNotFoundException" });
  });

  it("are read-only", async () => {
    await write(node());
    const before = new Map(files);
    const store = await successor(NEW, OLD).of("first", NEVER);
    await expect(store.put("x", Buffer.of(), NEVER)).rejects.toThrow("read-only");
    await expect(store.delete("a/b", NEVER)).rejects.toThrow("read-only");
    expect(files).toEqual(before);
  });
});
