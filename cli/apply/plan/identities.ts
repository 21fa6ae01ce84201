/** Plans the roles, the managed policies and the OpenID Connect providers. */
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import { contentsOf, textOf, type IamApi, type IamParameters } from "../../../toolkit/iam.js";
import { deleteRole, documentOf } from "../../../toolkit/identities.js";
import type {
  DesiredIdentities,
  DesiredPolicy,
  DesiredProvider,
  DesiredRole,
} from "../resources/identities.js";
import { iamTarget, type Entry, type IamKind } from "./inventory.js";
import type { Change } from "./plan.js";
import { changeOf, isInStacks, marksOf, removalOf, type Planning } from "./planning.js";
import { policyLines } from "./policy-lines.js";
import { creationSteps, type LiveSetting, type WantedSetting } from "./settings.js";

const CONCURRENCY = 8;
const NOUNS = { Role: "role", Policy: "policy", OpenIDConnectProvider: "provider" };

/** How one entity is made and read. */
interface Entity {
  readonly settings: Map<string, WantedSetting>;
  readonly creation: IamParameters;
  readonly readLive: () => Promise<Map<string, LiveSetting>>;
}

/** Returns phases of changes and of removals. Rejects with CommandError or ApiError. */
export async function planIdentities(
  { roles, policies, providers }: DesiredIdentities,
  planning: Planning,
): Promise<{ readonly changes: Change[][]; readonly removals: Change[][] }> {
  const { iam } = planning.session;
  const plan = <T extends DesiredRole | DesiredPolicy | DesiredProvider>(
    kind: IamKind,
    all: readonly T[],
    entityOf: (one: T, planning: Planning) => Entity,
  ): Promise<Change[]> =>
    forEachBounded(all, CONCURRENCY, (one) => changeOfEntity(kind, one, entityOf(one, planning), planning));
  const changes = [
    [
      ...(await plan("OpenIDConnectProvider", providers, provider)),
      ...(await plan("Policy", policies, policy)),
    ],
  ];
  for (const wave of inOrderOfTrust(roles, planning)) changes.push(await plan("Role", wave, role));

  const leftovers = (kind: IamKind, kept: readonly Pick<Entry, "name">[]): Entry[] =>
    planning.inventory[kind].filter(
      (entry) => isInStacks(entry, planning) && !kept.some((one) => isSameName(one, entry)),
    );
  const remove = (kind: IamKind, entry: Entry, run: () => Promise<unknown>): Change[] =>
    removalOf(`${NOUNS[kind]} ${entry.name}`, entry, run, planning);
  const oldRoles = leftovers("Role", roles).flatMap((entry) =>
    remove("Role", entry, () => deleteRole(iam, entry.name)),
  );
  const others = leftovers("OpenIDConnectProvider", providers).flatMap((entry) =>
    remove("OpenIDConnectProvider", entry, () =>
      iam.call("DeleteOpenIDConnectProvider", { OpenIDConnectProviderArn: entry.arn }),
    ),
  );
  for (const entry of leftovers("Policy", policies))
    if (await isUnused(entry, planning))
      others.push(...remove("Policy", entry, () => deletePolicy(iam, entry.arn)));
  return { changes, removals: [oldRoles, others] };
}

async function changeOfEntity(
  kind: IamKind,
  desired: DesiredRole | DesiredPolicy | DesiredProvider,
  { settings, creation, readLive }: Entity,
  planning: Planning,
): Promise<Change> {
  const { iam } = planning.session;
  const { resource, tags, name, arn } = desired;
  const [subject, target] = [`${NOUNS[kind]} ${name}`, iamTarget(kind, desired)];
  const wanted = {
    settings,
    tags,
    marks: marksOf(resource, planning),
    tag: (added: Record<string, string>) => iam.call(`Tag${kind}`, { ...target, ...tagParameters(added) }),
    untag: (key: string) => iam.call(`Untag${kind}`, { ...target, "TagKeys.member.1": key }),
  };
  const entry = planning.inventory[kind].find((one) => isSameName(one, desired));
  if (entry === undefined) {
    const steps = creationSteps(wanted, (all) =>
      iam.call(`Create${kind}`, { ...creation, ...tagParameters(all) }),
    );
    return { action: "create", subject, place: resource.place, steps };
  }
  if (entry.arn !== arn)
    throw resource.place.mistake(`${entry.arn} cannot become ${arn}; give it another name`);
  return changeOf(subject, resource, { entry, wanted, live: await readLive() }, planning);
}

