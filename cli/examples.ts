/** Returns the end of a command's help. test/cli/program.test.ts checks that a test runs every example. */
export function examplesText(examples: readonly string[]): string {
  return `\nExamples:\n${examples.map((example) => `  ${example}`).join("\n")}`;
}
