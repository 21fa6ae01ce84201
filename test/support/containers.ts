/**
 * Runs containers from an image archive as the chart and the Compose file do: with a read-only root file system, and
 * with a volume at /data that they share.
 */
import { execFileSync, spawn, type ChildProcessByStdio } from "node:child_process";
import { chownSync } from "node:fs";
import { once } from "node:events";
import type { Readable } from "node:stream";
import type { Builder } from "../../deploy/release/image.js";
import { TemporaryDirectory } from "./guard.js";

export interface Container {
  /** The standard output of the image's program. */
  readonly output: Readable;
  /** Runs a command in the container, and returns its output. Throws if it fails. */
  exec(...command: string[]): string;
  /** Sends SIGTERM, and resolves to the exit code. */
  stop(): Promise<number | null>;
}

export interface Containers {
  /** Starts the image's own command. Each container has a network of its own. */
  start(environment: readonly string[]): Container;
  /** Removes the containers and the volume. */
  remove(): Promise<void>;
}

/** `name` is the image's name in the archive. */
export function loadImage(builder: Builder, archive: string, name: string): Containers {
  return builder === "buildah" ? withoutEngine(archive) : withEngine(builder, archive, name);
}

function withEngine(engine: Builder, archive: string, image: string): Containers {
  const volume = `covey-test-${process.pid}`;
  const names: string[] = [];
  run(engine, "load", "--input", archive);
  return {
    start(environment) {
      const name = `${volume}-${names.length}`;
      names.push(name);
      const child = start(
        ...[engine, "run", "--name", name, "--read-only", "--tmpfs", "/tmp", "--cap-drop", "ALL"],
        ...["--network", "none", "--volume", `${volume}:/data`],
        ...environment.flatMap((variable) => ["--env", variable]),
        image,
      );
      return containerOf(child, [engine, "exec", name]);
    },
    remove() {
      run(engine, "rm", "--force", ...names);
      run(engine, "volume", "rm", volume);
      return Promise.resolve();
    },
  };
}

/** Mounts the volume ($2) in the root file system ($1), makes the rest read-only, and runs the other arguments. */
const PREPARE = `
set -e
root=$1 data=$2; shift 2
ip link set lo up
mount --bind "$root" "$root"
mount --bind "$data" "$root/data"
mount -t tmpfs tmpfs "$root/tmp"
mount -t proc proc "$root/proc"
mount --bind /dev "$root/dev"
mount -o remount,bind,ro "$root"
exec "$@"
`;

/** Buildah only unpacks the image, so this makes the namespaces itself. It needs root. */
function withoutEngine(archive: string): Containers {
  const unpacked = run("buildah", "from", "--quiet", `docker-archive:${archive}`);
  const root = run("buildah", "mount", unpacked);
  const { OCIv1 } = JSON.parse(run("buildah", "inspect", unpacked)) as {
    OCIv1: { config: { User: string; Env: string[]; Entrypoint: string[]; Cmd: string[] } };
  };
  const { User, Env, Entrypoint, Cmd } = OCIv1.config;
  const volume = new TemporaryDirectory("covey-volume-");
  chownSync(volume.path, parseInt(User), parseInt(User));
  const children: ReturnType<typeof start>[] = [];
  return {
    start(environment) {
      const enter = ["chroot", `--userspec=${User}`, root, "env", "-i", ...Env, ...environment];
      const child = start(
        ...["unshare", "--mount", "--net", "sh", "-c", PREPARE, "prepare", root, volume.path],
        ...[...enter, ...Entrypoint, ...Cmd],
      );
      children.push(child);
      return containerOf(child, ["nsenter", "--mount", "--net", "--target", `${child.pid}`, ...enter]);
    },
    async remove() {
      for (const child of children) child.kill("SIGKILL");
      await volume.remove();
      run("buildah", "rm", unpacked);
    },
  };
}

/** `docker run` and `podman run` pass on signals and the exit code. */
function containerOf(child: ReturnType<typeof start>, exec: readonly string[]): Container {
  const exited = once(child, "exit") as Promise<[number | null]>;
  return {
    output: child.stdout,
    exec: (...command) => run(...exec, ...command),
    async stop() {
      child.kill("SIGTERM");
      return (await exited)[0];
    },
  };
}

function start(...command: string[]): ChildProcessByStdio<null, Readable, null> {
  return spawn(command[0]!, command.slice(1), { stdio: ["ignore", "pipe", "inherit"] });
}

function run(...command: string[]): string {
  return execFileSync(command[0]!, command.slice(1), { encoding: "utf8", stdio: "pipe" }).trim();
}
