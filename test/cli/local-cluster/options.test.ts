import { CommanderError } from "commander";
import { describe, expect, it } from "vitest";
import { createLauncherProgram, type LocalClusterOptions } from "../../../cli/local-cluster/options.js";

/** Returns the parsed options, or the error output if the flags are invalid. */
async function parse(...flags: string[]): Promise<LocalClusterOptions | string> {
  let options: LocalClusterOptions | undefined;
  let printed = "";
  const program = createLauncherProgram((parsed) => {
    options = parsed;
    return Promise.resolve();
  });
  program.exitOverride();
  program.configureOutput({ writeErr: (text) => (printed += text) });
  try {
    await program.parseAsync(flags, { from: "user" });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    expect(error.exitCode).not.toBe(0);
  }
  return options ?? printed;
}

describe("the flags of the local cluster", () => {
  it("all have defaults", async () => {
    expect(await parse()).toEqual({
      nodes: undefined,
      data: ".covey",
      httpPort: 8000,
      grpcPort: 7000,
      adminPort: 8080,
      gossipPort: 7946,
      readyTimeoutMs: 120_000,
      verbose: false,
    });
  });

  it("are parsed into numbers if they take a numeric value", async () => {
    const flags = ["--nodes", "5", "--data", "d", "--http-port", "9000", "--grpc-port", "9100", "--verbose"];
    expect(await parse(...flags)).toMatchObject({
      nodes: 5,
      data: "d",
      httpPort: 9000,
      grpcPort: 9100,
      verbose: true,
    });
  });

  it.each([
    [
      ["--nodes", "0"],
      /'--nodes <number>' argument '0' is invalid\. It must be a whole number from 1 to 32\./,
    ],
    [["--nodes", "many"], /argument 'many' is invalid/],
    [["--http-port", "70000"], /a whole number from 1 to 65535/],
    [["--http-port", "0x10"], /argument '0x10' is invalid/],
    [["--htpp-port", "1"], /unknown option '--htpp-port' \(Did you mean --http-port\?\)/],
    [["--regions", "us,us"], /up to 5 different names/],
    [["--regions", "us,../eu"], /up to 5 different names/],
    [["extra"], /too many arguments/],
  ])(
    "are refused with a one-line error if they are unknown or have an invalid value: %j",
    async (flags, message) => {
      const printed = await parse(...flags);
      expect(printed).toMatch(message);
      expect(printed).toMatch(/^covey: [^\n]*\n$/);
    },
  );
});
