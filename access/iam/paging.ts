/**
 * Pagination. A marker holds the sort key of the page's last entry, so it works on any node and stays valid when
 * entries change.
 */
import type { Entity } from "../identities/entity.js";
import type { Call } from "./action.js";
import type { XmlMembers } from "./xml.js";

const ITEMS_DEFAULT = 100;
const ITEMS_MAX = 1_000;

/**
 * Returns the entries selected by `Marker` and `MaxItems`, and the paging fields for the response. Keys must be unique.
 */
export function page<T>(
  { parameters }: Call,
  all: readonly T[],
  keyOf: (entry: T) => string,
): [entries: T[], paging: XmlMembers] {
  const after = Buffer.from(parameters.optional("Marker") ?? "", "base64url").toString();
  const count = parameters.integer("MaxItems", 1, ITEMS_MAX) ?? ITEMS_DEFAULT;
  const rest = all
    .map((entry) => ({ entry, key: keyOf(entry) }))
    .filter(({ key }) => key > after)
    .sort((a, b) => (a.key < b.key ? -1 : 1));
  const marker = rest.length > count ? Buffer.from(rest[count - 1]!.key).toString("base64url") : undefined;
  return [
    rest.slice(0, count).map(({ entry }) => entry),
    { IsTruncated: marker !== undefined, Marker: marker },
  ];
}

/** Returns a page of the entities under `PathPrefix`, sorted by name. */
export function entityPage<T extends Entity>(
  call: Call,
  all: readonly T[],
): [entries: T[], paging: XmlMembers] {
  const prefix = call.parameters.optional("PathPrefix") ?? "/";
  const matching = all.filter(({ path }) => path.startsWith(prefix));
  // A policy of the account may have the same name as an AWS managed policy.
  return page(
    call,
    matching,
    ({ kind, name, isAwsManaged }) => `${kind}/${name.toLowerCase()}${isAwsManaged ? " aws" : ""}`,
  );
}
