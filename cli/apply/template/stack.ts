/** One template with its parameters. Nothing is evaluated until it is asked for, so a resource that Covey lacks cannot fail. */
import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import type { ArnScope } from "../../../core/ids.js";
import { declarationsOf, type Declaration } from "./declaration.js";
import { evaluate, evaluateCondition, type Scope } from "./intrinsics.js";
import type { StackSource } from "./project.js";
import { expandSam } from "./sam.js";
import { membersAt, Place, TemplateFile, valueAt } from "./template-file.js";
import { Missing, stringOf, Unknown, type Value } from "./value.js";

export const NESTED_STACK = "AWS::CloudFormation::Stack";
const NESTING_MAX = 8;

export interface Resource extends Declaration {
  /** The logical id, after those of the enclosing stacks. */
  readonly id: string;
  readonly stack: Stack;
}

/** What lies outside a stack. */
export interface Surroundings extends Pick<Scope, "importValue" | "stackOutput"> {
  readonly scope: ArnScope;
  /** The value of `--parameter` with this name. */
  given(name: string): string | undefined;
  /** Throws CommandError if the type has no such attribute. Without one, this is `Ref`. */
  attribute(resource: Resource, attribute: string | undefined, place: Place): Value;
  readFile(path: string): TemplateFile;
}

/** Its methods throw CommandError for a mistake in the template. */
export class Stack implements Scope {
  readonly source: StackSource;
  readonly file: TemplateFile;
  readonly #outside: Surroundings;
  /** The resource in the enclosing stack that stands for this one. */
  readonly #parent: Resource | undefined;
  readonly #declared = new Map<string, Resource>();
  readonly #values = new Map<string, unknown>();
  readonly #evaluating = new Set<string>();

