/**
 * The rotation of the cluster secret on the admin port (K2). No page shows a secret.
 *
 *     GET  /secret         {"fingerprints","inUse"}: of the node's secrets, and of those that stored keys are wrapped with
 *     POST /secret/rewrap  {} → {"rewrapped"}: wraps all stored keys with this node's first secret
 */
import type { IncomingMessage } from "node:http";
import { CoveyError } from "../../core/errors.js";
import type { SecretKeeper } from "../security/secret-keeper.js";
import { checkJson, failure, type JsonAnswer } from "./json-request.js";

/** The answer to a request of one of the paths above; undefined for any other. */
export async function answerSecret(
  path: string,
  request: IncomingMessage,
  node: { readonly keeper: SecretKeeper | undefined; readonly hasCatalog: boolean },
): Promise<JsonAnswer | undefined> {
  if (path !== "/secret" && path !== "/secret/rewrap") return undefined;
  const allow = path === "/secret" ? "GET" : "POST";
  if (request.method !== allow)
    return { ...failure(405, "MethodNotAllowed", `${path} allows only ${allow}`), allow };
  const { keeper, hasCatalog } = node;
  if (keeper === undefined)
    return failure(404, "ResourceNotFoundException", "this node has no cluster secret");
  if (!hasCatalog) return failure(503, "ServiceUnavailable", "this node has not read the stored keys yet");
  if (path === "/secret") return { status: 200, body: keeper.report() };
  try {
    return checkJson(request) ?? { status: 200, body: { rewrapped: await keeper.rewrap() } };
  } catch (error) {
    if (!(error instanceof CoveyError)) throw error;
    return failure(503, error.code, error.message);
  }
}
