import type { GlobalTable } from "../../global/global-table.js";
import type { Regions } from "../../global/regions.js";
import { tableTask, type JobContext, type Task } from "../runner/job.js";

export interface GlobalJobContext extends JobContext {
  readonly regions: Regions;
}

export interface GlobalTask extends Task {
  /** The definition when the task was found. */
  readonly table: GlobalTable;
}

export function globalTask(table: GlobalTable, { partitions }: JobContext): GlobalTask {
  return { ...tableTask(table, partitions), table };
}
