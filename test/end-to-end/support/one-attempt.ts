/** Sends a single HTTP request without SDK retries, so that tests see every outcome. */
import { signedFetch } from "../../support/signed-fetch.js";

/** Client-side timeout. It is longer than any node's request timeout, so it only fires if the node is unresponsive. */
const TIMEOUT_MS = 120_000;
const STREAM_OPERATIONS = ["DescribeStream", "GetShardIterator", "GetRecords"];

export type RequestOutcome =
  | { readonly kind: "ok"; readonly response: ApiResponse }
  /** The connection was refused. */
  | { readonly kind: "refused"; readonly why: string }
  /**
   * The request definitely had no effect. `response` holds the error details, such as the item that failed a condition.
   */
  | { readonly kind: "failed"; readonly why: string; readonly response: ApiResponse }
  | { readonly kind: "unknown"; readonly why: string };

export interface ApiResponse {
  readonly Item?: { readonly value?: { readonly N: string } };
  readonly Items?: readonly { readonly value?: { readonly N: string } }[];
  readonly Attributes?: { readonly value?: { readonly N: string } };
}

/** The header values that an SDK uses to identify its attempts at one operation. */
export interface SdkAttempt {
  readonly invocationId: string;
  /** Starts at 1. */
  readonly number: number;
}

export async function attempt(
  endpoint: string,
  operation: string,
  input: object,
  sdk?: SdkAttempt,
  timeoutMs: number = TIMEOUT_MS,
): Promise<RequestOutcome> {
  try {
    const response = await signedFetch(endpoint, {
      method: "POST",
      headers: {
        "content-type": "application/x-amz-json-1.0",
        "x-amz-target": `DynamoDB${STREAM_OPERATIONS.includes(operation) ? "Streams" : ""}_20120810.${operation}`,
        "x-amz-date": "20260101T000000Z",
        ...(sdk && {
          "amz-sdk-invocation-id": sdk.invocationId,
          "amz-sdk-request": `attempt=${sdk.number}; max=3`,
        }),
        authorization:
          "AWS4-HMAC-SHA256 Credential=any/20260101/local/dynamodb/aws4_request, SignedHeaders=host, Signature=0",
      },
      body: JSON.stringify(input),
      signal: AbortSignal.timeout(timeoutMs),
    });
    const result = (await response.json()) as ApiResponse & { __type?: string };
    if (response.ok) return { kind: "ok", response: result };
    const why = `${response.status} ${result.__type ?? ""}`;
    return response.status === 500 ? { kind: "unknown", why } : { kind: "failed", why, response: result };
  } catch (error) {
    // If the connection broke or timed out, the request may have been executed.
    const { name, cause } = error as Error & { cause?: { code?: string } };
    if (cause?.code === "ECONNREFUSED") return { kind: "refused", why: "ECONNREFUSED" };
    return { kind: "unknown", why: cause?.code ?? name };
  }
}
