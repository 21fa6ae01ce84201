/**
 * DynamoDB accepts this content type. If the body is not valid JSON, though, it responds with its 404 page for unknown
 * protocols instead of a SerializationException.
 */
export const JSON_1_1 = "application/x-amz-json-1.1";

/** The content types that DynamoDB accepts. All carry the same JSON, and the response uses the request's type. */
const JSON_TYPES = ["application/x-amz-json-1.0", JSON_1_1, "application/json"];

export const DEFAULT_JSON_TYPE = "application/json";

/**
 * Returns the content type for the response, or `undefined` if the request's type is unsupported. Parameters such as
 * `charset` are ignored.
 */
export function jsonType(contentType: string | undefined): string | undefined {
  if (contentType === undefined) return undefined;
  if (JSON_TYPES.includes(contentType)) return contentType;
  const bare = contentType.split(";", 1)[0]!.trim().toLowerCase();
  return JSON_TYPES.includes(bare) ? bare : undefined;
}