function role(desired: DesiredRole, { session: { iam }, inventory: { scope } }: Planning): Entity {
  const { name: RoleName, trust, description, sessionSeconds, inline, attached } = desired;
  const call = (action: string, parameters: IamParameters = {}): Promise<string> =>
    iam.call(action, { RoleName, ...parameters });
  const MaxSessionDuration = sessionSeconds?.toString();
  const settings = new Map<string, WantedSetting>();
  settings.set("trust", {
    value: policyLines(trust, scope),
    isInitial: true,
    set: () => call("UpdateAssumeRolePolicy", { PolicyDocument: trust }),
  });
  if (description)
    settings.set("description", {
      value: description,
      isInitial: true,
      set: () => call("UpdateRole", { Description: description }),
    });
  if (MaxSessionDuration)
    settings.set("longest session", {
      value: `${MaxSessionDuration} s`,
      isInitial: true,
      set: () => call("UpdateRole", { MaxSessionDuration }),
    });
  for (const [PolicyName, PolicyDocument] of inline)
    settings.set(`policy ${PolicyName}`, {
      value: policyLines(PolicyDocument, scope),
      set: () => call("PutRolePolicy", { PolicyName, PolicyDocument }),
    });
  for (const PolicyArn of attached)
    settings.set(`policy ${PolicyArn}`, { value: "", set: () => call("AttachRolePolicy", { PolicyArn }) });

  const readLive = async (): Promise<Map<string, LiveSetting>> => {
    const xml = await call("GetRole");
    const live = new Map<string, LiveSetting>([
      ["trust", { value: policyLines(documentOf(xml, "AssumeRolePolicyDocument"), scope) }],
    ]);
    const [text, seconds] = [textOf(xml, "Description"), textOf(xml, "MaxSessionDuration")];
    if (text) live.set("description", { value: text, unset: () => call("UpdateRole", { Description: "" }) });
    if (seconds !== "3600")
      live.set("longest session", {
        value: `${seconds} s`,
        unset: () => call("UpdateRole", { MaxSessionDuration: "3600" }),
      });
    for (const PolicyName of await iam.list("ListRolePolicies", { RoleName })) {
      const value = policyLines(
        documentOf(await call("GetRolePolicy", { PolicyName }), "PolicyDocument"),
        scope,
      );
      live.set(`policy ${PolicyName}`, { value, unset: () => call("DeleteRolePolicy", { PolicyName }) });
    }
    for (const member of await iam.list("ListAttachedRolePolicies", { RoleName })) {
      const PolicyArn = textOf(member, "PolicyArn");
      live.set(`policy ${PolicyArn}`, { value: "", unset: () => call("DetachRolePolicy", { PolicyArn }) });
    }
    return live;
  };
  const creation = {
    RoleName,
    Path: desired.path,
    AssumeRolePolicyDocument: trust,
    Description: description,
    MaxSessionDuration,
  };
  return { settings, creation, readLive };
}

function policy(desired: DesiredPolicy, { session: { iam }, inventory: { scope } }: Planning): Entity {
  const { name: PolicyName, arn: PolicyArn, path: Path, document: PolicyDocument } = desired;
  const set = async (): Promise<void> => {
    // IAM keeps five versions, and the newest come first.
    for (const VersionId of (await oldVersions(iam, PolicyArn)).slice(3))
      await iam.call("DeletePolicyVersion", { PolicyArn, VersionId });
    await iam.call("CreatePolicyVersion", { PolicyArn, PolicyDocument, SetAsDefault: "true" });
  };
  const readLive = async (): Promise<Map<string, LiveSetting>> => {
    const VersionId = textOf(await iam.call("GetPolicy", { PolicyArn }), "DefaultVersionId");
    const document = documentOf(await iam.call("GetPolicyVersion", { PolicyArn, VersionId }), "Document");
    return new Map([["document", { value: policyLines(document, scope) }]]);
  };
  const settings = new Map([
    ["document", { value: policyLines(PolicyDocument, scope), isInitial: true, set }],
  ]);
  return { settings, creation: { PolicyName, Path, PolicyDocument }, readLive };
}

