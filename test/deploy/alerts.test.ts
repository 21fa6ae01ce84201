/**
 * Uses promtool to evaluate the rules over an hour of samples. Every alert must fire when it should, stay silent
 * otherwise, and have a runbook page.
 */
// This test depends on every file. It looks for the pages that the alerts name.
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { needs } from "../harness/requirements.js";

const root = join(import.meta.dirname, "..", "..");
const rulesFile = join(root, "deploy", "chart", "monitoring", "alerts.yaml");
const rules = readFileSync(rulesFile, "utf8");
const alerts = [...rules.matchAll(/- alert: (\w+)/g)].map(([, name]) => name!);

/** Series in promtool's notation, with one value per minute. */
const always = (value: number): string => `${value}+0x60`;
const growing = (perMinute: number): string => `0+${perMinute}x60`;

interface Situation {
  /** Series shared by the bad and the good case. */
  readonly given?: Readonly<Record<string, string>>;
  readonly bad: Readonly<Record<string, string>>;
  readonly good: Readonly<Record<string, string>>;
}

function one(series: string, bad: string, good: string): Situation {
  return { bad: { [series]: bad }, good: { [series]: good } };
}

/** A histogram with 100 observations a minute, all of them between two bounds. */
function histogram(name: string, labels: string, [below, above]: readonly [string, string]) {
  return {
    [`${name}_bucket{${labels},le="${below}"}`]: growing(0),
    [`${name}_bucket{${labels},le="${above}"}`]: growing(100),
    [`${name}_bucket{${labels},le="+Inf"}`]: growing(100),
  };
}

const node = 'job="covey",instance="node-1:8080"';
const other = 'job="covey",instance="node-2:8080"';
const requests = { [`covey_request_duration_seconds_count{${node},operation="PutItem"}`]: growing(1_000) };
const errors = (code: string): Situation => ({
  // Other regions' requests must neither fire the alert nor hide the clients' errors.
  given: {
    ...requests,
    [`covey_request_duration_seconds_count{${node},protocol="regions"}`]: growing(100_000),
    [`covey_request_errors_total{${node},protocol="regions",code="${code}"}`]: growing(500),
  },
  ...one(`covey_request_errors_total{${node},code="${code}"}`, growing(50), growing(1)),
});
const slow = (name: string, labels: string, bad: [string, string], good: [string, string]): Situation => ({
  bad: histogram(name, labels, bad),
  good: histogram(name, labels, good),
});
const replica = 'table="orders",peer_region="eu-west-1"';
const trigger = (id: string) => `${node},table="orders",kind="trigger",name="book",id="${id}"`;
/** An enabled trigger with a bad and a good value, beside a paused one with the bad value. */
const unlessPaused = (metric: string, bad: number, good: number): Situation => ({
  given: {
    [`covey_subscription_enabled{${trigger("a")}}`]: always(1),
    [`covey_subscription_enabled{${trigger("b")}}`]: always(0),
    [`${metric}{${trigger("b")}}`]: always(bad),
  },
  ...one(`${metric}{${trigger("a")}}`, always(bad), always(good)),
});
const diskSize = { [`covey_disk_size_bytes{${node}}`]: always(1_000) };

