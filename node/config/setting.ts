/**
 * Helpers for declaring settings. The zod schema validates the value, and the description supplies the text for
 * `--help`, error messages and docs/configuration.md. A registry links the two, so that every setting is documented.
 */
import { z } from "zod";
import { DURATION, parseQuantity, SIZE, type Quantity } from "./quantities.js";

export interface SettingDescription {
  /** How a flag or variable is parsed before the schema validates it. */
  readonly kind: "text" | "integer" | "switch" | "list";
  /** Short description. Starts with a capital letter and has no final period. */
  readonly summary: string;
  /** Describes valid values. Completes the phrase "must be …". */
  readonly expected: string;
  /** The trade-offs of changing the value, in full sentences. */
  readonly cost?: string;
  /** Display text for a default that has a unit or depends on other settings. */
  readonly defaultText?: string;
  /** The flag name without dashes, if it differs from the setting's name in kebab case. */
  readonly flag?: string;
  /** Placeholder for the value in `--help`. */
  readonly placeholder: string;
}

export const descriptions = z.registry<SettingDescription>();

/** The text that describes a setting in the help and the reference. */
type SettingText = Pick<SettingDescription, "summary" | "cost" | "defaultText" | "flag"> & {
  readonly placeholder?: string;
};

interface NumberSettingText extends SettingText {
  readonly range: readonly [min: number, max: number];
}

interface QuantityText extends SettingText {
  /** The lowest and the highest value, with units. */
  readonly range: readonly [min: string, max: string];
}

/**
 * Registers the description of a schema. Call it last, after defaults are added, because each zod method returns a new
 * schema without the description.
 */
export function setting<T extends z.ZodType>(schema: T, description: SettingDescription): T {
  descriptions.add(schema, description);
  return schema;
}

function integer<T extends z.ZodType>(
  { range: [min, max], ...words }: NumberSettingText,
  finish: (schema: z.ZodInt) => T,
): T {
  return setting(finish(z.int().min(min).max(max)), {
    kind: "integer",
    expected: `a whole number from ${min} to ${max}`,
    placeholder: "number",
    ...words,
  });
}

export function port(standard: number, words: SettingText) {
  return count(standard, { range: [0, 65_535], ...words });
}

/** Defines a duration setting. Its value is in milliseconds, so its name must end in `Ms`. */
export function duration(standard: string, words: QuantityText) {
  return quantity(DURATION, standard, words);
}

/** Defines a size setting. Its value is in bytes, so its name must contain `Bytes`. */
export function size(standard: string, words: QuantityText) {
  return quantity(SIZE, standard, words);
}

function quantity(kind: Quantity, standard: string, { range: [min, max], ...words }: QuantityText) {
  const schema = z
    .union([z.string(), z.number()])
    .transform((value) => parseQuantity(kind, String(value)))
    .pipe(z.int().min(parseQuantity(kind, min)!).max(parseQuantity(kind, max)!));
  return setting(schema.prefault(standard), {
    kind: "text",
    expected: `a ${kind.name} from ${min} to ${max}, ${kind.syntax}`,
    placeholder: kind.name,
    defaultText: `\`${standard}\``,
    ...words,
  });
}

/** Defines a percentage above 0, which may have a fraction. */
export function percent(standard: number, max: number, words: SettingText) {
  const schema = z.union([z.string(), z.number()]).transform(Number).pipe(z.number().positive().max(max));
  return setting(schema.default(standard), {
    kind: "text",
    expected: `a number above 0 and up to ${max}, such as 5 or 0.5`,
    placeholder: "percent",
    ...words,
  });
}

export function count(standard: number, words: NumberSettingText) {
  return integer(words, (schema) => schema.default(standard));
}

export function optionalCount(words: NumberSettingText) {
  return integer(words, (schema) => schema.optional());
}

const HOST = /^[A-Za-z0-9]([A-Za-z0-9.:_-]{0,252})$|^::$|^::1$/;

const HOST_WORDS = {
  kind: "text",
  expected: "a host name or an IP address",
  placeholder: "host",
} as const;

export function host(standard: string, words: SettingText) {
  return setting(z.string().regex(HOST).default(standard), { ...HOST_WORDS, ...words });
}

export function optionalHost(words: SettingText) {
  return setting(z.string().regex(HOST).optional(), { ...HOST_WORDS, ...words });
}

export function optionalFile(words: SettingText) {
  return setting(z.string().min(1).optional(), {
    kind: "text",
    expected: "the path of a file",
    placeholder: "file",
    ...words,
  });
}

export function choice<const T extends readonly [string, ...string[]]>(
  values: T,
  standard: T[number],
  words: SettingText,
) {
  return setting(z.enum(values).default(standard as never), {
    kind: "text",
    expected: values.map((value) => `"${value}"`).join(" or "),
    placeholder: values.join("|"),
    ...words,
  });
}

export function toggle(standard: boolean, words: SettingText) {
  return setting(z.boolean().default(standard), {
    kind: "switch",
    expected: `"true" or "false"`,
    placeholder: "true|false",
    ...words,
  });
}
