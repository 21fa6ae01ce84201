/**
 * Goal: the image builds, and runs as an unprivileged user on a read-only root file system.
 * Method: builds and runs it without Docker, from Debian's packages and this machine's Node.js. This takes minutes; run
 * `npm run test:long image` as root on Debian.
 */
import { execFileSync, spawn } from "node:child_process";
import {
  chownSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { expect, it } from "vitest";
import { IS_LONG } from "../../harness/mode.js";
import { needs } from "../../harness/requirements.js";
import { REPOSITORY } from "../../support/local-nodes.js";

const USER = 10_001;
const ENVIRONMENT = { ...process.env, STORAGE_DRIVER: "vfs", BUILDAH_ISOLATION: "chroot" };

interface ImageConfiguration {
  readonly User: string;
  readonly Env: readonly string[];
  readonly Entrypoint: readonly string[];
  readonly Cmd: readonly string[];
}

/**
 * A script that makes the image's root file system ($1) read-only, except for /tmp and /data ($2), and then enters it.
 */
const ENTER = `
set -e
root=$1 data=$2; shift 2
mount --bind "$root" "$root"
mount --bind "$data" "$root/data"
mount -t tmpfs tmpfs "$root/tmp"
mount -t proc proc "$root/proc"
mount --bind /dev "$root/dev"
mount -o remount,bind,ro "$root"
exec chroot --userspec=${USER}:${USER} "$root" "$@"
`;

it("a node runs in the image", IS_LONG ? needs("buildah") : { skip: true }, async () => {
  const directory = mkdtempSync(join(tmpdir(), "covey-image-"));
  try {
    makeBaseImages(directory);
    const cafile = npmSetting("cafile");
    const npmrc = join(directory, "npmrc");
    writeFileSync(npmrc, cafile === undefined ? "" : "cafile=/run/certificates.crt\n");
    const volumes = [
      // npm reads its global settings from this path.
      `${npmrc}:/usr/local/etc/npmrc:ro`,
      ...(cafile === undefined ? [] : [`${cafile}:/run/certificates.crt:ro`]),
    ];
    const images = ["BUILD_IMAGE=localhost/covey-test-node", "BASE_IMAGE=localhost/covey-test-base"];
    buildah(
      ...["bud", "--file", "deploy/Dockerfile", "--tag", "covey-test"],
      ...images.flatMap((argument) => ["--build-arg", argument]),
      ...volumes.flatMap((volume) => ["--volume", volume]),
      ".",
    );
    await useImage(directory);
  } finally {
    if (containers.length > 0) buildah("rm", ...containers);
    buildah("rmi", "--force", "covey-test", "covey-test-node", "covey-test-base");
    rmSync(directory, { recursive: true });
  }
});

/** Builds local substitutes for the Dockerfile's public base images: Debian, and Debian with Node.js. */
function makeBaseImages(directory: string): void {
  const archive = join(directory, "debian.tar");
  execFileSync("mmdebstrap", [
    "--quiet",
    "--variant=minbase",
    "--include=libstdc++6,libatomic1",
    "bookworm",
    archive,
  ]);
  const container = containerOf("scratch");
  buildah("add", "--quiet", container, archive, "/");
  buildah("commit", "--quiet", container, "covey-test-base");
  const node = join(directory, "node");
  mkdirSync(join(node, "bin"), { recursive: true });
  cpSync(process.execPath, join(node, "bin/node"));
  const npm = join(execFileSync("npm", ["root", "--global"], { encoding: "utf8" }).trim(), "npm");
  cpSync(npm, join(node, "lib/node_modules/npm"), { recursive: true });
  for (const program of ["npm", "npx"])
    symlinkSync(`../lib/node_modules/npm/bin/${program}-cli.js`, join(node, "bin", program));
  buildah("add", "--quiet", container, node, "/usr/local");
  buildah("commit", "--quiet", container, "covey-test-node");
}

/** Starts a node, prepares it for shutdown and stops it. */
async function useImage(directory: string): Promise<void> {
  const { OCIv1 } = JSON.parse(buildah("inspect", "--type", "image", "covey-test")) as {
    OCIv1: { config: ImageConfiguration };
  };
  const { User, Env, Entrypoint, Cmd } = OCIv1.config;
  expect(User).toBe(`${USER}:${USER}`);
  const root = buildah("mount", containerOf("covey-test"));
  console.log(
    `size of the image: ${execFileSync("du", ["-sm", root], { encoding: "utf8" }).split("\t")[0]!} MB`,
  );
  const data = join(directory, "data");
  mkdirSync(data);
  chownSync(data, USER, USER);
  const settings = ["GRPC", "HTTP", "GOSSIP"].map((port) => `COVEY_${port}_PORT=0`);
  const environment = ["env", "-i", ...Env, ...settings, "COVEY_HOST=127.0.0.1", "COVEY_ADMIN_PORT=18080"];
  const enter = ["--mount", "sh", "-c", ENTER, "enter", root, data, ...environment];
  const node = spawn("unshare", [...enter, ...Entrypoint, ...Cmd], { stdio: ["ignore", "pipe", "inherit"] });
  const ended = new Promise((resolve) => node.once("exit", resolve));
  for await (const line of createInterface(node.stdout)) {
    console.log(line);
    if (line.includes('"msg":"ready"')) break;
  }
  expect(readFileSync(`/proc/${node.pid!}/status`, "utf8")).toContain(`Uid:\t${USER}\t${USER}`);
  expect(await (await fetch("http://127.0.0.1:18080/")).text()).toContain("<title>Covey</title>");
  const drain = execFileSync("unshare", [...enter, ...Entrypoint, "drain"], { encoding: "utf8" });
  expect(drain).toContain("drained");
  node.kill("SIGTERM");
  expect(await ended).toBe(0);
}

const containers: string[] = [];

function containerOf(image: string): string {
  const container = buildah("from", image);
  containers.push(container);
  return container;
}

function buildah(...args: string[]): string {
  return execFileSync("buildah", args, {
    cwd: REPOSITORY,
    env: ENVIRONMENT,
    encoding: "utf8",
    stdio: ["ignore", "pipe", "inherit"],
  }).trim();
}

function npmSetting(name: string): string | undefined {
  const value = execFileSync("npm", ["config", "get", name], { encoding: "utf8" }).trim();
  return value === "null" || value === "undefined" ? undefined : value;
}
