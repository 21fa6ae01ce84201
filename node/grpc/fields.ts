/**
 * Two-way converters between generated protobuf objects and DynamoDB JSON, one for each kind of field.
 *
 * JSON from the database is trusted. Protobuf objects are typed but otherwise unchecked, because the database validates
 * the resulting JSON and reports DynamoDB's own error messages.
 */
import type { Enum } from "protobufjs/light.js";
import { CoveyError } from "../../core/errors.js";

export interface Field<T> {
  /**
   * Converts to JSON, or returns `undefined` to omit the member. `value` is `undefined` or null for an absent optional
   * field.
   */
  toJson(value: T | null | undefined): unknown;
  /** Converts to protobuf. Called only for members that are present. */
  fromJson(json: unknown): T;
}

export type JsonObject = Record<string, unknown>;

/** A string, number or boolean, which needs no conversion. Absent `optional` fields are omitted. */
export const plain: Field<unknown> = {
  toJson: (value) => value ?? undefined,
  fromJson: (json) => json,
};

/** A timestamp. In JSON it is fractional seconds since the Unix epoch. */
export const timestamp: Field<{ seconds?: number | null; nanos?: number | null }> = {
  toJson: (value) => (value ? (value.seconds ?? 0) + (value.nanos ?? 0) / 1e9 : undefined),
  fromJson: (json) => {
    // Round to DynamoDB's millisecond precision to remove floating-point error.
    const milliseconds = Math.round((json as number) * 1000);
    const seconds = Math.floor(milliseconds / 1000);
    return { seconds, nanos: (milliseconds - seconds * 1000) * 1_000_000 };
  },
};

/**
 * Converts an enum. JSON uses the value's name without the enum prefix. Protobuf uses its number, with 0 for absent.
 */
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
    // Names that the protobuf contract does not define yet map to UNSPECIFIED.
    fromJson: (json) => values[prefix + String(json)] ?? 0,
  };
}

/**
 * Converts a list. An empty list is omitted from the JSON, because protobuf cannot distinguish it from an absent one.
 */
export function list<T>(element: Field<T>): Field<T[]> {
  return {
    toJson: (value) => (value?.length ? value.map((entry) => element.toJson(entry)) : undefined),
    fromJson: (json) => (json as unknown[]).map((entry) => element.fromJson(entry)),
  };
}

/** Converts a map with client-chosen keys. An empty map is omitted from the JSON, like an empty list. */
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

/** Builds an object from client-chosen keys. Unlike assignment, it treats `__proto__` as an ordinary key. */
export function fromEntries<T>(entries: Iterable<readonly [string, T]>): Record<string, T> {
  return Object.fromEntries(entries);
}

/** Exceptions to the rule that the JSON name is the capitalized protobuf name. */
const RENAMED: Readonly<Record<string, string>> = {
  sizeEstimateRangeGb: "SizeEstimateRangeGB",
  kmsMasterKeyArn: "KMSMasterKeyArn",
  sseDescription: "SSEDescription",
  sseType: "SSEType",
  sseSpecification: "SSESpecification",
  kmsMasterKeyId: "KMSMasterKeyId",
  eventId: "eventID",
  eventName: "eventName",
  eventVersion: "eventVersion",
  eventSource: "eventSource",
  awsRegion: "awsRegion",
  dynamodb: "dynamodb",
  userIdentity: "userIdentity",
  covey: "covey",
  region: "region",
  conflict: "conflict",
};

/** Converts a message, given the protobuf name and converter of each member. */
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

/** Converts a message whose only member is the list `name`. Its JSON form is the bare list. */
export function wrappedList(name: string, members: Field<unknown>): Field<object> {
  return {
    toJson: (value) => (value ? (members.toJson((value as JsonObject)[name]) ?? []) : undefined),
    fromJson: (json) => ({ [name]: members.fromJson(json) }),
  };
}