const SITUATIONS: Readonly<Record<string, Situation>> = {
  CoveyDown: { given: { [`up{${other}}`]: always(0) }, ...one(`up{${node}}`, always(0), always(1)) },
  CoveyMajorityLost: one(`covey_topology_groups_without_majority{${node}}`, always(3), always(0)),
  CoveyMajorityAtRisk: one(`covey_topology_groups_at_risk{${node}}`, always(3), always(0)),
  CoveyNodeDown: one(`up{${node}}`, always(0), always(1)),
  CoveyNodeNotReady: one(`covey_ready{${node}}`, always(0), always(1)),
  CoveyRequestsWaitForLeader: one(`covey_partitions_waiting_for_leader{${node}}`, always(1), always(0)),
  CoveyRequestsFail: errors("ServiceUnavailable"),
  CoveyRequestsThrottled: errors("ThrottlingException"),
  CoveyRequestsSlow: slow(
    "covey_request_duration_seconds",
    `${node},operation="GetItem"`,
    ["0.5", "1"],
    ["0.01", "0.025"],
  ),
  CoveyEventLoopSlow: one(`nodejs_eventloop_lag_p99_seconds{${node}}`, always(0.4), always(0.011)),
  CoveyDiskNotResponding: one(`covey_disk_silent_seconds{${node}}`, always(20), always(0.01)),
  CoveyDiskSlow: slow("covey_disk_sync_duration_seconds", node, ["0.25", "0.5"], ["0.001", "0.0025"]),
  CoveyDiskFilling: {
    given: diskSize,
    ...one(`covey_disk_available_bytes{${node}}`, always(200), always(300)),
  },
  CoveyShortOfCpu: one(`covey_cpu_shortage_seconds_total{${node},cause="waiting"}`, growing(30), growing(3)),
  CoveyDiskRefusesWrites: one(`covey_disk_refusing_writes{${node}}`, always(1), always(0)),
  CoveyDiskAlmostFull: {
    given: diskSize,
    ...one(`covey_disk_available_bytes{${node}}`, always(50), always(300)),
  },
  CoveyCompactionBehind: one(`covey_store_writes_slowed{${node}}`, always(1), always(0)),
  CoveyCorruptionFound: {
    given: { [`covey_scrub_rows_different_total{${node}}`]: always(0) },
    ...one(`covey_partitions_quarantined_total{${node}}`, "0+0x30 1+0x30", always(1)),
  },
  CoveyReplicaBehind: one(`covey_hints_oldest_age_seconds{${node}}`, always(4_000), always(60)),
  CoveyReplicasIncomplete: one(`covey_partitions_incomplete{${node}}`, always(2), always(0)),
  // While partitions move, the node that is scraped first always appears to be one epoch behind. That must not fire the
  // alert.
  CoveyTopologiesDiffer: {
    given: { [`covey_topology_epoch{${node}}`]: "7+1x60" },
    ...one(`covey_topology_epoch{${other}}`, always(6), "6+1x60"),
  },
  CoveySplitStalled: {
    given: { [`covey_topology_splitting{${node}}`]: always(1) },
    ...one(`covey_topology_partitions{${node}}`, always(70), "64+1x60"),
  },
  // In a large cluster, many nodes report the same suspicion.
  CoveyNodesSuspected: {
    given: Object.fromEntries(
      Array.from({ length: 9 }, (_, i) => [
        `covey_gossip_events_total{job="covey",instance="node-${i + 3}:8080",event="recovered"}`,
        "0x50 2+0x10",
      ]),
    ),
    ...one(`covey_gossip_events_total{${node},event="recovered"}`, growing(2), always(3)),
  },
  CoveyClocksDiffer: one(`covey_clock_offset_seconds{${node},peer="b"}`, always(-9), always(0.2)),
  CoveyClocksJumped: one(`covey_clock_step_seconds{${node}}`, always(-86_400), always(0)),
  CoveyBackupStoreUnusable: one(`covey_backup_store_unusable{${node}}`, always(1), always(0)),
  CoveyBackupBehind: {
    given: { [`covey_backup_lag_seconds{${other}}`]: growing(60) },
    ...one(`covey_backup_lag_seconds{${node}}`, growing(60), always(65)),
  },
  CoveyBackupBacklogFilling: {
    given: { [`covey_backup_backlog_limit_bytes{${node}}`]: always(1_000) },
    ...one(`covey_backup_backlog_bytes{${node}}`, always(600), always(400)),
  },
  // The test's clock starts at 0, so the second gap ended more than an hour before the evaluation.
  CoveyBackupGap: one(
    `covey_backup_gap_end_timestamp_seconds{${node},table="orders"}`,
    growing(60),
    always(-60),
  ),
  CoveyBackupFailed: {
    given: { [`covey_backup_jobs_failed{${node},kind="import"}`]: always(1) },
    ...one(`covey_backup_jobs_failed{${node},kind="restore"}`, always(1), always(0)),
  },
  CoveyBackupDamaged: one(`covey_backup_damage_reports{${node}}`, always(1), always(0)),
  CoveyRestoreTestLate: one(`covey_backup_restore_test_late_seconds{${node}}`, always(90_000), always(600)),
  // The other node is cut off. The bad case has no watermark, and the good one is an idle table.
  CoveyRegionBehind: {
    given: {
      [`covey_global_watermark_age_seconds{${other},${replica},direction="sent"}`]: "Inf ".repeat(61),
      [`covey_global_watermark_age_seconds{${node},${replica},direction="received"}`]: always(5),
    },
    ...one(
      `covey_global_watermark_age_seconds{${node},${replica},direction="sent"}`,
      "Inf ".repeat(61),
      always(65),
    ),
  },
  CoveyRegionGap: one(`covey_global_gap{${node},${replica}}`, always(1), always(0)),
  CoveyRegionClocksDiffer: one(
    `covey_global_clock_offset_seconds{${node},${replica}}`,
    always(-2),
    always(0.2),
  ),
  CoveyRegionConflicts: one(`covey_global_conflicts_total{${node},${replica}}`, "0+0x30 1+0x30", always(1)),
  CoveyInsecure: one(`covey_insecure{${node}}`, always(1), always(0)),
  CoveyProviderUnreachable: one(
    `covey_auth_provider_failing{${node},provider="kubernetes"}`,
    always(1),
    always(0),
  ),
  CoveyVectorMemoryFull: one(`covey_vector_row_scans_total{${node}}`, growing(1), always(5)),
  CoveyIndexBehind: one(`covey_outbox_age_seconds{${node},partition="3"}`, always(30), always(0.1)),
  CoveyJobFailing: one(`covey_job_failing_seconds{${node},name="expiry"}`, growing(60), always(30)),
  CoveySubscriptionStopped: unlessPaused("covey_subscription_workers", 0, 1),
  CoveySubscriptionBehind: unlessPaused("covey_subscription_lag_seconds", 1_000, 400),
  CoveySubscriptionExpiring: {
    given: { [`covey_subscription_enabled{${trigger("a")}}`]: always(0) },
    ...one(`covey_subscription_lag_seconds{${trigger("a")}}`, always(50_000), always(40_000)),
  },
  CoveySubscriptionFailures: one(`covey_subscription_failures{${trigger("a")}}`, always(1), always(0)),
  CoveySubscriptionLost: one(
    `covey_subscription_lost_timestamp_seconds{${trigger("a")}}`,
    always(60),
    always(-86_400),
  ),
  // A new trigger is unknown until its first reading.
  CoveySubscriptionUnknown: one(`covey_subscription_unknown{${trigger("a")}}`, always(1), "_x58 1 1 1"),
  CoveyStreamReadersBehind: slow(
    "covey_stream_read_age_seconds",
    `${node},table="orders"`,
    ["3600", "21600"],
    ["1", "10"],
  ),
};

