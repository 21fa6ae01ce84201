// The structure of ARCHITECTURE.md: imports point down only, neither files nor folders form a cycle, and some packages
// may be imported in only one place. Type-only imports count. knip.json finds unused files and exports.

/** The other folders that each folder may import. */
const below = {
  core: [],
  proto: [],
  gossip: ["core"],
  ring: ["core"],
  storage: ["core"],
  replication: ["core", "ring", "storage"],
  cluster: ["core", "gossip", "ring", "storage", "replication"],
  access: ["core", "replication"],
  database: ["core", "replication", "access"],
  node: ["core", "proto", "gossip", "ring", "storage", "replication", "cluster", "access", "database"],
  client: ["core", "proto"],
  sinks: ["core", "client"],
  toolkit: ["core"],
  cli: ["core", "proto", "storage", "access", "database", "node", "client", "sinks", "toolkit"],
  // Only their browser code, as listed below.
  console: ["core", "node", "cli", "toolkit"],
};

/**
 * The code that the simulator runs. It is handed its clock, randomness, network, disk and object store. eslint.config.js
 * restricts what these folders and files contain, and this file what they import.
 */
export const injected = [
  ...["core", "gossip", "ring", "replication", "cluster", "access", "database"],
  ...["storage/cache", "node/runtime", "node/admission", "node/memory"],
];
export const injectedFiles = [
  ...["storage/errors.ts", "storage/store.ts"],
  "storage/growing-store.ts",
  ...["node-identity", "store-admission", "store-generation", "store-state"].map(
    (name) => `storage/directory/${name}.ts`,
  ),
  ...[
    "node/attempt.ts",
    "node/refused-attempts.ts",
    "node/operation-runner.ts",
    "node/metrics/collectors.ts",
  ],
  ...["node/security/auth-context.ts", "node/security/cpu-budget.ts"],
];

/** The files in those folders that hold the real things. The others may import only their types. */
export const worldly = [
  "core/system.ts",
  "core/connections/http-request.ts",
  "core/crypto/kernel-random.ts",
  "gossip/resolver.ts",
  "gossip/sockets.ts",
  "access/secret/secret-source.ts",
];

/** These make new secrets, certificates, credentials and audit ids with real randomness. The simulator makes none of them. */
export const withRealRandomness = [
  "core/node-key.ts",
  "access/audit-log.ts",
  "access/identities/entity.ts",
  "access/secret/cluster-secret.ts",
  // Only as a default, which the simulator overrides.
  "access/secret/cluster-secrets.ts",
  "access/tls/certificate.ts",
  "access/tls/node-certificates.ts",
];

/** Folders of pure code. eslint.config.js restricts what they contain, and this file what they import. */
export const pure = [
  "ring",
  "gossip/swim",
  "gossip/wire",
  "replication/consensus",
  "cluster/changes",
  "database/capacity/buckets",
  "cli/controller/rules",
];

/** Modules that pure folders may import, besides each other. */
const pureImports = [
  "^core/(async/backoff|ballot|bounded-map|byte-writer|bytes|crypto/aead|errors|fault-tolerance|ids|json-document|lists|node-key|partition-map|random|reached|token|version)[.]ts$",
  "^replication/machine[.]ts$",
  "^node_modules/(hashring|zod)/",
  // For hashes. eslint.config.js forbids its randomness.
  "^crypto$",
];

/** Packages that may be imported in only one place. */
const packageHomes = {
  "@grpc/grpc-js": ["node", "client"],
  "rocksdb-native": ["storage"],
  protobufjs: ["node", "client", "proto"],
  hashring: ["ring"],
  "sodium-native": ["core", "access"],
  "prom-client": ["node", "cli"],
  "@opentelemetry/api": ["node"],
  pino: ["node"],
  jose: ["access/web-identities", "cli/login"],
  commander: ["cli"],
  "@aws-sdk/client-dynamodb": ["cli/data", "toolkit"],
  aws4fetch: ["console/api", "storage/objects"],
  "@aws-sdk/credential-provider-ini": ["storage/objects"],
  "@aws-sdk/credential-provider-node": ["storage/objects"],
};

