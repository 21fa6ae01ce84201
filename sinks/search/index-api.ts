/** The requests to one index of Elasticsearch or OpenSearch. test/support/opensearch/beliefs.ts has what they rely on. */
import { originOf, type Reply } from "../../core/connections/http-request.js";
import { scopeOfStatus } from "../failure-scope.js";
import { call, checkedUrl, post, statusError } from "../post.js";
import { groupsOf } from "../sink.js";

export const REQUEST_WRITES_MAX = 1_000;
const REQUEST_BYTES_MAX = 5 * 1024 * 1024;
const [NOT_FOUND, CONFLICT, TOO_LARGE] = [404, 409, 413];
/**
 * Each bulk request also deletes this document, whose id no item can have. An error of the whole index has the same status
 * and often the same type as one of a document, but only the first kind hits this delete too.
 */
const PROBE_ID = "covey probe";
/** The exception: it concerns the whole index, but a delete passes through no pipeline. */
const MISSING_PIPELINE = /^pipeline with id \[.*\] does not exist/;
/** How long the index is asked to remember the version of a deleted document. Its default is a minute. */
const GC_DELETES = "1h";

export interface IndexOptions {
  /** URL of the search cluster, such as http://localhost:9200. */
  readonly url: string;
  /** An index or an alias. */
  readonly index: string;
  readonly authorization?: string | undefined;
  readonly onWarning: (message: string) => void;
}

export interface Write {
  readonly id: string;
  /** The index takes the write unless it has a higher version. */
  readonly version: bigint;
  /** The document as JSON, or undefined to delete it. */
  readonly source: string | undefined;
}

export type Outcome =
  | { readonly kind: "written" }
  | { readonly kind: "refused"; readonly reason: string }
  | { readonly kind: "conflict"; readonly version: bigint };

/** The result of one bulk action. Deleting a missing document is not an error. */
interface Result {
  readonly status: number;
  readonly error?: { readonly type: string; readonly reason: string };
}

export class IndexApi {
  readonly #options: IndexOptions;
  readonly #url: string;
  #hasWarned = false;

  constructor(options: IndexOptions) {
    this.#options = options;
    this.#url = checkedUrl(options.url).replace(/\/$/, "");
  }

  async isEmpty(signal: AbortSignal): Promise<boolean> {
    const reply = await this.#call("GET", "_count", signal);
    if (reply.status >= 300) throw statusError(this.#url, reply);
    const { count, _shards } = this.#read(reply, (body: { count: number; _shards?: { failed: number } }) =>
      Number.isInteger(body.count) ? body : undefined,
    );
    if (count === 0 && _shards?.failed) throw new Error(`${originOf(this.#url)} could not count all shards`);
    return count === 0;
  }

