/** Finds the stacks in what the CDK, SAM or the Serverless Framework has written, or in a single template. */
import { existsSync, statSync } from "node:fs";
import { basename, dirname, join, parse, resolve } from "node:path";
import type { ArnScope } from "../../../core/ids.js";
import { CommandError } from "../../command-context.js";
import type { TemplateOptions } from "../application.js";
import { isMembers, membersAt, TemplateFile, valueAt } from "./template-file.js";
import { stringOf } from "./value.js";

const STACK_NAME = /^[A-Za-z][A-Za-z0-9-]{0,127}$/;
const SERVERLESS_STATE = "serverless-state.json";
const SERVERLESS_TEMPLATE = "cloudformation-template-update-stack.json";
const CDK_MANIFEST = "manifest.json";
/** What to look for in a folder, in this order. As with `sam deploy`, a build comes before its source. */
const ENTRY_FILES = [
  `cdk.out/${CDK_MANIFEST}`,
  `.serverless/${SERVERLESS_STATE}`,
  SERVERLESS_STATE,
  SERVERLESS_TEMPLATE,
  ".aws-sam/build/template.yaml",
  ...["template.yaml", "template.yml", "template.json"],
  ...["cdk.json", "serverless.yml", "serverless.yaml"],
  CDK_MANIFEST,
];
const STAGE_DEPTH_MAX = 8;

export interface StackSource {
  readonly name: string;
  readonly file: TemplateFile;
  /** A stack that is not selected only gives its outputs to the others. */
  readonly isSelected: boolean;
  /** The name comes from a file's or folder's, so another project could have the same. */
  readonly isNameGuessed?: boolean;
  /** Where the tool meant to deploy it. ARNs of that region and account mean the cluster's. */
  readonly home: Partial<ArnScope>;
  /** Returns the local file or folder that the tool would upload to this key or URL in S3. */
  readonly assetOf: (key: string) => string | undefined;
  /** The files besides the template that describe it. */
  readonly manifests: readonly string[];
}

export interface Project {
  readonly stacks: readonly StackSource[];
  readonly options: TemplateOptions;
}

/** Throws CommandError. */
export function readProject(path: string, options: TemplateOptions): Project {
  const stacks = stacksAt(entryFileOf(path), options.stack ?? []);
  const invalid = stacks.find(({ name }) => !STACK_NAME.test(name));
  if (invalid !== undefined)
    throw new CommandError(
      `"${invalid.name}" cannot be a stack's name: give --stack up to 128 letters, digits and hyphens, with a letter first`,
    );
  return { stacks, options };
}

function entryFileOf(path: string): string {
  if (!existsSync(path)) throw new CommandError(`there is no file or folder ${path}`);
  if (!statSync(path).isDirectory()) return resolve(path);
  const found = ENTRY_FILES.map((name) => resolve(path, name)).find(existsSync);
  if (found !== undefined) return found;
  throw new CommandError(`${path} has no cdk.out, .serverless or template.yaml; name the template's file`);
}

function stacksAt(path: string, names: readonly string[]): StackSource[] {
  const [folder, name] = [dirname(path), basename(path)];
  if (name === "cdk.json") throw new CommandError('run "cdk synth" first, which writes cdk.out');
  if (/^serverless\.ya?ml$/.test(name))
    throw new CommandError('run "serverless package" first, which writes .serverless');
  if (name === CDK_MANIFEST) return selectedStacks(cdkStacks(folder, 0), names);
  if (name.endsWith(".template.json") && existsSync(join(folder, CDK_MANIFEST))) {
    const stacks = cdkStacks(folder, 0);
    const own = stacks.find(({ file }) => file.path === path);
    if (own !== undefined) return selectedStacks(stacks, [own.name]);
  }
  if (names.length > 1) throw new CommandError("a template is one stack, so give --stack only once");
  if ([SERVERLESS_STATE, SERVERLESS_TEMPLATE].includes(name) && existsSync(join(folder, SERVERLESS_STATE)))
    return [serverlessStack(folder, names[0])];
  const named =
    names[0] === undefined ? { name: guessedName(path), isNameGuessed: true } : { name: names[0] };
  return [
    {
      ...named,
      file: new TemplateFile(path),
      isSelected: true,
      home: {},
      assetOf: () => undefined,
      manifests: [],
    },
  ];
}

function guessedName(path: string): string {
  const { dir, name } = parse(path);
  const text = name === "template" ? basename(dir.replace(/[/\\]\.aws-sam[/\\]build$/, "")) : name;
  return text.replace(/[^A-Za-z0-9]+/g, "-").replace(/^[^A-Za-z]+/, "");
}

