/**
 * Declares a test's requirements beyond Node.js and npm. Tests never install anything; `.ci/install` does.
 *
 *     describe("a web page", needs("chromium"), () => { … });
 */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import type { TestOptions } from "vitest";
import { faketimeLibrary } from "../support/faketime.js";
import { LoopDisk } from "../support/loop-disk.js";
import { Network } from "../support/network/network.js";

declare module "vitest" {
  interface TaskMeta {
    /** The unmet requirements, worded to follow "needs". */
    missing?: string;
  }
}

/** Returns the missing requirement, or undefined if it is met. */
type Check = () => string | undefined;

/** Older versions cannot render the components in deploy/. */
const KUSTOMIZE_MAJOR_MIN = 5;

const linux: Check = () => (process.platform === "linux" ? undefined : "Linux");
const root: Check = () => linux() ?? (process.getuid?.() === 0 ? undefined : "root");

const CHECKS = {
  linux,
  root,
  chromium: () => programs("chromium"),
  openssl: () => programs("openssl"),
  prometheus: () => programs("prometheus", "promtool"),
  ps: () => programs("ps"),
  strace: () => linux() ?? programs("strace"),
  tcpdump: () => root() ?? programs("tcpdump"),
  buildah: () => root() ?? programs("buildah", "mmdebstrap"),
  kubectl: () => (kustomizeMajor() >= KUSTOMIZE_MAJOR_MIN ? undefined : "kubectl 1.27 or newer"),
  faketime: () => (faketimeLibrary("libfaketime") === undefined ? "Debian's libfaketime" : undefined),
  gcc: () => linux() ?? (findsCHeaders() ? undefined : "gcc with the C library's headers"),
  // Root in a container often cannot mount disks or create namespaces, so these two checks try to.
  "loop disks": () =>
    root() ??
    programs("mkfs.ext4", "mkfs.xfs", "xfs_io") ??
    probe("permission to mount loop devices", () => new LoopDisk({ bytes: 16 * 2 ** 20 })),
  "network namespaces": () =>
    root() ??
    programs("ip", "nft", "vde_switch", "wirefilter") ??
    probe("permission to create network namespaces", () => new Network(["a"])),
} satisfies Record<string, Check>;

export type Requirement = keyof typeof CHECKS;

/**
 * Options for `describe` or `it` that skip the tests if a requirement is not met, and list them in the summary of the run.
 * With TEST_SKIPS=fail, which `.ci/run` sets, it throws instead.
 */
export function needs(...requirements: readonly Requirement[]): TestOptions {
  const missing = findMissing(requirements);
  if (missing === undefined) return {};
  if (process.env["TEST_SKIPS"] === "fail")
    throw new Error(`this test needs ${missing}, and TEST_SKIPS=fail forbids skipping it`);
  return { skip: true, meta: { missing } };
}

/** Returns the unmet requirements, such as "root, chromium", or undefined if there are none. */
export function findMissing(requirements: readonly Requirement[]): string | undefined {
  const missing = new Set(requirements.flatMap((requirement) => CHECKS[requirement]() ?? []));
  return missing.size === 0 ? undefined : [...missing].join(", ");
}

function programs(...names: readonly string[]): string | undefined {
  const folders = (process.env["PATH"] ?? "").split(delimiter);
  const missing = names.filter((name) => !folders.some((folder) => existsSync(join(folder, name))));
  return missing.length === 0 ? undefined : missing.join(", ");
}

function probe(permission: string, create: () => { remove(): Promise<void> }): string | undefined {
  try {
    // A guard process finishes the removal even if this process exits first.
    void create().remove();
    return undefined;
  } catch (error) {
    return `${permission} (${(error as Error).message.trim().split("\n").at(-1)})`;
  }
}

function findsCHeaders(): boolean {
  return spawnSync("gcc", ["-E", "-"], { input: "#include <dlfcn.h>\n" }).status === 0;
}

/** 0 if there is no kubectl, or it is too old to report the version. */
function kustomizeMajor(): number {
  const { status, stdout } = spawnSync("kubectl", ["version", "--client", "--output=json"], {
    encoding: "utf8",
  });
  if (status !== 0) return 0;
  const { kustomizeVersion = "v0" } = JSON.parse(stdout) as { kustomizeVersion?: string };
  return parseInt(kustomizeVersion.slice(1), 10);
}
