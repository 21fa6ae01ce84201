/**
 * Pages in a real browser must not reach a node on the same machine unless their origin is allowed. The individual
 * rules are tested in test/node/http/web-pages.test.ts and test/node/admin/web-pages.test.ts.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { needs } from "../../harness/requirements.js";
import { signedRequest } from "../../node/http/endpoint.js";
import { LocalNodes, MAIN } from "../../support/local-nodes.js";
import { Browser } from "../support/browser.js";
import { createMessageTable } from "../support/message-table.js";

const TABLE = "secrets";
const NO_ACCESS = "TypeError: Failed to fetch";

describe("a web page", needs("chromium"), () => {
  let browser: Browser;
  let nodes: LocalNodes;

  beforeAll(async () => {
    browser = await new Browser().start();
    const environment = { COVEY_ALLOWED_ORIGINS: browser.origin("localhost") };
    nodes = await LocalNodes.start({ count: 1, environment });
    await createMessageTable(nodes.http[0]!, TABLE);
  });

  afterAll(async () => {
    await nodes?.remove();
    await browser?.stop();
  });

  /** Builds a script that returns the response's status and text, or the fetch error. */
  function post(url: string, headers: Record<string, string>, body: unknown): string {
    const init = JSON.stringify({ method: "POST", headers, body: JSON.stringify(body) });
    return `return fetch("${url}", ${init}).then(async (r) => r.status + " " + (await r.text()), String);`;
  }
  const listTables = (url: string): string => post(url, signedRequest("ListTables"), {});
  const planRebalance = (url: string): string =>
    post(`${url}/topology/plan`, { "content-type": "application/json" }, { change: "rebalance" });
  const portOf = (url: string): number => Number(new URL(url).port);

  it("from an allowed origin can list the tables, but cannot plan a topology change", async () => {
    const origin = browser.origin("localhost");
    expect(await browser.run(origin, listTables(nodes.http[0]!))).toBe(`200 {"TableNames":["${TABLE}"]}`);
    expect(await browser.run(origin, planRebalance(nodes.admin[0]!))).toBe(NO_ACCESS);
  });

  it("from another origin cannot list tables, plan a topology change or reach gRPC", async () => {
    const origin = browser.origin("127.0.0.1");
    expect(await browser.run(origin, listTables(nodes.http[0]!))).toBe(NO_ACCESS);
    expect(await browser.run(origin, planRebalance(nodes.admin[0]!))).toBe(NO_ACCESS);
    const opaque = `return fetch("http://${nodes.grpc[0]!}", { method: "POST", mode: "no-cors" }).then((r) => r.type, String);`;
    expect(await browser.run(origin, opaque)).toBe(NO_ACCESS);
  });

  it("reaches no data through the admin port, even if the DynamoDB port allows its origin", async () => {
    const admin = nodes.admin[0]!;
    expect(await browser.run(browser.origin("localhost"), listTables(admin))).toBe(NO_ACCESS);
    // A browser would send this request without asking, and only hide the response.
    const headers = { ...signedRequest("DeleteTable"), origin: browser.origin("localhost") };
    const response = await fetch(admin, {
      method: "POST",
      headers,
      body: JSON.stringify({ TableName: TABLE }),
    });
    expect(await response.text()).toContain("AccessDeniedException");
    expect(response.headers.has("access-control-allow-origin")).toBe(false);
  });

  it("that uses DNS rebinding cannot list tables or plan a topology change", async () => {
    const [http, admin] = [portOf(nodes.http[0]!), portOf(nodes.admin[0]!)];
    expect(await browser.runRebound(http, listTables(""))).toMatch(
      /^400 .*AccessDeniedException.*allowedHosts/,
    );
    expect(await browser.runRebound(admin, planRebalance(""))).toMatch(
      /^403 .*AccessDeniedException.*allowedHosts/,
    );
    expect(await browser.runRebound(admin, listTables("/"))).toMatch(
      /^400 .*AccessDeniedException.*allowedHosts/,
    );
  });

  /** Builds a script that returns the statuses of GET requests, most of which try not to look like a browser's. */
  const get = (path: string): string => `
    const disguises = [{}, { "accept-language": "" }, { "accept-language": "*", "sec-fetch-mode": "cors", "user-agent": "node" }];
    const init = { referrerPolicy: "no-referrer", cache: "no-store" };
    return Promise.all(disguises.map(async (headers) => (await fetch("${path}", { ...init, headers })).status));`;

  it("that uses DNS rebinding with a dotless host name can read neither the hot keys nor the node list", async () => {
    const [http, admin] = [portOf(nodes.http[0]!), portOf(nodes.admin[0]!)];
    expect(await browser.runRebound(admin, get("/cluster/hot"), "evil")).toEqual([403, 403, 403]);
    expect(await browser.runRebound(http, get("/localnodes"), "evil")).toEqual([400, 400, 400]);
  });

  it("that uses DNS rebinding with a .local host name can neither read from nor reset a covey dev node", async () => {
    const dev = spawn(process.execPath, [MAIN, "dev", "--memory", "--port", "0"]);
    const ended = once(dev, "close");
    onTestFinished(async () => void (dev.kill(), await ended));
    const adminLine = /^admin +(\S+).*\n/m;
    let banner = "";
    dev.stdout.on("data", (chunk: Buffer) => (banner += chunk.toString()));
    while (!adminLine.test(banner)) await once(dev.stdout, "data");
    const admin = portOf(adminLine.exec(banner)![1]!);
    const scripts = [
      listTables("/"),
      post("/dev/reset", { "content-type": "application/json" }, {}),
      get("/cluster/hot"),
    ];
    const all = `return Promise.all([${scripts.map((script) => `(async () => { ${script} })()`).join()}]);`;
    expect(await browser.runRebound(admin, all, "evil.local")).toEqual([
      expect.stringMatching(/^400 .*allowedHosts/),
      expect.stringMatching(/^403 .*allowedHosts/),
      [403, 403, 403],
    ]);
  });
});
