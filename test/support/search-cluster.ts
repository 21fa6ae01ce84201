/**
 * A fake Elasticsearch or OpenSearch server. It supports `_bulk` with external versions, and a `_search` that returns
 * all documents.
 */
import { Receiver, type CannedResponse } from "./receiver.js";

interface Document {
  readonly version: number;
  /** Absent for a deleted document, whose version is kept as a tombstone. */
  readonly source?: Readonly<Record<string, unknown>>;
}

interface Outcome {
  readonly status: number;
  readonly error?: object;
}

interface Target {
  readonly _index: string;
  readonly _id: string;
  readonly version: number;
  readonly version_type: string;
}

export class SearchCluster {
  /** Keyed by index and id. */
  readonly #documents = new Map<string, Document>();
  requestCount = 0;
  /** Number of changes rejected for a stale version. */
  conflictCount = 0;
  /** If set, bulk requests fail with this status. */
  failsWith: number | undefined;
  /** If set, bulk requests succeed but every change in them gets this outcome. */
  failsEachWith: Outcome | undefined;
  readonly #receiver = new Receiver();

  constructor() {
    this.#receiver.respond = ({ path, body }) => this.#respond(path, body);
  }

  get url(): string {
    return this.#receiver.url;
  }

  async start(): Promise<this> {
    await this.#receiver.start();
    return this;
  }

  async stop(): Promise<void> {
    await this.#receiver.stop();
  }

  /** Returns an index's documents, keyed by id. */
  documents(index: string): Map<string, unknown> {
    const found = new Map<string, unknown>();
    for (const [name, { source }] of this.#documents) {
      if (source !== undefined && name.startsWith(`${index} `))
        found.set(name.slice(index.length + 1), source);
    }
    return found;
  }

  #respond(path: string, body: Buffer): CannedResponse {
    this.requestCount++;
    const [, index] = /^\/([^/]+)\/_search/.exec(path) ?? [];
    if (index !== undefined) {
      const hits = Array.from(this.documents(index), ([_id, _source]) => ({ _id, _source }));
      return { status: 200, body: JSON.stringify({ hits: { hits } }) };
    }
    if (this.failsWith !== undefined || path !== "/_bulk") return { status: this.failsWith ?? 400 };
    const items = this.#apply(body.toString("utf8"));
    const errors = items.some((item) => Object.values(item)[0]!.status >= 300);
    const headers = { "content-type": "application/json" };
    return { status: 200, headers, body: JSON.stringify({ errors, items }) };
  }

  #apply(body: string): Record<string, Outcome>[] {
    if (!body.endsWith("\n")) throw new Error("the last line of a bulk request has no end");
    const lines = body.slice(0, -1).split("\n");
    const items: Record<string, Outcome>[] = [];
    for (let i = 0; i < lines.length; i++) {
      const [[action, target]] = Object.entries(JSON.parse(lines[i]!) as Record<string, Target>) as [
        [string, Target],
      ];
      const source =
        action === "index" ? (JSON.parse(lines[++i]!) as Readonly<Record<string, unknown>>) : undefined;
      items.push({ [action]: this.failsEachWith ?? this.#change(target, source) });
    }
    return items;
  }

  #change(target: Target, source: Document["source"]): Outcome {
    const name = `${target._index} ${target._id}`;
    const known = this.#documents.get(name);
    if (target.version_type === "external" && known !== undefined && target.version <= known.version) {
      this.conflictCount++;
      return { status: 409, error: { type: "version_conflict_engine_exception", reason: "older" } };
    }
    if (source?.["price"] === "free") {
      return { status: 400, error: { type: "document_parsing_exception", reason: "price is not a number" } };
    }
    const { version } = target;
    this.#documents.set(name, source === undefined ? { version } : { version, source });
    if (source !== undefined) return { status: known?.source ? 200 : 201 };
    return { status: known?.source ? 200 : 404 };
  }
}
