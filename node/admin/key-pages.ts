/**
 * The keys of tables on the admin port (E5):
 *
 *     POST /keys/rotate  {"table"} → {"keyId","otherKeys"}
 *     POST /keys/reseal  {"table","from"} → {"keyId","otherKeys","resealed","unreadable","next"}
 *
 * A reseal works for about a second. If its reply has `next`, send that as `from` to go on.
 */
import type { IncomingMessage } from "node:http";
import { z } from "zod";
import { CoveyError, isPassing } from "../../core/errors.js";
import type { KeyRotation } from "../../database/jobs/key-rotation.js";
import { checkJson, failure, readJson, requestFailure, type JsonAnswer } from "./json-request.js";

const RESEAL_STEP_MS = 1_000;

const bytesSchema = z.base64().transform((text) => Buffer.from(text, "base64"));
const rotateSchema = z.strictObject({ table: z.string() });
const resealSchema = rotateSchema.extend({
  from: z.strictObject({ partition: z.int().min(0), after: bytesSchema.optional() }).optional(),
});

/** The answer to a request of one of the paths above; undefined for any other. */
export async function answerKeys(
  path: string,
  request: IncomingMessage,
  keys: KeyRotation | undefined,
): Promise<JsonAnswer | undefined> {
  if (path !== "/keys/rotate" && path !== "/keys/reseal") return undefined;
  if (request.method !== "POST")
    return { ...failure(405, "MethodNotAllowed", `${path} allows only POST`), allow: "POST" };
  const refused = checkJson(request);
  if (refused !== undefined) return refused;
  if (keys === undefined) return failure(503, "ServiceUnavailable", "the node is not in a cluster yet");
  try {
    const body = await readJson(request);
    if (path === "/keys/rotate")
      return { status: 200, body: await keys.rotate(rotateSchema.parse(body).table) };
    const { table, from } = resealSchema.parse(body);
    const { next, ...step } = await keys.reseal(table, from, RESEAL_STEP_MS);
    const after = next?.after && Buffer.from(next.after).toString("base64");
    return { status: 200, body: { ...step, next: next && { ...next, after } } };
  } catch (error) {
    if (!(error instanceof CoveyError)) return requestFailure(error);
    return failure(isPassing(error) || error.outcome === "unknown" ? 503 : 400, error.code, error.message);
  }
}
