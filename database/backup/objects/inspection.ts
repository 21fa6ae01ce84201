/**
 * Looks for missing and damaged objects before a restore needs them. Unlike the reader, it continues after a problem, to
 * report all of them. The store's other errors are thrown.
 */
import { createHash } from "node:crypto";
import { DamagedObjectError } from "../../../core/object-store.js";
import { TOKEN_COUNT } from "../../../core/token.js";
import type { BackupStore } from "../store/backup-store.js";
import { baseObjects, fetchAhead, SEGMENT_CONCURRENCY, segmentsFor } from "./archive-objects.js";
import { splitReferences } from "./lines.js";
import { basePrefix, LIST_SUFFIX, tokensIn } from "./names.js";
import type { Point } from "./point.js";
import { readPoint, type ReadOptions } from "./read-point.js";

/** More problems than this are only counted. */
const PROBLEMS_MAX = 20;

export interface Findings {
  /** The objects that were opened, and their size before compression. */
  readonly objects: number;
  readonly bytes: number;
  /** The first problems. Each is a sentence that names an object. */
  readonly problems: readonly string[];
  readonly problemCount: number;
}

export const NO_FINDINGS: Findings = { objects: 0, bytes: 0, problems: [], problemCount: 0 };

/** A problem that both name counts once, because several bases and backups may need the same object. */
export function mergeFindings(a: Findings, b: Findings): Findings {
  const added = b.problems.filter((problem) => !a.problems.includes(problem));
  return {
    objects: a.objects + b.objects,
    bytes: a.bytes + b.bytes,
    problems: [...a.problems, ...added].slice(0, PROBLEMS_MAX),
    problemCount: a.problemCount + b.problemCount - (b.problems.length - added.length),
  };
}

/** The generators yield how much of their work is done, from 0 to 1. */
export class Inspection {
  readonly #store: BackupStore;
  readonly #options: ReadOptions;
  #findings: Findings;
  #lastDamaged: string | undefined;

  constructor(store: BackupStore, options: ReadOptions, findings = NO_FINDINGS) {
    this.#store = store;
    this.#options = options;
    this.#findings = findings;
  }

  get findings(): Findings {
    return this.#findings;
  }

  /** The object of the last problem. Within one point, no other problem reaches later seconds. */
  get lastDamaged(): string | undefined {
    return this.#lastDamaged;
  }

  /** Opens the base's objects, and compares them with the hashes in their lists. */
  async *openBase({ base }: Point): AsyncGenerator<number> {
    try {
      for await (const { name, sha256 } of baseObjects(
        this.#store,
        { name: base.list },
        this.#options.signal,
      )) {
        await this.open(name, sha256);
        yield tokensIn(name)[1] / TOKEN_COUNT;
      }
    } catch (error) {
      this.report(error);
    }
  }

  /** Opens the segments that the point needs and their parts, and checks that they cover every second (B14). */
  async *openLog(point: Point): AsyncGenerator<number> {
    const { start, end } = point.base;
    const segments = segmentsFor(this.#store, point, this.#options.signal, (gap) => this.report(gap));
    const opened = fetchAhead(segments, SEGMENT_CONCURRENCY, async (span) => ({
      span,
      parts: await this.#partsOf(span.name),
    }));
    for await (const { span, parts } of opened) {
      const fraction = (span.from - start) / (Math.max(point.second, end) - start);
      for (const { name, sha256 } of parts) {
        await this.open(name, sha256);
        yield fraction;
      }
      yield fraction;
    }
  }

  /** Reads one second from two bases, and reports a problem unless the items are the same. */
  async *compare(older: Point, newer: Point): AsyncGenerator<number> {
    const digests: string[] = [];
    try {
      for (const point of [older, newer]) {
        const hash = createHash("sha256");
        for await (const { items, fraction } of readPoint(this.#store, point, this.#options)) {
          for (const item of items) hash.update(item);
          yield (digests.length + fraction) / 2;
        }
        digests.push(hash.digest("hex"));
      }
      if (digests[0] !== digests[1])
        throw new DamagedObjectError(
          newer.base.list,
          `lists other items than the earlier base ${older.base.list} and the log give for second ${newer.second}`,
        );
    } catch (error) {
      this.report(error);
    }
  }

  /** Checks that the base's objects exist. It opens only lists. */
  async findBase({ archiveId, base }: Point): Promise<void> {
    const { signal } = this.#options;
    const listing = this.#store.list(basePrefix(archiveId, base.start), {}, signal)[Symbol.asyncIterator]();
    // Lists and listing are both in the order of the tokens. Only names with the same tokens are in a random order.
    const tokensOf = (name: string): string => name.slice(0, name.indexOf(".", name.lastIndexOf("/")));
    let found = { tokens: "", names: new Set<string>() };
    try {
      let next = await listing.next();
      for await (const { name } of baseObjects(this.#store, { name: base.list }, signal)) {
        if (tokensOf(name) !== found.tokens) found = { tokens: tokensOf(name), names: new Set() };
        for (; next.done !== true && tokensOf(next.value.name) <= found.tokens; next = await listing.next())
          found.names.add(next.value.name);
        if (!found.names.has(name)) this.report(new DamagedObjectError(name, "is missing"));
      }
    } catch (error) {
      this.report(error);
    } finally {
      await listing.return?.();
    }
  }

  /** Checks that the segments that the point needs and their parts exist. It opens only segments that have parts. */
  async findLog(point: Point): Promise<void> {
    for await (const { name } of segmentsFor(this.#store, point, this.#options.signal, (gap) =>
      this.report(gap),
    ))
      if (name.endsWith(LIST_SUFFIX))
        for (const part of await this.#partsOf(name)) await this.find(part.name);
  }

  /** Checks that one object exists. */
  async find(name: string): Promise<void> {
    for await (const listed of this.#store.list(name, {}, this.#options.signal))
      if (listed.name === name) return;
    this.report(new DamagedObjectError(name, "is missing"));
  }

  /** Resolves to an object's content, or to undefined after reporting it. */
  async open(name: string, sha256?: string): Promise<Uint8Array | undefined> {
    try {
      const content = await this.#store.get(name, this.#options.signal, sha256);
      this.#findings = mergeFindings(this.#findings, { ...NO_FINDINGS, objects: 1, bytes: content.length });
      return content;
    } catch (error) {
      this.report(error);
      return undefined;
    }
  }

  /** Records a DamagedObjectError, and rethrows any other error. */
  report(error: unknown): void {
    if (!(error instanceof DamagedObjectError)) throw error;
    this.#lastDamaged = error.objectName;
    this.#findings = mergeFindings(this.#findings, {
      ...NO_FINDINGS,
      problems: [error.message],
      problemCount: 1,
    });
  }

  async #partsOf(segment: string) {
    const content = await this.open(segment);
    return content === undefined ? [] : splitReferences(content).objects;
  }
}
