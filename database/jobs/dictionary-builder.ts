/** Samples the items that this node writes as a leader, and adds their common attribute names to the table's dictionary (E11). */
import type { TableKeyring } from "../../access/sealing/table-keyring.js";
import { BoundedMap } from "../../core/bounded-map.js";
import { COMPACT_JSON_BYTES_MAX } from "../../core/items/compact-item.js";
import type { SystemGroup } from "../../replication/system-group/system-group.js";
import type { ItemImage } from "../replica/apply-change.js";
import { NameSample } from "../sealing/name-sample.js";
import { turnsDictionaryOff } from "../tables/dictionary-tag.js";
import type { TableDefinition } from "../tables/table-definition.js";
import type { KeyRotation } from "./key-rotation.js";
import {
  tableTask,
  type Attempt,
  type Job,
  type JobContext,
  type JobHandle,
  type TableTask,
} from "./runner/job.js";

const SAMPLE_WRITES = 64;
/** When a table's first sample starts, and how often another does, in multiples of a sample's writes. Tiny tables need none. */
const FIRST_SAMPLE = 3;
const SAMPLE_INTERVAL = 128;
const SAMPLES_MAX = 32;
const TABLES_MAX = 16_384;
/** Each extension takes a key, and most of a table's keys are reserved for the operator's rotations. */
const KEYS_MAX = 64;
/** No table learns while the system group is larger, because an unsafe recovery must fit all tables into one log entry. */
const GROUP_BYTES_MAX = 16 * 1024 * 1024;

export interface DictionaryBuilderOptions extends Pick<JobContext, "tables" | "partitions" | "logger"> {
  readonly backup: { readonly group: Pick<SystemGroup, "bytes"> };
  /** The number of writes in a sample. Only tests change it. */
  readonly sampleWrites?: number | undefined;
}

export class DictionaryBuilder implements Job<TableTask> {
  readonly name = "dictionary";
  readonly owner = "anyNode";
  readonly pollMs = 10_000;
  readonly concurrency = 1;
  readonly retry = "nextPoll";
  readonly #options: DictionaryBuilderOptions;
  readonly #rotation: KeyRotation;
  readonly #sampleWrites: number;
  /** These are keyed by table id. */
  readonly #writes = new BoundedMap<number, { count: number }>(TABLES_MAX);
  readonly #filling = new BoundedMap<number, NameSample>(SAMPLES_MAX);
  readonly #complete = new BoundedMap<number, NameSample>(SAMPLES_MAX);
  #runner: JobHandle<TableTask> | undefined;

  constructor(options: DictionaryBuilderOptions, rotation: KeyRotation) {
    this.#options = options;
    this.#rotation = rotation;
    this.#sampleWrites = options.sampleWrites ?? SAMPLE_WRITES;
  }

  /** Called for every item that this node is about to store. Most calls only count. */
  notice(table: TableDefinition, itemKey: Uint8Array, image: ItemImage): void {
    if (table.keyring === undefined || image.stored.length > COMPACT_JSON_BYTES_MAX) return;
    let writes = this.#writes.get(table.id);
    if (writes === undefined) this.#writes.set(table.id, (writes = { count: 0 }));
    if ((writes.count++ / this.#sampleWrites) % SAMPLE_INTERVAL === FIRST_SAMPLE)
      this.#filling.set(table.id, new NameSample());
    const sample = this.#filling.get(table.id);
    sample?.add(itemKey, image.item(), image.stored.length);
    if (sample?.writeCount !== this.#sampleWrites) return;
    this.#filling.delete(table.id);
    this.#complete.set(table.id, sample);
    void this.#runner?.poll();
  }

  listen(runner: JobHandle<TableTask>): () => void {
    this.#runner = runner;
    return () => (this.#runner = undefined);
  }

  find(): readonly TableTask[] {
    const { tables, partitions, backup } = this.#options;
    if (backup.group.bytes > GROUP_BYTES_MAX) this.#complete.clear();
    for (const id of this.#complete.keys()) if (!mayLearn(tables.byId(id))) this.#complete.delete(id);
    return Array.from(this.#complete.keys(), (id) => tableTask(tables.byId(id)!, partitions));
  }

  async run({ tableId }: TableTask, attempt: Attempt): Promise<void> {
    const { tables, logger } = this.#options;
    const table = tables.byId(tableId);
    const sample = this.#complete.get(tableId);
    if (sample === undefined || !mayLearn(table)) return;
    const { keyring } = table;
    // Another node may have added these names to a key that is not in use yet.
    const choose = (latest: TableKeyring): string[] =>
      sample.namesBeyond(latest.dictionaryOf(latest.ids.at(-1)!)?.names);
    const hasAll = sample.namesBeyond(keyring.dictionaryOf(keyring.currentId)?.names).length === 0;
    if (!hasAll && !(await this.#rotation.addNames(table, choose, attempt))) return;
    this.#complete.delete(tableId);
    const keyId = tables.byId(tableId)?.keyring?.currentId ?? keyring.currentId;
    if (keyId > keyring.currentId) logger.info({ table: table.name, keyId }, "table dictionary extended");
  }
}

function mayLearn(
  table: TableDefinition | undefined,
): table is TableDefinition & { readonly keyring: TableKeyring } {
  if (table?.keyring === undefined || table.deletedAtMs !== undefined) return false;
  return !table.tags.some(turnsDictionaryOff) && table.keyring.ids.length < KEYS_MAX;
}
