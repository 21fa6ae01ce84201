/**
 * Validates untrusted JSON from a disk or a peer against a zod schema. A hostile document is cheap to reject: `list`
 * checks the length before reading any entries and stops at the first bad one, whereas zod's own array would report
 * them all.
 */
import { z } from "zod";

const ROW_ADDITIONS_MAX = 32;

/** Thrown when a document does not match its schema, which means that no version of this code wrote it. */
export class FormatError extends Error {
  /** Location of the problem, such as `partitions.17.replicas`. Empty if it concerns the whole document. */
  readonly path: string;

  constructor(path: string, problem: string, options?: { cause: unknown }) {
    super(path === "" ? problem : `${path}: ${problem}`, options);
    this.name = "FormatError";
    this.path = path;
  }
}

/** Parses and validates a JSON document. Throws only FormatError. */
export function parseDocument<T>(schema: z.ZodType<T>, bytes: Uint8Array, bytesMax: number): T {
  if (bytes.length > bytesMax)
    throw new FormatError("", `${bytes.length} bytes, expected at most ${bytesMax}`);
  let value: unknown;
  try {
    value = JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes));
  } catch (cause) {
    throw new FormatError("", "not JSON", { cause });
  }
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  const { path, message } = result.error.issues[0]!;
  throw new FormatError(path.join("."), message);
}

/**
 * A string schema that measures length in UTF-16 code units, as JavaScript does. zod's own limits count code points.
 */
export function text(lengthMin: number, lengthMax: number) {
  return z
    .string()
    .refine(
      ({ length }) => length >= lengthMin && length <= lengthMax,
      `expected ${lengthMin} to ${lengthMax} characters`,
    );
}

export function list<T>(entry: z.ZodType<T>, lengthMin: number, lengthMax: number) {
  return anyList(lengthMin, lengthMax).transform((values, context): readonly T[] => {
    const entries: T[] = [];
    for (const [position, value] of values.entries()) {
      const result = entry.safeParse(value);
      if (!result.success) {
        const issue = result.error.issues[0]!;
        context.addIssue({ ...issue, path: [position, ...issue.path] });
        return z.NEVER;
      }
      entries.push(result.data);
    }
    return entries;
  });
}

/**
 * A schema for an object that is stored as an array of its values, in the order of `shape`. Trailing optional values
 * may be omitted or null. Further values are ignored like an object's unknown fields, because a later release may add them.
 */
export function row<Shape extends z.ZodRawShape>(shape: Shape) {
  const names = Object.keys(shape);
  return anyList(0, names.length + ROW_ADDITIONS_MAX)
    .transform((values) => {
      const fields: Record<string, unknown> = {};
      for (let i = 0; i < Math.min(values.length, names.length); i++)
        fields[names[i]!] = values[i] ?? undefined;
      return fields;
    })
    .pipe(z.object(shape));
}

function anyList(lengthMin: number, lengthMax: number) {
  return z.custom<readonly unknown[]>(
    (value) => Array.isArray(value) && value.length >= lengthMin && value.length <= lengthMax,
    `expected a list of ${lengthMin} to ${lengthMax} entries`,
  );
}
