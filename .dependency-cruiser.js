// How the folders of ARCHITECTURE.md hang together: imports point down only, never in a circle, and some packages have
// one home. Type-only imports count. Files and exports that the product does not use are found by knip.json.

/** What each folder may import, besides itself. */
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
  node: [
    "core",
    "proto",
    "gossip",
    "ring",
    "storage",
    "replication",
    "cluster",
    "access",
    "database",
    "sinks",
    "cli",
  ],
  client: ["core", "proto"],
  sinks: ["core", "client"],
  cli: ["core", "client", "access"],
};

/** Packages with one home. */
const packageHomes = {
  "@grpc/grpc-js": ["node", "client"],
  "rocksdb-native": ["storage"],
  protobufjs: ["node", "client", "proto"],
  hashring: ["ring"],
  "prom-client": ["node"],
  "@opentelemetry/api": ["node"],
  pino: ["node"],
  commander: ["node", "cli"],
  aws4fetch: ["sinks"],
};

const inside = (...folders) => `^(${folders.join("|")})/`;

export default {
  forbidden: [
    {
      name: "no-cycles",
      severity: "error",
      // A simulated cluster and its nodes are one world.
      from: { pathNot: "^test/simulator/(cluster|node|store-questions)[.]ts$" },
      to: { circular: true },
    },
    ...Object.entries(below).map(([folder, allowed]) => ({
      name: `${folder}-may-use-${allowed.join("-") || "nothing-else"}`,
      severity: "error",
      from: { path: inside(folder) },
      to: { dependencyTypes: ["local"], pathNot: inside(folder, ...allowed) },
    })),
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
    exclude: { path: inside("dist") },
    skipAnalysisNotInRules: true,
  },
};
