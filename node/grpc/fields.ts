/**
 * The kinds of fields that typed messages have, each with both directions between the generated code's objects and
 * DynamoDB JSON.
 *
 * JSON from the database is trusted. Objects from protobuf are typed but otherwise unchecked: the database validates
 * the JSON they become, in DynamoDB's own words.
 */
import type { Enum } from "protobufjs/light.js";
import { CoveyError } from "../../core/errors.js";

export interface Field<T> {
  /** The JSON form; `undefined` leaves the member out. `value` is `undefined` or null for an absent optional field. */
  toJson(value: T | null | undefined): unknown;
  /** The protobuf form of a member that is present. */
  fromJson(json: unknown): T;
}

export type JsonObject = Record<string, unknown>;

/** A string, a number or a boolean: the same in both forms. Absent `optional` ones are left out. */
export const plain: Field<unknown> = {
  toJson: (value) => value ?? undefined,
  fromJson: (json) => json,
};

/** Seconds since the Unix epoch, with a fraction, in JSON. */
export const timestamp: Field<{ seconds?: number | null; nanos?: number | null }> = {
  toJson: (value) => (value ? (value.seconds ?? 0) + (value.nanos ?? 0) / 1e9 : undefined),
  fromJson: (json) => {
    // DynamoDB's times have milliseconds; rounding to them hides that the fraction is binary.
    const milliseconds = Math.round((json as number) * 1000);
    const seconds = Math.floor(milliseconds / 1000);
    return { seconds, nanos: (milliseconds - seconds * 1000) * 1_000_000 };
  },
};

/** A name in JSON; in protobuf a number whose name has the enumeration's before it, 0 when absent. */
export function enumeration({ values, valuesById }: Enum): Field<number> {
  const prefix = valuesById[0]!.replace(/UNSPECIFIED$/, "");
  return {
    toJson: (value) => {
      if (!value) return undefined;
      const name = valuesById[value];
      if (name === undefined) {
        throw new CoveyError("ValidationException", `${value} is not a valid value of ${prefix}*`);
      }
      return name.slice(prefix.length);
    },
    // A name that the contract does not know yet is told as UNSPECIFIED.
    fromJson: (json) => values[prefix + String(json)] ?? 0,
  };
}

/** A list. An empty one cannot be told from an absent one in protobuf and is left out of the JSON. */
export function list<T>(element: Field<T>): Field<T[]> {
  return {
    toJson: (value) => (value?.length ? value.map((entry) => element.toJson(entry)) : undefined),
    fromJson: (json) => (json as unknown[]).map((entry) => element.fromJson(entry)),
  };
}

/** Members by a name that the client chose. An empty one is left out of the JSON, as with lists. */
export function byName<T>(element: Field<T>): Field<Record<string, T>> {
  return {
    toJson: (value) => {
      const entries = Object.entries(value ?? {});
      if (entries.length === 0) return undefined;
      return fromEntries(entries.map(([name, entry]) => [name, element.toJson(entry)]));
    },
    fromJson: (json) =>
      fromEntries(Object.entries(json as JsonObject).map(([name, entry]) => [name, element.fromJson(entry)])),
  };
}

/** Unlike assignment, keeps a member named `__proto__` as what it is: a name that a client chose. */
export function fromEntries<T>(entries: Iterable<readonly [string, T]>): Record<string, T> {
  return Object.fromEntries(entries);
}

/** Names in JSON that are not the protobuf name with a capital first letter. */
const RENAMED: Readonly<Record<string, string>> = {
  sizeEstimateRangeGb: "SizeEstimateRangeGB",
  sseDescription: "SSEDescription",
  sseType: "SSEType",
  eventId: "eventID",
  eventName: "eventName",
  eventVersion: "eventVersion",
  eventSource: "eventSource",
  awsRegion: "awsRegion",
  dynamodb: "dynamodb",
  userIdentity: "userIdentity",
};

/** A message, from its members by their protobuf names. */
export function message(members: readonly (readonly [string, Field<unknown>])[]): Field<object> {
  const fields = members.map(([name, field]) => ({
    name,
    jsonName: RENAMED[name] ?? name[0]!.toUpperCase() + name.slice(1),
    field,
  }));
  return {
    toJson: (value) => {
      if (!value) return undefined;
      const json: JsonObject = {};
      for (const { name, jsonName, field } of fields) {
        const member = field.toJson((value as JsonObject)[name]);
        if (member !== undefined) json[jsonName] = member;
      }
      return json;
    },
    fromJson: (json) => {
      const value: JsonObject = {};
      for (const { name, jsonName, field } of fields) {
        const member = (json as JsonObject)[jsonName];
        if (member !== undefined && member !== null) value[name] = field.fromJson(member);
      }
      return value;
    },
  };
}

/** A message whose only member is the list `name`; in JSON it is the list itself. */
export function wrappedList(name: string, members: Field<unknown>): Field<object> {
  return {
    toJson: (value) => (value ? (members.toJson((value as JsonObject)[name]) ?? []) : undefined),
    fromJson: (json) => ({ [name]: members.fromJson(json) }),
  };
}
