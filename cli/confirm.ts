/** A question to the person at the terminal. */
import { createInterface } from "node:readline/promises";
import { CommandError } from "./surroundings.js";

/** Throws CommandError when nobody is there to answer. */
export async function confirm(question: string): Promise<boolean> {
  if (!process.stdin.isTTY)
    throw new CommandError("cannot ask for confirmation without a terminal: use --yes");
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  try {
    return /^y(es)?$/i.test((await terminal.question(`${question} [y/N] `)).trim());
  } finally {
    terminal.close();
  }
}
