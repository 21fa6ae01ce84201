/**
 * Goal: every public method of the client library documents its result, its errors and an example, and the examples
 * compile. Method: list the methods of the exported classes with the TypeScript compiler.
 */
import { join } from "node:path";
import ts from "typescript";
import { beforeAll, expect, it } from "vitest";

const CLIENT = join(import.meta.dirname, "..", "..", "client");
const INDEX = join(CLIENT, "index.ts");
const EXAMPLES = join(CLIENT, "examples.ts");
const OPTIONS: ts.CompilerOptions = {
  strict: true,
  target: ts.ScriptTarget.ES2023,
  module: ts.ModuleKind.NodeNext,
  lib: ["lib.es2023.d.ts"],
  types: ["node"],
};

/** The names that examples may use. */
const PRELUDE = `
import { CoveyClient, DecimalNumber, StreamConsumer } from "./index.js";
interface Message { chat: string; number: number; text: string }
declare const client: CoveyClient, consumer: StreamConsumer;
declare const streamArn: string, shardId: string, shardIterator: string;
declare const tableArn: string, backupArn: string, exportArn: string, importArn: string;
const chat = client.table<Message, "chat" | "number">("chat");
`;

interface Method {
  readonly name: string;
  readonly summary: string;
  readonly returnsValue: boolean;
  readonly tags: ReadonlyMap<string, string>;
}

const host = ts.createCompilerHost(OPTIONS);
let program: ts.Program;
let methods: Method[];

beforeAll(() => {
  program = ts.createProgram([INDEX], OPTIONS, host);
  const checker = program.getTypeChecker();
  const classes = checker
    .getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(INDEX)!)!)
    .map((symbol) => (symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol))
    .filter((symbol) => symbol.flags & ts.SymbolFlags.Class);
  methods = classes.flatMap((owner) =>
    checker
      .getDeclaredTypeOfSymbol(owner)
      .getProperties()
      .flatMap((member) => {
        const node = member.valueDeclaration;
        if (!node || !ts.isMethodDeclaration(node) || ts.isPrivateIdentifier(node.name)) return [];
        const tags = member
          .getJsDocTags()
          .map(({ name, text }) => [name, ts.displayPartsToString(text)] as const);
        return {
          name: `${owner.name}.${node.name.getText()}`,
          summary: ts.displayPartsToString(member.getDocumentationComment(checker)),
          returnsValue: !/^(void|Promise<void>)$/.test(node.type?.getText() ?? ""),
          tags: new Map(tags),
        };
      }),
  );
});

it("every public client method documents its result, its errors and an example", () => {
  expect(methods.map(({ name }) => name)).toEqual(
    expect.arrayContaining(["CoveyClient.raw", "CoveyClient.putItem", "Table.query", "Transaction.commit"]),
  );
  const missing = methods.flatMap(({ name, summary, returnsValue, tags }) => [
    ...(summary ? [] : [`${name} has no summary`]),
    ...["throws", "example", ...(returnsValue ? ["returns"] : [])]
      .filter((tag) => !tags.get(tag))
      .map((tag) => `${name} has no @${tag}`),
  ]);
  expect(missing).toEqual([]);
});

it("the examples in the client's doc comments compile", () => {
  const text = PRELUDE + methods.map(({ tags }) => `{\n${tags.get("example") ?? ""}\n}`).join("\n");
  const getSourceFile: ts.CompilerHost["getSourceFile"] = (name, options) =>
    name === EXAMPLES ? ts.createSourceFile(name, text, options) : program.getSourceFile(name);
  const withExamples = ts.createProgram([EXAMPLES], OPTIONS, { ...host, getSourceFile });
  const file = withExamples.getSourceFile(EXAMPLES)!;
  const errors = [
    ...withExamples.getSyntacticDiagnostics(file),
    ...withExamples.getSemanticDiagnostics(file),
  ];
  expect(ts.formatDiagnosticsWithColorAndContext(errors, host)).toBe("");
});
