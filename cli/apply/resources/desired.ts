/** Evaluates a project for one cluster: what the cluster should have, and what is left out. */
import type { ArnScope } from "../../../core/ids.js";
import type { Application, AppliedFunction, AppliedStack } from "../application.js";
import { TABLE_TYPES } from "../template/declaration.js";
import type { Project } from "../template/project.js";
import { NESTED_STACK, type Resource, type Stack } from "../template/stack.js";
import { Stacks } from "../template/stacks.js";
import { Place } from "../template/template-file.js";
import { stringOf, Unknown } from "../template/value.js";
import { readFunction } from "./function.js";
import { INLINE_POLICY_TYPES, readIdentities, type DesiredIdentities } from "./identities.js";
import { FUNCTION, MANAGED_POLICY, Naming, PROVIDER, ROLE, TRIGGER, type Existing } from "./naming.js";
import { PolicyReader } from "./policy-document.js";
import { ifKnown, Reading } from "./reading.js";
import { readTable, type DesiredTable } from "./table.js";
import { readTrigger, type DesiredTrigger } from "./trigger.js";
import { trustingWorkers } from "./workers.js";

const APPLIED_TYPES = [
  ...TABLE_TYPES,
  ROLE,
  MANAGED_POLICY,
  ...INLINE_POLICY_TYPES,
  PROVIDER,
  TRIGGER,
  NESTED_STACK,
];
const KNOWN_TRANSFORMS = /^AWS::(Serverless-2016-10-31|LanguageExtensions)$/;

type Named = Pick<DesiredTable, "resource" | "name">;

export interface Desired extends DesiredIdentities {
  readonly tables: readonly DesiredTable[];
  /** `role` is the name of the role of the trigger's function. */
  readonly triggers: readonly (DesiredTrigger & { readonly role: string | undefined })[];
  readonly application: Application;
}

export interface Cluster extends Existing {
  readonly scope: ArnScope;
  /** Whether it has a user, role or managed policy. */
  exists(arn: string): boolean;
  userArnOf(name: string): string | undefined;
}

/** Reads only templates. Throws CommandError for a mistake in them. */
export function evaluateProject(project: Project, cluster: Cluster): Desired {
  const { scope } = cluster;
  const naming = new Naming(scope, cluster);
  const stacks = new Stacks(project, scope, (...reference) => naming.attribute(...reference));
  const reading = new Reading(scope, project.options.without ?? []);
  const resources = stacks.selected.flatMap((stack) => stacks.resourcesOf(stack));
  const ofType = (...types: string[]): Resource[] => resources.filter(({ type }) => types.includes(type));
  for (const resource of ofType(...APPLIED_TYPES)) checkExistence(resource, reading);

  const roleArns = new Set(ofType(ROLE).map((role) => naming.iamArnOf(role)));
  const exists = (arn: string): boolean => roleArns.has(arn) || cluster.exists(arn);
  const documents = new PolicyReader(reading, exists);
  const tables = ofType(...TABLE_TYPES).map((one) => readTable(one, naming.nameOf(one), reading, documents));
  const identities = readIdentities(resources, { reading, naming, documents, exists });
  const mappings = ofType(TRIGGER).flatMap((one) => readTrigger(one, tables, reading) ?? []);

  const functions = new Map<Resource, AppliedFunction>();
  const triggers = mappings.map((trigger) => {
    const { functionName: name } = trigger;
    const resource = ofType(FUNCTION).find((one) => isFunctionNamed(one, name, naming));
    if (resource === undefined) {
      reading.skip(
        trigger.resource.place,
        `the code and role of the function ${name}, which is not in the project`,
      );
      return { ...trigger, role: undefined };
    }
    const arn = ifKnown(resource.stack.property(resource, "Role"), reading, resource.place, "the role");
    const local = typeof arn === "string" ? documents.localArn(arn, resource) : undefined;
    if (local !== undefined && !exists(local))
      reading.skip(resource.place, `the role ${local}, which the cluster does not have`);
    const role = local !== undefined && exists(local) ? local : undefined;
    functions.set(resource, readFunction(resource, { name, role }, reading));
    return { ...trigger, role: role?.split("/").at(-1) };
  });

  const { policies, providers } = identities;
  const roles = identities.roles.map((role) =>
    triggers.some((one) => one.role === role.name)
      ? trustingWorkers(role, project.options.worker ?? [], cluster)
      : role,
  );
  const named: Named[][] = [tables, [...roles], [...policies], [...providers]];
  for (const list of named)
    refuseTwins(list, ({ name }) => (list === tables ? name : name.toLowerCase()), "name");
  refuseTwins(
    triggers,
    (one) => `${one.functionName}${one.qualifier} ${one.tableName}`,
    "function and stream",
  );
  const names = [
    ...named.flat(),
    ...[...functions].map(([resource, { name }]) => ({ resource, name })),
    ...triggers.map(({ resource }) => ({ resource, name: cluster.madeTrigger(resource) })),
  ];
  const applied = stacks.selected.map((stack) => appliedStack(stack, names, reading));
  stacks.checkParameters();
  const foreign = resources.filter((one) => !APPLIED_TYPES.includes(one.type) && !functions.has(one));
  const skipped = [...reading.skipped, ...foreignLines(project, foreign, documents)];
  const files = [...new Set([...project.stacks.flatMap(({ manifests }) => manifests), ...stacks.files])];
  const application = {
    region: scope.region,
    stacks: applied,
    functions: [...functions.values()],
    skipped,
    files,
  };
  return { roles, policies, providers, tables, triggers, application };
}

