/**
 * Checks a request against the constraints in its shape. Runs after type-check.ts, so every value already has the right
 * type. violations.ts decides which violations are reported.
 */
import { NAME_PATTERN } from "./members.js";
import type { IntegerShape, ListShape, MapShape, Shape, StringShape, StructureShape } from "./shape.js";
import { unsupported } from "./unsupported.js";
import { violationError, type Violation } from "./violations.js";

const VIOLATIONS_MAX = 10;
const NAME = /^[a-zA-Z0-9_.-]*$/;
const TABLE_NAME_LENGTH_MIN = 3;
const TABLE_NAME_LENGTH_MAX = 255;
const TABLE_ARN_LENGTH_MAX = 1024;
const COUNTED_LENGTH_MAX = 256 * 1024;

type Path = Violation["path"];

/** Throws ValidationException when a constraint is violated. */
export function checkConstraints(shape: StructureShape, input: Readonly<Record<string, unknown>>): void {
  const check = new ConstraintCheck(shape);
  check.members(shape, input, []);
  if (check.violations.length === 0) return;
  const error = violationError(check.violations, shape.steps);
  if (error !== undefined) throw error;
}

class ConstraintCheck {
  readonly violations: Violation[] = [];
  /**
   * True if table names are measured in UTF-16 code units, as they are in table operations. All other operations count
   * code points.
   */
  readonly #countsUnits: boolean;

  constructor(request: StructureShape) {
    this.#countsUnits = request.steps === undefined;
  }

  members(shape: StructureShape, value: Readonly<Record<string, unknown>>, path: Path): void {
    for (const [name, member] of shape.members) {
      const found = value[name];
      if (found !== undefined) this.#check(member, found, [...path, name]);
      else if (member.required === true) this.#add(member, [...path, name], null, "Member must not be null");
      if (this.#isFull()) return;
    }
  }

  #check(shape: Shape, value: unknown, path: Path): void {
    switch (shape.kind) {
      case "string":
        this.#string(shape, value as string, path);
        return;
      case "tableName":
        this.#tableName(shape, value as string, path);
        return;
      case "integer":
        this.#integer(shape, value as number, path);
        return;
      case "list":
        this.#list(shape, value as readonly unknown[], path);
        return;
      case "map":
        this.#map(shape, value as Readonly<Record<string, unknown>>, path);
        return;
      case "structure":
        this.members(shape, value as Readonly<Record<string, unknown>>, path);
        return;
      case "unsupported":
        throw unsupported(shape.feature);
      case "boolean":
      case "timestamp":
      case "attributes":
      case "value":
    }
  }

