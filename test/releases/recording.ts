/** The format of the files in this folder's subfolders. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";
import type { AttributeValue } from "@aws-sdk/client-dynamodb";
import { REPOSITORY } from "../support/repository.js";

export const RELEASES_FOLDER = join(REPOSITORY, "test", "releases");

/** File contents in base64, by relative path. */
type Files = Record<string, string>;

interface Sample {
  /** In base64. */
  readonly bytes: string;
  /** What the release decoded the bytes to, as `plain` returns it. */
  readonly decoded: object;
}

export interface Recordings {
  readonly files: {
    /** Unix time in milliseconds at which the node was killed. */
    readonly killedAtMs: number;
    readonly secret: string;
    readonly dataDirectory: Files;
    readonly objectStore: Files;
    readonly backupArn: string;
    /** The items in the backup, and those in the table at the end, in order of their sort keys. */
    readonly backedUp: Record<string, AttributeValue>[];
    readonly items: Record<string, AttributeValue>[];
    readonly streamRecords: number;
    /** The items of `PAINTS`, in the order of a scan. Only recordings from 0.2.0 on have them, and those also include one split. */
    readonly paints?: Record<string, AttributeValue>[];
    /** Set in recordings from 0.3.0 on, which include what application.ts writes. */
    readonly hasApplication?: true;
  };
  /** `files` after the next release has finished its upgrade. Only 0.1.0 has it. */
  readonly upgraded: Pick<Recordings["files"], "killedAtMs" | "dataDirectory" | "objectStore">;
  readonly messages: {
    readonly frames: Sample[];
    /** One message each, of every kind, with random payloads. */
    readonly generatedFrames: Sample[];
    readonly packets: Sample[];
    /** The bodies of `UPGRADE_ROUTES`. */
    readonly adminResponses: Record<string, string>;
  };
}

/** The admin routes that the controller and the commands read from nodes that have not been upgraded yet. */
export const UPGRADE_ROUTES = ["status", "readiness", "load", "topology", "nodes", "backupStatus"] as const;

/** Stands in for the two ends of the link that a recorded frame was sent on. Ballots name them by number. */
export const OWNERS = [
  { nodeId: "sender", boot: 1 },
  { nodeId: "receiver", boot: 2 },
];

export const TABLE = "messages";
/** A global table with a vector index and compact items. */
export const PAINTS = "paints";
export const USER = "reader";

/** Returns the names of the recordings, oldest first. */
export function recordedReleases(): string[] {
  return readdirSync(RELEASES_FOLDER, { withFileTypes: true })
    .flatMap((one) => (one.isDirectory() ? one.name : []))
    .sort(new Intl.Collator("en", { numeric: true }).compare);
}

export const LATEST_RECORDED = recordedReleases().at(-1)!;

export function readRecording<Name extends keyof Recordings>(release: string, name: Name): Recordings[Name] {
  return JSON.parse(brotliDecompressSync(readFileSync(pathOf(release, name))).toString()) as Recordings[Name];
}

/** Throws if the recording exists. */
export function writeRecording<Name extends keyof Recordings>(
  release: string,
  name: Name,
  value: Recordings[Name],
): void {
  mkdirSync(join(RELEASES_FOLDER, release), { recursive: true });
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9 };
  writeFileSync(pathOf(release, name), brotliCompressSync(JSON.stringify(value), { params }), { flag: "wx" });
}

/** Returns a value as JSON data, with byte arrays in base64. */
export function plain<T extends object>(value: T): T {
  const text = JSON.stringify(value, function (this: Record<string, unknown>, key, converted: unknown) {
    const original = this[key];
    return original instanceof Uint8Array ? Buffer.from(original).toString("base64") : converted;
  });
  return JSON.parse(text) as T;
}

/** Reads a folder's files, except RocksDB's diagnostic logs. */
export function packFiles(folder: string): Files {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.name.startsWith("LOG"))
    .map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(paths.map((path) => [relative(folder, path), readFileSync(path, "base64")]));
}

export function unpackFiles(files: Files, folder: string): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content, "base64");
  }
}

function pathOf(release: string, name: keyof Recordings): string {
  return join(RELEASES_FOLDER, release, `${name}.json.br`);
}
