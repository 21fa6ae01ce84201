/**
 * Declares a test's requirements beyond Node.js and npm. Tests never install anything; `.ci/install` does.
 *
 *     describe("a web page", needs("chromium"), () => { … });
 */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { networkInterfaces } from "node:os";
import { delimiter, join } from "node:path";
import type { TestOptions } from "vitest";
import { awsProviderFolder } from "./aws-provider.js";
import { faketimeLibrary } from "../support/faketime.js";
import { LoopDisk } from "../support/loop-disk.js";
import { ownCgroup } from "../support/network/machine.js";
import { Network } from "../support/network/network.js";

declare module "vitest" {
  interface TaskMeta {
    /** The unmet requirements, phrased to complete the sentence "this test needs …". */
    missing?: string;
  }
}

/** Returns the missing requirement, or undefined if it is met. */
type Check = () => string | undefined;

/** Minimum major version of Kustomize. Older versions cannot render the overlays in deploy/. */
const KUSTOMIZE_MAJOR_MIN = 5;

/** Where `.ci/install` keeps the system's haproxy package, for tests to install on their own machines. */
export const HAPROXY_PACKAGE = "/usr/local/share/covey-tests/haproxy.deb";

/** Where `.ci/install` keeps the jars of Apache Kafka. */
export const KAFKA_FOLDER = "/usr/local/share/covey-tests/kafka";
/** Where `.ci/install` keeps the jars of OpenSearch. */
export const OPENSEARCH_FOLDER = "/usr/local/share/covey-tests/opensearch";
/** Where `.ci/install` keeps AWS's runtime for Python, and the built handler for Go. */
export const LAMBDA_FOLDER = "/usr/local/share/covey-tests/lambda";
const JAVA_MAJOR_MIN = 17;

const linux: Check = () => (process.platform === "linux" ? undefined : "Linux");
const root: Check = () => linux() ?? (process.getuid?.() === 0 ? undefined : "root");

const CHECKS = {
  linux,
  root,
  actionlint: () => programs("actionlint", "shellcheck"),
  "aws and jq": () => programs("aws", "jq"),
  chromium: () => programs("chromium"),
  "docker compose": () =>
    programs("aws", "docker") ??
    (spawnSync("docker", ["compose", "ls"]).status === 0 ? undefined : "Docker Compose and a running engine"),
  fish: () => programs("fish"),
  haproxy: () => (existsSync(HAPROXY_PACKAGE) ? undefined : "Debian's haproxy package"),
  helm: () => (programs("helm") === undefined ? undefined : "helm (kubernetes-helm from conda-forge)"),
  kubernetes: () =>
    process.env["TEST_IMAGE"] === undefined
      ? "a cluster and TEST_IMAGE (test/long/kubernetes/README.md)"
      : undefined,
  kafka: () => javaProgram("Apache Kafka", KAFKA_FOLDER),
  "lambda runtimes": () =>
    existsSync(join(LAMBDA_FOLDER, "sources")) ? undefined : "Lambda's runtimes, which .ci/install fetches",
  ipv6: () =>
    Object.values(networkInterfaces())
      .flat()
      .some((one) => one?.address === "::1")
      ? undefined
      : "the address ::1",
  libreoffice: () => (programs("soffice") === undefined ? undefined : "Debian's libreoffice-calc"),
  micromamba: () => programs("micromamba"),
  minio: () => (programs("minio") === undefined ? undefined : "minio-server from conda-forge"),
  opensearch: () => javaProgram("OpenSearch", OPENSEARCH_FOLDER),
  openssl: () => programs("openssl"),
  opentofu: () =>
    awsProviderFolder() === undefined ? "opentofu and terraform-provider-aws from conda-forge" : undefined,
  prometheus: () => programs("prometheus", "promtool"),
  ps: () => programs("ps"),
  "reader's tools": () =>
    linux() ??
    programs("aws", "chromium", "curl", "duckdb", "ip", "jq", "lsof", "pytest", "script", "unshare") ??
    (spawnSync("unshare", ["--map-root-user", "--net", "true"]).status === 0 ? undefined : "user namespaces"),
  script: () => linux() ?? programs("script"),
  seaweedfs: () => (programs("weed") === undefined ? undefined : "seaweedfs from conda-forge"),
  strace: () => linux() ?? programs("strace"),
  "systemd machines": () =>
    root() ??
    programs("systemctl") ??
    (ownCgroup() === undefined ? "a writable cgroup2 hierarchy" : undefined),
  tcpdump: () => root() ?? programs("tcpdump"),
  zsh: () => programs("zsh"),
  buildah: () => root() ?? programs("buildah", "mmdebstrap"),
  kubectl: () => (kustomizeMajor() >= KUSTOMIZE_MAJOR_MIN ? undefined : "kubectl 1.27 or newer"),
  faketime: () => (faketimeLibrary("libfaketime") === undefined ? "Debian's libfaketime" : undefined),
  gcc: () => linux() ?? (findsCHeaders() ? undefined : "gcc with the C library's headers"),
  // These two checks actually mount a disk and create a namespace, because even root often cannot do so in a container.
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
 * Returns options for `describe` or `it` that skip the tests if a requirement is not met. Skipped tests are listed in
 * the run's summary. Throws instead if TEST_SKIPS=fail, which `.ci/run` sets.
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
    // There is no need to wait, because a guard process finishes the removal even if this process exits first.
    void create().remove();
    return undefined;
  } catch (error) {
    return `${permission} (${(error as Error).message.trim().split("\n").at(-1)})`;
  }
}

function javaProgram(name: string, folder: string): string | undefined {
  if (javaMajor() < JAVA_MAJOR_MIN) return `Java ${JAVA_MAJOR_MIN} or newer`;
  return existsSync(join(folder, "pom.xml")) ? undefined : `${name}, which .ci/install fetches`;
}

/** Returns 0 if Java is missing. */
function javaMajor(): number {
  const { status, stdout } = spawnSync("java", ["-XX:-UsePerfData", "--version"], { encoding: "utf8" });
  return status === 0 ? Number(/\d+/.exec(stdout)?.[0]) : 0;
}

function findsCHeaders(): boolean {
  return spawnSync("gcc", ["-E", "-"], { input: "#include <dlfcn.h>\n" }).status === 0;
}

/** Returns the major version of kubectl's built-in Kustomize, or 0 if kubectl is missing or too old to report it. */
function kustomizeMajor(): number {
  const { status, stdout } = spawnSync("kubectl", ["version", "--client", "--output=json"], {
    encoding: "utf8",
  });
  if (status !== 0) return 0;
  const { kustomizeVersion = "v0" } = JSON.parse(stdout) as { kustomizeVersion?: string };
  return parseInt(kustomizeVersion.slice(1), 10);
}
