/**
 * Makes the settings of a resource match. Every kind of resource is a set of named settings, such as "index byStatus" or
 * "tag team". One that the template lacks is removed only if an earlier run has set it; otherwise it is drift, and stays.
 */
import { APPLIED_TAG, isOwnTag, shortHash } from "../own-tags.js";
import type { Step } from "./plan.js";

const NAME_HASH_LENGTH = 3;
const TAG_LENGTH_MAX = 256;

/** Equal values have equal lines. */
export type Lines = string | readonly string[];

export interface WantedSetting {
  readonly value: Lines;
  /** Gets the value that is there, if any. */
  set(before: Lines | undefined): Promise<unknown>;
  /** The request that creates the resource has it too. */
  readonly isInitial?: boolean;
  /** It cannot change, so it is removed and set again. */
  readonly isFixed?: boolean;
  /** What a change of it costs. */
  readonly warning?: string;
}

export interface LiveSetting {
  readonly value: Lines;
  /** Absent if every such resource has the setting. */
  readonly unset?: () => Promise<unknown>;
}

export interface Tagging {
  tag(tags: Readonly<Record<string, string>>): Promise<unknown>;
  untag(key: string): Promise<unknown>;
}

export interface Wanted extends Tagging {
  /** In the order in which they are set. */
  readonly settings: ReadonlyMap<string, WantedSetting>;
  readonly tags: ReadonlyMap<string, string>;
  /** The tags that say which stack and resource it belongs to. Undefined removes one. */
  readonly marks: Readonly<Record<string, string | undefined>>;
}

export interface Live {
  readonly settings: ReadonlyMap<string, LiveSetting>;
  readonly tags: ReadonlyMap<string, string>;
}

/** `create` must make the resource with these tags in one request, so that none exists without its owner. */
export function creationSteps(
  wanted: Wanted,
  create: (tags: Record<string, string>) => Promise<unknown>,
): Step[] {
  const settings = withTags(wanted);
  const later = [...settings].filter(([, { isInitial }]) => !isInitial);
  const record = recordOf(settings);
  const own = { ...wanted.marks, [APPLIED_TAG]: later.length > 0 ? record.replace(/^\w+/, "") : record };
  const tags = Object.fromEntries(
    [...wanted.tags, ...Object.entries(own)].filter(([, value]) => value !== undefined),
  );
  const lines = [...settings].flatMap(([name, { value }]) => shown(name, value));
  return [
    { lines, run: () => create(tags as Record<string, string>) },
    ...later.map(([, setting]) => ({ lines: [], run: () => setting.set(undefined) })),
    ...(later.length > 0 ? [{ lines: [], run: () => wanted.tag({ [APPLIED_TAG]: record }) }] : []),
  ];
}

/** `onDrift` gets each setting that stays although the template lacks it. */
export function changeSteps(wanted: Wanted, live: Live, onDrift: (what: string) => void): Step[] {
  const [settings, found] = [withTags(wanted), withLiveTags(live, wanted)];
  const isOwned = Object.entries(wanted.marks).every(([key, value]) => live.tags.get(key) === value);
  const [before, record] = [live.tags.get(APPLIED_TAG) ?? "", recordOf(settings)];
  const wasSet = new Set(before.split(":")[1]?.match(new RegExp(`.{${NAME_HASH_LENGTH}}`, "g")));
  const cause = before === record ? " (drift: it was changed outside the template)" : "";

  const removals: Step[] = [];
  const additions: Step[] = [];
  const dropped = [...found].filter(([name]) => !settings.has(name));
  for (const [name, { value, unset }] of dropped) {
    if (unset !== undefined && wasSet.has(hashOf(name))) removals.push({ lines: [`- ${name}`], run: unset });
    else onDrift(shown(name, value)[0]!.replace(/:$/, ""));
  }
  for (const [name, setting] of settings) {
    const old = found.get(name);
    if (old !== undefined && [old.value].flat().join("\n") === [setting.value].flat().join("\n")) continue;
    if (old?.unset !== undefined && setting.isFixed) removals.push({ lines: [], run: old.unset });
    const [first, ...rest] =
      old === undefined ? shown(`+ ${name}`, setting.value) : difference(name, old.value, setting);
    additions.push({ lines: [first + cause, ...rest], run: () => setting.set(old?.value) });
  }
  const steps = [...removals, ...additions];
  if (steps.length === 0 && isOwned && before === record) return [];

  // The first record claims what is about to be set, and keeps what is still to be removed.
  const claimed = [
    ...settings.keys(),
    ...dropped.map(([name]) => name).filter((name) => wasSet.has(hashOf(name))),
  ];
  const claim = async (): Promise<void> => {
    const marks = Object.entries(wanted.marks);
    const set = marks.filter((mark): mark is [string, string] => mark[1] !== undefined);
    await wanted.tag({
      ...Object.fromEntries(set),
      [APPLIED_TAG]: `:${claimed.map(hashOf).join("")}`.slice(0, TAG_LENGTH_MAX),
    });
    for (const [key, value] of marks) if (value === undefined && live.tags.has(key)) await wanted.untag(key);
  };
  return [
    { lines: [], run: claim },
    ...steps,
    { lines: [], run: () => wanted.tag({ [APPLIED_TAG]: record }) },
  ];
}

function withTags(wanted: Wanted): Map<string, WantedSetting> {
  const tags = [...wanted.tags].map(([key, value]): [string, WantedSetting] => [
    `tag ${key}`,
    { value, isInitial: true, set: () => wanted.tag({ [key]: value }) },
  ]);
  return new Map([...wanted.settings, ...tags]);
}

function withLiveTags(live: Live, tagging: Tagging): Map<string, LiveSetting> {
  const tags = [...live.tags]
    .filter(([key]) => !isOwnTag(key))
    .map(([key, value]): [string, LiveSetting] => [`tag ${key}`, { value, unset: () => tagging.untag(key) }]);
  return new Map([...live.settings, ...tags]);
}

function recordOf(settings: ReadonlyMap<string, WantedSetting>): string {
  const digest = shortHash(
    [...settings].map(([name, { value }]) => [name, value]),
    8,
  );
  return `${digest}:${[...settings.keys()].map(hashOf).join("")}`.slice(0, TAG_LENGTH_MAX);
}

function hashOf(name: string): string {
  return shortHash(name, NAME_HASH_LENGTH, "base64url");
}

function shown(name: string, value: Lines): string[] {
  if (typeof value === "string") return [value === "" ? name : `${name}: ${value}`];
  return [`${name}:`, ...value.map((line) => `    ${line}`)];
}

function difference(name: string, old: Lines, { value, warning }: WantedSetting): string[] {
  if (typeof value === "string")
    return [`~ ${name}: ${String(old)} -> ${value}${warning ? ` (${warning})` : ""}`];
  return [
    `~ ${name}:`,
    ...[old]
      .flat()
      .filter((line) => !value.includes(line))
      .map((line) => `    - ${line}`),
    ...value.filter((line) => !old.includes(line)).map((line) => `    + ${line}`),
  ];
}
