/** Mutants of triggers and sinks: of the leases in the cluster, and of the engine in a worker (N1 to N11). */
import { caughtBy, patch, type Mutant } from "./mutant.js";

const PROGRESS = "database/subscriptions/progress.ts";
const FIRST_LEASES = "database/operations/subscriptions/first-leases.ts";
const SYNC = "database/operations/subscriptions/sync-subscription.ts";
const SUBSCRIBER = "sinks/subscriber.ts";
const LEASE = "sinks/held-lease.ts";
const DELIVERY = "sinks/shard-delivery.ts";
const RETRIES = "sinks/retries.ts";

const mutant = caughtBy("triggers");

export const SUBSCRIPTION_MUTANTS: readonly Mutant[] = [
  mutant(
    "N1",
    "a worker gets a lease that a live worker holds",
    patch(PROGRESS, "lease.owner !== undefined || room-- <= 0", "lease.owner === id || room-- <= 0"),
  ),
  mutant(
    "N1",
    "a node that has missed a pause starts a worker",
    patch(SYNC, "share: mayBegin ? share : 0,", "share,"),
  ),
  mutant(
    "N1",
    "a subscription's progress is replaced although it has changed",
    patch(
      "database/operations/subscriptions/progress-table.ts",
      '"version = :version"',
      '"version = :version OR version <> :version"',
    ),
  ),
  mutant(
    "N1",
    "a lease is given back while its call is under way",
    patch(LEASE, "  stop(): void {\n", '  stop(): void {\n    this.#update({ release: "stopped" });\n'),
    patch(SUBSCRIBER, "lease.isOwn = false;\n      lease.abort();", "lease.isOwn = false;"),
  ),
  mutant(
    "N2",
    "a call goes on after its lease has expired",
    patch(SUBSCRIBER, "sentMs + LEASE_MS - LEASE_MARGIN_MS - this", "sentMs + 10 * LEASE_MS - this"),
  ),
  mutant(
    "N2",
    "a worker that was paused begins a call without a lease",
    patch(LEASE, "if (!this.#holder.isConfirmed()) this.abort();"),
  ),
  mutant(
    "N3",
    "a report counts for another grant of its worker",
    patch(PROGRESS, "byToken.get(lease.token) :", "reports.find(({ token }) => token <= lease.token) :"),
  ),
  mutant(
    "N3",
    "a late heartbeat counts",
    patch(PROGRESS, "if (isLate) return { progress: before, share: 0 };"),
  ),
  mutant(
    "N3",
    "a late heartbeat brings back a worker that has left",
    patch(PROGRESS, "[...workers, ...left]", "[...workers]"),
  ),
  mutant(
    "N3",
    "a worker that returns to a trigger counts its heartbeats from 1",
    patch(
      SUBSCRIBER,
      "Math.max(this.#sequence + 1, Math.floor(this.clock.monotonicMs()))",
      "this.#sequence + 1",
    ),
  ),
  mutant(
    "N3",
    "a worker's reports on the old stream count for a restored trigger",
    patch(SYNC, " && input.streamArn?.endsWith(streamLabel) !== false"),
  ),
  mutant(
    "N4",
    "a shard's children are leased beside it",
    patch(
      PROGRESS,
      "    return lease.owner === undefined || live",
      `    const early = childrenOf(lease, map).filter(
      (child) => !before.leases.some((one) => one.partition === child.partition && one.depth >= child.depth),
    );
    if (early.length > 0) return [lease, ...early];
    return lease.owner === undefined || live`,
    ),
    patch(PROGRESS, "children.length > 0 ? children : [lease]", "children.length > 0 ? [] : [lease]"),
  ),
  mutant(
    "N4",
    "a closed shard counts as ended when its worker stops",
    patch(
      SYNC,
      "leases: present(input.leases) };",
      "leases: present(input.leases) };\n    request.map = services.partitions.current.map;",
    ),
    patch(
      PROGRESS,
      "{ workerId, leases: reports }: SyncRequest",
      "{ workerId, leases: reports, map }: SyncRequest",
    ),
    patch(
      PROGRESS,
      '(release === "ended" &&',
      '(release !== undefined && (release === "ended" || childrenOf(lease, map).length > 0) &&',
    ),
  ),
  mutant(
    "N4",
    "the changes of an item are dealt to several lanes",
    patch(DELIVERY, "JSON.stringify(event.dynamodb.Keys)", "event.eventID"),
  ),
  mutant(
    "N5",
    "LATEST begins at the first record",
    patch(FIRST_LEASES, "checkpoint: notBefore(sequenceNumberOf(point)),", "checkpoint: BEGINNING,"),
  ),
  mutant(
    "N5",
    "the changes begin where the stream is after the copy",
    patch(
      DELIVERY,
      "if (copy !== undefined) await this.#copy(copy);",
      `if (copy !== undefined) await this.#copy(copy);
    if (copy !== undefined) while ((await insist(this.#task, () => reader.read(1_000))).length > 0);`,
    ),
  ),
  mutant(
    "N5",
    "a page counts as copied before it is delivered",
    patch(
      DELIVERY,
      "      await this.#deliver(events, () => undefined)",
      `      task.advance(start === undefined ? { isCopied: true } : { copiedTo: JSON.stringify(start) });
      await this.#deliver(events, () => undefined)`,
    ),
  ),
  mutant(
    "N5",
    "a restored trigger skips its copy",
    patch(FIRST_LEASES, 'subscription.start === "COPY" ? "" : undefined;', "undefined;"),
  ),
  mutant(
    "N6",
    "a checkpoint passes records that are only read",
    patch(DELIVERY, "if (events.length === 0) task.advance(", "task.advance("),
    patch(DELIVERY, "else firstMs ??=", "if (events.length > 0) firstMs ??="),
  ),
  mutant(
    "N6",
    "a checkpoint passes the records of a slower lane",
    patch(DELIVERY, "if (doneCount > before) onDone(events[doneCount - 1]!);", "onDone(batch.at(-1)!);"),
  ),
  mutant(
    "N6",
    "a checkpoint passes failures before they are stored",
    patch(RETRIES, "await task.giveUp(refusals);", "task.giveUp(refusals).catch(() => undefined);"),
  ),
  mutant(
    "N6",
    "a partial reply accepts the record that it names",
    patch(RETRIES, "batch.indexOf(firstFailed);", "batch.indexOf(firstFailed) + Number(isNamed);"),
  ),
  mutant(
    "N6",
    "a call that did not run uses a retry",
    patch("sinks/function/function-sink.ts", 'usesRetry: kind === "failed"', "usesRetry: true"),
  ),
  mutant(
    "N6",
    "a replay deletes a record that has failed again",
    patch("sinks/failures.ts", "for (const { record } of refusals) accepted.delete(record.eventID);"),
  ),
  mutant(
    "N7",
    "a worker ignores the records that nodes announce",
    patch(SUBSCRIBER, "this.#byPartition.get(partition)?.reader?.onHead(sequenceNumber)", "undefined"),
  ),
  caughtBy("lostTriggers")(
    "N11",
    "a restore trusts the clock of the node that created a trigger",
    patch(
      "database/backup/records/unhandled.ts",
      "Math.max(known,",
      "Math.max(known, Math.floor(beganMs / 1_000),",
    ),
    patch(
      "database/operations/subscriptions/event-source-mappings.ts",
      "const nowMs = clusterMs(services);",
      "const nowMs = services.clock.wallMs();",
    ),
  ),
  caughtBy("lostTriggers")(
    "N11",
    "a round takes a stream record's time for the second of its change",
    patch(
      "database/operations/subscriptions/handled-seconds.ts",
      "if (last > 0) return last;",
      "if (last > 0) return Math.floor(oldestMsOf(backlogs) / 1_000) - 6;",
    ),
  ),
  caughtBy("lostTriggers")(
    "N11",
    "a round does not wait for a trigger to pass its watermark",
    patch("database/operations/subscriptions/handled-seconds.ts", "if (isPassed) {", "if (true) {"),
  ),
  caughtBy("lostTriggers")(
    "N11",
    "a round passes failures whose table cannot be restored yet",
    patch(
      "database/operations/subscriptions/handled-seconds.ts",
      "windowOf(failures).length === 0",
      "windowOf(failures).length < 0",
    ),
    patch(
      "database/operations/subscriptions/handled-seconds.ts",
      "can bring back yet.\n    await services.tables.refresh();",
    ),
  ),
  mutant(
    "L22",
    "a refilled child does not feed the stream",
    patch("database/replica/derived-list.ts", "revision === FIRST_REVISION ? revision : 0", "0"),
  ),
];
