/**
 * Goal: a release of 0.2.0 can be upgraded, rolled back, grown and split without losing an acknowledged write.
 * Method: installs the chart of 0.2.0 from the git history, with its image. Two pods write all the time.
 */
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { CLUSTER_VERSIONS } from "../../../core/version.js";
import { RELEASE_COMMITS } from "../old-releases.js";
import { Application, TABLE } from "./application.js";
import { LONG_STEP, machines, run, setting, until, useFolder, useNamespace, WAIT_S } from "./cluster.js";
import { image, Release, SMALL } from "./release.js";
import { Report } from "./report.js";

it("a release of 0.2.0 is upgraded, grown and split while clients write", LONG_STEP, async () => {
  const values = { image: image("TEST_OLD_IMAGE"), settings: { ...SMALL, cores: 1 } };
  const [database, shop] = [useNamespace("upgrade"), useNamespace("upgrade-shop")];
  await database.create("pod-security.kubernetes.io/enforce=restricted");
  await shop.create("covey-client=true");
  const release = new Release(database, "covey");
  const application = new Application(shop);
  const report = new Report(application, release.host);
  onTestFinished(() => console.log(report.lines.join("\n")));

  const expectImage = async (variable: string): Promise<void> => {
    await release.expectPods(3);
    const images = (await release.pods()).map(({ spec }) => spec.containers[0]!.image);
    expect(images).toEqual(Array(3).fill(setting(variable)));
    expect((await release.topology()).clusterVersion).toBe(CLUSTER_VERSIONS.min);
  };
  const upgrade = async (): Promise<void> => {
    await release.helm("upgrade", { image: image() });
    await expectImage("TEST_IMAGE");
    await until("the controller has recorded that the cluster has formed", async () => {
      const field = "jsonpath={.data.formed}";
      return (await database.kubectl("get", "configmap", "covey-bootstrap", "-o", field)) === "true";
    });
  };

  await report.step("install 0.2.0", async () => {
    await release.helm("install", values, { chart: await oldChart() });
    await expectImage("TEST_OLD_IMAGE");
    await release.covey("table", "create", TABLE, "--key", "id:S");
    await application.start((await machines())[0]!, await release.admit());
  });
  await report.step("upgrade", upgrade);
  await report.step("roll back", async () => {
    await run("helm", ["rollback", release.name, "-n", database.name, "--wait", `--timeout=${WAIT_S}s`]);
    await expectImage("TEST_OLD_IMAGE");
  });
  await report.step("upgrade again, and finish", async () => {
    await upgrade();
    await release.covey("upgrade", "finish", "--yes");
    await until(
      "the cluster has the new version",
      async () => (await release.topology()).clusterVersion === CLUSTER_VERSIONS.max,
    );
  });
  await report.step("grow to 5 pods, and split the partitions", async () => {
    await release.helm("upgrade", { pods: 5 });
    await until("the partitions have doubled", async () => {
      const { partitions, split } = await release.topology();
      return partitions.length === 2 * SMALL.partitions && split === undefined;
    });
    // Some of the new partitions move after the split.
    await vi.waitFor(() => release.expectPods(5), { timeout: 1_000 * WAIT_S, interval: 1_000 });
  });
  expect(report.disrupted, "steps in which requests failed, although none should").toEqual([]);
});

/** Returns a package with the chart of release 0.2.0. */
async function oldChart(): Promise<string> {
  const file = join(useFolder(), "covey.tgz");
  await run("git", [
    "archive",
    "--prefix=covey/",
    "--output",
    file,
    `${RELEASE_COMMITS["0.2.0"]}:deploy/chart`,
  ]);
  return file;
}