function checkExistence(resource: Resource, reading: Reading): void {
  const { stack, place, type } = resource;
  const exists = stack.exists(resource);
  if (exists instanceof Unknown)
    throw place.beside("Condition").mistake(`its condition is not known, because ${exists.reason}`);
  if (type === NESTED_STACK)
    ifKnown(
      [stack.nested(resource)].find((one) => one instanceof Unknown),
      reading,
      place,
      "the nested stack",
    );
}

/** The name of a function that has no trigger need not be known. */
function isFunctionNamed(resource: Resource, name: string, naming: Naming): boolean {
  const given = resource.stack.property(resource, "FunctionName");
  return (given ?? naming.nameOf(resource)) === name;
}

function refuseTwins<T extends { readonly resource: Resource }>(
  all: readonly T[],
  keyOf: (one: T) => string,
  what: string,
): void {
  const seen = new Map<string, Resource>();
  for (const one of all) {
    const other = seen.get(keyOf(one));
    if (other !== undefined)
      throw one.resource.place.mistake(
        `it has the same ${what} as ${other.id} in the stack ${other.stack.source.name}`,
      );
    seen.set(keyOf(one), one.resource);
  }
}

function appliedStack(
  stack: Stack,
  names: readonly { readonly resource: Resource; readonly name: string | undefined }[],
  reading: Reading,
): AppliedStack {
  const own = names.filter(
    ({ resource, name }) => resource.stack.source === stack.source && name !== undefined,
  );
  const outputs = stack.outputNames.flatMap((name) => {
    const value = ifKnown(
      stack.output(name),
      reading,
      new Place(stack.file, [], `output ${name}`),
      "its value",
    );
    return value === undefined ? [] : [[name, stringOf(value)] as const];
  });
  return {
    name: stack.source.name,
    names: Object.fromEntries(own.map(({ resource, name }) => [resource.id, name!])),
    outputs: Object.fromEntries(outputs),
  };
}

/** One line for each type of resource, because an application has many that do not concern a database. */
function foreignLines({ stacks }: Project, foreign: readonly Resource[], documents: PolicyReader): string[] {
  const types = [...new Set(foreign.map(({ type }) => type))].filter((type) => type !== "AWS::CDK::Metadata");
  const transforms = stacks
    .filter(({ isSelected }) => isSelected)
    .flatMap(({ file }) => file.content["Transform"] ?? []);
  const lists: (readonly [string, Iterable<string>])[] = [
    ...types.sort().map((type) => {
      const title = type === FUNCTION ? "functions without a trigger on a table" : type;
      return [title, foreign.filter((one) => one.type === type).map(({ id }) => id)] as const;
    }),
    ["grants for other services", documents.foreignServices],
    ["AWS's managed policies", documents.foreignPolicies],
    [
      "transforms",
      transforms
        .map((one) => (typeof one === "string" ? one : JSON.stringify(one)))
        .filter((one) => !KNOWN_TRANSFORMS.test(one)),
    ],
    [
      "stacks that --stack did not select",
      stacks.filter(({ isSelected }) => !isSelected).map(({ name }) => name),
    ],
  ];
  return lists.flatMap(([title, names]) =>
    [...names].length > 0 ? `${title}: ${[...names].join(", ")}` : [],
  );
}
