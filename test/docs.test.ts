/**
 * Checks that every file, link and npm script mentioned in a document exists. Text in backticks counts as a path if it
 * ends in `.ts`, `.md` or `.proto`, or starts with a top-level folder.
 *
 * Paths are relative to the document or the root, and may be shortened to a suffix. In a folder's README, only files
 * under that folder may be shortened.
 *
 * If a link to a `.ts` file has other text in backticks than a path, that text is a symbol, and the file must declare it.
 */
import { readFileSync, readdirSync } from "node:fs";
import { dirname, join, normalize } from "node:path";
import ts from "typescript";
import { describe, expect, it } from "vitest";
import { anchorOf } from "../docs/.vitepress/links.js";

const root = join(import.meta.dirname, "..");
const ELSEWHERE = new Set(["node_modules", "dist", "generated", "coverage"]);
const paths = pathsIn("");
const scripts = Object.keys(
  (JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { scripts: object }).scripts,
);
const topFolders = paths.filter((path) => !path.includes("/") && paths.some((p) => p.startsWith(`${path}/`)));
const SOURCE = /^[\w./-]+\.(ts|md|proto)$/;
const IN_FOLDER = new RegExp(`^(${topFolders.join("|")})/[\\w./-]*$`);
const BUILT = /\bdist\/([\w./-]+)\.js\b/g;
const CODE_LINK = /\[`([^`\n]+)`\]\((?!https?:)([^)#\s]+\.ts)\)/g;

describe.each(paths.filter((path) => path.endsWith(".md")))("the document %s", (document) => {
  const text = readFileSync(join(root, document), "utf8");
  const folder = dirname(document);
  /** Only paths under this prefix may be shortened. */
  const scope = document.endsWith("/README.md") ? `${folder}/` : "";

  it("mentions only files that exist", () => {
    const named = [...text.matchAll(/`([^`\n]+)`/g)]
      .map(([, span]) => span!)
      .filter((span) => SOURCE.test(span) || IN_FOLDER.test(span));
    const built = [...text.matchAll(BUILT)].map(([, source]) => `${source!}.ts`);
    expect([...named, ...built].filter((path) => !exists(path))).toEqual([]);
  });

  it("has no broken links", () => {
    const links = [...text.matchAll(/\]\((?!https?:)([^)#\s]*)(#[^)\s]*)?\)/g)];
    const broken = links.filter(([, target, anchor]) => {
      const path = target === "" ? document : normalize(join(folder, target!));
      return !paths.includes(path) || (anchor !== undefined && !anchorsOf(path).includes(anchor));
    });
    expect(broken.map(([link]) => link)).toEqual([]);
  });

  it("links each code symbol to a file that declares it", () => {
    const undeclared = [...text.matchAll(CODE_LINK)]
      .filter(([, symbol]) => !SOURCE.test(symbol!))
      .filter(
        ([, symbol, target]) =>
          !symbolsIn(readFileSync(join(root, folder, target!), "utf8")).includes(symbol!),
      );
    expect(undeclared.map(([link]) => link)).toEqual([]);
  });

  it("mentions only npm scripts that exist", () => {
    const named = [...text.matchAll(/npm run ([\w:]+)/g)].map(([, script]) => script!);
    expect(named.filter((script) => !scripts.includes(script))).toEqual([]);
  });

  function exists(path: string): boolean {
    const wanted = path.replace(/\/$/, "");
    if (paths.includes(wanted) || paths.includes(normalize(join(folder, wanted)))) return true;
    return paths.some((candidate) => candidate.startsWith(scope) && candidate.endsWith(`/${wanted}`));
  }
});

it("the link checker counts as a file's symbols only what it declares, not what it imports, calls or mentions", () => {
  const source = `
    import { imported } from "./other.js";
    /** function mentioned() {} */
    export const value = imported();
    export function run() { const local = called(); }
    class First { open() { this.close(); } #read() {} readonly #onData = () => {}; }
    class Second { close() {} }`;
  expect(symbolsIn(source)).toEqual([
    "value",
    "run",
    "First",
    "First.open",
    "First.#read",
    "First.#onData",
    "Second",
    "Second.close",
  ]);
});

describe("the numbered design rules in the documentation, such as R1,", () => {
  const WORDS_MAX = 60;
  /** A rule is a table row that starts with its id. Its further parts are the rows below whose first cell is empty. */
  const rules = paths
    .filter((path) => path.endsWith(".md"))
    .flatMap((path) => readFileSync(join(root, path), "utf8").match(/^\| [A-Z]\d+ \|.*(\n\| +\|.*)*/gm) ?? [])
    .map((rows) => rows.split("\n").map((row) => row.split(/(?<!\\)\|/).map((cell) => cell.trim())))
    .map((rows) => ({ id: rows[0]![1]!, parts: rows.map((cells) => cells[2]!) }));
  const ids = rules.map(({ id }) => id);

  it("have unique ids, because the code cites them by id alone", () => {
    expect(ids).toContain("R1");
    expect(ids.filter((id, i) => ids.indexOf(id) !== i)).toEqual([]);
  });

  it("include every rule that docs/tour.md cites", () => {
    const cited = readFileSync(join(root, "docs/tour.md"), "utf8").match(/\b[A-Z]\d+\b/g)!;
    expect(cited.filter((id) => !ids.includes(id))).toEqual([]);
  });

  it("do not use the id S3, which could be mistaken for Amazon S3", () => {
    expect(ids).not.toContain("S3");
  });

  it("start with a bold name of at most 8 words, and each of their sub-rules with an italic one", () => {
    const isNamed = (part: string, i: number) =>
      /^(\*+)[^*\s]+(?: [^*\s]+){0,7}\.\1 \S/.exec(part)?.[1] === (i === 0 ? "**" : "*");
    expect(rules.filter(({ parts }) => !parts.every(isNamed)).map(({ id }) => id)).toEqual([]);
  });

  it(`have at most ${WORDS_MAX} words per rule or sub-rule, not counting its name`, () => {
    const isLong = (part: string) => part.replace(/^\*+[^*]+\*+ /, "").split(/\s+/).length > WORDS_MAX;
    expect(rules.filter(({ parts }) => parts.some(isLong)).map(({ id }) => id)).toEqual([]);
  });
});

describe("the security guarantees in SECURITY.md", () => {
  const [promises, tests] = readFileSync(join(root, "SECURITY.md"), "utf8").split("\n## Tests\n") as [
    string,
    string,
  ];
  const rows = [...tests.matchAll(/^\| (.+?) \| (`.+) \|$/gm)];

  it("each have a row in that document's table of tests", () => {
    const attackers = /^\| someone who .*\n.*\n((?:\|.*\n)+)/m
      .exec(promises)![1]!
      .replace(/\[|\]\(.*?\)/g, "");
    const wanted = [
      ...attackers.match(/(?<=^\| ).+?(?= \||,| or a copy)/gm)!,
      ...promises.match(/(?<=^\| )[A-Z]\d+(?= \|)/gm)!.map((id) => `rule ${id}`),
    ];
    expect(wanted.filter((one) => !rows.some(([, promise]) => promise!.split(":")[0] === one))).toEqual([]);
  });

  it("cite only test files and test titles that exist", () => {
    for (const [, file, titles] of tests.matchAll(/`(\S+\.ts)`([^`|]*)/g)) {
      const source = readFileSync(join(root, "test", file!), "utf8");
      for (const [, title] of titles!.matchAll(/"(.+?)"/g))
        expect(source.includes(title!), `${file}: ${title}`).toBe(true);
    }
  });
});