/** Evaluation time, late enough for the slowest alert to fire. */
const LATER = "60m";

describe("alert rules", () => {
  const directory = mkdtempSync(join(tmpdir(), "covey-alerts-"));
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  it(
    "each fire on sample metrics that show their problem, and stay silent on healthy ones",
    needs("prometheus"),
    () => {
      expect(Object.keys(SITUATIONS).sort()).toEqual([...alerts].sort());
      const tests = Object.entries(SITUATIONS).flatMap(([alert, { given = {}, bad, good }]) =>
        [bad, good].map((state) => ({
          name: `${alert}, ${state === bad ? "bad" : "good"}`,
          interval: "1m",
          input_series: Object.entries({ ...given, ...state }).map(([series, values]) => ({
            series,
            values,
          })),
          promql_expr_test: [
            {
              expr: `count by (alertname) (ALERTS{alertname="${alert}",alertstate="firing"})`,
              eval_time: LATER,
              exp_samples: state === bad ? [{ labels: `{alertname="${alert}"}`, value: 1 }] : [],
            },
          ],
        })),
      );
      // promtool expects YAML, but JSON is valid YAML.
      const file = join(directory, "tests.yaml");
      writeFileSync(file, JSON.stringify({ rule_files: [rulesFile], evaluation_interval: "5m", tests }));
      execFileSync("promtool", ["test", "rules", file], { stdio: "pipe" });
    },
  );

  it("each have a runbook page", () => {
    const pages = [...rules.matchAll(/runbook_url: (\S+)/g)].map(([, page]) => page!);
    expect(pages).toHaveLength(alerts.length);
    expect(pages.filter((page) => !existsSync(join(root, page)))).toEqual([]);
  });
});
