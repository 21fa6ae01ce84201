/** Evaluates CloudFormation's intrinsic functions. */
import { isMembers, valueAt, type Place } from "./template-file.js";
import { stringOf, Unknown, unknownIn, type Value } from "./value.js";

const DEPTH_MAX = 100;
/** Nested substitutions can double a text at each level. */
const TEXT_LENGTH_MAX = 1_000_000;

/** What the functions look up. Each method throws `place.mistake` if the template lacks the name. */
export interface Scope {
  /** Without an attribute, this is `Ref`. */
  attribute(name: string, attribute: string | undefined, place: Place): Value;
  condition(name: string, place: Place): boolean | Unknown;
  readonly mappings: unknown;
  importValue(name: string): Value;
  stackOutput(stack: string, output: string): Value;
  /** A value of Parameter Store or Secrets Manager. */
  stored(name: string): string | Unknown;
}

/** One use of a function. Its methods throw CommandError for an argument of the wrong form. */
class Call {
  readonly scope: Scope;
  readonly place: Place;
  readonly raw: unknown;

  constructor(scope: Scope, place: Place, raw: unknown) {
    this.scope = scope;
    this.place = place;
    this.raw = raw;
  }

  get value(): Value {
    return evaluate(this.raw, this.scope, this.place);
  }

  /** Returns the arguments, none of which is evaluated yet. */
  arguments(countMin: number, countMax = countMin): Call[] {
    const { raw, place } = this;
    if (Array.isArray(raw) && raw.length >= countMin && raw.length <= countMax)
      return raw.map((one, i) => new Call(this.scope, place.at(i), one));
    const count = countMin === countMax ? countMin : `${countMin} to ${countMax}`;
    throw place.mistake(`${place.path.at(-1)} needs a list of ${count}`);
  }

  /** Calls `use` unless the value is unknown. */
  withText(use: (text: string) => Value): Value {
    const { value } = this;
    return value instanceof Unknown ? value : use(textOf(value, this.place));
  }

  withList(use: (list: readonly Value[]) => Value): Value {
    const { value } = this;
    if (Array.isArray(value)) return use(value as readonly Value[]);
    if (value instanceof Unknown) return value;
    throw this.place.mistake("a list is needed here");
  }

  get truth(): boolean | Unknown {
    const name = valueAt(this.raw, "Condition");
    const value = typeof name === "string" ? this.scope.condition(name, this.place) : this.value;
    if (typeof value === "boolean" || value instanceof Unknown) return value;
    if (value === "true" || value === "false") return value === "true";
    throw this.place.mistake("a condition is needed here");
  }
}

const FUNCTIONS: Readonly<Record<string, (call: Call) => Value>> = {
  Ref: (call) => call.withText((name) => call.scope.attribute(name, undefined, call.place)),
  "Fn::GetAtt"(call) {
    if (!Array.isArray(call.raw)) return call.withText((name) => dotted(name, call));
    const parts = call.arguments(2, 3).map(({ value }) => value);
    return unknownIn(parts) ?? dotted(joined(parts, ".", call.place) as string, call);
  },
  "Fn::Sub": substitute,
  "Fn::Join"(call) {
    const [separator, list] = call.arguments(2);
    return separator!.withText((text) => list!.withList((parts) => joined(parts, text, list!.place)));
  },
  "Fn::Split"(call) {
    const [separator, whole] = call.arguments(2);
    return separator!.withText((at) => whole!.withText((text) => text.split(at)));
  },
  "Fn::Select"(call) {
    const [index, list] = call.arguments(2);
    const select = (at: string, values: readonly Value[]): Value => {
      if (/^\d+$/.test(at) && Number(at) < values.length) return values[Number(at)];
      throw call.place.mistake(`the list of ${values.length} has no element ${at}`);
    };
    return index!.withText((at) => list!.withList((values) => select(at, values)));
  },
  "Fn::FindInMap": findInMap,
  "Fn::If"(call) {
    const [name, ifTrue, ifFalse] = call.arguments(3);
    return name!.withText((text) => {
      const truth = call.scope.condition(text, name!.place);
      return truth instanceof Unknown ? truth : (truth ? ifTrue : ifFalse)!.value;
    });
  },
  "Fn::Equals"(call) {
    const [a, b] = call.arguments(2).map(({ value }) => value);
    return unknownIn([a, b]) ?? stringOf(a) === stringOf(b);
  },
  "Fn::Not"(call) {
    const { truth } = call.arguments(1)[0]!;
    return truth instanceof Unknown ? truth : !truth;
  },
  "Fn::And": (call) => decidedBy(false, call),
  "Fn::Or": (call) => decidedBy(true, call),
  "Fn::ImportValue": (call) => call.withText((name) => call.scope.importValue(name)),
  "Fn::GetStackOutput"(call) {
    const [stack, output] = ["StackName", "OutputName"].map((name) => member(call, name));
    return stack!.withText((name) => output!.withText((key) => call.scope.stackOutput(name, key)));
  },
  "Fn::Base64": (call) => call.withText((text) => Buffer.from(text).toString("base64")),
  "Fn::Length": (call) => call.withList((list) => list.length),
  "Fn::ToJsonString": ({ value }) => unknownIn(value) ?? JSON.stringify(value),
  "Fn::GetAZs": () => new Unknown("Covey has no availability zones of AWS"),
  "Fn::Cidr": () => new Unknown("Covey has no networks of AWS"),
};

