/** An in-memory database and journal. The test controls when operations complete, and can cut the power at any time. */
import { bytesToMapKey } from "../../../core/bytes.js";
import { SeededRandom } from "../../../core/random.js";
import { GroupCommit } from "../../../storage/journal/group-commit.js";
import { BLOCK_BYTES } from "../../../storage/journal/journal-record.js";
import { Journal, replayOf } from "../../../storage/journal/journal.js";
import { blankSectors, hasDamagedSector } from "../../../storage/journal/sectors.js";
import type { Mutation, Range, Row } from "../../../storage/store.js";

const SECTOR_BYTES = 512;

/** The rows of a single column family. */
export type Rows = ReadonlyMap<string, Uint8Array>;

interface Database {
  readonly rows: Rows;
  readonly sequence: number;
  readonly salt: Uint8Array | undefined;
}

/** The on-disk state after a power cut. */
export interface Image {
  readonly database: Database;
  readonly file: Buffer;
  /** Whether this or an earlier power cut may have left a sector that is neither old nor new. */
  readonly hasRuinedSector?: boolean;
}

interface Operation {
  readonly kind: "apply" | "sync" | "journal";
  readonly end: (error?: Error) => void;
}

export function withMutations(rows: Rows, mutations: readonly Mutation[]): Rows {
  const next = new Map(rows);
  for (const { key, value, end } of mutations) {
    if (value !== undefined) next.set(bytesToMapKey(key), value);
    else if (end === undefined) next.delete(bytesToMapKey(key));
    else for (const row of rowsIn(next, { gte: key, lt: end })) next.delete(bytesToMapKey(row.key));
  }
  return next;
}

export function rowsIn(rows: Rows, { gte, lt }: Pick<Range, "gte" | "lt">): Row[] {
  return [...rows.keys()]
    .filter((key) => key >= bytesToMapKey(gte) && key < bytesToMapKey(lt))
    .sort()
    .map((key) => ({ key: Buffer.from(key, "latin1"), value: rows.get(key)! }));
}

/** Replays the image's journal and returns the result. Throws if the replay falsely reports damage. */
export function recovered({ database, file, hasRuinedSector }: Image): Image {
  const { rows, sequence, salt } = database;
  if (salt === undefined) return { database, file };
  const { writes, hasGap, hasDamagedTail } = replayOf(file, salt, sequence);
  if (hasDamagedTail && !hasRuinedSector) throw new Error("a torn write was taken for damage");
  if (hasGap) throw new Error("the journal has a gap");
  const replayed = { rows: withMutations(rows, writes.flat()), sequence: sequence + writes.length, salt };
  return { database: replayed, file };
}

export class ModelDisk {
  readonly commit: GroupCommit;
  readonly operations: Operation[] = [];
  readonly begun = { apply: 0, sync: 0, journal: 0 };
  readonly failures: unknown[] = [];
  readonly #random: SeededRandom;
  readonly #file: Buffer;
  /** The last synced database state, followed by all later states. */
  readonly #states: Database[];
  #writing: { readonly blocks: Buffer; readonly position: number } | undefined;

  constructor(seed = 1, image?: Image) {
    this.#random = new SeededRandom(seed);
    this.#file = image?.file ?? blankSectors(8 * BLOCK_BYTES);
    this.#states = [image?.database ?? { rows: new Map(), sequence: 0, salt: undefined }];
    const salt = Buffer.from(`${seed}`.padStart(8).slice(-8));
    const write = (blocks: Buffer, position: number): Promise<void> => {
      this.#writing = { blocks, position };
      return this.#begin("journal", () => {
        this.#file.set(blocks, position);
        this.#writing = undefined;
      });
    };
    const open = async (): Promise<void> => {
      if (hasDamagedSector(this.#file)) blankSectors(this.#file.length).copy(this.#file);
    };
    this.commit = new GroupCommit({
      target: {
        reader: {
          get: async (_, key) => this.rows.get(bytesToMapKey(key)),
          getMany: async (_, keys) => keys.map((key) => this.rows.get(bytesToMapKey(key))),
          scan: async (_, range) => rowsIn(this.rows, range),
        },
        releaseJournal: () =>
          this.#begin("apply", () => this.#states.push({ ...this.#states.at(-1)!, salt: undefined })),
        apply: (mutations, sequence) =>
          this.#begin("apply", () =>
            this.#states.push({ rows: withMutations(this.rows, mutations), sequence, salt }),
          ),
        sync: () => {
          const covered = this.#states.length - 1;
          return this.#begin("sync", () => this.#states.splice(0, covered));
        },
      },
      journal: new Journal(
        { bytes: this.#file.length, memory: Buffer.alloc(2 * BLOCK_BYTES), open, write },
        salt,
      ),
      sequence: this.#states[0]!.sequence,
      onFailure: (cause) => this.failures.push(cause),
    });
  }

  /** The rows that the database has applied. */
  get rows(): Rows {
    return this.#states.at(-1)!.rows;
  }

  /** Completes the pending operation of this kind, if any, and lets its continuations run. */
  async end(kind: Operation["kind"], error?: Error): Promise<void> {
    await settle();
    const at = this.operations.findIndex((operation) => operation.kind === kind);
    if (at >= 0) this.operations.splice(at, 1)[0]!.end(error);
    await settle();
  }

  async endAll(): Promise<void> {
    await settle();
    while (this.operations.length > 0) await this.end(this.operations[0]!.kind);
  }

  /**
   * Returns a random crash image. Some unsynced batches survive, and each sector of a record being written is old, new
   * or garbage.
   */
  afterPowerCut(): Image {
    const file = Buffer.from(this.#file);
    const { blocks = Buffer.alloc(0), position = 0 } = this.#writing ?? {};
    const ruins = this.#random.next() < 0.5;
    for (let at = 0; at < blocks.length; at += SECTOR_BYTES) {
      const dice = this.#random.next();
      if (dice < 0.7) blocks.copy(file, position + at, at, at + SECTOR_BYTES);
      else if (ruins && dice < 0.8) file.fill(0xa5, position + at, position + at + SECTOR_BYTES);
    }
    return {
      database: this.#states[Math.floor(this.#random.next() * this.#states.length)]!,
      file,
      hasRuinedSector: ruins || hasDamagedSector(this.#file),
    };
  }

  #begin(kind: Operation["kind"], effect: () => unknown): Promise<void> {
    this.begun[kind]++;
    return new Promise((resolve, reject) => {
      const end = (error?: Error): void => {
        if (error !== undefined) return reject(error);
        effect();
        resolve();
      };
      this.operations.push({ kind, end });
    });
  }
}

function settle(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
