/**
 * Checks that a request carries a well-formed signature, without verifying it. With `auth = "any"`, this is the only
 * check.
 *
 * The checks, their order and their messages match DynamoDB's, as recorded by the dynalite project.
 */
import { CoveyError } from "../../core/errors.js";
import { REGION_PATTERN } from "../../core/ids.js";

const HEADER_PARAMETERS = ["Credential", "Signature", "SignedHeaders"];
/** Fast path for the format that SDKs send, which avoids a separate search for each parameter. */
const USUAL_HEADER = /^AWS4-HMAC-SHA256 Credential=[^ ,=]+, ?SignedHeaders=[^ ,=]+, ?Signature=[^ ,]/;
const QUERY_PARAMETERS = [
  "X-Amz-Algorithm",
  "X-Amz-Credential",
  "X-Amz-Signature",
  "X-Amz-SignedHeaders",
  "X-Amz-Date",
];

/** Throws DynamoDB's error if the request is not signed. `url` is the request's path and query. */
export function requireSignature(
  headers: { readonly authorization: string | undefined; readonly dated: boolean },
  url: string,
): void {
  const { authorization } = headers;
  const query = url.includes("?") ? new URLSearchParams(url.slice(url.indexOf("?") + 1)) : undefined;
  if (query?.has("X-Amz-Algorithm")) {
    if (authorization !== undefined) {
      throw new CoveyError(
        "InvalidSignatureException",
        "Found both 'X-Amz-Algorithm' as a query-string param and 'Authorization' as HTTP header.",
      );
    }
    requireQueryParameters(query);
  } else if (authorization?.startsWith("AWS4-")) {
    requireHeaderParameters(authorization, headers.dated);
  } else {
    throw new CoveyError("MissingAuthenticationTokenException", "Request is missing Authentication Token");
  }
}

/** Returns the region in the `Authorization` header, or undefined if there is none that is valid in an ARN. */
export function signedRegion(headers: { readonly authorization: string | undefined }): string | undefined {
  const [, region = ""] = /\/\d{8}\/([^/]+)\/[^/]+\/aws4_request/.exec(headers.authorization ?? "") ?? [];
  return REGION_PATTERN.test(region) ? region : undefined;
}

function requireHeaderParameters(authorization: string, dated: boolean): void {
  if (dated && USUAL_HEADER.test(authorization)) return;
  const missing = HEADER_PARAMETERS.filter((name) => !hasParameter(authorization, name)).map(
    (name) => `Authorization header requires '${name}' parameter. `,
  );
  if (!dated) {
    missing.push("Authorization header requires existence of either a 'X-Amz-Date' or a 'Date' header. ");
  }
  if (missing.length > 0) {
    throw new CoveyError("IncompleteSignatureException", `${missing.join("")}Authorization=${authorization}`);
  }
}

function requireQueryParameters(query: URLSearchParams): void {
  const missing = QUERY_PARAMETERS.filter((name) => !query.get(name));
  if (missing.length > 0) {
    throw new CoveyError(
      "IncompleteSignatureException",
      missing.map((name) => `AWS query-string parameters must include '${name}'. `).join("") +
        "Re-examine the query-string parameters.",
    );
  }
}

/** Returns true if the space- or comma-separated list contains `name=value` with a nonempty value. */
function hasParameter(authorization: string, name: string): boolean {
  const at = authorization.indexOf(`${name}=`);
  if (at < 1) return false;
  const before = authorization[at - 1];
  const first = authorization[at + name.length + 1];
  return (before === " " || before === ",") && first !== undefined && first !== "," && first !== " ";
}