/** Throws CommandError for a mistake. */
export function evaluate(raw: unknown, scope: Scope, place: Place): Value {
  if (place.path.length > DEPTH_MAX) throw place.mistake(`this is nested over ${DEPTH_MAX} levels deep`);
  if (typeof raw === "string") return withStoredValues(raw, scope);
  if (Array.isArray(raw))
    return raw.map((one, i) => evaluate(one, scope, place.at(i))).filter((one) => one !== undefined);
  if (!isMembers(raw)) return (raw ?? undefined) as Value;
  const names = Object.keys(raw);
  const name = names.find((one) => one.startsWith("Fn::") || (one === "Ref" && names.length === 1));
  if (name === undefined) {
    const members = names.map((key) => [key, evaluate(raw[key], scope, place.at(key))] as const);
    return Object.fromEntries(members.filter(([, value]) => value !== undefined));
  }
  if (name === "Fn::Transform" || name.startsWith("Fn::ForEach::"))
    return new Unknown(`Covey does not run ${name}`);
  if (!Object.hasOwn(FUNCTIONS, name)) throw place.at(name).mistake(`there is no function ${name}`);
  if (names.length > 1) throw place.at(name).mistake(`${name} cannot have other members beside it`);
  const value = FUNCTIONS[name]!(new Call(scope, place.at(name), raw[name]));
  return typeof value === "string" ? withStoredValues(value, scope) : value;
}

export function evaluateCondition(raw: unknown, scope: Scope, place: Place): boolean | Unknown {
  return new Call(scope, place, raw).truth;
}

function textOf(value: Value, place: Place): string {
  if (typeof value === "object") throw place.mistake("text is needed here, not a list or an object");
  return String(value ?? "");
}

function joined(parts: readonly Value[], separator: string, place: Place): string | Unknown {
  const unknown = unknownIn(parts);
  if (unknown !== undefined) return unknown;
  const texts = parts.map((part) => textOf(part, place));
  if (texts.reduce((sum, text) => sum + text.length + separator.length, 0) > TEXT_LENGTH_MAX)
    throw place.mistake(`this gives more than ${TEXT_LENGTH_MAX} characters`);
  return texts.join(separator);
}

function member({ scope, place, raw }: Call, name: string): Call {
  return new Call(scope, place.at(name), valueAt(raw, name));
}

function dotted(name: string, { scope, place }: Call): Value {
  const [, resource, attribute] = /^([^.]*)\.(.*)$/s.exec(name) ?? [];
  if (resource === undefined)
    throw place.mistake(`Fn::GetAtt needs a resource and an attribute, not ${name}`);
  return scope.attribute(resource, attribute, place);
}

function substitute(call: Call): Value {
  const [pattern, variables] = Array.isArray(call.raw) ? call.arguments(1, 2) : [call];
  if (typeof pattern!.raw !== "string") throw call.place.mistake("Fn::Sub needs text");
  const values = variables?.value;
  const valueOf = (name: string): Value => {
    if (name.startsWith("!")) return `\${${name.slice(1)}}`;
    if (Object.hasOwn(variables?.raw ?? {}, name)) return valueAt(values, name) as Value;
    return name.includes(".") ? dotted(name, call) : call.scope.attribute(name, undefined, call.place);
  };
  const parts = pattern!.raw.split(/\$\{([^{}]*)\}/).map((part, i) => (i % 2 ? valueOf(part.trim()) : part));
  return joined(parts, "", call.place);
}

function findInMap(call: Call): Value {
  const all = call.arguments(3, 4);
  const keys = all.slice(0, 3).map((one) => one.withText((text) => text));
  const unknown = unknownIn(keys);
  if (unknown !== undefined) return unknown;
  const found = valueAt(call.scope.mappings, ...(keys as string[])) as Value;
  if (found !== undefined) return found;
  if (all[3] !== undefined) return member(all[3], "DefaultValue").value;
  // A template need not know the cluster's region or account, so this is a mistake only where Covey needs the value.
  return new Unknown(`Mappings has no ${keys.map(stringOf).join(".")}`);
}

/** `Fn::And` is decided by one false condition, and `Fn::Or` by one true one, even if others are unknown. */
function decidedBy(decisive: boolean, call: Call): boolean | Unknown {
  const truths = call.arguments(1, 10).map(({ truth }) => truth);
  return truths.includes(decisive) ? decisive : (unknownIn(truths) ?? !decisive);
}

/** Replaces references such as `{{resolve:ssm:/shop/stage}}`. */
function withStoredValues(text: string, scope: Scope): string | Unknown {
  const parts = text.split(/\{\{resolve:[\w-]+:([^{}]+)\}\}/);
  const values = parts.map((part, i) => (i % 2 ? scope.stored(part) : part));
  return unknownIn(values) ?? values.map(stringOf).join("");
}
