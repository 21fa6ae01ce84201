import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocumentClient } from "@aws-sdk/lib-dynamodb";

export function sdkClient(endpoint: string, options: { readonly maxAttempts?: number } = {}): DynamoDBClient {
  const credentials = { accessKeyId: "any", secretAccessKey: "any" };
  return new DynamoDBClient({ endpoint, region: "us-east-1", credentials, ...options });
}

/**
 * Returns a document client with typical settings. With `wrapNumbers`, it returns numbers as text, at full precision.
 */
export function documentClient(
  endpoint: string,
  unmarshallOptions: { readonly wrapNumbers?: boolean } = {},
): DynamoDBDocumentClient {
  return DynamoDBDocumentClient.from(sdkClient(endpoint), {
    marshallOptions: { removeUndefinedValues: true },
    unmarshallOptions,
  });
}
