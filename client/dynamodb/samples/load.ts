/** Creates the sample tables and writes their items. */
import { SeededRandom } from "../../../core/random.js";
import { hasCode, type DynamoApi } from "../api.js";
import { createTableInput, setTtl, tagsOf, untilActive } from "../tables.js";
import { SAMPLES, type Sample, type SampleName } from "./data.js";

/** Marks a table as a sample. A table without this tag is never written to. */
const SAMPLE_TAG = { Key: "covey-sample", Value: "true" };
const WRITES_IN_FLIGHT = 4;
const TIMEOUT_MS = 120_000;

export interface LoadedSamples {
  /** The sample tables, whether they are new or not. */
  readonly loaded: readonly SampleName[];
  /** Samples that were left out, because the user has a table of that name. */
  readonly skipped: readonly SampleName[];
}

/**
 * Creates the sample tables that are missing and adds the items that are missing. It overwrites nothing, so it is safe
 * to run again, also after a failure. Rejects with ApiError, WaitTimeout or the signal's reason.
 */
export async function loadSamples(api: DynamoApi, signal?: AbortSignal): Promise<LoadedSamples> {
  const nowSeconds = Math.floor(Date.now() / 1000);
  const isOurs = await Promise.all(SAMPLES.map((sample) => loadSample(api, sample, nowSeconds, signal)));
  const names = SAMPLES.map(({ name }) => name);
  return { loaded: names.filter((_, i) => isOurs[i]), skipped: names.filter((_, i) => !isOurs[i]) };
}

/** Says in one line what `loadSamples` did. */
export function describeSamples({ loaded, skipped }: LoadedSamples): string {
  const done = loaded.length > 0 ? `loaded the sample tables ${loaded.join(", ")}` : "loaded no sample table";
  if (skipped.length === 0) return done;
  return `${done}; left out ${skipped.join(", ")}, because you have ${skipped.length === 1 ? "a table of that name" : "tables of those names"}`;
}

async function loadSample(
  api: DynamoApi,
  sample: Sample,
  nowSeconds: number,
  signal?: AbortSignal,
): Promise<boolean> {
  const TableName = sample.name;
  try {
    await api.call("CreateTable", { ...createTableInput(sample), Tags: [SAMPLE_TAG] }, signal);
  } catch (error) {
    if (!hasCode(error, "ResourceInUseException")) throw error;
    const { Table } = await api.call("DescribeTable", { TableName }, signal);
    const tags = await tagsOf(api, Table!.TableArn!, signal);
    if (!tags.some(({ Key }) => Key === SAMPLE_TAG.Key)) return false;
  }
  await untilActive(api, TableName, { timeoutMs: TIMEOUT_MS, signal });
  if (sample.ttl !== undefined) {
    const { TimeToLiveDescription } = await api.call("DescribeTimeToLive", { TableName }, signal);
    if (TimeToLiveDescription?.TimeToLiveStatus === "DISABLED")
      await setTtl(api, TableName, sample.ttl, signal);
  }
  const items = sample.items(new SeededRandom(1), nowSeconds);
  const ConditionExpression = `attribute_not_exists(${sample.key[0]!.name})`;
  const writeRest = async (): Promise<void> => {
    for (let Item = items.pop(); Item !== undefined; Item = items.pop()) {
      await api.call("PutItem", { TableName, Item, ConditionExpression }, signal).catch((error: unknown) => {
        if (!hasCode(error, "ConditionalCheckFailedException")) throw error;
      });
    }
  };
  // After a failure, take the remaining items away, so that the other writers stop too.
  await Promise.all(Array.from({ length: WRITES_IN_FLIGHT }, writeRest)).finally(() => items.splice(0));
  return true;
}
