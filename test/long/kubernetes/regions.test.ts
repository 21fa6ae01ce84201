/**
 * Goal: two releases that are linked as docs/kubernetes.md describes get each other's acknowledged writes.
 * Method: each has its own namespace, secret and writers. Only `networkPolicy.regions` lets their nodes reach each other.
 */
import { spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { MAIN } from "../../support/local-nodes.js";
import { acknowledged, Application, summary, TABLE } from "./application.js";
import { LONG_STEP, machines, run, until, useFolder, useNamespace, WAIT_S } from "./cluster.js";
import { image, Release, SMALL } from "./release.js";

type Region = ReturnType<typeof useRegion>;

it("two linked releases get each other's writes, also while one restarts its pods", LONG_STEP, async () => {
  const machine = (await machines())[0]!;
  const [us, eu] = [useRegion("us-east-1"), useRegion("eu-west-1")];
  await install(us, eu);
  await install(eu, us);
  await us.release.covey("table", "create", TABLE, "--key", "id:S");
  await us.application.start(machine, await us.release.admit());

  const flags = [...(await linkFlags(us.release, "--")), ...(await linkFlags(eu.release, "--peer-"))];
  console.log(await run(process.execPath, [MAIN, "region", "link", "--tables", TABLE, ...flags]));
  await us.release.covey("table", "update", TABLE, "--add-replica", eu.name, `--timeout=${WAIT_S}s`);
  await eu.application.start(machine, await eu.release.admit());
  await expectReplicated(us, eu);
  await expectReplicated(eu, us);

  const before = await eu.release.uids();
  await eu.release.helm("upgrade", { podAnnotations: { "test/upgraded": "yes" } });
  expect((await eu.release.uids()).filter((uid) => before.includes(uid))).toEqual([]);
  await expectReplicated(us, eu);
  await expectReplicated(eu, us);
});

function useRegion(name: string) {
  const release = new Release(useNamespace(name), "covey");
  const shop = useNamespace(`${name}-shop`);
  return { name, release, shop, application: new Application(shop) };
}

async function install({ name, release, shop }: Region, other: Region): Promise<void> {
  await release.namespace.create("pod-security.kubernetes.io/enforce=restricted");
  await shop.create("covey-client=true");
  const matchLabels = { "kubernetes.io/metadata.name": other.release.namespace.name };
  await release.helm("install", {
    image: image(),
    settings: { ...SMALL, cores: 1, region: name },
    networkPolicy: { regions: [{ namespaceSelector: { matchLabels } }] },
  });
}

/** Checks that both regions have every write that `from` has acknowledged, and that none has failed. */
async function expectReplicated(from: Region, to: Region): Promise<void> {
  const outcomes = await from.application.outcomes();
  console.log([`from ${from.name} to ${to.name}`, ...summary(outcomes)].join("\n"));
  await from.release.covey("global", "wait", TABLE, `--timeout=${WAIT_S}s`);
  for (const { application, release } of [from, to])
    expect(await application.missing(release.host, acknowledged(outcomes))).toEqual([]);
  expect.soft(outcomes.filter(({ error }) => error !== undefined)).toEqual([]);
  await from.release.expectPods(3);
}

/** Copies the release's secret and forwards its ports. Returns the matching flags for `covey region link`. */
async function linkFlags(release: Release, prefix: string): Promise<string[]> {
  const field = "jsonpath={.data.cluster-secret}";
  const secret = await release.namespace.kubectl(
    "get",
    "secret",
    `${release.name}-cluster-secret`,
    "-o",
    field,
  );
  const file = join(useFolder(), "cluster-secret");
  writeFileSync(file, Buffer.from(secret, "base64"), { mode: 0o600 });
  return [
    `${prefix}admin=${await forward(release, 8080)}`,
    `${prefix}endpoint=${await forward(release, 8000)}`,
    `${prefix}cluster-secret-file=${file}`,
    `${prefix}url=https://${release.host}:8000`,
  ];
}

/** Forwards a free local port to the first pod until the test ends. Returns its "host:port". */
async function forward({ namespace, name }: Release, port: number): Promise<string> {
  const args = ["-n", namespace.name, "port-forward", `${name}-0`, `:${port}`];
  const child = spawn("kubectl", args, { stdio: ["ignore", "pipe", "inherit"] });
  onTestFinished(() => void child.kill());
  let output = "";
  child.stdout.on("data", (chunk: Buffer) => (output += chunk.toString()));
  const address = (): string | undefined => /(127\.0\.0\.1:\d+) ->/.exec(output)?.[1];
  await until(`port ${port} is forwarded`, () => {
    if (child.exitCode !== null) throw new Error(`kubectl port-forward exited with ${child.exitCode}`);
    return Promise.resolve(address() !== undefined);
  });
  return address()!;
}
