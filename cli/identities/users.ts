/** The `covey user` subcommands that make several calls. They return the text to print, or reject with CommandError. */
import { deleteWithPolicies, showPolicies } from "./holders.js";
import { textOf } from "../../client/dynamodb/iam.js";
import type { IamClient } from "./iam-client.js";

export async function showUser(iam: IamClient, UserName: string): Promise<string> {
  let text = `${textOf(await iam.call("GetUser", { UserName }), "Arn")}\n`;
  for (const xml of await iam.list("ListAccessKeys", { UserName }))
    text += `access key ${textOf(xml, "AccessKeyId")}: ${textOf(xml, "Status").toLowerCase()}, created ${textOf(xml, "CreateDate")}\n`;
  for (const xml of await iam.list("ListGroupsForUser", { UserName }))
    text += `group ${textOf(xml, "GroupName")}\n`;
  return text + (await showPolicies(iam, "User", UserName));
}

/**
 * Deletes a user. The access keys are deleted first, because they would otherwise gain access as Deny policies are
 * removed.
 */
export async function deleteUser(iam: IamClient, UserName: string): Promise<string> {
  for (const xml of await iam.list("ListAccessKeys", { UserName }))
    await iam.call("DeleteAccessKey", { UserName, AccessKeyId: textOf(xml, "AccessKeyId") });
  for (const xml of await iam.list("ListGroupsForUser", { UserName }))
    await iam.call("RemoveUserFromGroup", { UserName, GroupName: textOf(xml, "GroupName") });
  return await deleteWithPolicies(iam, "User", UserName);
}
