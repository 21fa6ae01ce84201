/** What the commands in this folder have in common. */
import { FailoverClient } from "../admin/failover-client.js";
import { Connection, type ConnectionOptions } from "../connection.js";
import { escapeControls } from "../format.js";

export interface InspectOptions extends ConnectionOptions {
  readonly admin: string;
  readonly output: "table" | "json";
}

export function clientOf(options: InspectOptions): FailoverClient {
  return new FailoverClient([options.admin], Connection.of(options));
}

export function jsonOf(value: unknown): string {
  return `${JSON.stringify(value, undefined, 2).split("\n").map(escapeControls).join("\n")}\n`;
}
