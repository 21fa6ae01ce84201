import { describe, expect, it } from "vitest";
import { administratorKey } from "../../../access/secret/administrator.js";
import { ClusterSecret, parseSecrets } from "../../../access/secret/cluster-secret.js";
import { ClusterSecrets, sealerOf } from "../../../access/secret/cluster-secrets.js";
import { readSecrets } from "../../../access/secret/secret-source.js";

const [OLD, NEW] = [new ClusterSecret(), new ClusterSecret()];
const PLAIN = Buffer.from("a table key");

describe("cluster secrets", () => {
  it("derive encryption keys that match an independent HKDF implementation", () => {
    // The expected value comes from an independent implementation of RFC 5869.
    expect(new ClusterSecret(Buffer.alloc(32, 1)).key("wrap").toString("hex")).toBe(
      "3f7251b11f61696ba736b6f898cfa43586a727a41be9bdc39af9d9cba78056aa",
    );
  });

  it("are read in order, skipping comments and empty lines", () => {
    const secrets = parseSecrets(`# new\r\n${NEW.toLine()}\n  ${OLD.toLine()}`);
    expect(secrets.map(({ fingerprint }) => fingerprint)).toEqual([NEW.fingerprint, OLD.fingerprint]);
  });

  it.each([
    ["there must be 1 to 8 secrets, not 0", ""],
    [
      "there must be 1 to 8 secrets, not 9",
      Array.from({ length: 9 }, () => new ClusterSecret().toLine()).join(""),
    ],
    ["line 2 must be 32 bytes in base64", OLD.toLine() + NEW.toLine().slice(1)],
    ["line 2 repeats a secret", OLD.toLine().repeat(2)],
  ])("are refused if invalid, and the error does not quote them: %s", (message, text) => {
    expect(() => parseSecrets(text)).toThrow(new SyntaxError(message));
  });

  it("can be read from a shell command's output, and if the command fails, the error does not quote it", async () => {
    const clusterSecretCommand = `echo ${OLD.toLine()}`;
    expect(await readSecrets({ clusterSecretCommand })).toMatchObject([{ fingerprint: OLD.fingerprint }]);
    await expect(readSecrets({ clusterSecretCommand: `${clusterSecretCommand} exit 3` })).rejects.toThrow(
      /^clusterSecretCommand cannot be used: it exited with exit code 3$/,
    );
  });

  it("encrypt with the first secret in the list, and decrypt with any secret in it", () => {
    const secrets = new ClusterSecrets([OLD, NEW]);
    const sealed = secrets.seal("wrap", PLAIN, "owner");
    expect(sealerOf(sealed)).toBe(OLD.fingerprint);
    secrets.replace([NEW, OLD]);
    expect(secrets.open("wrap", sealed, "owner")).toEqual(PLAIN);
    secrets.replace([NEW]);
    expect(secrets.open("wrap", sealed, "owner")).toBeUndefined();
  });

  it("refuse to decrypt data that was altered, truncated or encrypted for another purpose", () => {
    const secrets = new ClusterSecrets([OLD]);
    const sealed = secrets.seal("wrap", PLAIN, "owner");
    expect(secrets.open("session", sealed, "owner")).toBeUndefined();
    expect(secrets.open("wrap", sealed, "other")).toBeUndefined();
    for (const [i, byte] of sealed.entries()) {
      expect(secrets.open("wrap", sealed.with(i, byte ^ 1), "owner")).toBeUndefined();
      expect(secrets.open("wrap", sealed.subarray(0, i), "owner")).toBeUndefined();
    }
  });
});

it("the administrator's access key id does not reveal the cluster secret's fingerprint", () => {
  const { accessKeyId } = administratorKey(OLD);
  expect(accessKeyId).toMatch(/^AKIA[0-9A-F]{16}$/);
  expect(accessKeyId.toLowerCase()).not.toContain(OLD.fingerprint);
});