function provider(
  { arn: OpenIDConnectProviderArn, url: Url, clientIds }: DesiredProvider,
  { session: { iam } }: Planning,
): Entity {
  const call = (action: string, ClientID?: string): Promise<string> =>
    iam.call(`${action}OpenIDConnectProvider`, { OpenIDConnectProviderArn, ClientID });
  const readLive = async (): Promise<Map<string, LiveSetting>> => {
    const [list = ""] = contentsOf(await call("Get"), "ClientIDList");
    const ids = list.split(/(?=<member>)/).flatMap((member) => textOf(member, "member") || []);
    return new Map(
      ids.map((id) => [`audience ${id}`, { value: "", unset: () => call("RemoveClientIDFrom", id) }]),
    );
  };
  return {
    settings: new Map(
      clientIds.map((id) => [
        `audience ${id}`,
        { value: "", isInitial: true, set: () => call("AddClientIDTo", id) },
      ]),
    ),
    creation: { Url, ...Object.fromEntries(clientIds.map((id, i) => [`ClientIDList.member.${i + 1}`, id])) },
    readLive,
  };
}

/** A trust policy can name only roles that exist. Throws CommandError. */
function inOrderOfTrust(roles: readonly DesiredRole[], { inventory }: Planning): DesiredRole[][] {
  const waves: DesiredRole[][] = [];
  for (let rest = roles; rest.length > 0; rest = rest.filter((one) => !waves.at(-1)!.includes(one))) {
    const missing = rest.filter(({ arn }) => !inventory.Role.some((entry) => entry.arn === arn));
    const isPrincipal = ({ trust }: DesiredRole, arn: string): boolean =>
      namedPrincipals(trust).includes(arn);
    const wave = rest.filter((one) => !missing.some(({ arn }) => isPrincipal(one, arn)));
    if (wave.length === 0)
      throw rest[0]!.resource.place.mistake("new roles cannot trust each other in a circle");
    waves.push(wave);
  }
  return waves;
}

function namedPrincipals(trust: string): unknown[] {
  const { Statement } = JSON.parse(trust) as { Statement: { Principal: { AWS?: unknown } }[] };
  return Statement.flatMap(({ Principal }) => Principal.AWS);
}

/** A policy that something outside the stacks holds may deny it something, so it stays. */
async function isUnused({ name, arn: PolicyArn }: Entry, planning: Planning): Promise<boolean> {
  const holders = await planning.session.iam.list("ListEntitiesForPolicy", { PolicyArn });
  const isOwn = (xml: string): boolean =>
    planning.inventory.Role.some(
      (entry) => entry.name === textOf(xml, "RoleName") && isInStacks(entry, planning),
    );
  if (holders.every(isOwn)) return true;
  planning.plan.drift.push(
    `policy ${name} is no longer in the template, but stays attached outside the stack`,
  );
  return false;
}

async function deletePolicy(iam: IamApi, PolicyArn: string): Promise<void> {
  for (const VersionId of await oldVersions(iam, PolicyArn))
    await iam.call("DeletePolicyVersion", { PolicyArn, VersionId });
  await iam.call("DeletePolicy", { PolicyArn });
}

async function oldVersions(iam: IamApi, PolicyArn: string): Promise<string[]> {
  const versions = await iam.list("ListPolicyVersions", { PolicyArn });
  return versions
    .filter((xml) => textOf(xml, "IsDefaultVersion") !== "true")
    .map((xml) => textOf(xml, "VersionId"));
}

function tagParameters(tags: Readonly<Record<string, string>>): IamParameters {
  return Object.fromEntries(
    Object.entries(tags).flatMap(([key, value], i) => [
      [`Tags.member.${i + 1}.Key`, key],
      [`Tags.member.${i + 1}.Value`, value],
    ]),
  );
}

function isSameName(a: Pick<Entry, "name">, b: Pick<Entry, "name">): boolean {
  return a.name.toLowerCase() === b.name.toLowerCase();
}
