/**
 * Goal: the image of a release runs as an unprivileged user on a read-only root file system, and keeps its data in the
 * volume. Only `npm run release` runs this.
 */
import { expect, it, onTestFinished } from "vitest";
import { artifactsOf } from "../../deploy/release/release.js";
import { loadImage, type Container, type Containers } from "../support/containers.js";
import { RELEASE } from "../support/release.js";

it("an item written in a container of the release image is read by a new container on the same volume", async () => {
  const { builder, version } = RELEASE!;
  const containers = loadImage(builder, artifactsOf(RELEASE!).image, `covey:${version}`);
  onTestFinished(() => containers.remove());

  const first = await startNode(containers);
  expect(first.exec("covey", "--version")).toBe(version);
  expect(first.exec("sh", "-c", "echo $(id -u):$(id -g)")).toBe("10001:10001");
  const fetchPage = 'fetch("http://127.0.0.1:8080/").then((page) => page.text()).then(console.log)';
  expect(first.exec("node", "-e", fetchPage)).toContain("<title>Covey</title>");
  first.exec("covey", "table", "create", "notes", "--key", "id:N");
  first.exec("covey", "put", "notes", '{"id": 1, "text": "hello"}');
  expect(first.exec("covey", "drain")).toContain("drained");
  expect(await first.stop()).toBe(0);

  const second = await startNode(containers);
  expect(second.exec("covey", "scan", "notes")).toContain("hello");
  expect(await second.stop()).toBe(0);
});

async function startNode(containers: Containers): Promise<Container> {
  // On loopback, a node creates its own secret. Its default name is the host name, which differs between containers.
  const container = containers.start(["COVEY_HOST=127.0.0.1", "COVEY_NAME=node-1"]);
  await new Promise<void>((resolve, reject) => {
    let log = "";
    container.output.on("data", (chunk: Buffer) => {
      log += chunk.toString();
      if (log.includes('"msg":"ready"')) resolve();
    });
    container.output.on("end", () => reject(new Error(`the node ended before it was ready:\n${log}`)));
  });
  return container;
}
