/** What the commands in this folder have in common. */
import type { Grouping } from "../../node/admin/api/node-groups.js";
import { FailoverClient } from "../admin/failover-client.js";
import { Connection, type ConnectionOptions } from "../connection.js";
import { escapeLines } from "../format.js";

export interface InspectOptions extends ConnectionOptions {
  readonly admin: string;
  readonly output: "table" | "json";
  /** Only for the commands that list nodes. */
  readonly by?: Grouping;
}

export function clientOf(options: InspectOptions): FailoverClient {
  return new FailoverClient([options.admin], Connection.of(options));
}

export function jsonOf(value: unknown): string {
  return `${escapeLines(JSON.stringify(value, undefined, 2))}\n`;
}
