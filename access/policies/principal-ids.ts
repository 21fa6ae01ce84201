/**
 * Resource and trust policies are stored with principals' unique ids and displayed with their current ARNs (P8). All
 * functions expect a valid policy and leave the rest of its text unchanged.
 */
import type { Account } from "../identities/account.js";

const STRING = String.raw`"(?:[^"\\]|\\.)*"`;
const STRINGS = new RegExp(STRING, "g");
/** Matches any JSON string. For a key, it also captures the value if that is a string or a list of strings. */
const MEMBERS = new RegExp(String.raw`(${STRING})(\s*:\s*(?:${STRING}|\[(?:${STRING}|[\s,])*\]))?`, "g");
const ACCOUNT_OR_ALL = /^(\*|\d+|arn:aws:iam::\d+:root)$/;
const SESSION_ARN = /:assumed-role\/([^/]+)\/([^/]+)$/;

/** Returns true if the policy names a user, role or session. */
export function namesPrincipals(json: string): boolean {
  return principalsIn(json).length > 0;
}

/** Returns an error message if the policy names a user or role that does not exist. */
export function missingPrincipalProblem(json: string, account: Account): string | undefined {
  const missing = principalsIn(json).find((arn) => idOf(arn, account) === undefined);
  return missing && `Invalid principal in policy: ${missing} is not the ARN of an existing user or role.`;
}

/**
 * Converts a policy to the form that is stored and evaluated. The ARN of a nonexistent principal is left as is and
 * never matches.
 */
export function bindPrincipals(json: string, account: Account): string {
  return mapPrincipals(json, (text) => idOf(text, account) ?? text);
}

/** Converts a stored policy to the form that clients see. As on AWS, a deleted principal still shows as its id. */
export function withPrincipalArns(json: string, account: Account): string {
  return mapPrincipals(json, (text) => arnOf(text, account) ?? text);
}

function principalsIn(json: string): string[] {
  const principals: string[] = [];
  mapPrincipals(json, (text) => {
    if (!ACCOUNT_OR_ALL.test(text)) principals.push(text);
    return text;
  });
  return principals;
}

function idOf(arn: string, account: Account): string | undefined {
  const entity = account.byArn("User", arn) ?? account.byArn("Role", arn);
  if (entity !== undefined) return entity.id;
  const [, roleName = "", sessionName = ""] = SESSION_ARN.exec(arn) ?? [];
  const role = account.byName("Role", roleName);
  const session = role && account.sessionNames(role, sessionName);
  return session?.arn === arn ? session.id : undefined;
}

function arnOf(id: string, account: Account): string | undefined {
  const entity = account.byId("User", id) ?? account.byId("Role", id);
  if (entity !== undefined) return account.arnOf(entity);
  const colon = id.indexOf(":");
  const role = account.byId("Role", id.slice(0, colon));
  return role && account.sessionNames(role, id.slice(colon + 1)).arn;
}

/**
 * Applies `map` to every principal in the policy. It finds them by the key `AWS`, which in a valid policy occurs only
 * in `Principal` and `NotPrincipal`.
 */
function mapPrincipals(json: string, map: (text: string) => string): string {
  const mapString = (literal: string): string => {
    const text = JSON.parse(literal) as string;
    const mapped = map(text);
    return mapped === text ? literal : JSON.stringify(mapped);
  };
  return json.replace(MEMBERS, (member, key: string, value: string | undefined) =>
    value !== undefined && JSON.parse(key) === "AWS" ? key + value.replace(STRINGS, mapString) : member,
  );
}
