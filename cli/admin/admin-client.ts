/** The admin port of a node, as the commands see it: what it replies is checked, and what it refuses is thrown. */
import { z } from "zod";
import type { Connection, HttpReply } from "../connection.js";
import {
  acceptedSchema,
  drainSchema,
  failureSchema,
  keyStateSchema,
  loadSchema,
  planSchema,
  secretSchema,
  resealSchema,
  statusSchema,
  topologySchema,
  type DrainState,
  type KeyState,
  type NodeLoad,
  type NodeStatus,
  type Plan,
  type SecretView,
  type ResealStep,
  type TopologyView,
} from "./admin-views.js";
import { CommandError } from "../surroundings.js";

/** A change of the members; `node` is an id or a name. */
export type MemberChange =
  | { readonly change: "rebalance" | "updateMembers" }
  | { readonly change: "setReplicationFactor"; readonly replicationFactor: number }
  | { readonly change: "decommission" | "recommission"; readonly node: string };

/** For replies that take no work. */
const TIMEOUT_MS = 10_000;
/** A commit waits for a majority of the system group. */
const COMMIT_TIMEOUT_MS = 60_000;
/** One commit for each table and user. */
const REWRAP_TIMEOUT_MS = 600_000;

/** The node refused a request, replied something else than expected, or did not reply. */
export class AdminError extends Error {
  /** The code of a refusal, such as "stale"; "" when the node did not reply as it should. */
  readonly code: string;

  constructor(message: string, options?: { readonly code?: string; readonly cause?: unknown }) {
    super(message, options);
    this.name = "AdminError";
    this.code = options?.code ?? "";
  }
}

/** Every method throws AdminError. */
export class AdminClient {
  readonly address: string;
  readonly #connection: Connection;

  /** `address` is "host:port". */
  constructor(address: string, connection: Connection) {
    this.#connection = connection;
    this.address = address;
  }

  status(): Promise<NodeStatus> {
    return this.#ask(statusSchema, "/status");
  }

  load(): Promise<NodeLoad> {
    return this.#ask(loadSchema, "/load");
  }

  topology(): Promise<TopologyView> {
    return this.#ask(topologySchema, "/topology");
  }

  secret(): Promise<SecretView> {
    return this.#ask(secretSchema, "/secret");
  }

  /** Resolves to how many keys were wrapped anew. */
  async rewrap(): Promise<number> {
    const options = { body: {}, timeoutMs: REWRAP_TIMEOUT_MS };
    return (await this.#ask(z.object({ rewrapped: z.int() }), "/secret/rewrap", options)).rewrapped;
  }

  plan(change: MemberChange): Promise<Plan> {
    return this.#ask(planSchema, "/topology/plan", { body: change });
  }

  /**
   * Carries out the plan of that change, or is refused as "stale" when it would be another one now. Resolves to the epoch of the
   * topology that has it.
   */
  async commit(change: MemberChange, planId: string): Promise<number> {
    const { epoch } = await this.#ask(acceptedSchema, "/topology/commit", {
      body: { ...change, planId },
      timeoutMs: COMMIT_TIMEOUT_MS,
    });
    return epoch;
  }

  rotateKey(table: string): Promise<KeyState> {
    return this.#ask(keyStateSchema, "/keys/rotate", { body: { table }, timeoutMs: COMMIT_TIMEOUT_MS });
  }

  /** Reseals some rows of the table; `from` is `next` of the step before. */
  reseal(table: string, from: ResealStep["next"]): Promise<ResealStep> {
    return this.#ask(resealSchema, "/keys/reseal", { body: { table, from }, timeoutMs: COMMIT_TIMEOUT_MS });
  }

  /** Replies when other nodes lead what this one led, or after `timeoutMs`. */
  drain(timeoutMs: number): Promise<DrainState> {
    return this.#ask(drainSchema, "/drain", { body: { timeoutMs }, timeoutMs: timeoutMs + TIMEOUT_MS });
  }

  undrain(): Promise<DrainState> {
    return this.#ask(drainSchema, "/undrain", { body: {} });
  }

  async #ask<T>(
    schema: z.ZodType<T>,
    path: string,
    { body, timeoutMs = TIMEOUT_MS }: { readonly body?: object; readonly timeoutMs?: number } = {},
  ): Promise<T> {
    let response: HttpReply;
    let answer: unknown;
    try {
      response = await this.#connection.send({
        address: this.address,
        path,
        service: "covey",
        timeoutMs,
        ...(body && { headers: { "content-type": "application/json" }, body: JSON.stringify(body) }),
      });
      answer = JSON.parse(response.text);
    } catch (cause) {
      if (cause instanceof CommandError) throw new AdminError(cause.message, { cause });
      throw new AdminError(`no reply from the admin port ${this.address}: ${reasonOf(cause)}`, { cause });
    }
    if (response.status < 300) {
      const reply = schema.safeParse(answer);
      if (reply.success) return reply.data;
      const what = `${this.address}${path} returned an unexpected response`;
      throw new AdminError(`${what}: ${z.prettifyError(reply.error)}`);
    }
    const failure = failureSchema.safeParse(answer);
    if (!failure.success) throw new AdminError(`${this.address}${path} replied ${response.status}`);
    const { code, message } = failure.data.error;
    throw new AdminError(message, { code });
  }
}

/** An aborted request says only that; the reason is in the cause. */
function reasonOf(error: unknown): string {
  const { name, message, code, cause } = error as NodeJS.ErrnoException;
  return name === "AbortError" && cause instanceof Error ? cause.message : message || (code ?? name);
}
