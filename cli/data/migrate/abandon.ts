/** Gives up the migration of a table, and leaves both sides ready for another. Each step can be repeated. */
import type { TableDescription } from "../../../toolkit/api.js";
import { keyOf, keySchemaOf } from "../../../toolkit/keys.js";
import { MIGRATING_TAG } from "../../../toolkit/stack-tags.js";
import { deleteTable } from "../../../toolkit/tables.js";
import { scanAll } from "./digests.js";
import { detach, isEmpty, reattach } from "./existing-target.js";
import { canEndStream, restoreTtl } from "./finish.js";
import { addMissingIndexes } from "./indexes.js";
import { MOVED_BACK_TAG, originTags } from "./origin.js";
import { entryOf, type ProgressTable, type State } from "./progress-table.js";
import { changeTags, idOf, setStream, tableOf, tagMapOf, viewOf, waiting, type Run } from "./run.js";

/** Returns what `abandon` will do to the target, for the user to agree to. */
export function consequenceOf({ isExisting, origin, isComplete }: State): string {
  if (origin !== undefined) return "stays as it is, and falls behind";
  return `will be ${isExisting ? "emptied" : "deleted"}${isComplete ? ", though it was complete and may be in use" : ""}`;
}

/** The progress must have been taken over. The caller removes it. */
export async function abandon(run: Run, progress: ProgressTable): Promise<void> {
  const { job } = run;
  const { state } = progress;
  const target = await tableOf(run.target, job.signal);
  if (target !== undefined && idOf(target) === state.targetId) {
    if (state.isExisting) await restore(run, progress, target);
    else await deleteTable(run.target.api, target, waiting(run));
  }
  const source = await tableOf(run.source, job.signal);
  if (source === undefined || idOf(source) !== state.sourceId) {
    if (state.ownsStream)
      job.note("found no source, so the stream that the migration turned on there stays on");
    return;
  }
  if (canEndStream(state, source)) await setStream(run, run.source, undefined);
  if (state.origin !== undefined)
    await changeTags(run, run.source, { [MIGRATING_TAG]: undefined, [MOVED_BACK_TAG]: undefined });
}

/** Lets `covey apply` manage tables again whose progress has been deleted by hand. Their items stay. */
export async function removeStaleMarks(run: Run): Promise<void> {
  for (const side of run.settings.back ? [run.source, run.target] : [run.target]) {
    const table = await tableOf(side, run.job.signal);
    if (table === undefined || !(await tagMapOf(side.api, table, run.job.signal)).has(MIGRATING_TAG))
      continue;
    await changeTags(run, side, { [MIGRATING_TAG]: undefined });
    run.job.note(
      `the progress is gone, so table "${side.table}" stays as it is; "covey apply" can restore its settings`,
    );
  }
}

async function restore(run: Run, progress: ProgressTable, target: TableDescription): Promise<void> {
  const { settings, origin, stream } = progress.state;
  // Nothing is written to the target before the source's stream is on.
  const isWritten = origin === undefined && stream !== undefined;
  // An interrupted run may have put the stream back. Ending it again would use up the table's streams and policies.
  const isReattached = settings?.view !== undefined && viewOf(target) === settings.view;
  if (isWritten && !(isReattached && (await isEmpty(run)))) {
    await detach(run, progress);
    await empty(run, progress, target);
  }
  if (settings !== undefined) {
    await addMissingIndexes(run, settings.definition);
    await reattach(run, settings);
    await restoreTtl(run, settings.ttl);
  }
  await changeTags(run, run.target, { ...(!origin && originTags(undefined)), [MIGRATING_TAG]: undefined });
}

async function empty(run: Run, progress: ProgressTable, target: TableDescription): Promise<void> {
  const schema = keySchemaOf(target);
  const writer = progress.writer(target);
  let count = 0;
  run.job.begin("emptying the table");
  for await (const { items } of scanAll(run.target, run.job.signal)) {
    await writer.add(items.map((item) => entryOf({ DeleteRequest: { Key: keyOf(schema, item) } })));
    run.job.show((count += items.length), undefined);
  }
  await writer.finish();
}
