/**
 * Goal: Covey never silently ignores an operation or parameter, and docs/compatibility.md lists which ones work.
 * Method: classify every member of the AWS SDK's model, at any depth. A member works if removing or changing it in a
 * sample request has an observable effect. If no sample uses the member, a request that includes it must be rejected. A
 * new SDK member therefore fails this test until Covey either rejects it, or implements it and has a sample for it.
 */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import protobuf from "protobufjs/light.js";
import { describe, expect, it } from "vitest";
import { OPERATIONS } from "../../../database/operations/index.js";
import type { Shape } from "../../../database/validation/shape.js";
import { conversionOf } from "../../../node/grpc/conversions.js";
import { databaseMethods, type UnaryOperation } from "../../../proto/services.js";
import { SingleNode } from "../../support/single-node.js";
import { outcomeOf, samples, type Json, type Outcome, type Sample } from "./samples.js";
import { otherEnumValues, SDK_REQUESTS, type Members } from "./sdk-model.js";

const page = readFileSync(new URL("../../../docs/compatibility.md", import.meta.url), "utf8");
const BUILT = OPERATIONS.map(({ name }) => name);
const SAMPLES = await samples();
const outcomes = new Map<Sample, Outcome>();
for (const sample of SAMPLES) outcomes.set(sample, await outcomeOf(sample));

/** Returns the rows of the table under a heading, split into cells. */
function rowsUnder(heading: string): readonly (readonly string[])[] {
  const section = page.split("\n## ").find((text) => text.startsWith(`${heading}\n`))!;
  const lines = section.split("\n").filter((line) => line.startsWith("|"));
  return lines.slice(2).map((line) =>
    line
      .split("|")
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );
}

/** Returns the parameters of an operation that the page lists as exceptions. It says that all others work. */
function documented(operation: string): { refused: string[]; withoutEffect: string[] } {
  const [, differs = "", refused] =
    rowsUnder("Parameters").find(([names]) => names!.split(", ").includes(operation)) ?? [];
  const words = (text = ""): string[] => text.match(/\w+(\.\w+)?/g) ?? [];
  return { refused: words(refused), withoutEffect: words(/([\w, ]+): no effect/.exec(differs)?.[1]) };
}

/** Returns the structures at `path` in a request, descending through lists and maps. */
function structuresAt(value: unknown, members: Members, path: readonly string[]): readonly Json[] {
  if (typeof value !== "object" || value === null) return [];
  if (!Object.keys(value).some((name) => members.has(name)))
    return Object.values(value).flatMap((element) => structuresAt(element, members, path));
  const [name, ...rest] = path;
  return name === undefined ? [value as Json] : structuresAt((value as Json)[name], members.get(name)!, rest);
}

/** Returns a copy of the sample with the member at `path` replaced. */
function edited(
  [operation, request]: Sample,
  path: readonly string[],
  edit: (old: unknown) => unknown,
): Sample {
  const copy = JSON.parse(JSON.stringify(request)) as Json;
  const name = path.at(-1)!;
  for (const parent of structuresAt(copy, SDK_REQUESTS.get(operation)!, path.slice(0, -1)))
    parent[name] = edit(parent[name]);
  return [operation, copy];
}

function samplesWith(operation: string, path: readonly string[]): readonly Sample[] {
  const has = (request: Json): boolean =>
    structuresAt(request, SDK_REQUESTS.get(operation)!, path.slice(0, -1)).some((one) => path.at(-1)! in one);
  return SAMPLES.filter(([name, request]) => name === operation && (path.length === 0 || has(request)));
}

/** Returns a different value of the same type. */
function altered(value: unknown): unknown {
  if (typeof value === "string") return otherEnumValues(value)[0] ?? `${value}1`;
  if (typeof value === "number") return value + 1;
  if (typeof value === "boolean") return !value;
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(altered);
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, altered(member)]));
}

/** These are refused as in DynamoDB, after their types have been checked. */
const WELL_TYPED: Json = {
  WarmThroughput: {},
  Update: { RegionName: "eu-west-1", TableClassOverride: "STANDARD" },
};

async function stateOf(operation: string, path: readonly string[]): Promise<string> {
  const using = samplesWith(operation, path);
  if (using.length === 0) {
    const value = WELL_TYPED[path.at(-1)!] ?? "x";
    const { error } = await outcomeOf(
      edited(samplesWith(operation, path.slice(0, -1))[0]!, path, () => value),
    );
    const isRefused =
      error?.code === "ValidationException" &&
      /by this version of Covey|is not supported on .* via (Restore|Import)/.test(error.message);
    return isRefused ? "refused" : "neither refused nor in a sample";
  }
  for (const sample of using) {
    for (const edit of [() => undefined, altered]) {
      const { error, observed } = await outcomeOf(edited(sample, path, edit));
      // Skip constraint violations, which only show that the member is validated, not that it is used.
      if (error?.message.includes("to satisfy constraint")) continue;
      if (observed !== outcomes.get(sample)!.observed) return "works";
    }
  }
  return "no effect";
}

/**
 * Returns the paths of all members. A structure is expanded into its members if a sample uses it and it has an
 * effect, and is otherwise listed as a single path.
 */
