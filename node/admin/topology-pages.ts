/**
 * The topology on the admin port, for operators and scripts:
 *
 *     GET  /topology         members, partitions, progress
 *     POST /topology/plan    {"change":"decommission","node":"node-3"} → what would move
 *     POST /topology/commit  the same and "planId", the plan's name → does it ("basedOn", its epoch, will do too)
 *     POST /topology/cancel  {} → moves under way go back
 *     POST /topology/recovery/plan    {"lost":["node-2","node-3"]} → what is left without them, and what may be lost
 *     POST /topology/recovery/commit  the same, "planId" and "confirmation", as the plan names them → does it (R33)
 *
 * Answers are JSON. Errors are {"error":{"code","message"}}: 400 for a request that makes no sense (404, 405, 413 and 415
 * where HTTP has a number for it), 409 for one that the topology refuses, 503 while no majority can decide.
 */
import type { IncomingMessage } from "node:http";
import { z } from "zod";
import { CoveyError, quoted } from "../../core/errors.js";
import type { Refused } from "../../cluster/changes/refusal.js";
import type { ChangeOutcome } from "../../cluster/changes/topology-change.js";
import type { NamedPlan, TopologyAdmin } from "../../cluster/topology/topology-admin.js";
import { replicationFactorSchema } from "../../ring/topology-codec.js";
import { checkJson, failure, readJson, requestFailure, type JsonAnswer } from "./json-request.js";

const METHODS: Readonly<Record<string, string>> = {
  "/topology": "GET, HEAD",
  "/topology/plan": "POST",
  "/topology/commit": "POST",
  "/topology/cancel": "POST",
  "/topology/recovery/plan": "POST",
  "/topology/recovery/commit": "POST",
};

const node = z.string().min(1).max(255);
const requestSchema = z.discriminatedUnion("change", [
  z.strictObject({ change: z.literal("rebalance") }),
  z.strictObject({ change: z.literal("setReplicationFactor"), replicationFactor: replicationFactorSchema }),
  z.strictObject({ change: z.literal("updateMembers") }),
  z.strictObject({ change: z.literal("decommission"), node }),
  z.strictObject({ change: z.literal("recommission"), node }),
  z.strictObject({ change: z.literal("removeDead"), node }),
  z.strictObject({ change: z.literal("replace"), node, successor: node }),
]);
const planId = z.string().min(1).max(100);
const commitSchema = z.union([z.looseObject({ planId }), z.looseObject({ basedOn: z.int().min(1) })], {
  error: "planId or basedOn is required, as returned by POST /topology/plan",
});
const lost = z.array(node).min(1).max(1_000);
const nothingSchema = z.strictObject({});
const recoverySchema = z.strictObject({ lost });
const recoveryCommitSchema = z.strictObject({ lost, planId, confirmation: z.string().max(200_000) });

/** The answer to a request of one of the paths above; undefined for any other. */
export async function answerTopology(
  path: string,
  request: IncomingMessage,
  topology: TopologyAdmin | undefined,
): Promise<JsonAnswer | undefined> {
  if (path !== "/topology" && !path.startsWith("/topology/")) return undefined;
  const allow = Object.hasOwn(METHODS, path) ? METHODS[path]! : "";
  if (allow === "") return failure(404, "NotFound", `unknown path ${quoted(path)}`);
  if (!allow.split(", ").includes(request.method!))
    return { ...failure(405, "MethodNotAllowed", `${path} allows only ${allow}`), allow };
  if (topology === undefined)
    return failure(503, "ServiceUnavailable", "this node does not belong to a cluster yet");
  const refused = request.method === "POST" ? checkJson(request) : undefined;
  if (refused !== undefined) return refused;
  try {
    switch (path) {
      case "/topology/plan":
        return answerPlan(await topology.plan(requestSchema.parse(await readJson(request))));
      case "/topology/commit": {
        const { basedOn, planId: id, ...change } = commitSchema.parse(await readJson(request));
        const basis = id === undefined ? { basedOn: basedOn as number } : { planId: id as string };
        return answerChange(await topology.commit(requestSchema.parse(change), basis));
      }
      case "/topology/cancel":
        nothingSchema.parse(await readJson(request));
        return answerChange(await topology.cancel());
      case "/topology/recovery/plan": {
        const plan = await topology.planRecovery(recoverySchema.parse(await readJson(request)).lost);
        return "kind" in plan ? refusal(plan) : { status: 200, body: plan };
      }
      case "/topology/recovery/commit": {
        const { lost: nodes, ...given } = recoveryCommitSchema.parse(await readJson(request));
        return answerChange(await topology.commitRecovery(nodes, given));
      }
      default:
        return { status: 200, body: topology.view() };
    }
  } catch (error) {
    if (error instanceof CoveyError)
      return failure(error.outcome === "unknown" ? 500 : 503, error.code, error.message);
    return requestFailure(error);
  }
}

function answerPlan(plan: NamedPlan | Refused): JsonAnswer {
  if (plan.kind === "refused") return refusal(plan);
  const { planId: id, basedOn, changes, summary, warnings, moves, bytes } = plan;
  return {
    status: 200,
    body: { planId: id, basedOn, changes, summary, warnings, partitions: plan.targets.length, bytes, moves },
  };
}

function answerChange(outcome: ChangeOutcome): JsonAnswer {
  if (outcome.kind === "refused") return refusal(outcome);
  return { status: 200, body: { epoch: outcome.topology.epoch } };
}

function refusal({ code, reason }: Refused): JsonAnswer {
  return failure(409, code, reason);
}
