/** Creates IAM users for benchmarks of secured clusters. */
import type { Credentials } from "../../core/signature.js";
import type { BenchCluster } from "./bench-cluster.js";

/** Creates a user with one inline policy, and returns its access key. Rejects if a call fails. */
export async function createUser(
  { connection, httpAddresses }: Pick<BenchCluster, "connection" | "httpAddresses">,
  UserName: string,
  policy: object,
): Promise<Credentials> {
  const call = async (Action: string, more: Record<string, string> = {}): Promise<string> => {
    const { status, text } = await connection.send({
      address: httpAddresses[0]!,
      path: "/",
      service: "iam",
      headers: { "content-type": "application/x-www-form-urlencoded" },
      body: new URLSearchParams({ Action, Version: "2010-05-08", UserName, ...more }).toString(),
    });
    if (status !== 200) throw new Error(`${Action} failed: ${text}`);
    return text;
  };
  await call("CreateUser");
  await call("PutUserPolicy", { PolicyName: "items", PolicyDocument: JSON.stringify(policy) });
  const xml = await call("CreateAccessKey");
  return {
    accessKeyId: /<AccessKeyId>([^<]+)/.exec(xml)![1]!,
    secretAccessKey: /<SecretAccessKey>([^<]+)/.exec(xml)![1]!,
  };
}
