import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, it, onTestFinished } from "vitest";
import { consoleDataRefusal, consoleUrl } from "../../../node/admin/console-access.js";
import { ConsoleFiles } from "../../../node/admin/console-files.js";
import { resolveConfig } from "../../../node/config/resolve.js";
import { browserHostsOf, hostsOf } from "../../../node/known-hosts.js";
import { PageGuard } from "../../../node/page-guard.js";
import { TemporaryDirectory } from "../../support/guard.js";

const OPEN = { COVEY_INSECURE: "true" };
const SECURED = { COVEY_CLUSTER_SECRET_FILE: "secret" };

it.each([
  ["an open node that exposes only its admin port", { ...OPEN, COVEY_ADMIN_HOST: "10.0.0.1" }, false],
  ["an open node that exposes all ports", { ...OPEN, COVEY_HOST: "10.0.0.1" }, false],
  ["a secured node that exposes only its admin port", { ...SECURED, COVEY_ADMIN_HOST: "10.0.0.1" }, false],
  ["a secured node that exposes all ports", { ...SECURED, COVEY_HOST: "10.0.0.1" }, true],
  ["an open node that is told to", { ...OPEN, COVEY_HOST: "10.0.0.1", COVEY_CONSOLE_DATA: "all" }, true],
])(
  "the web console always shows table data to local clients, and to remote ones only if the configuration allows it (%s)",
  (_, environment, isServed) => {
    const { config } = resolveConfig({ flags: {}, environment: { COVEY_DATA: "data", ...environment } });
    expect(consoleDataRefusal(config.consoleData, "10.0.0.2") === undefined).toBe(isServed);
    for (const local of ["127.0.0.1", "::1", "::ffff:127.0.0.1"])
      expect(consoleDataRefusal(config.consoleData, local)).toBeUndefined();
  },
);

it("the web console serves no table data with consoleData = none, or to a client of unknown address", () => {
  expect(consoleDataRefusal("none", "127.0.0.1")).toContain("consoleData");
  expect(consoleDataRefusal("local", undefined)).toContain("consoleData");
});

it.each([
  ["0.0.0.0", "db.example:8000", "https://db.example:8080/"],
  ["10.0.0.1", "[fd00::1]:8000", "https://[fd00::1]:8080/"],
  ["::1", "db.example", "https://[::1]:8080/"],
])(
  "builds the web console's URL from adminHost %s and the request's Host header %s",
  (adminHost, host, url) => {
    expect(consoleUrl({ tls: true, adminHost, httpHost: "10.0.0.1" }, 8080, host)).toBe(url);
  },
);

it.each([
  ["its own page", { host: "localhost:8080", origin: "http://localhost:8080" }, true],
  ["its own page behind a proxy", { host: "db.example", origin: "https://db.example" }, true],
  ["a page on another port", { host: "localhost:8080", origin: "http://localhost:3000" }, false],
  [
    "a page with the other scheme",
    { host: "db.example", origin: "http://db.example", fetchSite: "cross-site" },
    false,
  ],
  ["a sandboxed page", { host: "localhost:8080", origin: "null" }, false],
  ["a rebound name that only * allows", { host: "evil.example", origin: "http://evil.example" }, false],
  ["a rebound name without a dot", { host: "evil:8080", origin: "http://evil:8080" }, false],
  ["a tool that uses a name without a dot", { host: "covey:8080" }, true],
  ["Node.js's fetch with such a name", { host: "covey:8080", acceptLanguage: "*", fetchMode: "cors" }, true],
  ["a rebound page's GET", { host: "evil:8080", acceptLanguage: "en" }, false],
  ["one that has emptied its languages", { host: "evil:8080", acceptLanguage: "" }, false],
])(
  "the admin port accepts browser requests from its own pages, and refuses those from other origins (%s)",
  (_, source, isAccepted) => {
    const guard = new PageGuard({
      hosts: ["*", "db.example"],
      browserHosts: ["*", "db.example"],
      origins: [],
      hasPages: true,
    });
    expect(guard.refusal(source) === undefined).toBe(isAccepted);
  },
);

it("container and node host names in the Host header are accepted from non-browser clients and allowed origins, but not from other web pages", () => {
  const addresses = { advertiseHost: "::1", httpHost: "::1", adminHost: "::1", allowedHosts: [] };
  const config = { ...addresses, name: "node-1", firstNodeName: "db.example", isDev: true };
  const origin = "http://app:3000";
  const guard = new PageGuard({
    hosts: hostsOf(config),
    browserHosts: browserHostsOf(config),
    origins: [origin],
    hasPages: true,
  });
  for (const host of ["covey", "a.local", "host.docker.internal", "node-1", "db.example"]) {
    expect(guard.refusal({ host }) ?? guard.refusal({ host, origin }), host).toBeUndefined();
    expect(guard.refusal({ host, origin: `http://${host}` }), host).toContain("allowedHosts");
    expect(guard.refusal({ host, acceptLanguage: "en" }), host).toContain("allowedHosts");
  }
});

it("decompresses a web console asset only once for all clients that do not accept gzip (W7)", async () => {
  const directory = new TemporaryDirectory("covey-console-");
  onTestFinished(() => directory.remove());
  mkdirSync(join(directory.path, "assets"));
  writeFileSync(join(directory.path, "index.html.gz"), gzipSync("page"));
  const files = new ConsoleFiles(directory.path);
  const [first, second] = await Promise.all([files.get("/"), files.get("/")]);
  expect(first.body.toString()).toBe("page");
  expect(second.body).toBe(first.body);
});
