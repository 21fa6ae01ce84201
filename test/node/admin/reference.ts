/** Generates docs/admin-api.md from the route table. */
import { z } from "zod";
import type { AdminRoute } from "../../../node/admin/api/route.js";
import { ADMIN_ROUTES, BODY_BYTES_MAX, UNKNOWN_PATH_PERMISSION } from "../../../node/admin/api/routes.js";

type Schema = z.core.JSONSchema.JSONSchema;

/** The fields of one object, and the words by which later objects refer to them. */
interface FieldList {
  readonly name: string;
  readonly lines: readonly string[];
}

/** Where fields are being printed: a link to the route, and all lists before them. */
interface Place {
  readonly link: string;
  readonly printed: FieldList[];
}

/** Shorter lists of fields are repeated, because that is easier to read than a reference. */
const REFERENCE_LINES_MIN = 4;
const AUDITED = { nothing: "", call: " Audited.", body: " Audited, with the body." };
const REACHES = { readItems: "read items", changeItems: "change items", grantAccess: "grant access" };

export function adminReference(): string {
  const routes = Object.values<AdminRoute>(ADMIN_ROUTES);
  const printed: FieldList[] = [];
  return `# Admin API

<!-- Generated from node/admin/api/routes.ts: npx vitest run test/node/admin/reference.test.ts -u -->

Every node serves these routes on its admin port. \`covey admin PATH\` sends a signed GET, and \`covey admin PATH JSON\` a
signed POST. [operations.md](operations.md) shows how to use them. The port also serves [the console](console.md):
its files at \`/\` and \`/assets\`, and the DynamoDB, Streams, IAM and STS APIs at \`POST /\`.

If the node verifies [signatures](security/signatures.md), sign for the service \`covey\`. A policy must allow the permission
that the route needs, on the resource \`*\`. Any other path needs \`${UNKNOWN_PATH_PERMISSION}\`, and then gets status 404. A route that can
read items, change items or grant access [needs more](../SECURITY.md#what-routes-and-actions-can-reach).
Routes are in the [audit log](security/audit-log.md) only where this page says so.

GET routes also accept HEAD. A POST needs \`Content-Type: application/json\` and a JSON object without unknown fields;
send \`{}\` if the route has none.

## Errors

Errors have the body \`{"error":{"code":"…","message":"…"}}\`. Match the code, not the message.

| status | meaning |
| --- | --- |
| 400 | The request is invalid. |
| 403 | The signature, the permission, or the [host or origin](configuration.md#allowedhosts) was rejected. |
| 404 | The path or table does not exist, or the node has no cluster secret. |
| 405 | The method is wrong; see the \`Allow\` header. |
| 409 | The topology does not allow the change. The code says why, such as \`stale\` or \`lostMajority\`. |
| 413 | The body is larger than ${BODY_BYTES_MAX / 1024} KiB. |
| 415 | The content type is not JSON. |
| 500 | The outcome is unknown: the change may have taken effect, or may still do so. |
| 503 | The node is overloaded or not in a cluster yet, or the nodes that it needs are unreachable. Try again. |

${routes.map((route) => section(route, printed)).join("\n\n")}
`;
}

function accessOf(route: AdminRoute): string {
  const audit = route.method === "POST" ? route.audit : "nothing";
  const reach = route.reach.map((one) => REACHES[one]);
  return [
    route.permission === "public" ? "Needs no permission." : `Needs \`${route.permission}\`.`,
    reach.length > 0 ? ` Can ${new Intl.ListFormat("en-GB").format(reach)}.` : "",
    typeof audit === "function" ? " Audited, without secrets." : AUDITED[audit],
  ].join("");
}

function linkTo({ method, path }: AdminRoute): string {
  return `[\`${method} ${path}\`](#${method.toLowerCase()}-${path.replaceAll("/", "")})`;
}

function section(route: AdminRoute, printed: FieldList[]): string {
  const parts = [`## ${route.method} ${route.path}`, route.description, accessOf(route)];
  const add = (title: string, schema: z.ZodType, io: "input" | "output"): void => {
    const name = `the ${title.toLowerCase()}`;
    const lines = shortLines(z.toJSONSchema(schema, { io }), name, { link: linkTo(route), printed });
    if (lines.length === 1) parts.push(`${title}: ${lines[0]!.slice(2)}`);
    else if (lines.length > 1) parts.push(`${title}:`, lines.join("\n"));
  };
  if (route.method === "POST") add("Request", route.input, "input");
  add("Response", route.output, "output");
  return parts.join("\n\n");
}

