/** What `covey doctor` says about global tables. The limits are those of the alerts in deploy/chart/monitoring. */
import { REGION_CLOCK_OFFSET_MS_MAX, WATERMARK_AGE_MS_MAX } from "../../node/admin/api/global-routes.js";
import type { RouteOutput } from "../../node/admin/api/routes.js";
import { counted, formatDuration } from "../format.js";
import type { Finding } from "./findings.js";
import { problem, runbook, warning, type Trouble } from "./trouble.js";

type RegionStatus = Pick<RouteOutput<"regions">, "region" | "nowMs" | "tables">;
type Table = RegionStatus["tables"][number];

/** Returns nothing if there are no global tables. */
export function regionFindings(status: RegionStatus): Finding[] {
  const { tables } = status;
  if (tables.length === 0) return [];
  const troubles = [
    ...tables.flatMap((table) => [
      ...tableTroubles(table),
      ...table.replicas.flatMap((replica) => replicaTroubles(status, table, replica)),
    ]),
    ...clockTroubles(tables),
  ];
  const message = `The regions of ${counted(tables.length, "global table")} are at most ${formatDuration(WATERMARK_AGE_MS_MAX)} apart.`;
  return (troubles.length > 0 ? troubles : [{ level: "ok" as const, message }]).map((one) => ({
    check: "regions",
    ...one,
  }));
}

function tableTroubles({ name, state, isFrozen, pendingSettings, problem: reason }: Table): Trouble[] {
  const troubles: Trouble[] = [];
  if (reason !== undefined) troubles.push({ level: "problem", message: `${name}: ${reason}.` });
  if (isFrozen && state === "ACTIVE")
    troubles.push(
      warning(
        `${name} is frozen, so this region refuses writes to it.`,
        `Unless this region is a standby, run "covey global thaw ${name}".`,
      ),
    );
  if (pendingSettings.length > 0)
    troubles.push(
      warning(
        `${name} has settings from other regions that are not applied here yet: ${pendingSettings.join(", ")}.`,
        `If that lasts, a job is failing. ${runbook("JobFailing")}`,
      ),
    );
  return troubles;
}

function replicaTroubles(
  { region: here, nowMs }: RegionStatus,
  { name }: Table,
  replica: Table["replicas"][number],
): Trouble[] {
  const { region: there } = replica;
  const advice = runbook(replica.hasGap ? "RegionGap" : "RegionBehind");
  if (replica.problem !== undefined)
    return [problem(`${name} cannot be sent to ${there}: ${replica.problem}.`, advice)];
  const behind = (from: string, to: string, untilMs: number | undefined): Trouble[] => {
    if (untilMs === undefined)
      return [warning(`${name} in ${to} has not caught up with ${from} yet.`, advice)];
    if (nowMs - untilMs <= WATERMARK_AGE_MS_MAX) return [];
    return [problem(`${name} in ${to} is up to ${formatDuration(nowMs - untilMs)} behind ${from}.`, advice)];
  };
  return [...behind(here, there, replica.sentUntilMs), ...behind(there, here, replica.receivedUntilMs)];
}

/** Every table measures the same clocks, so each region is named once. */
function clockTroubles(tables: readonly Table[]): Trouble[] {
  const offsets = tables
    .flatMap(({ replicas }) =>
      replicas.map(({ region, clockAheadMs = 0 }) => [region, clockAheadMs] as const),
    )
    .filter(([, aheadMs]) => Math.abs(aheadMs) > REGION_CLOCK_OFFSET_MS_MAX);
  return Array.from(new Map(offsets), ([region, aheadMs]) =>
    warning(
      `The clocks of ${region} are ${formatDuration(Math.abs(aheadMs))} ${aheadMs > 0 ? "ahead" : "behind"}, so an earlier write can win a conflict.`,
      `Synchronize both regions with NTP. ${runbook("RegionClocksDiffer")}`,
    ),
  );
}
