/**
 * A Linux machine on a test network, with its own systemd. Tests that use one declare `needs("systemd machines")`.
 *
 * Its root is a copy-on-write overlay of this machine's, kept in memory, so commands may add users, install packages and
 * enable units without changing anything here. It starts none of this machine's services.
 */
import { spawn, type ChildProcess } from "node:child_process";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { Guard, TemporaryDirectory } from "../guard.js";
import type { Network } from "./network.js";

const PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/** Takes a cgroup, then the command to run in it. The machine's systemd sees only that cgroup. */
const IN_CGROUP = 'echo $$ > "$0/cgroup.procs" && exec "$@"';
const UNSHARE = ["unshare", "--mount", "--ipc", "--cgroup", "--pid", "--fork", "--kill-child"];

/** Takes an empty directory, then pairs of a path here and the path at which the machine sees it. */
const BOOT = `
mount -t tmpfs -o mode=755 tmpfs "$0"
cd "$0"
mkdir upper work root
mount -t overlay -o lowerdir=/,upperdir=upper,workdir=work overlay root
mount -t proc proc root/proc
mount --bind -o ro root/proc/sys root/proc/sys
mount -t sysfs -o ro sysfs root/sys
mount -t cgroup2 cgroup2 root/sys/fs/cgroup
for empty in dev run tmp root etc/systemd; do mount -t tmpfs -o mode=755 tmpfs root/$empty; done
chmod 1777 root/tmp
for device in null zero full random urandom tty; do cp -a /dev/$device root/dev; done
mkdir root/dev/pts root/dev/shm
mount -t devpts -o newinstance,ptmxmode=666 devpts root/dev/pts
ln -s pts/ptmx root/dev/ptmx
cp --remove-destination /etc/hosts root/etc/hosts
while [ $# -gt 0 ]; do
  if [ -d "$1" ]; then mkdir -p "root$2"; else rm -f "root$2"; touch "root$2"; fi
  mount --bind -o ro "$1" "root$2"
  shift 2
done
cd root
pivot_root . mnt
cd /
umount --lazy /mnt

rm -rf /lib/systemd/system/*.wants /lib/systemd/system-generators /usr/local/lib/systemd /etc/machine-id
systemd-machine-id-setup
hostname > /etc/hostname
mkdir /etc/systemd/system
# The Node.js of conda-forge reads OpenSSL's settings from the tests' cache, and fails if a unit may not look into homes.
printf '[Manager]\\nDefaultEnvironment=OPENSSL_CONF=/dev/null\\n' > /etc/systemd/system.conf
printf '[Unit]\\nWants=systemd-journald.service systemd-journald-dev-log.socket\\n' > /etc/systemd/system/empty.target
exec setpriv --bounding-set -sys_time,-sys_module,-sys_rawio,-audit_control,-audit_read \\
  env -i container=test /lib/systemd/systemd --unit=empty.target
`;

const REMOVE_CGROUP = `
for try in $(seq 100); do
  kill -KILL $(find "$1" -name cgroup.procs -exec cat {} +) 2> /dev/null
  find "$1" -depth -type d -delete 2> /dev/null && exit
  sleep 0.1
done
echo "$1 is left" >&2
`;

/** Returns the directory of this process's cgroup (version 2), or undefined if that hierarchy is not writable. */
export function ownCgroup(): string | undefined {
  const mount = /^\S+ (\S+) cgroup2 rw/m.exec(readFileSync("/proc/self/mounts", "utf8"))?.[1];
  const path = /^0::(.*)$/m.exec(readFileSync("/proc/self/cgroup", "utf8"))?.[1];
  return mount === undefined || path === undefined ? undefined : join(mount, path);
}

export class Machine {
  readonly #directory = new TemporaryDirectory("covey-machine-");
  readonly #guard: Guard;
  readonly #process: ChildProcess;
  #bootLog = "";
  #isBooted = false;

  /** Starts to boot. `shared` maps absolute paths on the machine to files or folders here, which it can only read. */
  constructor(network: Network, host: string, shared: Readonly<Record<string, string>>) {
    const cgroup = join(ownCgroup()!, basename(this.#directory.path));
    mkdirSync(cgroup);
    this.#guard = new Guard(REMOVE_CGROUP, cgroup);
    const mounts = Object.entries(shared).flatMap(([there, here]) => [here, there]);
    const boot = [...UNSHARE, "sh", "-ec", BOOT, this.#directory.path, ...mounts];
    const args = ["-c", IN_CGROUP, cgroup, ...network.command(host), ...boot];
    this.#process = spawn("sh", args, { env: { PATH }, stdio: ["ignore", "ignore", "pipe"] });
    this.#process.stderr!.on("data", (chunk: Buffer) => (this.#bootLog += chunk.toString()));
  }

  /** Resolves when systemd takes commands. Rejects if the machine cannot boot. */
  async booted(): Promise<void> {
    // Until the machine has its own root, /proc shows this machine's files there, so look for its own unit too.
    const root = `/proc/${this.#process.pid!}/root`;
    const signs = ["etc/systemd/system/empty.target", "run/systemd/journal/dev-log"];
    while (!signs.every((path) => existsSync(join(root, path)))) {
      if (this.#process.exitCode !== null || this.#process.signalCode !== null)
        throw new Error(`the machine did not boot: ${this.#bootLog}`);
      await delay(20);
    }
    this.#isBooted = true;
  }

  /** A command prefix that runs a program on the machine, as root in /root. Throws before `booted` has resolved. */
  get command(): string[] {
    if (!this.#isBooted) throw new Error("the machine has not booted, so the command would run on this one");
    const namespaces = `/proc/${this.#process.pid!}/ns`;
    const enter = ["mount=mnt", "net=net", "uts=uts", "ipc=ipc", "pid=pid_for_children"].map(
      (pair) => `--${pair.replace("=", `=${namespaces}/`)}`,
    );
    return ["nsenter", ...enter, "env", "-i", "--chdir=/root", "HOME=/root", `PATH=${PATH}`];
  }

  /** Kills all of the machine's processes, and discards its files. */
  async remove(): Promise<void> {
    this.#isBooted = false;
    await this.#guard.run();
    await this.#directory.remove();
  }
}