/** Lists all files and folders under `folder`, relative to the root. */
function pathsIn(folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !name.startsWith(".") && !ELSEWHERE.has(name))
    .flatMap((entry) => {
      const path = folder === "" ? entry.name : `${folder}/${entry.name}`;
      return entry.isDirectory() ? [path, ...pathsIn(path)] : [path];
    });
}

/** Returns the anchors that GitHub generates for a document's headings. */
function anchorsOf(path: string): string[] {
  const headings = readFileSync(join(root, path), "utf8").matchAll(/^#+ (.+)$/gm);
  return [...headings].map(([, heading]) => `#${anchorOf(heading!)}`);
}

/** Returns the functions, variables and classes at the top level of a file, and each class's members as `Class.member`. */
function symbolsIn(source: string): string[] {
  const file = ts.createSourceFile("source.ts", source, ts.ScriptTarget.Latest);
  const nameOf = ({ name }: ts.NamedDeclaration): string[] => (name ? [name.getText(file)] : []);
  return file.statements.flatMap((statement) => {
    if (ts.isFunctionDeclaration(statement)) return nameOf(statement);
    if (ts.isVariableStatement(statement)) return statement.declarationList.declarations.flatMap(nameOf);
    if (!ts.isClassDeclaration(statement)) return [];
    const members = statement.members.flatMap(nameOf);
    return nameOf(statement).flatMap((name) => [name, ...members.map((member) => `${name}.${member}`)]);
  });
}
