/** The options that the commands on the DynamoDB API share. */
import { InvalidArgumentError, Option, type Command } from "commander";
import { withConnectionOptions } from "../connection-flags.js";
import { examplesText } from "../examples.js";
import { FORMATS } from "./context.js";

/** Adds a command with the flags that `withSession` reads. */
export function add(
  parent: Command,
  usage: string,
  description: string,
  examples: readonly string[],
): Command {
  const command = parent.command(usage).description(description).optionsGroup("Connection:");
  command
    .addOption(endpointOption())
    .option("--profile <name>", "AWS profile with the endpoint, region and credentials (AWS_PROFILE)")
    .option("--region <name>", "region to sign for (AWS_REGION, or the profile's); default: us-east-1");
  return withConnectionOptions(command).optionsGroup("Options:").addHelpText("after", examplesText(examples));
}

/** It has no default value, because `endpointOf` must see whether it was given. */
export function endpointOption(): Option {
  return new Option(
    "--endpoint <url>",
    "DynamoDB endpoint (AWS_ENDPOINT_URL, or the profile's endpoint_url); default: the node on this machine",
  );
}

export function outputOption(): Option {
  return new Option("--output <format>", "default: readable on a terminal, otherwise jsonl").choices(FORMATS);
}

export function yesOption(): Option {
  return new Option("--yes", "do not ask for confirmation");
}

export function collect(value: string, earlier: readonly string[] = []): string[] {
  return [...earlier, value];
}

export function wholeNumber(max: number): (text: string) => number {
  return (text) => {
    if (/^[1-9]\d*$/.test(text) && Number(text) <= max) return Number(text);
    throw new InvalidArgumentError(`It must be a whole number from 1 to ${max}.`);
  };
}

export function typedOption(): Option {
  return new Option("--dynamodb-json", 'use the typed form, such as {"N": "7"}, which keeps sets and binary');
}
