/**
 * Imports files from a bucket into a new table. An invalid line is skipped, counted and logged. If a file is damaged, the
 * rest of it is skipped. Of several items with the same key, the last one remains.
 */
import { CoveyError } from "../../../core/errors.js";
import { canonicalItem, type CanonicalItem } from "../../../core/items/item-codec.js";
import { ITEM_BYTES_MAX } from "../../../core/items/item-size.js";
import { ObjectStoreError, type Bucket, type ListedObject } from "../../../core/object-store.js";
import { RECORD_BYTES_MAX, RecordSplitter, type InputRecord } from "../../../core/record-splitter.js";
import { decompress, digestOfFiles, listImportFiles } from "../../backup/formats/import-files.js";
import { newLineParser, type LineParser } from "../../backup/formats/import-lines.js";
import { InvalidInput, ITEM_TOO_LARGE, SlowInput } from "../../backup/formats/invalid-input.js";
import type { JobFailure, JobUpdate } from "../bulk/bulk-jobs.js";
import type { ImportState } from "../../backup/records/load-jobs.js";
import { STORED_ITEM_BYTES_MAX } from "../../commands/size-limits.js";
import { checkIndexKeys } from "../../tables/index-keys.js";
import type { BulkRun, BulkWork } from "../bulk/bulk-job-driver.js";
import { bucketError, JobFailed } from "../bulk/job-failure.js";
import { loadWork, type ItemSink, type LoadOptions, type LoadSource } from "./load-run.js";

/** An import logs only this many of its errors, so that a file in the wrong format cannot flood the log. */
const LOGGED_ERRORS_MAX = 1_000;
/** It drops a byte order mark. */
const UTF8 = new TextDecoder("utf-8", { fatal: true });
/** The codec's errors may quote the item, so they are replaced with the first of these that matches. */
const VALUE_PROBLEMS: readonly (readonly [RegExp, string])[] = [
  [
    /^The parameter cannot be converted|significant digits|^Number (over|under)flow/,
    "A number is not valid, or out of range",
  ],
  [/duplicates/, "A set has duplicates"],
  [/may not be empty|should not be empty/, "A set is empty"],
  [/^Nesting/, "The item is nested too deeply"],
  [/(?:)/, "An attribute's name or value is not valid"],
];

export function importWork(options: LoadOptions): BulkWork<ImportState> {
  const source = (run: BulkRun<ImportState>) => new ImportSource(run, options);
  return loadWork({ name: "import", jobs: options.backup.imports, source, release: () => [] }, options);
}

class ImportSource implements LoadSource<ImportState> {
  readonly #run: BulkRun<ImportState>;
  readonly #options: LoadOptions;
  /** Runs ahead of the saved state. */
  readonly #state: ImportState;
  #itemCount: number;
  /** Sizes before decompression. */
  #readBytes = 0;
  #totalBytes = 0;

  constructor(run: BulkRun<ImportState>, options: LoadOptions) {
    this.#run = run;
    this.#options = options;
    this.#state = { ...run.job.state };
    this.#itemCount = run.job.itemCount;
  }

