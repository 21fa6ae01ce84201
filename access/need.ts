/** What a request must be allowed to do. Operations declare it, and one gate decides (P2). */

/** Undefined: the request has no such key. Null: its value cannot be told, which satisfies every Deny and no Allow (P6). */
export type ConditionValue = string | readonly string[] | null | undefined;

export interface Need {
  /** Such as `dynamodb:GetItem`. */
  readonly action: string;
  /** An ARN, or `*`. */
  readonly resource: string;
  /** By condition key in lower case, such as `dynamodb:leadingkeys`. Called only if a policy asks. */
  readonly values?: Readonly<Record<string, () => ConditionValue>> | undefined;
  /** As JSON, with principals named by their unique ids (P8). */
  readonly resourcePolicy?: string | undefined;
  /** Of a role, as JSON. Unlike a resource policy, it must allow the request. */
  readonly trustPolicy?: string | undefined;
  readonly resourceTags?: (() => ReadonlyMap<string, string>) | undefined;
  readonly requestTags?: (() => ReadonlyMap<string, string>) | undefined;
  /** Replaces the usual message if this need is refused. */
  readonly refusal?: string | undefined;
}

/** Decides for one caller. */
export interface Authorize {
  /** `needCount` is that of the whole request, 1 by default (P6). Throws CoveyError AccessDeniedException. */
  (need: Need, needCount?: number): void;
  /**
   * Call it before deciding. If this node's copy of keys and policies is too old (F6), returns a promise that resolves once
   * it is refreshed, or rejects with CoveyError if the caller's key is gone.
   */
  readonly confirm?: (() => Promise<void> | undefined) | undefined;
}
