/**
 * Code shared by `covey user` and `covey role`. The functions return the text to print, or reject with CommandError.
 */
import { readFile } from "node:fs/promises";
import { table } from "../format.js";
import { CommandError } from "../command-context.js";
import { textOf } from "../../client/dynamodb/iam.js";
import type { IamClient } from "./iam-client.js";

export type Kind = "User" | "Role";

export async function list(iam: IamClient, kind: Kind): Promise<string> {
  const members = await iam.list(`List${kind}s`);
  const rows = members.map((xml) => [`${kind}Name`, "Arn", "CreateDate"].map((name) => textOf(xml, name)));
  return table([["NAME", "ARN", "CREATED"], ...rows]);
}

export async function showPolicies(iam: IamClient, kind: Kind, name: string): Promise<string> {
  const holder = { [`${kind}Name`]: name };
  let text = "";
  for (const xml of await iam.list(`ListAttached${kind}Policies`, holder))
    text += `attached policy ${textOf(xml, "PolicyArn")}\n`;
  for (const PolicyName of await iam.list(`List${kind}Policies`, holder)) {
    const xml = await iam.call(`Get${kind}Policy`, { ...holder, PolicyName });
    text += `policy ${PolicyName}: ${documentOf(xml, "PolicyDocument")}\n`;
  }
  return text;
}

/** Deletes a user or role and its policies. The inline policy named `last` is deleted after the others. */
export async function deleteWithPolicies(
  iam: IamClient,
  kind: Kind,
  name: string,
  last?: string,
): Promise<string> {
  const holder = { [`${kind}Name`]: name };
  for (const xml of await iam.list(`ListAttached${kind}Policies`, holder))
    await iam.call(`Detach${kind}Policy`, { ...holder, PolicyArn: textOf(xml, "PolicyArn") });
  const names = await iam.list(`List${kind}Policies`, holder);
  names.sort((a, b) => Number(a === last) - Number(b === last));
  for (const PolicyName of names) await iam.call(`Delete${kind}Policy`, { ...holder, PolicyName });
  await iam.call(`Delete${kind}`, holder);
  return `deleted ${name}\n`;
}

export function documentOf(xml: string, element: string): string {
  return decodeURIComponent(textOf(xml, element)).trim();
}

export async function readDocument(file: string): Promise<string> {
  return await readFile(file, "utf8").catch((error: Error) => {
    throw new CommandError(error.message);
  });
}

/** Formats the credentials in a response as shell `export` lines. */
export function credentialLines(xml: string): string {
  const token = textOf(xml, "SessionToken");
  return (
    `export AWS_ACCESS_KEY_ID=${textOf(xml, "AccessKeyId")}\n` +
    `export AWS_SECRET_ACCESS_KEY=${textOf(xml, "SecretAccessKey")}\n` +
    (token === "" ? "unset AWS_SESSION_TOKEN\n" : `export AWS_SESSION_TOKEN=${token}\n`)
  );
}
