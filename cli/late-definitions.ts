/** Lets a command get its options after the program is created, so that other commands need not load them. */
import type { Command } from "commander";

const pending = new WeakMap<Command, (command: Command) => Promise<void>>();

export function defineLater(command: Command, define: (command: Command) => Promise<void>): void {
  pending.set(command, define);
}

/** Completes a command's definition. Call it before you read the options of a command that is not running. */
export async function defineNow(command: Command): Promise<void> {
  const define = pending.get(command);
  pending.delete(command);
  await define?.(command);
}