  async read(sink: ItemSink<ImportState>): Promise<JobUpdate<ImportState> & { state: ImportState }> {
    const state = this.#state;
    const { S3Bucket, S3BucketOwner, S3KeyPrefix } = state.request.S3BucketSource;
    const bucket = this.#options.backup.objects?.bucket(S3Bucket, S3BucketOwner);
    if (bucket === undefined) throw new CoveyError("ServiceUnavailable", "this node has no objectStore");
    try {
      const files = await listImportFiles(bucket, S3KeyPrefix, this.#run.signal);
      if (digestOfFiles(files) !== state.filesDigest) throw filesChanged();
      this.#totalBytes = bytesOf(files);
      this.#readBytes = bytesOf(files.slice(0, state.file));
      for (; state.file < files.length; state.file++, state.line = 0)
        await this.#readFile(bucket, files[state.file]!, sink);
    } catch (error) {
      const hasMoreFiles = error instanceof CoveyError && error.code === "LimitExceededException";
      throw hasMoreFiles ? filesChanged() : bucketError(error);
    }
    return this.#progress();
  }

  failureOf({ errorCount, firstError }: ImportState): JobFailure | undefined {
    if (errorCount === 0) return undefined;
    return {
      code: "ItemValidationError",
      message: `Some of the items failed validation checks and were not imported. The log of the node that ran the import has the details. The first error is in ${firstError}`,
    };
  }

  async #readFile(bucket: Bucket, file: ListedObject, sink: ItemSink<ImportState>): Promise<void> {
    const { name } = file;
    const { backup } = this.#options;
    const { InputFormat, InputFormatOptions, InputCompressionType = "NONE" } = this.#state.request;
    const { Delimiter: delimiter = ",", HeaderList: header } = InputFormatOptions?.Csv ?? {};
    const parser = await newLineParser(
      { name: InputFormat, delimiter, header, keys: sink.table.attributes },
      backup.formats,
    );
    const splitter = new RecordSplitter(InputFormat === "CSV" ? delimiter : undefined);
    let { readHeader } = parser;
    let lastLine = 0;
    const take = async (records: Iterable<InputRecord>): Promise<void> => {
      for (const record of records) {
        if (readHeader !== undefined) readHeader(textOf(record));
        else if (record.lastLine > this.#state.line) await this.#addLine(record, name, parser, sink);
        readHeader = undefined;
        ({ lastLine } = record);
      }
    };
    try {
      const stored = this.#counted(file, bucket.stream(name, this.#run.signal));
      for await (const chunk of decompress(stored, InputCompressionType, backup)) {
        await take(splitter.split(chunk));
        await sink.checkpoint(() => this.#progress());
        // A few stored bytes can yield many chunks, without any I/O in between.
        await this.#run.pace();
      }
      await take(splitter.end());
    } catch (error) {
      if (error instanceof SlowInput)
        throw new JobFailed("ItemValidationError", `${name}, line ${lastLine + 1}: ${error.message}`);
      if (!(error instanceof InvalidInput)) throw error;
      this.#report(name, lastLine + 1, `${error.message}. The rest of the file was skipped`);
    }
  }

  async #addLine(
    record: InputRecord,
    file: string,
    parser: LineParser,
    sink: ItemSink<ImportState>,
  ): Promise<void> {
    await sink.step((loader) => {
      this.#state.line = record.lastLine;
      this.#state.processedBytes += record.length + 1;
      try {
        const text = textOf(record);
        if (text.trim() === "") return;
        const item = checkedItem(parser.parse(text));
        checkIndexKeys(sink.table, item.item);
        loader.add(item);
        this.#itemCount++;
      } catch (error) {
        // Errors about keys name only attributes and types.
        const isBadKey = error instanceof CoveyError && error.code === "ValidationException";
        if (!(error instanceof InvalidInput || isBadKey)) throw error;
        this.#report(file, record.line, error.message);
      }
    });
  }

  #report(file: string, line: number, reason: string): void {
    const state = this.#state;
    state.firstError ??= `${file}, line ${line}: ${reason}`;
    if (++state.errorCount > LOGGED_ERRORS_MAX) return;
    const fields = { table: state.tableName, id: this.#run.job.id, file, line, reason };
    this.#options.logger.warn(fields, "import skipped invalid input");
  }

  /** Throws ObjectStoreError unless the file has its listed size. The next attempt finds out whether it was changed. */
  async *#counted(file: ListedObject, chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    let leftBytes = file.bytes;
    for await (const chunk of chunks) {
      if ((leftBytes -= chunk.length) < 0) break;
      this.#readBytes += chunk.length;
      yield chunk;
    }
    if (leftBytes !== 0)
      throw new ObjectStoreError("unreachable", `the file ${file.name} was not read with its listed size`);
  }

  #progress(): JobUpdate<ImportState> & { state: ImportState } {
    const fraction = Math.max(this.#run.job.fraction, Math.min(this.#readBytes / (this.#totalBytes || 1), 1));
    return { itemCount: this.#itemCount, fraction, state: { ...this.#state } };
  }
}

function textOf({ bytes }: InputRecord): string {
  if (bytes === undefined) throw new InvalidInput(`The line is longer than ${RECORD_BYTES_MAX >> 20} MiB`);
  try {
    const text = UTF8.decode(bytes);
    return text.endsWith("\r") ? text.slice(0, -1) : text;
  } catch {
    throw new InvalidInput("The line is not valid UTF-8");
  }
}

function checkedItem(input: unknown): CanonicalItem {
  let item: CanonicalItem;
  try {
    item = canonicalItem(input);
  } catch (error) {
    if (!(error instanceof CoveyError)) throw error;
    throw new InvalidInput(VALUE_PROBLEMS.find(([pattern]) => pattern.test(error.message))![1]);
  }
  if (item.size > ITEM_BYTES_MAX || item.json.length > STORED_ITEM_BYTES_MAX)
    throw new InvalidInput(ITEM_TOO_LARGE);
  return item;
}

function bytesOf(files: readonly ListedObject[]): number {
  return files.reduce((sum, { bytes }) => sum + bytes, 0);
}

function filesChanged(): JobFailed {
  return new JobFailed(
    "S3SourceChanged",
    "Files under the prefix were added, removed or changed during the import",
  );
}
