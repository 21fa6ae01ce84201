import { describe, expect, it } from "vitest";
import { resolveConfig, type ConfigSources } from "../../../node/config/resolve.js";

const resolve = (flags: ConfigSources["flags"]) =>
  resolveConfig({ flags: { dataDirectory: "data", ...flags }, environment: {} }).config;

describe("a node (D1)", () => {
  it.each(["127.0.0.1", "127.8.9.1", "::1", "localhost"])("on %s needs no setup", (httpHost) => {
    expect(resolve({ httpHost })).toMatchObject({ tls: false, auth: "any" });
  });

  it.each([
    { host: "192.0.2.1" },
    { httpHost: "0.0.0.0" },
    { grpcHost: "::" },
    { gossipHost: "192.0.2.1" },
    { adminHost: "127.example.com" },
  ])("with %o needs a secret, or to be insecure", (host) => {
    expect(() => resolve(host)).toThrow(/^[^\n]*set clusterSecretFile[^\n]*or set insecure = true[^\n]*$/);
    expect(resolve({ ...host, clusterSecretFile: "secret" })).toMatchObject({ tls: true, auth: "verify" });
    expect(resolve({ ...host, insecure: "true" })).toMatchObject({ tls: false, auth: "any" });
  });

  it.each([{ tls: "false" }, { auth: "none" }, { auth: "any" }])(
    "that listens beyond loopback accepts %o only with insecure = true",
    (weaker) => {
      const flags = { httpHost: "0.0.0.0", clusterSecretFile: "secret", ...weaker };
      expect(() => resolve(flags)).toThrow("needs insecure = true");
      expect(resolve({ ...flags, insecure: "true" }).insecure).toBe(true);
    },
  );

  it.each([{ tls: "true" }, { auth: "verify" }])("needs a secret for %o", (flags) => {
    expect(() => resolve(flags)).toThrow("needs a cluster secret");
  });
});
