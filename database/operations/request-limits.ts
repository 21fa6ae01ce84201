/** What a server can check before it parses a request (W12). It follows from the operation's shape and traits. */
import type { Shape } from "../validation/shape.js";
import type { Operation } from "./operation.js";

/** Fits the largest table definition, even if each of its characters is sent as an escape. */
const DEFINITION_BYTES_MAX = 2 * 1024 * 1024;
const DESCRIPTION_BYTES_MAX = 64 * 1024;

/** Returns the size limit of the operation's requests, or Infinity if only the setting `requestSizeMax` limits them. */
export function requestBytesMaxOf({ shape, effect, requestBytesMax }: Operation): number {
  if (requestBytesMax !== undefined) return requestBytesMax;
  if (hasAttributeValues(shape)) return Infinity;
  return effect === "definition" ? DEFINITION_BYTES_MAX : DESCRIPTION_BYTES_MAX;
}

/** Returns IAM actions, of which every request for this operation needs at least one. */
export function actionsOf({ name, actions }: Operation): readonly string[] {
  return actions ?? [`dynamodb:${name}`];
}

function hasAttributeValues(shape: Shape): boolean {
  if (shape.kind === "structure") return shape.members.some(([, member]) => hasAttributeValues(member));
  if (shape.kind === "list" || shape.kind === "map") return hasAttributeValues(shape.of);
  return shape.kind === "attributes" || shape.kind === "value";
}
