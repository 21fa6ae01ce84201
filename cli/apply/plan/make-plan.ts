/** Compares a project with a cluster. It changes nothing. */
import type { TableDescription } from "../../../toolkit/api.js";
import { describeCreated } from "../../../toolkit/tables.js";
import { CommandError } from "../../command-context.js";
import type { Session } from "../../data/session.js";
import type { Application } from "../application.js";
import { evaluateProject, type Cluster, type Desired } from "../resources/desired.js";
import type { Project } from "../template/project.js";
import { checkEarlierRuns } from "./earlier-runs.js";
import { planIdentities } from "./identities.js";
import { takeInventory, type Inventory, type Kind } from "./inventory.js";
import { Plan } from "./plan.js";
import { belongsTo, type Consent, type Planning } from "./planning.js";
import { planTables } from "./tables.js";
import { planTriggers, triggerKey } from "./triggers.js";

export interface PlannedProject {
  readonly plan: Plan;
  /** As far as it is known before the plan has run. */
  readonly expected: Application;
  /** Call this after the plan has run. It has the ARNs of streams and the ids of triggers. */
  readonly application: () => Promise<Application>;
}

/** Rejects with CommandError or ApiError. */
export async function makePlan(
  session: Session,
  project: Project,
  consent: Consent,
): Promise<PlannedProject> {
  const inventory = await takeInventory(
    session,
    project.stacks.map(({ name }) => name),
  );
  const cluster = clusterOf(inventory, consent);
  const desired = evaluateProject(project, cluster);
  checkAdoptions(desired, inventory, consent);
  checkEarlierRuns(project, inventory);
  const plan = new Plan();
  const planning: Planning = {
    session,
    inventory,
    consent,
    options: project.options,
    plan,
    stacks: project.stacks.filter(({ isSelected }) => isSelected).map(({ name }) => name),
    // An index of a large table takes as long as it takes.
    waiting: { timeoutMs: Infinity, onSlow: (what) => session.note(`waiting for ${what}`) },
  };
  noteDenials(desired, planning);
  noteIdleFlags(desired, planning);
  const [identities, tables] = await Promise.all([
    planIdentities(desired, planning),
    planTables(desired.tables, planning),
  ]);
  const triggers = await planTriggers(desired, tables, planning);
  // A table's policy names roles, so they come first. What is removed goes last, when its successor is there.
  const phases = [
    ...identities.changes,
    tables.changes,
    triggers.changes,
    triggers.removals,
    tables.removals,
    ...identities.removals,
  ];
  for (const phase of phases) plan.addPhase(phase);

  const withSkipped = ({ application }: Desired): Application => ({
    ...application,
    skipped: [...plan.skipped, ...application.skipped],
  });
  const application = async (): Promise<Application> => {
    const made = await Promise.all(desired.tables.map(({ name }) => describeCreated(session.api, name)));
    const madeTable = (name: string): TableDescription | undefined =>
      made.find(({ TableName }) => TableName === name);
    return withSkipped(
      evaluateProject(project, {
        ...cluster,
        madeTable,
        madeTrigger: (one) => triggers.ids.get(triggerKey(one)),
      }),
    );
  };
  return { plan, expected: withSkipped(desired), application };
}

function clusterOf(inventory: Inventory, { adopt = [] }: Consent): Cluster {
  const arns = new Set([
    ...inventory.userArns,
    ...[...inventory.Role, ...inventory.Policy].map(({ arn }) => arn),
  ]);
  const isHidden = (arn: string): boolean => {
    const kind = /:(user|role|policy)\//.exec(arn)?.[1];
    return [...inventory.denied.keys()].some((one) => one.toLowerCase() === kind);
  };
  return {
    scope: inventory.scope,
    // What cannot be listed is left to the cluster, which refuses a policy that names something missing.
    exists: (arn) => arns.has(arn) || isHidden(arn) || isSessionOf(arn, inventory),
    userArnOf: (name) => inventory.userArns.find((arn) => arn.endsWith(`/${name}`)),
    tablesOf: (resource) =>
      inventory.Table.flatMap((entry) => (belongsTo(entry, resource) && entry.description) || []),
    adoptedBy: ({ id }) => adopt.find((given) => given.startsWith(`${id}=`))?.slice(id.length + 1),
    madeTable: () => undefined,
    madeTrigger: () => undefined,
  };
}

function isSessionOf(arn: string, { scope, Role }: Inventory): boolean {
  return Role.some(({ name }) => arn.startsWith(`arn:aws:sts::${scope.accountId}:assumed-role/${name}/`));
}

/** A typo would otherwise give the application a new, empty table. */
function checkAdoptions({ tables }: Desired, inventory: Inventory, { adopt = [] }: Consent): void {
  for (const given of adopt.filter((one) => one.includes("="))) {
    const table = tables.find(({ resource, name }) => given === `${resource.id}=${name}`);
    if (table === undefined)
      throw new CommandError(
        `--adopt ${given}: the template has no such logical id of a table without a TableName`,
      );
    if (!inventory.Table.some(({ name }) => name === table.name))
      throw new CommandError(`--adopt ${given}: there is no table ${table.name}`);
  }
}

function noteDenials(desired: Desired, { inventory, plan }: Planning): void {
  for (const [kind, error] of inventory.denied) {
    if (kind === "User") continue;
    if (byKind(desired)[kind].length > 0) throw error;
    plan.skipped.push(`looking for what the template no longer has: ${error.message}`);
  }
}

/** They may be misspelled. But a run that repeats a finished one has such flags too, so they are no error. */
function noteIdleFlags(
  { application: { skipped } }: Desired,
  { consent, options, inventory, plan }: Planning,
): void {
  for (const name of [...(consent.deleteTable ?? []), ...(consent.replaceTable ?? [])])
    if (!inventory.Table.some((table) => table.name === name))
      plan.skipped.push(`the flag for the table ${name}, which does not exist`);
  for (const name of options.without ?? [])
    if (!skipped.some((line) => line.endsWith(`: ${name}, because of --without`)))
      plan.skipped.push(`--without ${name}, because nothing has that name`);
}

function byKind(desired: Desired): Record<Kind, readonly Pick<Desired["tables"][number], "resource">[]> {
  const { tables, triggers, roles, policies, providers } = desired;
  return {
    Table: tables,
    Trigger: triggers,
    Role: roles,
    Policy: policies,
    OpenIDConnectProvider: providers,
  };
}
