import { expect, it } from "vitest";
import { SingleNode } from "../../../support/single-node.js";
import { createTable, tableRequest } from "../../../support/tables.js";

const TableName = "Things";
const FOREIGN_ARN = "arn:aws:kms:eu-west-1:111122223333:key/1234";
const MANAGED = {
  Status: "ENABLED",
  SSEType: "KMS",
  KMSMasterKeyArn: "arn:aws:kms:us-east-1:000000000000:key/00000000-0000-0000-0000-000000000000",
};
const ACCEPTING = { config: { acceptKmsKeys: true } };

const withKey = (KMSMasterKeyId: string, more: object = {}) => ({
  SSESpecification: { Enabled: true, SSEType: "KMS", KMSMasterKeyId, ...more },
});

async function described(node: SingleNode): Promise<unknown> {
  return (await node.run("DescribeTable", { TableName })).Table.SSEDescription;
}

it("a customer's KMS key is refused by default, with an error that names the setting acceptKmsKeys", async () => {
  const node = new SingleNode();
  const request = withKey(FOREIGN_ARN);
  const refusal = { code: "ValidationException", message: expect.stringContaining("acceptKmsKeys") };
  expect(await node.error("CreateTable", tableRequest(TableName, "p:S", { request }))).toMatchObject(refusal);
  await createTable(node, TableName, "p:S", { request: withKey("alias/aws/dynamodb") });
  expect(await node.error("UpdateTable", { TableName, ...request })).toMatchObject(refusal);
  expect(await described(node)).toEqual(MANAGED);
});

it("the managed key is described as a KMS key, and a request may name it by that ARN", async () => {
  const node = new SingleNode();
  await createTable(node, TableName, "p:S", { request: { SSESpecification: { Enabled: true } } });
  expect(await described(node)).toEqual(MANAGED);
  await createTable(node, "Copy", "p:S", { request: withKey(MANAGED.KMSMasterKeyArn) });
});

it("KMS's DescribeKey knows only the managed key, in the region that a request is signed for", async () => {
  const node = new SingleNode();
  const arnOf = async (KeyId: string, signedRegion?: string) =>
    (await node.run("DescribeKey", { KeyId }, { signedRegion })).KeyMetadata.Arn;
  expect(await arnOf("alias/aws/dynamodb")).toBe(MANAGED.KMSMasterKeyArn);
  expect(await arnOf(MANAGED.KMSMasterKeyArn)).toBe(MANAGED.KMSMasterKeyArn);
  expect(await arnOf("alias/aws/dynamodb", "eu-west-1")).toBe(
    MANAGED.KMSMasterKeyArn.replace("us-east-1", "eu-west-1"),
  );
  await expect(arnOf(FOREIGN_ARN)).rejects.toThrow("Covey is not a KMS");
});

it.each([
  [FOREIGN_ARN, FOREIGN_ARN],
  ["1234", "arn:aws:kms:us-east-1:000000000000:key/1234"],
  ["alias/mine", "arn:aws:kms:us-east-1:000000000000:alias/mine"],
])("DescribeTable returns the full ARN of a KMS key that was given as %s", async (key, KMSMasterKeyArn) => {
  const node = new SingleNode(ACCEPTING);
  await createTable(node, TableName, "p:S", { request: withKey(key) });
  expect(await described(node)).toEqual({ Status: "ENABLED", SSEType: "KMS", KMSMasterKeyArn });
});

it("a table keeps its KMS key until an UpdateTable replaces or removes it", async () => {
  const node = new SingleNode(ACCEPTING);
  await createTable(node, TableName, "p:S", { request: withKey("1234") });
  const after = async (change: object) => {
    await node.run("UpdateTable", { TableName, ...change });
    return await described(node);
  };
  expect(await after(withKey(FOREIGN_ARN))).toMatchObject({ KMSMasterKeyArn: FOREIGN_ARN });
  expect(await after({ DeletionProtectionEnabled: true })).toMatchObject({ KMSMasterKeyArn: FOREIGN_ARN });
  expect(await after({ SSESpecification: { Enabled: true } })).toEqual(MANAGED);
  expect(await after({ SSESpecification: { Enabled: false } })).toBeUndefined();
});

it.each([
  [withKey("1234", { SSEType: undefined }), true, "SSEType KMS is required"],
  [withKey("1234", { Enabled: false }), true, "if Enabled is false"],
  [withKey("alias/aws/dynamodb", { SSEType: undefined }), true, "SSEType KMS is required"],
  [withKey("1234", { Enabled: false, SSEType: undefined }), true, "KMSMasterKeyId can not be specified"],
  [{ SSESpecification: { Enabled: false, SSEType: "KMS" } }, true, "SSEType can not be specified"],
  [{ SSESpecification: { Enabled: true, SSEType: "AES256" } }, true, "SSEType AES256 is not supported"],
  [withKey("k".repeat(2_049)), true, "length less than or equal to 2048"],
  [withKey("1234"), false, "cannot be encrypted"],
])("CreateTable refuses an invalid SSESpecification (case %#)", async (request, encryptAtRest, message) => {
  const node = new SingleNode({ ...ACCEPTING, encryptAtRest });
  const error = await node.error("CreateTable", tableRequest(TableName, "p:S", { request }));
  expect(error.message).toContain(message);
});