/** Code that must also load in a browser, and the packages that it may load. */
const browserCode = [
  "^node/admin/api/",
  "^access/reach[.]ts$",
  "^ring/replication-factor[.]ts$",
  "^(toolkit|cli/health)/",
  "^core/(async/backoff|clock|fault-tolerance|format-time|frozen-table|ids|lists|partition-map|punctuation|random|record-splitter|text|token)[.]ts$",
  "^core/(expressions|formats|partiql)/",
  "^core/(errors|items/(attribute-value|decimal|nesting))[.]ts$",
  "^cli/format[.]ts$",
];
const browserPackages = ["oauth4webapi", "zod", "lossless-json", "ion-js", "fzstd", "xxhash-wasm"].map(
  (name) => `node_modules/${name}`,
);

const inside = (...folders) => `^(${folders.join("|")})/`;
const oneOf = (files) => `^(${files.join("|")})$`;
const simulated = [inside(...injected), oneOf(injectedFiles)];

export default {
  forbidden: [
    {
      name: "no-cycles",
      severity: "error",
      // A simulated cluster and its nodes refer to each other.
      from: { pathNot: "^test/simulator/log/(replica-cluster|replica-node|store-check)[.]ts$" },
      to: { circular: true },
    },
    {
      name: "no-cycles-between-folders",
      severity: "error",
      scope: "folder",
      from: { path: `^(${Object.keys(below).join("|")})(/|$)` },
      to: { circular: true },
    },
    ...Object.entries(below).map(([folder, allowed]) => ({
      name: `${folder}-may-use-${allowed.join("-") || "nothing-else"}`,
      severity: "error",
      from: { path: inside(folder) },
      to: { dependencyTypes: ["local"], pathNot: [inside(folder, ...allowed), "^package[.]json$"] },
    })),
    {
      name: "pure-code-imports-only-pure-code",
      severity: "error",
      from: { path: inside(...pure) },
      to: { pathNot: [inside(...pure), ...pureImports] },
    },
    {
      name: "browser-code-imports-only-browser-code",
      severity: "error",
      from: { path: browserCode },
      to: {
        pathNot: [
          ...browserCode,
          inside(...browserPackages, "node_modules/@aws-sdk", "csv-stringify/browser"),
        ],
      },
    },
    {
      name: "browser-code-imports-only-types-of-the-aws-sdk",
      severity: "error",
      from: { path: browserCode },
      to: { path: inside("node_modules/@aws-sdk"), dependencyTypesNot: ["type-only"] },
    },
    {
      name: "the-console-imports-only-browser-code",
      severity: "error",
      from: { path: inside("console") },
      to: { pathNot: [...browserCode, inside("console", "node_modules", "markdown-to-jsx")] },
    },
    {
      name: "clock-and-randomness-are-injected",
      severity: "error",
      from: { path: simulated, pathNot: oneOf([...worldly, ...withRealRandomness]) },
      to: { path: oneOf(worldly), dependencyTypesNot: ["type-only"] },
    },
    {
      name: "simulated-code-imports-only-simulated-code",
      severity: "error",
      from: { path: simulated },
      to: {
        dependencyTypes: ["local"],
        dependencyTypesNot: ["type-only"],
        pathNot: [...simulated, "^package[.]json$"],
      },
    },
    ...Object.entries(packageHomes).map(([name, homes]) => ({
      name: `only-${homes.join("-and-")}-may-use-${name}`,
      severity: "error",
      from: { path: inside(...Object.keys(below)), pathNot: inside(...homes) },
      to: { path: inside(`node_modules/${name}`) },
    })),
  ],
  options: {
    tsConfig: { fileName: "tsconfig.json" },
    tsPreCompilationDeps: true,
    doNotFollow: { path: inside("node_modules", "proto/generated") },
    // The two entry points only start programs from `cli`. Nothing imports them.
    exclude: {
      path: [
        inside("dist", "docs", "examples/(docs-search|shop)", "test/templates/(fixtures|projects)"),
        "^node/(main|local-cluster)[.]ts$",
      ],
    },
  },
};
