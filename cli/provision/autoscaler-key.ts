/** `covey provision autoscaler-key` gives the autoscaler its own access key, so it never needs the cluster secret. */
import type { AdminClient } from "../admin/admin-client.js";
import type { StatefulSet } from "../autoscale/kubernetes/stateful-set.js";
import { decideWithoutCluster } from "../autoscale/rules/decision.js";
import { textOf } from "../../client/dynamodb/iam.js";
import type { IamClient } from "../identities/iam-client.js";
import { CommandError } from "../command-context.js";
import type { KubernetesObjects } from "./objects.js";

const SECRET = "covey-autoscaler-key";
const USER = { UserName: "covey-autoscaler" };
const POLICY = {
  Version: "2012-10-17",
  Statement: [{ Effect: "Allow", Action: ["covey:Read", "covey:ChangeTopology"], Resource: "*" }],
};

export interface ProvisionedCluster {
  readonly admin: AdminClient;
  readonly iam: IamClient;
  readonly statefulSet: StatefulSet;
}

/**
 * Creates the autoscaler's user and access key and stores the key in a Secret, unless the Secret exists. Resolves to
 * the line to print. Rejects with CommandError, ApiError or AdminError, and is safe to retry.
 */
export async function provisionAutoscalerKey(
  objects: KubernetesObjects,
  cluster: ProvisionedCluster,
): Promise<string> {
  if (await objects.has("Secret", SECRET)) return `kept the Secret ${SECRET}`;
  await requireBootstrapped(cluster);
  const { iam } = cluster;
  const users = await iam.list("ListUsers");
  if (!users.some((xml) => textOf(xml, "UserName") === USER.UserName)) await iam.call("CreateUser", USER);
  // Delete any existing keys. They are left over from a deleted Secret or a failed attempt.
  for (const xml of await iam.list("ListAccessKeys", USER))
    await iam.call("DeleteAccessKey", { ...USER, AccessKeyId: textOf(xml, "AccessKeyId") });
  await iam.call("PutUserPolicy", {
    ...USER,
    PolicyName: "autoscale",
    PolicyDocument: JSON.stringify(POLICY),
  });
  const key = await iam.call("CreateAccessKey", USER);
  await objects.createSecret(SECRET, {
    COVEY_ACCESS_KEY_ID: textOf(key, "AccessKeyId"),
    COVEY_SECRET_ACCESS_KEY: textOf(key, "SecretAccessKey"),
  });
  return `created the Secret ${SECRET}`;
}

/**
 * Throws CommandError if there is no cluster yet, after scaling the StatefulSet up to the number of bootstrap nodes. An
 * autoscaled StatefulSet starts with one pod, and the autoscaler cannot add the rest because its key cannot be created
 * until the cluster exists.
 */
async function requireBootstrapped({ admin, statefulSet }: ProvisionedCluster): Promise<void> {
  const set = await statefulSet.read();
  if ((await admin.call("load")).epoch > 0) return;
  const { members } = await admin.call("status");
  const decision = decideWithoutCluster(set, Math.max(...members.map(({ expect }) => expect)));
  if (decision.kind === "setReplicas") await statefulSet.setReplicas(decision.replicas, set);
  throw new CommandError("there is no cluster yet");
}
