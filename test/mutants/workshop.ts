/**
 * Makes broken variants of the product: its sources are compiled into a directory of their own, without type checks, and
 * the patches of a mutant are applied on the way. The product itself knows nothing of this.
 */
import { spawn } from "node:child_process";
import { cp, mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import ts from "typescript";
import { HEAP_FLAGS } from "../simulator/seeds/heap-flags.js";
import type { SeedFailure, SeedOutcome } from "../simulator/seeds/seed-run.js";
import { patched, type Mutant } from "./mutant.js";

/** What a simulated cluster is made of. */
const FOLDERS = [
  "core",
  "ring",
  "storage",
  "replication",
  "cluster",
  "access",
  "database",
  "test/checkers",
  "test/support",
  "test/simulator",
  "test/explorer",
];
/** A mutant that goes round in circles is ended after so long; the rare ones need minutes on a busy machine. */
const RUN_MS_MAX = 900_000;

/** Texts by their path in the repository. */
type Sources = ReadonlyMap<string, string>;

interface SeedRange {
  readonly from: number;
  readonly seeds: number;
}

/** `productFails`: the seed fails without the mutation too. `failure` is then the product's, and the mutant is unjudged. */
type Verdict =
  | { readonly kind: "survived" }
  | { readonly kind: "caught" | "productFails"; readonly seed: number; readonly failure: SeedFailure };

export class Workshop {
  readonly #directory: string;
  /** By path: every mutant is made of what there was when the workshop was opened. */
  readonly #sources: Sources;

  private constructor(directory: string, sources: Sources) {
    this.#sources = sources;
    this.#directory = directory;
  }

  /** Compiles the product once. `root` is the repository. */
  static async open(root: string): Promise<Workshop> {
    const workshop = new Workshop(await mkdtemp(join(tmpdir(), "covey-mutants-")), await readSources(root));
    await writeFile(join(workshop.#directory, "package.json"), '{"type":"module"}');
    await symlink(join(root, "node_modules"), join(workshop.#directory, "node_modules"));
    for (const [path, source] of workshop.#sources) await compile(workshop.original, path, source);
    return workshop;
  }

  /** The directory of the product as it is. */
  get original(): string {
    return join(this.#directory, "original");
  }

  async close(): Promise<void> {
    await rm(this.#directory, { recursive: true, force: true });
  }

  /** A mutant is caught only if the first seed that it fails passes on the product. Throws when a patch does not fit. */
  async judge(mutant: Mutant, range: SeedRange): Promise<Verdict> {
    const outcome = await this.firstFailure(await this.#make(mutant), range, mutant.foundBy);
    if (outcome?.failure === undefined) return { kind: "survived" };
    const { seed, failure } = outcome;
    const control = await this.firstFailure(this.original, { from: seed, seeds: 1 }, mutant.foundBy);
    if (control?.failure === undefined) return { kind: "caught", seed, failure };
    return { kind: "productFails", seed, failure: control.failure };
  }

  /** Makes the mutant; throws when a patch does not fit. Returns its directory. */
  async #make(mutant: Mutant): Promise<string> {
    const sources = patchedSources(this.#sources, mutant);
    const directory = await mkdtemp(join(this.#directory, `${mutant.name.replace(/\W+/g, "-")}-`));
    await cp(this.original, directory, { recursive: true });
    for (const [file, source] of sources) await compile(directory, file, source);
    return directory;
  }

  /** The first seed that fails in a process of its own; undefined when none of them does. */
  async firstFailure(
    directory: string,
    range: SeedRange,
    foundBy: Mutant["foundBy"] = "log",
  ): Promise<SeedOutcome | undefined> {
    const explores = foundBy === "explorer";
    const main = join(directory, `test/${explores ? "explorer" : "simulator"}/first-failure.js`);
    const args = ["--from", `${range.from}`, "--seeds", `${range.seeds}`];
    const output = await run(main, explores ? args : [...args, "--simulation", foundBy]);
    return (JSON.parse(output) as SeedOutcome | null) ?? undefined;
  }
}

/** All that a mutant may change. `root` is the repository. */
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

/** By path: what the mutant changes. Throws when a patch does not fit. */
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

/** Into `directory`, under the same path as in the repository. */
export async function compile(directory: string, path: string, source: string): Promise<void> {
  const { outputText } = ts.transpileModule(source, {
    compilerOptions: {
      module: ts.ModuleKind.ESNext,
      target: ts.ScriptTarget.ES2023,
      verbatimModuleSyntax: true,
    },
  });
  const compiled = join(directory, path.replace(/\.ts$/, ".js"));
  await mkdir(dirname(compiled), { recursive: true });
  await writeFile(compiled, outputText);
}

/** What a script prints. Rejects when it fails or takes too long. */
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
