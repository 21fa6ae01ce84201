/**
 * The AWS managed policies for DynamoDB. They are part of the program and are never stored.
 *
 * Each has only the DynamoDB actions of its original. The originals also allow other services, including reading IAM
 * roles, for the sake of the AWS console.
 */
import type { ManagedPolicy } from "./entity.js";

/** Takes the place of the account id in their ARNs. */
export const AWS_ACCOUNT = "aws";
const CREATED_AT_MS = Date.UTC(2015, 1, 6);

const READ_TABLES = [
  "BatchGetItem",
  "Describe*",
  "GetItem",
  "GetResourcePolicy",
  "List*",
  "PartiQLSelect",
  "Query",
  "Scan",
  "SearchVectors",
];
const READ_STREAMS = ["DescribeStream", "GetRecords", "GetShardIterator", "ListStreams"];

/** Users, groups, roles and session tokens refer to these ids, so never change or remove one. */
export const AWS_MANAGED_POLICIES: readonly ManagedPolicy[] = [
  policy(1, "/", "AmazonDynamoDBFullAccess", ["*"]),
  policy(2, "/", "AmazonDynamoDBFullAccess_v2", ["*"]),
  policy(3, "/", "AmazonDynamoDBFullAccesswithDataPipeline", ["*"]),
  policy(4, "/", "AmazonDynamoDBReadOnlyAccess", READ_TABLES),
  policy(5, "/service-role/", "AWSLambdaDynamoDBExecutionRole", READ_STREAMS),
  policy(6, "/", "AWSLambdaInvocation-DynamoDB", READ_STREAMS),
];

export const AWS_MANAGED_POLICIES_BY_ARN: ReadonlyMap<string, ManagedPolicy> = new Map(
  AWS_MANAGED_POLICIES.map((one) => [`arn:aws:iam::${AWS_ACCOUNT}:policy${one.path}${one.name}`, one]),
);

function policy(number: number, path: string, name: string, actions: readonly string[]): ManagedPolicy {
  const Statement = [{ Effect: "Allow", Action: actions.map((one) => `dynamodb:${one}`), Resource: "*" }];
  const document = JSON.stringify({ Version: "2012-10-17", Statement });
  return {
    kind: "Policy",
    isAwsManaged: true,
    // Generated ids contain no zero, so they cannot collide with these.
    id: `ANPA${String(number).padStart(17, "0")}`,
    name,
    path,
    createdAtMs: CREATED_AT_MS,
    tags: [],
    versions: [{ id: "v1", document, createdAtMs: CREATED_AT_MS }],
    defaultVersionId: "v1",
    versionsCreated: 1,
  };
}
