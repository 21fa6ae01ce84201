/**
 * Goal: the commands of docs/kubernetes.md work as written, in the order of the page.
 * Method: runs each block in bash, with other names for the namespaces. All nodes run on one machine, where an ordinary
 * volume can be the shared folder for backups.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { blocksOf } from "../../support/code-blocks.js";
import { copyOfDeploy, LONG_STEP, machines, WAIT_S, run, useNamespace } from "./cluster.js";
import { image } from "./release.js";

const BLOCKS = blocksOf("docs/kubernetes.md").filter(({ options }) => options.by?.endsWith("/guide.test.ts"));

it("the commands in docs/kubernetes.md succeed when run in order", LONG_STEP, async () => {
  const folder = copyOfDeploy();
  const file = join(folder, "deploy/chart/values.yaml");
  const values = parse(readFileSync(file, "utf8")) as { image: object };
  const nodeSelector = { "kubernetes.io/hostname": (await machines())[0] };
  writeFileSync(file, stringify({ ...values, image: { ...values.image, ...image() }, nodeSelector }));
  const [covey, shop] = [useNamespace("guide"), useNamespace("guide-shop")];

  expect(BLOCKS).not.toEqual([]);
  for (const { text, line } of BLOCKS) {
    const script = text
      .replaceAll("-n covey", `-n ${covey.name}`)
      .replaceAll("namespace shop", `namespace ${shop.name}`)
      .replaceAll("--timeout 1h", `--timeout ${WAIT_S}s`);
    console.log(`line ${line}: ${text.split("\n")[0]}`);
    await run("bash", ["-euo", "pipefail", "-c", `cd "$0"\n${script}`, folder]);
    if (line !== BLOCKS[0]!.line) continue;
    await covey.add({
      apiVersion: "v1",
      kind: "PersistentVolumeClaim",
      metadata: { name: "backups" },
      spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
    });
  }
});