  constructor(source: StackSource, outside: Surroundings, file = source.file, parent?: Resource) {
    this.source = source;
    this.file = file;
    this.#outside = outside;
    this.#parent = parent;
    const prefix = parent === undefined ? "" : `${parent.id}/`;
    for (const one of expandSam(declarationsOf(file, prefix, source.manifests.length > 0), file)) {
      if (this.#declared.has(one.localId))
        throw one.place.mistake(`two resources have the id ${one.localId}`);
      this.#declared.set(one.localId, { ...one, id: prefix + one.localId, stack: this });
    }
  }

  get mappings(): unknown {
    return this.file.content["Mappings"];
  }

  /** Also those whose condition is false. */
  get declared(): Resource[] {
    return [...this.#declared.values()];
  }

  /** Whether the resource's condition holds. */
  exists({ attributes, place }: Pick<Resource, "attributes" | "place">): boolean | Unknown {
    const name = attributes["Condition"];
    return name === undefined || this.condition(stringOf(name), place);
  }

  property({ properties, place }: Resource, name: string): Value {
    return evaluate(properties[name], this, place.at(name));
  }

  /** Returns the stack that a resource of the type NESTED_STACK stands for, unless its template is elsewhere. */
  nested(resource: Resource): Stack | Unknown {
    return this.#once(`stack ${resource.id}`, resource.place, () => {
      if (resource.id.split("/").length > NESTING_MAX)
        throw resource.place.mistake(`stacks are nested over ${NESTING_MAX} levels deep`);
      const path = this.localPath(resource.properties["TemplateURL"]);
      if (path === undefined) return new Unknown(`the template of ${resource.id} is not in the project`);
      return new Stack(this.source, this.#outside, this.#outside.readFile(path), resource);
    });
  }

  /** Returns the file or folder that a path, or the key or URL of an asset, stands for. `raw` is not evaluated. */
  localPath(raw: unknown): string | undefined {
    // The start of an asset's URL has the name of a bucket that only AWS knows.
    const text = [valueAt(raw, "Fn::Join", 1) ?? raw].flat().at(-1);
    const key = valueAt(text, "Fn::Sub") ?? text;
    if (typeof key !== "string") return undefined;
    return this.source.assetOf(key) ?? [resolve(dirname(this.file.path), key)].find(existsSync);
  }

  get outputNames(): string[] {
    return Object.keys(membersAt(this.file.content, "Outputs"));
  }

  /** Returns the output's value, or with `Export` the name under which it is exported. Undefined if its condition is false. */
  output(name: string, part: "Value" | "Export" = "Value"): Value {
    const place = new Place(this.file, ["Outputs", name], `output ${name}`);
    const attributes = membersAt(this.file.content, ...place.path);
    const path = part === "Value" ? [part] : [part, "Name"];
    return this.#once(`${part} of output ${name}`, place, () => {
      const exists = this.exists({ attributes, place });
      return exists === true
        ? evaluate(valueAt(attributes, ...path), this, place.at(...path))
        : exists || undefined;
    });
  }

  attribute(name: string, attribute: string | undefined, place: Place): Value {
    if (attribute === undefined && name.startsWith("AWS::")) return this.#pseudoParameter(name, place);
    if (attribute === undefined && valueAt(this.file.content, "Parameters", name) !== undefined)
      return this.#parameter(name);
    const resource = this.#declared.get(name);
    if (resource === undefined) {
      if (this.#mayBeGenerated(name)) return new Unknown(`Covey does not make ${name}`);
      throw place.mistake(`the template has no resource or parameter ${name}`);
    }
    const exists = this.exists(resource);
    if (exists !== true) return exists || new Unknown(`the condition of ${resource.id} is false`);
    if (resource.type !== NESTED_STACK)
      return this.#once(`${name}.${attribute ?? "Ref"}`, place, () =>
        this.#outside.attribute(resource, attribute, place),
      );
    const inner = this.nested(resource);
    if (inner instanceof Unknown) return inner;
    if (attribute === undefined) return inner.#pseudoParameter("AWS::StackId", place);
    const output = attribute.replace(/^Outputs\./, "");
    if (!inner.outputNames.includes(output)) throw place.mistake(`${name} has no output ${output}`);
    return inner.output(output);
  }

  condition(name: string, place: Place): boolean | Unknown {
    const own = new Place(this.file, ["Conditions", name], `condition ${name}`);
    const raw = valueAt(this.file.content, ...own.path);
    if (raw === undefined) throw place.mistake(`the template has no condition ${name}`);
    return this.#once(own.subject, own, () => evaluateCondition(raw, this, own));
  }

  importValue(name: string): Value {
    return this.#outside.importValue(name);
  }

  stackOutput(stack: string, output: string): Value {
    return this.#outside.stackOutput(stack, output);
  }

  stored(name: string): string | Unknown {
    return this.#outside.given(name) ?? new Missing(`${name} is stored at AWS`, name);
  }

  /** Throws CommandError if the parameter's value is not one that it allows. */
  checkParameter(name: string): void {
    if (valueAt(this.file.content, "Parameters", name) !== undefined) this.#parameter(name);
  }

  #parameter(name: string): Value {
    const place = new Place(this.file, ["Parameters", name], `parameter ${name}`);
    const { Type, Default, AllowedValues: allowed } = membersAt(this.file.content, ...place.path);
    const type = String(Type);
    const passed = this.#passed(name, place);
    const value = passed ?? (Default as Value) ?? new Missing(`the parameter ${name} has no value`, name);
    if (value instanceof Unknown) return value;
    // Such a parameter names a value in Parameter Store. On the command line, it is that value.
    const isStored = type.startsWith("AWS::SSM::Parameter::Value") && (passed === undefined || this.#parent);
    const text = isStored ? this.stored(stringOf(value)) : stringOf(value);
    if (text instanceof Unknown) return text;
    const values = /List/.test(type) ? text.split(",").map((one) => one.trim()) : [text];
    if (!isStored && Array.isArray(allowed) && !values.every((one) => allowed.map(String).includes(one)))
      throw place.mistake(`it must be one of ${allowed.join(", ")}`);
    return /List/.test(type) ? values : text;
  }

  #passed(name: string, place: Place): Value {
    const parent = this.#parent;
    if (parent === undefined) return this.#outside.given(name);
    const raw = valueAt(parent.properties, "Parameters", name);
    return this.#once(place.subject, place, () =>
      evaluate(raw, parent.stack, parent.place.at("Parameters", name)),
    );
  }

  #pseudoParameter(name: string, place: Place): Value {
    const { region, accountId } = this.#outside.scope;
    const stackName = [this.source.name, ...(this.#parent?.id.split("/") ?? [])].join("-");
    const values: Record<string, Value> = {
      "AWS::AccountId": accountId,
      "AWS::NoValue": undefined,
      "AWS::NotificationARNs": [],
      "AWS::Partition": "aws",
      "AWS::Region": region,
      "AWS::StackId": `arn:aws:cloudformation:${region}:${accountId}:stack/${stackName}/00000000-0000-0000-0000-000000000000`,
      "AWS::StackName": stackName,
      "AWS::URLSuffix": "amazonaws.com",
    };
    if (!(name in values)) throw place.mistake(`there is no pseudo parameter ${name}`);
    return values[name];
  }

  /** SAM and loops make resources that a template can refer to, such as `ServerlessRestApi`. */
  #mayBeGenerated(name: string): boolean {
    return Object.entries(membersAt(this.file.content, "Resources")).some(
      ([id, body]) =>
        id.startsWith("Fn::") ||
        (String(valueAt(body, "Type")).startsWith("AWS::Serverless::") &&
          (name.startsWith(id) || name.startsWith("Serverless"))),
    );
  }

  #once<T>(key: string, place: Place, compute: () => T): T {
    if (this.#values.has(key)) return this.#values.get(key) as T;
    if (this.#evaluating.has(key)) throw place.mistake(`${key} depends on itself`);
    this.#evaluating.add(key);
    const value = compute();
    this.#values.set(key, value);
    return value;
  }
}
