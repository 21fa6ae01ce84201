/** Users, groups, roles and managed policies, as they are stored. They refer to each other by id, which is never used again. */
import { kernelRandomBytes } from "../../core/crypto/kernel-random.js";

export type Tag = readonly [key: string, value: string];

export interface EntityBase {
  readonly id: string;
  /** Unique within its kind, whatever the case. */
  readonly name: string;
  /** Begins and ends with a slash. */
  readonly path: string;
  readonly createdAtMs: number;
  readonly tags: readonly Tag[];
}

interface HolderBase extends EntityBase {
  readonly inlinePolicies: readonly { readonly name: string; readonly document: string }[];
  /** Of the attached managed policies. */
  readonly policyIds: readonly string[];
}

export interface StoredKey {
  readonly id: string;
  /** The secret access key, sealed under `wrap` with `id` as its owner, in base64 (U1). */
  readonly wrapped: string;
  readonly isInactive: boolean;
  readonly createdAtMs: number;
}

export interface User extends HolderBase {
  readonly kind: "User";
  readonly groupIds: readonly string[];
  readonly keys: readonly StoredKey[];
}

export interface Group extends HolderBase {
  readonly kind: "Group";
}

export interface Role extends HolderBase {
  readonly kind: "Role";
  readonly description?: string | undefined;
  /** It names principals by their unique ids (P8). */
  readonly trustPolicy: string;
  readonly sessionSecondsMax: number;
}

export interface PolicyVersion {
  /** `v1`, `v2`, … */
  readonly id: string;
  readonly document: string;
  readonly createdAtMs: number;
}

export interface ManagedPolicy extends EntityBase {
  readonly kind: "Policy";
  readonly description?: string | undefined;
  /** The newest first. */
  readonly versions: readonly PolicyVersion[];
  readonly defaultVersionId: string;
  readonly versionsCreated: number;
}

export type PolicyHolder = User | Group | Role;
export type Entity = PolicyHolder | ManagedPolicy;
/** Spelled as in the names of IAM's actions and parameters. */
export type Kind = Entity["kind"];
export type EntityOf<K extends Kind> = Extract<Entity, { kind: K }>;

const BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

/** `length` includes the prefix. */
export function newIamId(prefix: string, length: number): string {
  return prefix + Array.from(kernelRandomBytes(length - prefix.length), (byte) => BASE32[byte % 32]).join("");
}

/** AKIA: of a user. ASIA: of a session. */
export function newCredentials(prefix: "AKIA" | "ASIA"): { accessKeyId: string; secretAccessKey: string } {
  return { accessKeyId: newIamId(prefix, 20), secretAccessKey: kernelRandomBytes(30).toString("base64") };
}