/** Like `fieldLines`, but if the schema has all fields of an earlier object, refers to that instead of repeating them. */
function shortLines(schema: Schema, name: string, place: Place): string[] {
  const all = fieldEntries(schema, fieldLines);
  const texts = all.map((entry) => entry.join("\n"));
  const earlier = place.printed
    .filter(({ lines }) => lines.every((line) => texts.includes(line)))
    .sort((a, b) => b.lines.length - a.lines.length)[0];
  if (all.flat().length >= REFERENCE_LINES_MIN)
    place.printed.push({ name: `${name} of ${place.link}`, lines: texts });
  const own = fieldEntries(schema, (field, fieldName) =>
    earlier?.lines.some((line) => line.startsWith(`- \`${fieldName}\` `))
      ? []
      : shortLines(field, `\`${fieldName}\``, place),
  ).filter((_, i) => !earlier?.lines.includes(texts[i]!));
  const reference =
    earlier === undefined ? [] : [`- the fields in ${earlier.name.replace(` of ${place.link}`, " above")}`];
  return joinPlainFields([...reference, ...own.flat()]);
}

/** Returns a nested Markdown list of the schema's fields. The schema may be an object, an array or a union. */
function fieldLines(schema: Schema): string[] {
  return fieldEntries(schema, fieldLines).flat();
}

/** Returns the lines of each field. `nested` gives the lines of a field's own fields. */
function fieldEntries(schema: Schema, nested: (field: Schema, name: string) => string[]): string[][] {
  if (schema.type === "array") return fieldEntries(schema.items as Schema, nested);
  if (schema.oneOf !== undefined) return unionEntries(schema.oneOf);
  if (schema.anyOf?.every(({ type }) => type === "object"))
    return schema.anyOf.map((variant, i) => [
      i === 0 ? "- Either:" : "- Or:",
      ...indent(fieldLines(variant)),
    ]);
  return Object.entries((schema.properties ?? {}) as Record<string, Schema>).map(([name, field]) => {
    if (field.const !== undefined)
      return [`- \`"${name}":${JSON.stringify(field.const)}\`${descriptionOf(schema)}`];
    const notes = [typeOf(field)];
    if (field.default !== undefined) notes.push(`default ${JSON.stringify(field.default)}`);
    else if (schema.required?.includes(name) !== true) notes.push("optional");
    return [`- \`${name}\` (${notes.join(", ")})${descriptionOf(field)}`, ...indent(nested(field, name))];
  });
}

/** Lists each variant under its discriminator, which is its first field. Fields that all variants share come last. */
function unionEntries(variants: readonly Schema[]): string[][] {
  const lists = variants.map(fieldLines);
  const shared = lists[0]!.filter((line) => lists.every((list) => list.includes(line)));
  const own = lists.flatMap(([tag, ...fields]) => [
    tag!,
    ...indent(fields.filter((line) => !shared.includes(line))),
  ]);
  return [["- One of:", ...indent(own)], ...shared.map((line) => [line])];
}

/** Puts consecutive fields on one line if they have the same simple type and no description. */
function joinPlainFields(lines: readonly string[]): string[] {
  const run = /^- `\w+` \((string|number|boolean)\)(?:\n- `\w+` \(\1\)$)+/gm;
  const joined = lines
    .join("\n")
    .replace(run, (text, type: string) => `- ${text.match(/`\w+`/g)!.join(", ")} (${type}s)`);
  return lines.length === 0 ? [] : joined.split("\n");
}

function descriptionOf({ description }: Schema): string {
  return description === undefined ? "" : `: ${description}`;
}

function typeOf(schema: Schema): string {
  if (schema.enum !== undefined) return schema.enum.map((value) => `\`${value}\``).join(" or ");
  if (schema.anyOf !== undefined) return [...new Set(schema.anyOf.map(typeOf))].join(" or ");
  if (schema.type === "array") return `list of ${typeOf(schema.items as Schema)}s`;
  const { type, minimum, maximum = Infinity } = schema;
  return maximum < Number.MAX_SAFE_INTEGER ? `${type} from ${minimum} to ${maximum}` : String(type);
}

function indent(lines: readonly string[]): string[] {
  return lines.map((line) => `  ${line}`);
}
