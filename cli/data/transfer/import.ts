/** `covey import`. */
import { statSync, type Stats } from "node:fs";
import { resolve } from "node:path";
import { BatchWriter } from "../../dynamodb/batch-write.js";
import { ItemReader, parseColumnTypes, type Line } from "../../dynamodb/read-items.js";
import type { FileFormat } from "../../dynamodb/write-items.js";
import { CommandError } from "../../command-context.js";
import { counted } from "../../format.js";
import { describeTable, type Session } from "../session.js";
import { Checkpoint, type ResumeOptions } from "./checkpoint.js";
import { Job } from "./job.js";
import { Rejects } from "./rejects.js";
import { Source } from "./source.js";

/** The other rejected lines are only in the rejects file. */
const NOTED_REJECTS_MAX = 10;

export interface ImportOptions extends ResumeOptions {
  readonly format?: FileFormat;
  readonly types?: string;
  readonly rejects?: string;
  readonly parallel: number;
}

interface State {
  /** Every line up to this one has been acknowledged by the server or is in the rejects file. */
  line: number;
  imported: number;
  rejected: number;
  rejectsBytes: number;
}

/** Rejects with CommandError if the import stops early, or if it has rejected any line. */
export async function importItems(
  session: Session,
  name: string,
  path: string | undefined,
  options: ImportOptions,
): Promise<void> {
  const format = options.format ?? (/\.csv(\.gz)?$/i.test(path ?? "") ? "csv" : undefined);
  if (options.types !== undefined && format !== "csv") throw new CommandError("--types needs --format csv");
  const types = options.types === undefined ? undefined : parseColumnTypes(options.types);
  const table = await describeTable(session, name);
  const source = new Source(session, path);
  const { stats } = source;
  // Standard input cannot be read again, so its rejected lines must not replace those of an earlier import.
  const rejectsPath =
    options.rejects ?? `${stats ? path : `${table.TableName}-${session.clock.wallMs()}`}.rejects.jsonl`;
  if (stats && isSameFile(stats, rejectsPath))
    throw new CommandError("--rejects must not be the file to import");
  const checkpoint =
    stats &&
    new Checkpoint<State>(session, options.checkpoint ?? `${path}.checkpoint`, table, {
      file: `${stats.ino} ${stats.size} ${stats.mtimeMs}`,
      format: `${format ?? "json"} ${options.types ?? ""}`,
      "rejects file": resolve(rejectsPath),
    });
  const state = (await checkpoint?.load(options)) ?? { line: 0, imported: 0, rejected: 0, rejectsBytes: 0 };
  const before = { ...state };
  checkpoint?.save(state);
  const rejects = new Rejects(rejectsPath, state.rejectsBytes);
  if (state.line > 0) session.note(`resuming after line ${state.line}`);

  const job = new Job(session, options);
  const save = (isFinal = false): void => {
    rejects.flush();
    checkpoint?.save({ ...state, rejectsBytes: rejects.bytes }, { isFinal });
  };
  const onDone = ({ record, problem }: Line, refusal: string | undefined): void => {
    const reason = problem ?? refusal;
    if (reason === undefined) state.imported++;
    else {
      rejects.add(record, reason);
      const lines =
        record.lastLine > record.line ? `lines ${record.line} to ${record.lastLine}` : `line ${record.line}`;
      if (++state.rejected - before.rejected <= NOTED_REJECTS_MAX) job.note(`${lines}: ${reason}`);
    }
    state.line = record.lastLine;
    if (checkpoint?.isDue) save();
    job.show(state.imported - before.imported, source.share);
  };
  const { parallel, timeout: timeoutMs } = options;
  const writer = new BatchWriter(job.api, table, { parallel, timeoutMs, signal: job.signal, onDone });
  const reader = new ItemReader(table, { format, types, afterLine: state.line });
  const rejected = (): string =>
    state.rejected === 0 ? "" : `; ${counted(state.rejected, "rejected line")} in ${rejects.path}`;

  await job.run(
    async () => {
      try {
        for await (const chunk of source.chunks(job.signal)) await writer.add(reader.read(chunk));
        await writer.add(reader.end());
      } finally {
        // If reading fails, the lines that were already sent still count.
        await writer.finish();
      }
      rejects.flush();
      checkpoint?.remove();
    },
    () => {
      if (state.line === 0) checkpoint?.remove();
      else save(true);
      const done =
        state.line === 0 ? "" : `; done up to line ${state.line}, and perhaps some later lines${rejected()}`;
      return checkpoint && done ? `${done}; run the same command to resume` : done;
    },
  );
  const timing = job.timing(state.imported - before.imported);
  const summary = `imported ${counted(state.imported, "item")} into table "${name}" ${timing}`;
  if (state.rejected > 0) throw new CommandError(summary + rejected());
  session.note(summary);
}

function isSameFile(stats: Stats, path: string): boolean {
  const other = statSync(path, { throwIfNoEntry: false });
  return other?.ino === stats.ino && other.dev === stats.dev;
}
