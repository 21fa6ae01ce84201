// The lint rules that need no types (.oxlintrc.json has the others). They include a structural rule of ARCHITECTURE.md:
// time, timers, sockets and randomness reach the layers below node as arguments. Which folder may import which is in
// .dependency-cruiser.js.
import tseslint from "typescript-eslint";
import { injected, pure } from "./.dependency-cruiser.js";

/** The only files of the layers below `node`, other than storage, that use sockets or files. */
const worldly = [
  "gossip/resolver.ts",
  "gossip/sockets.ts",
  "cluster/bootstrap/bootstrap-driver.ts",
  "access/secret/secret-source.ts",
];

const noWorld = [
  {
    selector:
      "ImportDeclaration[source.value=/^(node:)?net$/] > .specifiers:not([imported.name=/^(isIP|BlockList)/])",
    message: "Sockets belong to node.",
  },
  {
    selector: "NewExpression[callee.name='Date'][arguments.length=0], CallExpression[callee.name='Date']",
    message: "Use the Clock that this part is given.",
  },
  {
    selector:
      "[source.value=/^(node:)?(dgram|http|tls|fs|child_process|worker_threads|process|perf_hooks|timers|os|dns)/]",
    message: "Sockets, files and processes belong to node and storage.",
  },
  {
    selector: "ImportExpression, [type=/^Export/][source.value=/^(node:)?(crypto|net)$/]",
    message: "Use an import declaration, so that lint can check it.",
  },
];
const noWaiting = [
  { selector: ":function[async=true]", message: "This folder is pure: nothing waits." },
  { selector: "AwaitExpression", message: "This folder is pure: nothing waits." },
  { selector: "Identifier[name='Promise']", message: "This folder is pure: nothing waits." },
  {
    selector:
      "ImportDeclaration[source.value=/^(node:)?crypto$/] > .specifiers:not([imported.name='createHash'])",
    message: "This folder is pure: take randomness as an argument.",
  },
];

const impure = [
  ...["setTimeout", "setInterval", "setImmediate", "queueMicrotask", "performance", "AbortSignal"],
  ...["fetch", "crypto", "process", "global", "globalThis"],
];

export default tseslint.config(
  { ignores: ["node_modules", "dist", "proto/generated/*.js"] },
  ...tseslint.configs.strict,
  {
    rules: {
      "@typescript-eslint/no-non-null-assertion": "off",
      "@typescript-eslint/no-unused-vars": ["error", { argsIgnorePattern: "^_" }],
      "no-console": "error",
      "no-eval": "error",
      eqeqeq: "error",
    },
  },
  {
    // Time, timers and randomness are injected. core/system.ts provides the real implementations.
    files: [...injected, ...pure].map((folder) => `${folder}/**/*.ts`),
    ignores: ["core/system.ts", ...worldly],
    rules: {
      "no-restricted-globals": [
        "error",
        ...impure.map((name) => ({ name, message: "Use the Clock or Random that this part is given." })),
      ],
      "no-restricted-properties": [
        "error",
        { object: "Date", property: "now", message: "Use the Clock that this part is given." },
        { object: "Math", property: "random", message: "Use the Random that this part is given." },
      ],
      "no-restricted-syntax": ["error", ...noWorld],
    },
  },
  {
    // Protocols and rules are pure, synchronous functions that return the actions to take.
    files: pure.map((folder) => `${folder}/**/*.ts`),
    rules: { "no-restricted-syntax": ["error", ...noWorld, ...noWaiting] },
  },
  {
    // This folder also runs in a browser. .dependency-cruiser.js restricts its imports.
    files: ["client/dynamodb/**/*.ts"],
    rules: { "no-restricted-globals": ["error", "Buffer", "process", "global", "setImmediate"] },
  },
  {
    // Items, names and errors are untrusted, so the console shows them only as text.
    files: ["console/**/*.{ts,tsx}"],
    rules: {
      "no-restricted-syntax": [
        "error",
        {
          selector: "[name=/^(dangerouslySetInnerHTML|innerHTML|outerHTML|insertAdjacentHTML)$/]",
          message: "Render text, never markup.",
        },
      ],
    },
  },
  {
    files: ["test/**/*.ts"],
    // These spread ports and retries across processes, which must not share a seed.
    ignores: ["test/support/free-placement.ts", "test/chaos/load/clients.ts"],
    rules: {
      "no-restricted-properties": [
        "error",
        { object: "Math", property: "random", message: "Use a SeededRandom with the SEED of test/harness." },
      ],
    },
  },
  {
    files: [
      "bench/**/*.ts",
      "examples/**/*.ts",
      "node/local-cluster.ts",
      "deploy/**/*.{ts,mjs}",
      "test/**/*.ts",
    ],
    rules: { "no-console": "off" },
  },
);
