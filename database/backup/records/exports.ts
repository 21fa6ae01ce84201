/** The state of an export's job, and the names of the export and its files. Times are Unix seconds. */
import { z } from "zod";
import type { BulkJob, JobKind } from "../../jobs/bulk/bulk-jobs.js";

const exportSchema = z.object({
  tableArn: z.string(),
  tableUuid: z.string(),
  keyNames: z.array(z.string()),
  clientToken: z.string().optional(),
  bucket: z.string(),
  bucketOwner: z.string().optional(),
  prefix: z.string().optional(),
  format: z.enum(["DYNAMODB_JSON", "ION"]),
  /** The point that is exported. Absent until the job has learned which second its pin got (B12). */
  second: z.number().optional(),
  /** Present if only the items that changed from this second on are exported. */
  incremental: z.object({ from: z.number(), view: z.enum(["NEW_IMAGE", "NEW_AND_OLD_IMAGES"]) }).optional(),
  /** The complete data files, their size before compression, and the reader's cursor after their last item. */
  fileCount: z.number(),
  bytes: z.number(),
  cursor: z.string().optional(),
  /** When the last data file was complete. */
  writtenAtMs: z.number().optional(),
});

export type ExportState = z.infer<typeof exportSchema>;
export type Export = BulkJob<ExportState>;

export const EXPORTS: JobKind<ExportState> = {
  name: "export",
  state: exportSchema,
  conflict: "ExportConflictException",
};

export const exportPinName = (id: string): string => `export/${id}`;

export const exportArn = (tableArn: string, id: string): string => `${tableArn}/export/${id}`;

/** Returns the folder that has all exports with this prefix. */
export function exportsFolder(prefix = ""): string {
  return `${prefix}${prefix === "" || prefix.endsWith("/") ? "" : "/"}AWSDynamoDB/`;
}

type Named = Pick<Export, "id"> & { readonly state: Pick<ExportState, "prefix" | "format" | "incremental"> };

/** Returns the name of a manifest, or of another file in the export's own folder. */
export function exportFileName({ id, state }: Named, file: string): string {
  return `${exportsFolder(state.prefix)}${id}/${file}`;
}

/** Incremental exports share one folder for their data files, as in DynamoDB. */
export function dataFileName({ id, state }: Named, index: number): string {
  const folder = `${exportsFolder(state.prefix)}${state.incremental === undefined ? `${id}/` : ""}data/`;
  return `${folder}${id}-${String(index).padStart(6, "0")}.${state.format === "ION" ? "ion" : "json"}.gz`;
}
