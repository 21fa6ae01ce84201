/** Returns the result of `parse`. If it throws, or the only argument is `--help`, prints the usage and exits. */
export function orUsage<T>(usage: string, parse: () => T): T {
  if (process.argv.slice(2).join() === "--help") {
    console.log(`usage: ${usage}`);
    process.exit(0);
  }
  try {
    return parse();
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\nusage: ${usage}`);
    process.exit(2);
  }
}