function serverlessStack(folder: string, name: string | undefined): StackSource {
  const service = membersAt(new TemplateFile(join(folder, SERVERLESS_STATE)).content, "service");
  const { stackName, stage = "dev", region } = membersAt(service, "provider");
  return {
    name: name ?? stringOf(stackName ?? `${stringOf(service["service"])}-${stringOf(stage)}`),
    file: new TemplateFile(join(folder, SERVERLESS_TEMPLATE)),
    isSelected: true,
    home: typeof region === "string" ? { region } : {},
    assetOf: (key) => [join(folder, basename(key))].find(existsSync),
    manifests: [join(folder, SERVERLESS_STATE)],
  };
}

interface CdkStack extends Omit<StackSource, "isSelected"> {
  /** Such as `Prod/Shop`. */
  readonly displayName: string;
  /** The folder of its stage. Undefined outside stages. */
  readonly stage: string | undefined;
}

/** Reads a cloud assembly, and those of its stages. */
function cdkStacks(folder: string, depth: number): CdkStack[] {
  const manifest = new TemplateFile(join(folder, CDK_MANIFEST));
  const { artifacts, missing } = manifest.content;
  if (!isMembers(artifacts) || depth > STAGE_DEPTH_MAX)
    throw new CommandError(`${manifest.name} is not the manifest of a cloud assembly`);
  if (Array.isArray(missing) && missing.length > 0)
    throw new CommandError(
      `${manifest.name} lacks values that the app looks up at AWS, so its templates hold dummies; run "cdk synth" with AWS credentials`,
    );
  const pathIn = (artifact: unknown, property: string): string =>
    resolve(folder, String(valueAt(artifact, "properties", property)));
  const assetManifests = Object.values(artifacts)
    .filter((artifact) => valueAt(artifact, "type") === "cdk:asset-manifest")
    .map((artifact) => pathIn(artifact, "file"));
  const assets = new Map(assetManifests.flatMap(cdkAssets));
  return Object.entries(artifacts).flatMap(([id, artifact]): CdkStack[] => {
    const { type, environment, displayName = id } = membersAt(artifact);
    if (type === "cdk:cloud-assembly") return cdkStacks(pathIn(artifact, "directoryName"), depth + 1);
    if (type !== "aws:cloudformation:stack") return [];
    const [, accountId, region] =
      /^aws:\/\/(?:unknown-account|(.+))\/(?:unknown-region|(.+))$/.exec(String(environment)) ?? [];
    return [
      {
        name: stringOf(valueAt(artifact, "properties", "stackName") ?? id),
        displayName: String(displayName).replace(/ \(.*\)$/, ""),
        stage: depth === 0 ? undefined : folder,
        file: new TemplateFile(pathIn(artifact, "templateFile")),
        home: { ...(accountId && { accountId }), ...(region && { region }) },
        assetOf: (key) => assets.get(basename(key)),
        manifests: [manifest.path, ...assetManifests],
      },
    ];
  });
}

/** Returns the local path of each key in S3. */
function cdkAssets(path: string): [key: string, path: string][] {
  return Object.values(membersAt(new TemplateFile(path).content, "files")).flatMap((asset) =>
    Object.values(membersAt(asset, "destinations")).map((destination): [string, string] => [
      basename(String(valueAt(destination, "objectKey"))),
      resolve(dirname(path), String(valueAt(asset, "source", "path"))),
    ]),
  );
}

/** By default, as with `cdk deploy --all`, these are the stacks outside stages. An app with only one stage gives that. */
function selectedStacks(stacks: readonly CdkStack[], names: readonly string[]): StackSource[] {
  const list = stacks.map(({ displayName }) => displayName).join(", ") || "none";
  const isNamed = ({ name, displayName }: CdkStack, given: string): boolean =>
    given === name || `${displayName}/`.startsWith(`${given.replace(/\/\*+$/, "")}/`);
  const unknown = names.find((given) => !stacks.some((stack) => isNamed(stack, given)));
  if (unknown !== undefined) throw new CommandError(`there is no stack ${unknown}; the app has: ${list}`);
  const isOneStage = new Set(stacks.map(({ stage }) => stage)).size === 1;
  const isSelected = (stack: CdkStack): boolean =>
    names.length === 0
      ? isOneStage || stack.stage === undefined
      : names.some((given) => isNamed(stack, given));
  const chosen = stacks.filter(isSelected).map(({ name }) => name);
  if (chosen.length === 0 || new Set(chosen).size < chosen.length)
    throw new CommandError(`choose the stacks with --stack; the app has: ${list}`);
  return stacks.map((stack) => ({ ...stack, isSelected: isSelected(stack) }));
}
