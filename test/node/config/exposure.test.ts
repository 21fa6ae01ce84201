import { describe, expect, it } from "vitest";
import { resolveConfig, type ConfigSources } from "../../../node/config/resolve.js";

const resolve = (flags: ConfigSources["flags"]) =>
  resolveConfig({ flags: { dataDirectory: "data", ...flags }, environment: {} }).config;

describe("a node's secure defaults (D1)", () => {
  it.each(["127.0.0.1", "127.8.9.1", "::1", "localhost"])(
    "listening on the loopback address %s needs neither TLS nor verified credentials",
    (httpHost) => {
      expect(resolve({ httpHost })).toMatchObject({ tls: false, auth: "any" });
    },
  );

  it.each([
    { host: "192.0.2.1" },
    { httpHost: "0.0.0.0" },
    { grpcHost: "::" },
    { gossipHost: "192.0.2.1" },
    { adminHost: "127.example.com" },
  ])("listening beyond loopback with %o requires a cluster secret or insecure = true", (host) => {
    expect(() => resolve(host)).toThrow(/^[^\n]*set clusterSecretFile[^\n]*or set insecure = true[^\n]*$/);
    expect(resolve({ ...host, clusterSecretFile: "secret" })).toMatchObject({ tls: true, auth: "verify" });
    expect(resolve({ ...host, insecure: "true" })).toMatchObject({ tls: false, auth: "any" });
  });

  it.each([{ tls: "false" }, { auth: "none" }, { auth: "any" }])(
    "turning off TLS or signature verification (%o) on a non-loopback address requires insecure = true",
    (weaker) => {
      const flags = { httpHost: "0.0.0.0", clusterSecretFile: "secret", ...weaker };
      expect(() => resolve(flags)).toThrow("needs insecure = true");
      expect(resolve({ ...flags, insecure: "true" }).insecure).toBe(true);
    },
  );

  it.each([{ tls: "true" }, { auth: "verify" }])(
    "turning on TLS or signature verification (%o) requires a cluster secret",
    (flags) => {
      expect(() => resolve(flags)).toThrow("needs a cluster secret");
    },
  );
});
