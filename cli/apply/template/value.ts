/** What a part of a template evaluates to. */

/** A value that only AWS could know, such as the ARN of a queue. It is a mistake only where Covey needs it. */
export class Unknown {
  /** A whole clause, such as "Covey has no AWS::SQS::Queue for Dlq". */
  readonly reason: string;

  constructor(reason: string) {
    this.reason = reason;
  }
}

/** An unknown value that the user can give. */
export class Missing extends Unknown {
  constructor(reason: string, name: string) {
    super(`${reason}; pass --parameter ${name}=VALUE`);
  }
}

/** `undefined` is `AWS::NoValue`. Lists and objects never hold it. */
export type Value =
  | string
  | number
  | boolean
  | undefined
  | Unknown
  | readonly Value[]
  | { readonly [name: string]: Value };

/** Returns the first unknown part of a value. */
export function unknownIn(value: unknown): Unknown | undefined {
  if (value instanceof Unknown) return value;
  if (typeof value !== "object" || value === null) return undefined;
  return Object.values(value).reduce<Unknown | undefined>((first, one) => first ?? unknownIn(one), undefined);
}

/** Returns a value as text. A list is joined with commas, as CloudFormation passes it, and an object becomes JSON. */
export function stringOf(value: unknown): string {
  if (Array.isArray(value)) return value.map(stringOf).join(",");
  return typeof value === "object" ? JSON.stringify(value) : String(value as Exclude<Value, object>);
}