  #string(shape: StringShape, value: string, path: Path): void {
    if (shape.values !== undefined && !shape.values.includes(value)) {
      this.#add(shape, path, value, `Member must satisfy enum value set: [${shape.values.join(", ")}]`);
    }
    if (shape.pattern !== undefined && !new RegExp(`^(?:${shape.pattern})$`).test(value)) {
      this.#add(shape, path, value, matching(shape.pattern));
    }
    if (shape.lengthMin !== undefined || shape.lengthMax !== undefined) {
      this.#length(shape, shape, characterCount(value), path, value);
    }
  }

  #tableName(shape: Shape, value: string, path: Path): void {
    if (value === "") {
      this.#add(shape, path, value, atLeast(1));
      return;
    }
    if (value.startsWith("arn:")) {
      this.#length(shape, { lengthMax: TABLE_ARN_LENGTH_MAX }, value.length, path, value);
      return;
    }
    const length = this.#countsUnits ? value.length : characterCount(value);
    this.#length(shape, { lengthMax: TABLE_NAME_LENGTH_MAX }, length, path, value);
    if (!NAME.test(value)) this.#add(shape, path, value, matching(NAME_PATTERN));
    this.#length(shape, { lengthMin: TABLE_NAME_LENGTH_MIN }, length, path, value);
  }

  #integer(shape: IntegerShape, value: number, path: Path): void {
    if (shape.min !== undefined && value < shape.min) {
      this.#add(shape, path, value, `Member must have value greater than or equal to ${shape.min}`);
    }
    if (shape.max !== undefined && value > shape.max) {
      this.#add(shape, path, value, `Member must have value less than or equal to ${shape.max}`);
    }
  }

  #list(shape: ListShape, value: readonly unknown[], path: Path): void {
    this.#length(shape, shape, value.length, path, value);
    for (let i = 0; i < value.length && !this.#isFull(); i++) {
      this.#element(shape.of, value[i], [...path, String(i + 1), "member"]);
    }
  }

  #map(shape: MapShape, value: Readonly<Record<string, unknown>>, path: Path): void {
    const names = Object.keys(value);
    if (shape.lengthMin !== undefined && names.length < shape.lengthMin) {
      this.#add(shape, path, value, atLeast(shape.lengthMin), true);
    }
    const { keys, values } = shape;
    if (keys !== undefined && !names.every(keys.fits)) {
      this.#add(shape, path, value, `Map keys must satisfy constraint: [${keys.constraint}]`);
    }
    if (values !== undefined) {
      const fits = (list: unknown): boolean =>
        Array.isArray(list) && list.length >= values.lengthMin && list.length <= values.lengthMax;
      if (!names.every((name) => fits(value[name]))) {
        const constraints = [atMost(values.lengthMax), atLeast(values.lengthMin)];
        this.#add(shape, path, value, `Map value must satisfy constraint: [${constraints.join(", ")}]`);
      }
    }
    for (const name of names) {
      if (this.#isFull()) return;
      this.#element(shape.of, value[name], [...path, name, "member"]);
    }
  }

  #element(shape: Shape, element: unknown, path: Path): void {
    if (element === null) this.#add(shape, path, null, "Member must not be null");
    else this.#check(shape, element, path);
  }

  #length(
    shape: Shape,
    limits: { readonly lengthMin?: number | undefined; readonly lengthMax?: number | undefined },
    length: number,
    path: Path,
    value: unknown,
  ): void {
    if (limits.lengthMin !== undefined && length < limits.lengthMin) {
      this.#add(shape, path, value, atLeast(limits.lengthMin));
    }
    if (limits.lengthMax !== undefined && length > limits.lengthMax) {
      this.#add(shape, path, value, atMost(limits.lengthMax));
    }
  }

  #add(
    shape: Shape,
    path: Path,
    value: unknown,
    constraint: string,
    terse = "terse" in shape && shape.terse === true,
  ): void {
    this.violations.push({ path, shape, value, constraint, terse });
  }

  #isFull(): boolean {
    return this.violations.length >= VIOLATIONS_MAX;
  }
}

/** Key constraint for maps keyed by table name or ARN. The error message mentions only names. */
export const TABLE_NAMES = {
  fits: (name: string): boolean =>
    name.startsWith("arn:")
      ? name.length <= TABLE_ARN_LENGTH_MAX
      : NAME.test(name) && name.length >= TABLE_NAME_LENGTH_MIN && name.length <= TABLE_NAME_LENGTH_MAX,
  constraint: [atMost(TABLE_NAME_LENGTH_MAX), atLeast(TABLE_NAME_LENGTH_MIN), matching(NAME_PATTERN)].join(
    ", ",
  ),
};

/** Counts code points, so a surrogate pair counts as one, and so does a lone surrogate. */
function characterCount(text: string): number {
  // Such a text is beyond every limit, however it is counted.
  if (text.length > COUNTED_LENGTH_MAX) return text.length;
  let count = 0;
  for (let i = 0; i < text.length; i += text.codePointAt(i)! > 0xffff ? 2 : 1) count++;
  return count;
}

function atLeast(length: number): string {
  return `Member must have length greater than or equal to ${length}`;
}

function atMost(length: number): string {
  return `Member must have length less than or equal to ${length}`;
}

function matching(pattern: string): string {
  return `Member must satisfy regular expression pattern: ${pattern}`;
}