  /** Resolves to the outcome of each write. Rejects if a failure concerns the whole index. */
  async write(writes: readonly Write[], signal: AbortSignal): Promise<readonly Outcome[]> {
    const actions = writes.map((write) => this.#linesOf(write));
    const bounds = {
      countMax: REQUEST_WRITES_MAX,
      bytesMax: REQUEST_BYTES_MAX,
      bytesOf: (text: string) => Buffer.byteLength(text),
    };
    const outcomes: Outcome[] = [];
    for (const group of groupsOf<string>(actions, bounds)) {
      await this.#prepare(signal);
      outcomes.push(...(await this.#bulk(group, signal)));
    }
    return outcomes;
  }

  /**
   * Rejects if the index is missing, because a write would create it with a guessed mapping. Sets `index.gc_deletes` unless
   * the operator has, so that a request that arrives late cannot bring a deleted document back.
   */
  async #prepare(signal: AbortSignal): Promise<void> {
    let reply = await this.#call("GET", "_settings/index.gc_deletes", signal);
    if (reply.status < 300 && !this.#hasWarned && !reply.body.includes("gc_deletes")) {
      const settings = JSON.stringify({ "index.gc_deletes": GC_DELETES });
      reply = await this.#call("PUT", "_settings?preserve_existing=true", signal, settings);
    }
    if (reply.status < 300) return;
    const error = statusError(this.#url, reply);
    // Credentials that may only write documents are enough to deliver.
    if (![400, 403].includes(reply.status)) throw error;
    if (!this.#hasWarned)
      this.#options.onWarning(
        `cannot check the index, or set its index.gc_deletes to ${GC_DELETES}: ${error.message}`,
      );
    this.#hasWarned = true;
  }

  async #bulk(actions: readonly string[], signal: AbortSignal): Promise<readonly Outcome[]> {
    const { index, authorization } = this.#options;
    const reply = await post(`${this.#url}/_bulk`, {
      body: `${actions.join("")}${JSON.stringify({ delete: { _index: index, _id: PROBE_ID } })}\n`,
      headers: { "content-type": "application/x-ndjson" },
      authorization,
      signal,
    });
    if (reply.status === TOO_LARGE) {
      if (scopeOfStatus(reply.status, actions.length) === "record")
        return [{ kind: "refused", reason: `status ${TOO_LARGE}: the document is too large for a request` }];
      const half = Math.ceil(actions.length / 2);
      const first = await this.#bulk(actions.slice(0, half), signal);
      return [...first, ...(await this.#bulk(actions.slice(half), signal))];
    }
    if (reply.status >= 300) throw statusError(this.#url, reply);
    const results = this.#read(reply, ({ items }: { items: readonly Readonly<Record<string, Result>>[] }) =>
      items.length === actions.length + 1 ? items.map((item) => Object.values(item)[0]!) : undefined,
    );
    const isIndexFailing = results.pop()!.error !== undefined;
    return results.map((result) => this.#outcomeOf(result, isIndexFailing));
  }

  #outcomeOf({ status, error }: Result, isIndexFailing: boolean): Outcome {
    if (error === undefined) return { kind: "written" };
    const [, version] = /current version \[(\d+)\]/.exec(error.reason) ?? [];
    if (status === CONFLICT && version !== undefined) return { kind: "conflict", version: BigInt(version) };
    const reason = `status ${status}: ${error.type}: ${error.reason}`;
    const scope =
      isIndexFailing || MISSING_PIPELINE.test(error.reason) ? "destination" : scopeOfStatus(status);
    if (scope === "destination") throw new Error(`${originOf(this.#url)}: ${reason}`);
    return { kind: "refused", reason };
  }

  #linesOf({ id, version, source }: Write): string {
    const target = `"_index":${JSON.stringify(this.#options.index)},"_id":${JSON.stringify(id)}`;
    const meta = `{${target},"version":${version},"version_type":"external_gte"}`;
    return source === undefined ? `{"delete":${meta}}\n` : `{"index":${meta}}\n${source}\n`;
  }

  /** Sends a request about the index. Rejects if the index does not exist. */
  async #call(method: string, path: string, signal: AbortSignal, body = ""): Promise<Reply> {
    const { index, authorization } = this.#options;
    const url = `${this.#url}/${encodeURIComponent(index)}/${path}`;
    const headers = { "content-type": "application/json" };
    const reply = await call(method, url, { body, headers, authorization, signal });
    if (reply.status === NOT_FOUND)
      throw new Error(`${originOf(url)} has no index ${index}: create it first`);
    return reply;
  }

  /** Throws unless the body is JSON in which `read` finds what it needs. */
  #read<Body, T>(reply: Reply, read: (body: Body) => T | undefined): T {
    let cause: unknown;
    try {
      const value = read(JSON.parse(reply.body.toString()) as Body);
      if (value !== undefined) return value;
    } catch (error) {
      cause = error;
    }
    throw new Error(`${originOf(this.#url)} did not respond like a search index: ${reply.excerpt}`, {
      cause,
    });
  }
}
