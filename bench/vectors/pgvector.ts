/**
 * One PostgreSQL server with pgvector, in a temporary directory, driven through `psql`. Its indexes are HNSW with the
 * default parameters. It has no parallel workers, because their CPU time would be lost when they exit.
 */
import { execFileSync, spawn } from "node:child_process";
import { chownSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { cpuMicrosecondsOf } from "../profile/process-use.js";
import { runSearches, type Searches } from "./cost.js";
import { CATEGORIES, DIMENSIONS, TOP_K, type Distance, type Search, type WireVector } from "./requests.js";

const SETTINGS = [
  ...["listen_addresses=", "shared_buffers=2GB", "maintenance_work_mem=1GB", "autovacuum=off", "jit=off"],
  ...["max_parallel_maintenance_workers=0", "max_parallel_workers_per_gather=0"],
  // Otherwise, the planner may choose an exact scan instead of the index.
  "enable_seqscan=off",
];
const OPERATORS = {
  COSINE: { symbol: "<=>", family: "vector_cosine_ops" },
  EUCLIDEAN: { symbol: "<->", family: "vector_l2_ops" },
  DOT_PRODUCT: { symbol: "<#>", family: "vector_ip_ops" },
};
/** PostgreSQL refuses to run as root. */
const NOBODY = 65_534;
const END = "end-of-rows";

export class Pgvector {
  readonly #session: Session;
  readonly #remove: () => void;

  private constructor(session: Session, remove: () => void) {
    this.#session = session;
    this.#remove = remove;
  }

  /** `programs` is the folder with `initdb`, `pg_ctl` and `psql`. */
  static async start(programs: string): Promise<Pgvector> {
    const cwd = mkdtempSync(join(tmpdir(), "covey-bench-postgres-"));
    const isRoot = process.getuid?.() === 0;
    if (isRoot) chownSync(cwd, NOBODY, NOBODY);
    const run = (program: string, ...args: string[]) =>
      execFileSync(resolve(programs, program), ["-D", "data", ...args], {
        cwd,
        ...(isRoot && { uid: NOBODY, gid: NOBODY }),
      });
    try {
      run("initdb", "--username=postgres", "--auth=trust", "--no-locale");
      run("pg_ctl", "start", "--log=log", "-o", `-k '${cwd}' -c ${SETTINGS.join(" -c ")}`);
    } catch (error) {
      rmSync(cwd, { recursive: true });
      throw error;
    }
    return new Pgvector(openSession(resolve(programs, "psql"), cwd), () => {
      run("pg_ctl", "stop", "--mode=immediate");
      rmSync(cwd, { recursive: true });
    });
  }

  async createTable(table: string): Promise<void> {
    await this.#session.run("CREATE EXTENSION vector");
    await this.#session.run(
      `CREATE TABLE ${table} (id int PRIMARY KEY, category int, embedding vector(${DIMENSIONS}))`,
    );
  }

  async insert(table: string, ids: readonly number[], vectorOf: (id: number) => WireVector): Promise<void> {
    const rows = ids.map((id) => `(${id}, ${id % CATEGORIES}, ${literalOf(vectorOf(id))})`);
    await this.#session.run(`INSERT INTO ${table} VALUES ${rows.join()}`);
  }

  async addIndex(table: string, distance: Distance): Promise<void> {
    await this.#session.run(
      `CREATE INDEX ${distance} ON ${table} USING hnsw (embedding ${OPERATORS[distance].family})`,
    );
  }

  async indexBytes(distance: Distance): Promise<number> {
    return (await this.#session.run(`SELECT pg_relation_size('${distance}')`))[0]!;
  }

  /** Sends the queries with a setting such as `ef_search = 200`: first to warm up, and then to measure. */
  async search(
    { table, distance, category }: Search,
    queries: readonly WireVector[],
    setting: string,
  ): Promise<Searches> {
    await this.#session.run(`RESET ALL; SET hnsw.${setting}`);
    const where = category === undefined ? "" : `WHERE category = ${category}`;
    const select = `SELECT id FROM ${table} ${where} ORDER BY embedding ${OPERATORS[distance].symbol}`;
    const search = (query: WireVector) => this.#session.run(`${select} ${literalOf(query)} LIMIT ${TOP_K}`);
    await runSearches(this, queries, search);
    return runSearches(this, queries, search);
  }

  async cpuMicroseconds(): Promise<number> {
    return cpuMicrosecondsOf(await this.#session.run("SELECT pid FROM pg_stat_activity"));
  }

  async stop(): Promise<void> {
    this.#session.close();
    this.#remove();
  }
}

interface Session {
  /** Resolves to the rows, which must be single numbers. Calls must not overlap. */
  run(sql: string): Promise<number[]>;
  close(): void;
}

function openSession(psql: string, socketFolder: string): Session {
  const flags = ["--no-psqlrc", "--quiet", "--tuples-only", "--no-align", "--set=ON_ERROR_STOP=1"];
  const child = spawn(psql, [...flags, `--host=${socketFolder}`, "--username=postgres"], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  child.stdin.on("error", (error) => console.error(`cannot write to psql: ${error.message}`));
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    async run(sql) {
      child.stdin.write(`${sql};\n\\echo ${END}\n`);
      const rows = [];
      for (let line = await lines.next(); line.value !== END; line = await lines.next()) {
        if (line.done) throw new Error("psql has exited");
        rows.push(Number(line.value));
      }
      return rows;
    },
    close: () => child.kill(),
  };
}

function literalOf(vector: WireVector): string {
  return `'[${vector.map(({ N }) => N).join()}]'`;
}
