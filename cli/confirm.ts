import { createInterface } from "node:readline/promises";
import { CommandError } from "./command-context.js";

/** Asks a yes/no question on the terminal. Throws CommandError if stdin is not a terminal. */
export async function confirm(question: string): Promise<boolean> {
  if (!process.stdin.isTTY)
    throw new CommandError(`${question} There is no terminal to answer on: use --yes`);
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  try {
    return /^y(es)?$/i.test((await terminal.question(`${question} [y/N] `)).trim());
  } finally {
    terminal.close();
  }
}
