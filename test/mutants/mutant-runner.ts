/**
 * Builds mutants by transpiling the sources into a temporary directory, without type checks, and applying each mutant's
 * patches. The production code needs no hooks for this.
 */
import { spawn } from "node:child_process";
import { linkSync, mkdirSync } from "node:fs";
import { cp, mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { transformSync } from "rolldown/utils";
import { HEAP_FLAGS } from "../simulator/seeds/heap-flags.js";
import type { SeedFailure, SeedOutcome } from "../simulator/seeds/seed-run.js";
import { patched, type Mutant, type Patch } from "./mutant.js";
import { firstFailedTest } from "./scripted-test.js";

/** The folders needed to run a simulated cluster. */
const FOLDERS = [
  "node",
  "gossip",
  "core",
  "ring",
  "storage",
  "replication",
  "cluster",
  "access",
  "database",
  "sinks",
  "test/checkers",
  "test/support",
  "test/simulator",
  "test/explorer",
];
/**
 * Timeout that stops a mutant that loops forever. It is long because a hard-to-catch mutant can take minutes on a busy
 * machine.
 */
const RUN_MS_MAX = 900_000;

/** File contents, keyed by repository path. */
type Sources = ReadonlyMap<string, string>;

interface SeedRange {
  readonly from: number;
  readonly seeds: number;
}

/**
 * `productFails` means that the unmodified code fails the seed too. In that case `failure` comes from the unmodified
 * code, and the result is inconclusive.
 */
type Verdict =
  | { readonly kind: "survived" }
  | { readonly kind: "caughtByTest"; readonly title: string }
  | { readonly kind: "caught" | "productFails"; readonly seed: number; readonly failure: SeedFailure };

export class MutantRunner {
  readonly #root: string;
  readonly #directory: string;
  /** Snapshot of the sources taken by `open`. All mutants are built from it. */
  readonly #sources: Sources;
  /** What the unmodified code does with a seed, or with a test file. Many mutants share these. */
  readonly #seedControls = new Map<string, Promise<SeedOutcome | undefined>>();
  readonly #testControls = new Map<string, Promise<string | undefined>>();

  private constructor(root: string, directory: string, sources: Sources) {
    this.#root = root;
    this.#sources = sources;
    this.#directory = directory;
  }

  /** Compiles the unmodified code once. `root` is the repository root. */
  static async open(root: string): Promise<MutantRunner> {
    const runner = new MutantRunner(
      root,
      await mkdtemp(join(tmpdir(), "covey-mutants-")),
      await readSources(root),
    );
    await symlink(join(root, "node_modules"), join(runner.#directory, "node_modules"));
    for (const [path, source] of runner.#sources) await compile(runner.original, path, source);
    // core/version.ts imports the manifest.
    await cp(join(root, "package.json"), join(runner.original, "package.json"));
    return runner;
  }

  /** Directory of the unmodified build. */
  get original(): string {
    return join(this.#directory, "original");
  }

  async close(): Promise<void> {
    await rm(this.#directory, { recursive: true, force: true });
  }

  /**
   * Runs seeds against a mutant until one fails. The mutant counts as caught only if the unmodified code passes that
   * same seed. Throws if a patch does not apply, or if the unmodified code fails the mutant's test.
   */
  async judge(mutant: Mutant, range: SeedRange): Promise<Verdict> {
    const directory = await this.#make(mutant);
    const tried = (seeds: SeedRange) => this.#firstFailure(directory, seeds, mutant.foundBy);
    let outcome = mutant.seed === undefined ? undefined : await tried({ from: mutant.seed, seeds: 1 });
    if (outcome === undefined && mutant.test !== undefined) {
      const title = await this.#testThatCatches(mutant.test, mutant.patches);
      if (title !== undefined) return { kind: "caughtByTest", title };
    }
    outcome ??= await tried(range);
    if (outcome?.failure === undefined) return { kind: "survived" };
    const { seed, failure } = outcome;
    const control = await once(this.#seedControls, `${mutant.foundBy} ${seed}`, () =>
      this.#firstFailure(this.original, { from: seed, seeds: 1 }, mutant.foundBy),
    );
    if (control?.failure === undefined) return { kind: "caught", seed, failure };
    return { kind: "productFails", seed, failure: control.failure };
  }

  /** Resolves to the title of a test in `file` that fails with the patches, if any. Rejects if one fails without them. */
  async #testThatCatches(file: string, patches: readonly Patch[]): Promise<string | undefined> {
    const caught = await firstFailedTest(this.#root, file, patches);
    if (caught === undefined) return undefined;
    const control = await once(this.#testControls, file, () => firstFailedTest(this.#root, file, []));
    if (control !== undefined) throw new Error(`the product itself fails "${control}" in ${file}`);
    return caught;
  }

  /** Builds the mutant and returns its directory. Throws if a patch does not apply. */
  async #make(mutant: Mutant): Promise<string> {
    const sources = patchedSources(this.#sources, mutant);
    const directory = await mkdtemp(join(this.#directory, `${mutant.name.replace(/\W+/g, "-")}-`));
    const kept = [...this.#sources.keys(), "package.json"].filter((path) => !sources.has(path));
    for (const folder of new Set(kept.map(dirname))) mkdirSync(join(directory, folder), { recursive: true });
    for (const built of kept.map((path) => path.replace(/\.ts$/, ".js")))
      linkSync(join(this.original, built), join(directory, built));
    for (const [file, source] of sources) await compile(directory, file, source);
    return directory;
  }

  /** Runs the seeds in a child process. Returns the first one that fails, or undefined if all pass. */
  async #firstFailure(
    directory: string,
    range: SeedRange,
    foundBy: Mutant["foundBy"],
  ): Promise<SeedOutcome | undefined> {
    const explores = foundBy === "explorer";
    const main = join(directory, `test/${explores ? "explorer" : "simulator"}/first-failure.js`);
    const args = ["--from", `${range.from}`, "--seeds", `${range.seeds}`];
    const output = await run(main, explores ? args : [...args, "--simulation", foundBy]);
    return (JSON.parse(output) as SeedOutcome | null) ?? undefined;
  }
}

/** Reads every source file that a mutant may patch. `root` is the repository root. */
export async function readSources(root: string): Promise<Sources> {
  const sources = new Map<string, string>();
  for (const folder of FOLDERS) {
    for (const name of await readdir(join(root, folder), { recursive: true })) {
      const isSource = name.endsWith(".ts") && !name.endsWith(".d.ts") && !name.endsWith(".test.ts");
      if (!isSource) continue;
      const path = join(folder, name);
      const source = await readFile(join(root, path), "utf8");
      sources.set(path, source);
    }
  }
  return sources;
}

/** Returns the patched files, keyed by path. Throws if a patch does not apply. */
export function patchedSources(original: Sources, { patches }: Mutant): Map<string, string> {
  const sources = new Map<string, string>();
  for (const patch of patches) {
    const { file } = patch;
    const source = sources.get(file) ?? original.get(file);
    if (source === undefined) throw new Error(`there is no ${file}`);
    sources.set(file, patched(source, patch));
  }
  return sources;
}

export function transpile(path: string, source: string): string {
  const { code, errors } = transformSync(path, source, {
    tsconfig: false,
    typescript: { onlyRemoveTypeImports: true },
  });
  if (errors.length > 0) throw new Error(`${path}: ${errors[0]!.message}`);
  return code;
}

/** Transpiles `source` into `directory`, keeping its repository path. */
export async function compile(directory: string, path: string, source: string): Promise<void> {
  const compiled = join(directory, path.replace(/\.ts$/, ".js"));
  await mkdir(dirname(compiled), { recursive: true });
  await writeFile(compiled, transpile(path, source));
}

function once<T>(results: Map<string, T>, key: string, compute: () => T): T {
  if (!results.has(key)) results.set(key, compute());
  return results.get(key)!;
}

/** Runs a script and returns its stdout. Rejects if the script fails or times out. */
function run(script: string, args: readonly string[]): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [...HEAP_FLAGS, script, ...args], {
      stdio: ["ignore", "pipe", "pipe"],
      timeout: RUN_MS_MAX,
    });
    let output = "";
    let errors = "";
    child.stdout.on("data", (chunk: Buffer) => (output += chunk.toString()));
    child.stderr.on("data", (chunk: Buffer) => (errors += chunk.toString()));
    child.on("error", reject);
    child.on("close", (code, signal) => {
      if (code === 0) resolve(output);
      else reject(new Error(`the mutant ended with ${signal ?? code}: ${errors}`));
    });
  });
}
