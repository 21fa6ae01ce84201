/** Changes the topology of real nodes through their admin ports, as an operator would. */
import { deepStrictEqual } from "node:assert";
import { setTimeout as delay } from "node:timers/promises";
import { ADMIN_ROUTES } from "../../../node/admin/api/routes.js";
import { adminPage } from "../../support/admin-page.js";
import { WAIT_MS } from "./waiting.js";

export interface TopologyView {
  readonly epoch: number;
  readonly members: readonly { readonly name: string; readonly state: string; readonly partitions: number }[];
  readonly progress: { readonly partitionsLeft: number };
  readonly partitions: readonly { readonly phase: string; readonly target?: unknown }[];
}

const POLL_MS = 100;
/** Each poll fetches every node's whole topology, and a cluster at rest stays so. */
const REST_POLL_MS = 250;
/** Error codes for a change that has already been applied. */
const DONE_ALREADY = new Set(["wrongState", "unknownMember", "alreadyMember"]);

/** An error response from an admin port. */
export class Refusal extends Error {
  readonly status: number;
  readonly code: string;

  constructor(status: number, code: string, message: string) {
    super(`${status} ${code}: ${message}`);
    this.status = status;
    this.code = code;
  }

  /** Whether the error is transient, as when there is no leader, a restarted node has not reconnected yet, or a node's clock is wrong. */
  get passes(): boolean {
    return this.status >= 500 || this.code === "lostMajority" || this.code === "InvalidSignatureException";
  }
}

/**
 * Calls an admin endpoint. Throws `Refusal` on an error response, or the `fetch` error if the node does not respond.
 */
export async function ask<T>(admin: string, path: string, body?: object): Promise<T> {
  const response = await adminPage(`${admin}${path}`, {
    ...(body === undefined
      ? {}
      : { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) }),
  });
  const result = (await response.json()) as T & { error?: { code: string; message: string } };
  if (!response.ok) throw new Refusal(response.status, result.error!.code, result.error!.message);
  const { output } = Object.values(ADMIN_ROUTES).find((route) => route.path === path)!;
  // Check the response against the route's schema. Parsing drops unknown fields, so this also catches fields that the
  // API reference does not describe.
  deepStrictEqual(output.parse(result), result);
  return result;
}

/** Returns the node's error message. Rejects if the request succeeds. */
export async function refusalOf(admin: string, path: string, body: object): Promise<string> {
  const refusal = await ask(admin, path, body).then(
    () => undefined,
    (error: unknown) => {
      if (error instanceof Refusal) return error.message;
      throw error;
    },
  );
  if (refusal === undefined) throw new Error(`${path} was not refused`);
  return refusal;
}

/**
 * Plans and commits a change, retrying after concurrent topology changes and transient errors. Throws any other error.
 */
export async function carryOut(admin: string, request: object): Promise<void> {
  /**
   * Set once a commit has had an unknown outcome. If that commit succeeded, the retry is rejected as already done,
   * which counts as success.
   */
  let mayBeDone = false;
  await untilDecided(async () => {
    try {
      const { basedOn } = await ask<{ basedOn: number }>(admin, "/topology/plan", request);
      await ask(admin, "/topology/commit", { ...request, basedOn }).catch((error: unknown) => {
        mayBeDone ||= !(error instanceof Refusal) || error.status === 500;
        throw error;
      });
    } catch (error) {
      if (error instanceof Refusal && mayBeDone && DONE_ALREADY.has(error.code)) return;
      throw error;
    }
  });
}

/** Rolls back the moves in progress. */
export async function cancelMoves(admin: string): Promise<void> {
  await untilDecided(() => ask(admin, "/topology/cancel", {}));
}

/** Retries `task` on transient errors and stale topologies until the deadline. */
async function untilDecided(task: () => Promise<unknown>): Promise<void> {
  const deadlineMs = performance.now() + WAIT_MS;
  for (;;) {
    try {
      await task();
      return;
    } catch (error) {
      const isOld = error instanceof Refusal && error.code === "stale";
      if (!isOld && !isTransient(error)) throw error;
      if (performance.now() > deadlineMs) throw error;
      await delay(POLL_MS);
    }
  }
}

/** Whether the error is worth retrying. This includes unreachable nodes and timeouts. */
function isTransient(error: unknown): boolean {
  if (error instanceof Refusal) return error.passes;
  return error instanceof TypeError || (error as Error).name === "TimeoutError";
}

/** Resolves once all these nodes report exactly these members, all active, with no moves left. */
export async function untilAtRest(
  admins: readonly string[],
  members: readonly string[],
  waitMs: number = WAIT_MS,
): Promise<void> {
  const deadlineMs = performance.now() + waitMs;
  for (;;) {
    const views = await Promise.all(admins.map(viewOf));
    if (views.every((view) => typeof view !== "string" && isAtRest(view, members))) return;
    if (performance.now() > deadlineMs)
      throw new Error(`not at rest after ${waitMs} ms: ${JSON.stringify(views.map(summary))}`);
    await delay(REST_POLL_MS);
  }
}

/** Returns a node's topology, or the text of a transient error. */
async function viewOf(admin: string): Promise<TopologyView | string> {
  return ask<TopologyView>(admin, "/topology").catch((error: unknown) => {
    if (isTransient(error)) return String(error);
    throw error;
  });
}

export function isAtRest(view: TopologyView, members: readonly string[]): boolean {
  const names = view.members.map(({ name }) => name).toSorted();
  return (
    JSON.stringify(names) === JSON.stringify(members.toSorted()) &&
    view.members.every(({ state }) => state === "active") &&
    view.partitions.every(({ phase, target }) => phase === "stable" && target === undefined)
  );
}

function summary(view: TopologyView | string): unknown {
  if (typeof view === "string") return view;
  const { epoch, members, progress } = view;
  return { epoch, members, progress };
}
