/**
 * Delays or fails a running process's fsync, fdatasync and O_DSYNC writes, using a small C library that is compiled on
 * demand and preloaded. Before each sync, the library reads a control file with a delay in milliseconds and a failure
 * flag, such as "120 0" or "0 1". It appends a byte to a second file for each sync that it delays or fails.
 */
import { execFileSync } from "node:child_process";
import { statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { TemporaryDirectory } from "./guard.js";

const SOURCE = `
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static int fault(void) {
  int milliseconds = 0, failing = 0;
  const char *path = getenv("SYNC_CONTROL");
  FILE *file = path ? fopen(path, "r") : NULL;
  if (file) {
    if (fscanf(file, "%d %d", &milliseconds, &failing) != 2) failing = 0;
    fclose(file);
  }
  if (milliseconds > 0 || failing) {
    char hits[4096];
    snprintf(hits, sizeof hits, "%s.hits", path);
    if ((file = fopen(hits, "a"))) {
      fputc('.', file);
      fclose(file);
    }
  }
  if (milliseconds > 0) usleep(milliseconds * 1000);
  return failing;
}

#define WRAP(name)                                                  \\
  int name(int descriptor) {                                        \\
    static int (*real)(int);                                        \\
    if (!real) real = (int (*)(int))dlsym(RTLD_NEXT, #name);        \\
    if (fault()) { errno = EIO; return -1; }                        \\
    return real(descriptor);                                        \\
  }
WRAP(fsync)
WRAP(fdatasync)

#define WRAP_WRITE(name)                                                                \\
  ssize_t name(int descriptor, const void *bytes, size_t length, off64_t position) {    \\
    static ssize_t (*real)(int, const void *, size_t, off64_t);                         \\
    if (!real) real = dlsym(RTLD_NEXT, #name);                                          \\
    if ((fcntl(descriptor, F_GETFL) & O_DSYNC) && fault()) { errno = EIO; return -1; }  \\
    return real(descriptor, bytes, length, position);                                   \\
  }
// Which one is called depends on how Node.js was built.
WRAP_WRITE(pwrite)
WRAP_WRITE(pwrite64)
`;

export class SyncShim {
  readonly #directory = new TemporaryDirectory("covey-shim-");

  /** Throws if gcc is missing. */
  constructor() {
    const source = join(this.#directory.path, "shim.c");
    writeFileSync(source, SOURCE);
    execFileSync("gcc", ["-O2", "-shared", "-fPIC", source, "-o", this.#library, "-ldl"], {
      stdio: ["ignore", "ignore", "inherit"],
    });
  }

  /** Returns a command prefix that runs process `i` with the shim. */
  wrapper(i: number): string[] {
    return ["env", ...Object.entries(this.environment(i)).map(([name, value]) => `${name}=${value}`)];
  }

  /** Returns the environment variables that load the shim into process `i`. */
  environment(i: number): { readonly LD_PRELOAD: string; readonly SYNC_CONTROL: string } {
    return { LD_PRELOAD: this.#library, SYNC_CONTROL: this.#control(i) };
  }

  /** Sets the fault for process `i`'s subsequent syncs. */
  control(i: number, fault: { readonly delayMs?: number; readonly failing?: boolean }): void {
    const { delayMs = 0, failing = false } = fault;
    writeFileSync(this.#control(i), `${delayMs} ${failing ? 1 : 0}\n`);
  }

  /** Returns how many of process `i`'s syncs were delayed or failed. */
  hits(i: number): number {
    return statSync(`${this.#control(i)}.hits`, { throwIfNoEntry: false })?.size ?? 0;
  }

  remove(): Promise<void> {
    return this.#directory.remove();
  }

  get #library(): string {
    return join(this.#directory.path, "shim.so");
  }

  #control(i: number): string {
    return join(this.#directory.path, `control-${i}`);
  }
}