function pathsOf(operation: string, members: Members, parent: readonly string[] = []): readonly string[][] {
  return [...members].flatMap(([name, inner]) => {
    const path = [...parent, name];
    const isIgnored = documented(operation).withoutEffect.includes(name);
    return inner.size > 0 && !isIgnored && samplesWith(operation, path).length > 0
      ? pathsOf(operation, inner, path)
      : [path];
  });
}

describe("the DynamoDB operations in the AWS SDK", () => {
  const rows = rowsUnder("Operations").flatMap(([names, ...rest]) =>
    names!.split(", ").map((name) => [name, ...rest]),
  );

  it("are each listed once on the compatibility page, which marks only the implemented ones as working", () => {
    expect(rows.map(([name]) => name).sort()).toEqual([...SDK_REQUESTS.keys()].sort());
    expect(rows.flatMap(([name, state]) => (state === "works" ? [name] : [])).sort()).toEqual(
      BUILT.filter((name) => name !== "CreateGlobalTable").sort(),
    );
  });

  it.each(rows.filter(([, state]) => state !== "works"))(
    "include %s, which is refused with the reason and the alternative that the page gives",
    async (name, state, note) => {
      expect([state, note]).toEqual(["refused", expect.stringMatching(/.; use ./)]);
      expect((await new SingleNode().error(name, { GlobalTableName: "any" })).message).toContain(note);
    },
  );

  it("fail with UnknownOperationException if Covey does not offer them", async () => {
    const node = new SingleNode();
    for (const name of [...SDK_REQUESTS.keys()].filter((one) => !BUILT.includes(one)))
      expect((await node.error(name, {})).code).toBe("UnknownOperationException");
  });
});

describe.each(BUILT)("the request parameters of the operation %s", (operation) => {
  it("are tested with sample requests that are valid and give the same result every time", async () => {
    for (const sample of samplesWith(operation, [])) {
      const { error, observed } = await outcomeOf(sample);
      expect(error?.message ?? "").toMatch(
        /^$|conditional request failed|\[ConditionalCheckFailed\]|Global table with name|Version 2017/,
      );
      expect(observed).toBe(outcomes.get(sample)!.observed);
    }
  });

  it("each behave as the DynamoDB compatibility page documents them: supported, refused or ignored", async () => {
    const { refused, withoutEffect } = documented(operation);
    const [found, said]: Json[] = [{}, {}];
    const paths = pathsOf(operation, SDK_REQUESTS.get(operation)!);
    for (const path of paths) {
      const name = path.at(-1)!;
      found![path.join(".")] = await stateOf(operation, path);
      said![path.join(".")] =
        refused.includes(name) || refused.includes(path.slice(-2).join("."))
          ? "refused"
          : withoutEffect.includes(name)
            ? "no effect"
            : "works";
    }
    expect(found).toEqual(said);
  });
});

const contract = fileURLToPath(new URL("../../../proto/generated/database.json", import.meta.url));
const service = protobuf.loadSync(contract).lookupService("covey.v1.Database");

/** Builds a message with every field set. */
function filled(type: protobuf.Type): object {
  if (type.name === "AttributeValue") return { stringValue: "x" };
  const entries = type.fieldsArray.map(({ name, resolvedType, map, repeated }) => {
    const value = resolvedType instanceof protobuf.Type ? filled(resolvedType) : 1;
    return [name, map ? { x: value } : repeated ? [value] : value];
  });
  return Object.fromEntries(entries);
}

/** Returns the paths in `json` that are missing from `known`. */
function missingFrom(known: unknown, json: unknown, path = ""): readonly string[] {
  if (typeof json !== "object" || json === null) return json === known ? [] : [path];
  return Object.entries(json).flatMap(([name, value]) =>
    missingFrom((known as Json | undefined)?.[name], value, `${path}.${name}`),
  );
}

describe.each(Object.keys(databaseMethods) as UnaryOperation[])("%s over gRPC", (operation) => {
  const { request, response } = conversionOf(operation);

  it("maps every protobuf request field to a parameter that the operation knows", () => {
    const type = (service.get(operation) as protobuf.Method).resolvedRequestType!;
    const { shape } = OPERATIONS.find(({ name }) => name === operation)!;
    expect(unknownMembers(shape, request.toJson(filled(type)))).toEqual([]);
  });

  it("has a protobuf field for everything in its JSON responses", () => {
    for (const sample of samplesWith(operation, [])) {
      const json = outcomes.get(sample)!.response ?? {};
      expect(missingFrom(response.toJson(response.fromJson(json)), json)).toEqual([]);
    }
  });
});

function unknownMembers(shape: Shape, json: unknown): readonly string[] {
  if (shape.kind === "list" || shape.kind === "map")
    return Object.values(json as object).flatMap((element) => unknownMembers(shape.of, element));
  if (shape.kind !== "structure") return [];
  return Object.entries(json as object).flatMap(([name, value]) => {
    const member = shape.members.find(([known]) => known === name)?.[1];
    return member === undefined ? [`${shape.javaType}.${name}`] : unknownMembers(member, value);
  });
}
