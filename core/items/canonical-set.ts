/**
 * A canonical set has sorted members: strings and binaries by their bytes, numbers by value. Sets are sorted on write,
 * so reads cost nothing extra.
 */
import { compareBase64 } from "./base64.js";
import { compareNumbers } from "./decimal.js";
import { CoveyError } from "../errors.js";
import { compareStrings } from "./value-comparison.js";

export type SetType = "SS" | "NS" | "BS";

const ORDERS: Readonly<Record<SetType, (a: string, b: string) => number>> = {
  SS: compareStrings,
  NS: compareNumbers,
  BS: compareBase64,
};

/** Keeps the members in request order, for the operations that word this error differently. */
export class DuplicateMembersError extends CoveyError {
  readonly type: SetType;
  readonly members: readonly string[];

  constructor(type: SetType, members: readonly string[]) {
    super("ValidationException", duplicatesMessage(type, members));
    this.type = type;
    this.members = members;
  }
}

/** Sorts canonical members in place. Throws ValidationException if there are duplicates. */
export function sortSet(type: SetType, members: string[]): void {
  const compare = ORDERS[type];
  if (isAscending(members, compare)) return;
  if (new Set(members).size < members.length) throw new DuplicateMembersError(type, members);
  members.sort(compare);
}

/** Returns the sorted union of two sets. */
export function unionSets(type: SetType, a: readonly string[], b: readonly string[]): readonly string[] {
  return [...new Set([...a, ...b])].sort(ORDERS[type]);
}

function isAscending(members: readonly string[], compare: (a: string, b: string) => number): boolean {
  for (let i = 1; i < members.length; i++) if (compare(members[i - 1]!, members[i]!) >= 0) return false;
  return true;
}

/**
 * Returns the message for a set with duplicates. As in DynamoDB, the members before the first duplicate are
 * listed in sorted order, and the rest in request order.
 */
function duplicatesMessage(type: SetType, members: readonly string[]): string {
  const seen = new Set<string>();
  const repetition = members.findIndex((member) => seen.size === seen.add(member).size);
  const listed = [...members.slice(0, repetition).sort(ORDERS[type]), ...members.slice(repetition)];
  const quoted = listed.map((member) => `"${member}"`);
  const collection = {
    SS: ` [${quoted.join(", ")}]`,
    BS: ` [${quoted.join(",")}]of type BS`,
    NS: "",
  }[type];
  return `One or more parameter values were invalid: Input collection${collection} contains duplicates.`;
}
