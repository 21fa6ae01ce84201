/** The services behind these routes are fakes, so this covers what the server does until it calls them. */
import { expect, it } from "vitest";
import { z } from "zod";
import { ADMIN_ROUTES } from "../../node/admin/api/routes.js";
import { startAdminServer } from "../node/admin/admin-fixture.js";
import { excesses, hostileInputs } from "./hostile.js";

type Schema = z.core.JSONSchema.JSONSchema;

/** Returns a value with every member, for each alternative of the schema. */
function samplesOf(schema: Schema): unknown[] {
  const alternatives = schema.anyOf ?? schema.oneOf;
  if (alternatives !== undefined) return alternatives.flatMap(samplesOf);
  if (schema.type === "array") return samplesOf(schema.items as Schema).map((one) => [one]);
  if (schema.type === "string") return [schema.const ?? schema.enum?.[0] ?? "named"];
  if (schema.type !== "object") return [schema.type === "boolean" || 1];
  const members = Object.entries(schema.properties ?? {}).map(
    ([name, one]) => [name, samplesOf(one as Schema)] as const,
  );
  const first = Object.fromEntries(members.map(([name, [value]]) => [name, value]));
  return [
    first,
    ...members.flatMap(([name, values]) => values.slice(1).map((value) => ({ ...first, [name]: value }))),
  ];
}

const POSTS = Object.values(ADMIN_ROUTES).flatMap((route) =>
  "input" in route ? [[route.path, route.input] as const] : [],
);

it.each(POSTS)(
  "the admin API route POST %s keeps its response and log output small when any one field holds a malicious value",
  async (path, input) => {
    const server = await startAdminServer();
    const found: string[] = [];
    for (const { what, json } of samplesOf(z.toJSONSchema(input, { io: "input" })).flatMap(hostileInputs)) {
      // The second body is small enough to be parsed.
      for (const body of new Set([json(), json().replace(/a{60000}/, "")])) {
        const logged = server.logLines.length;
        const response = await server.post(path, body);
        found.push(
          ...excesses(what, {
            "internal errors": [Number(response.status === 500), 0],
            response: [JSON.stringify(response.body).length, 16 * 1024],
            log: [server.logLines.slice(logged).join("").length, 4 * 1024],
          }),
        );
      }
    }
    expect(found).toEqual([]);
  },
);
