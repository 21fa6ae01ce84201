/** One attempt of a request over HTTP, without an SDK's retries, so that every outcome is seen as it is. */

/** Longer than any node works on a request: it is for one that cannot answer at all. */
const TIMEOUT_MS = 120_000;

export type Ending =
  | { readonly kind: "ok"; readonly answer: Answer }
  /** Nobody listens there. */
  | { readonly kind: "refused"; readonly why: string }
  /** It certainly had no effect. `answer`: what else it says, such as the item that does not meet a condition. */
  | { readonly kind: "failed"; readonly why: string; readonly answer: Answer }
  | { readonly kind: "unknown"; readonly why: string };

export interface Answer {
  readonly Item?: { readonly value?: { readonly N: string } };
  readonly Items?: readonly { readonly value?: { readonly N: string } }[];
  readonly Attributes?: { readonly value?: { readonly N: string } };
}

/** By this an SDK's attempts at one operation are known. */
export interface SdkAttempt {
  readonly invocationId: string;
  /** From 1. */
  readonly number: number;
}

export async function attempt(
  endpoint: string,
  operation: string,
  input: object,
  sdk?: SdkAttempt,
  timeoutMs: number = TIMEOUT_MS,
): Promise<Ending> {
  try {
    const response = await fetch(endpoint, {
      method: "POST",
      headers: {
        "content-type": "application/x-amz-json-1.0",
        "x-amz-target": `DynamoDB_20120810.${operation}`,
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
    const answer = (await response.json()) as Answer & { __type?: string };
    if (response.ok) return { kind: "ok", answer };
    const why = `${response.status} ${answer.__type ?? ""}`;
    return response.status === 500 ? { kind: "unknown", why } : { kind: "failed", why, answer };
  } catch (error) {
    // The connection broke, or nothing came back: it may have been executed.
    const { name, cause } = error as Error & { cause?: { code?: string } };
    if (cause?.code === "ECONNREFUSED") return { kind: "refused", why: "ECONNREFUSED" };
    return { kind: "unknown", why: cause?.code ?? name };
  }
}
