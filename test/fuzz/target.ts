/** What a target of the fuzzer is, and what counts as a finding. */
import { CoveyError } from "../../core/errors.js";

export type Seed = string | Uint8Array;

export interface Target {
  /** Path prefixes of the code to instrument for coverage, in the repository or under `node_modules`. */
  readonly covers: readonly string[];
  /** Inputs to start from. The parser must accept at least one. */
  readonly seeds: () => readonly Seed[] | Promise<readonly Seed[]>;
  /** Parses the input, and asserts what must hold for the result. Returns false if the parser rejects it without throwing. */
  readonly run: (bytes: Buffer) => unknown;
  /** The errors with which the parser may refuse. A CoveyError must also blame the client. */
  readonly refusals: readonly (abstract new (...args: never[]) => Error)[];
}

/** Returns whether the parser accepts the input. Any error that this throws is a finding. */
export async function accepts({ run, refusals }: Target, input: Seed): Promise<boolean> {
  try {
    return (await run(Buffer.from(input))) !== false;
  } catch (error) {
    const isBug = error instanceof CoveyError && error.code === "InternalServerError";
    if (isBug || !refusals.some((type) => error instanceof type)) throw error;
    return false;
  }
}

/** Runs a step after the parser has accepted, so that a refusal is a finding too. */
export function mustAccept<T>(step: () => T): T {
  try {
    return step();
  } catch (cause) {
    throw new Error(`an accepted input was refused later: ${String(cause)}`, { cause });
  }
}

/** Splits an input into its first line, which selects an operation or a parser, and the rest. */
export function named(bytes: Buffer): [name: string, rest: Buffer] {
  const end = bytes.indexOf("\n");
  return [bytes.toString("latin1", 0, end), bytes.subarray(end + 1)];
}

export function withName(name: string, rest: Seed): Buffer {
  return Buffer.concat([Buffer.from(`${name}\n`), Buffer.from(rest)]);
}

/** Cuts an input into the chunks in which it might arrive. Its last byte decides their size. */
export function chunksOf(bytes: Buffer): Buffer[] {
  const size = 1 + ((bytes.at(-1) ?? 0) % 16);
  const count = Math.ceil(bytes.length / size);
  return Array.from({ length: count }, (_, i) => bytes.subarray(i * size, (i + 1) * size));
}
