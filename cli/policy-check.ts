/** `covey policy check` validates a policy document offline. */
import { readFile } from "node:fs/promises";
import { Option, type Command } from "commander";
import { DEFAULT_ARN_SCOPE, type ArnScope } from "../core/ids.js";
import { unmatchableArnProblem } from "../access/policies/unmatchable-arns.js";
import { compilePolicy, type PolicyKind } from "../access/policies/policy.js";
import { policyWarnings } from "../access/policies/warnings.js";
import { CommandError, type CommandContext } from "./command-context.js";

interface CheckOptions extends ArnScope {
  readonly kind: PolicyKind;
  readonly strict?: true;
}

export function addPolicyCommand(
  program: Command,
  { print }: Pick<CommandContext, "print">,
  report: (done: Promise<void>) => Promise<void>,
): void {
  program
    .command("policy")
    .description("work with policy documents")
    .command("check <file>")
    .description("validate a policy, and warn of conditions that restrict less than they seem to")
    .addOption(
      new Option("--kind <kind>", "where the policy is attached")
        .choices(["identity", "resource", "trust"])
        .default("identity"),
    )
    .addOption(
      new Option("--region <name>", "the cluster's region")
        .env("COVEY_REGION")
        .default(DEFAULT_ARN_SCOPE.region),
    )
    .addOption(
      new Option("--account-id <digits>", "the cluster's account id")
        .env("COVEY_ACCOUNT_ID")
        .default(DEFAULT_ARN_SCOPE.accountId),
    )
    .option("--strict", "fail on warnings, too")
    .action((file: string, options: CheckOptions) => report(check(file, options, print)));
}

async function check(
  file: string,
  { kind, strict, region, accountId }: CheckOptions,
  print: CommandContext["print"],
): Promise<void> {
  const json = await readFile(file, "utf8").catch((error: Error) => {
    throw new CommandError(`cannot read ${file}: ${error.message}`);
  });
  const policy = compilePolicy(json, kind);
  if (typeof policy === "string") throw new CommandError(`${file} is not a valid ${kind} policy: ${policy}`);
  const problem = unmatchableArnProblem(policy, { region, accountId }, undefined);
  if (problem !== undefined)
    throw new CommandError(
      `${file} does not fit a cluster with --region ${region} and --account-id ${accountId}: ${problem}`,
    );
  const warnings = policyWarnings(json, policy);
  for (const warning of warnings) print(`warning: ${warning}\n`);
  if (strict && warnings.length > 0) throw new CommandError(`${file} has warnings`);
  print(`${file} is a valid ${kind} policy\n`);
}
