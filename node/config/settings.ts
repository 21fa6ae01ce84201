/**
 * Defines the type, default, bounds and description of every node setting. Flags, `COVEY_*` variables, the
 * configuration file, the help text and docs/configuration.md are all derived from this table.
 */
import { z } from "zod";
import { SPLIT_POLICIES } from "../../cluster/changes/split-policy.js";
import { DEFAULT_BACKGROUND_PERCENT } from "../../core/background.js";
import { ACCOUNT_ID_PATTERN, DEFAULT_ARN_SCOPE, REGION_PATTERN, type ArnScope } from "../../core/ids.js";
import { PARTITIONS_MAX } from "../../core/partition-map.js";
import { INDEX_MODES } from "../../database/tables/indexes-tag.js";
import { partitionsFor } from "../../ring/partition-count.js";
import { HOST_PATTERN } from "../known-hosts.js";
import { isOrigin } from "../page-guard.js";
import { backupSettings } from "./backup-settings.js";
import { DEFAULT_LISTENERS, exposedHost, type ListenerHost } from "./exposure.js";
import { securitySettings } from "./security-settings.js";
import {
  choice,
  count,
  duration,
  host,
  optionalCount,
  optionalHost,
  percent,
  port,
  setting,
  size,
  toggle,
} from "./setting.js";

/** A name that appears in logs, metrics and gossip. */
export const NAME = /^[A-Za-z0-9]([A-Za-z0-9._-]{0,62})$/;
const NAME_WORDS = {
  kind: "text",
  expected: "1 to 63 letters, digits, dots, dashes or underscores, starting with a letter or digit",
  placeholder: "name",
} as const;

/** `host:port` or `[address]:port`. */
const ADDRESS = /^(\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9._-]+):([1-9]\d{0,4})$/;
const SEEDS_MAX = 64;
/** With more nodes on a machine, the default gossip ports would soon reach the default DynamoDB port. */
export const CORES_MAX = 48;

/** Maximum number of entries in `allowedHosts` and `allowedOrigins`. */
const ALLOWED_MAX = 100;

const address = z.string().refine((value) => {
  const match = ADDRESS.exec(value);
  return match !== null && Number(match[2]) <= 65_535;
});

const cluster = {
  dataDirectory: setting(z.string().min(1), {
    kind: "text",
    flag: "data",
    placeholder: "directory",
    expected: "the path of a directory",
    summary: "Directory for all data of the node",
    cost: "It also holds the node's identity: a node keeps its identity when the directory moves to another machine, and is a new node when the directory is emptied.",
  }),
  cores: setting(z.union([z.literal("auto"), z.int().min(1).max(CORES_MAX)]).optional(), {
    kind: "integer",
    placeholder: "number|auto",
    expected: `a whole number from 1 to ${CORES_MAX}, or "auto"`,
    summary: "Number of nodes to run on this machine; each node uses about one core",
    defaultText: "as many as the data directory has, or 1",
    cost: "`auto`: one for each core that the process may use, or fewer if they would not fit into memory. The nodes share the DynamoDB port and never hold the same partition, so one machine has one copy of the data. If you change the number, nodes join or leave automatically; see [Use every core](operations.md#use-every-core).",
  }),
  name: setting(z.string().regex(NAME).optional(), {
    ...NAME_WORDS,
    summary: "Name of the node in logs and on admin pages",
    defaultText: "the machine's host name",
    cost: "After you change it on a member, run `covey update-members`.",
  }),
  clusterName: setting(z.string().regex(NAME).default("covey"), {
    ...NAME_WORDS,
    summary: "Name of the cluster; a node can join only through a member with the same cluster name",
  }),
  region: setting(z.string().regex(REGION_PATTERN).optional(), {
    kind: "text",
    placeholder: "name",
    expected: "1 to 32 lower-case letters, digits or dashes, starting with a letter",
    summary: "Region in the ARNs and stream records of a new cluster; cannot be changed later",
    defaultText: `\`${DEFAULT_ARN_SCOPE.region}\``,
    cost: "All nodes of a new cluster need the same value. A node of an existing cluster uses the cluster's, and warns if it was given another. Clients may sign for any region.",
  }),
  accountId: setting(z.string().regex(ACCOUNT_ID_PATTERN).optional(), {
    kind: "text",
    placeholder: "digits",
    expected: "a string of 12 digits",
    summary: "Account id in the ARNs of a new cluster; cannot be changed later",
    defaultText: `\`${DEFAULT_ARN_SCOPE.accountId}\``,
    cost: "The same rules apply as for `region`. Set both to those of your AWS account to use its policies unchanged.",
  }),
  zone: setting(z.string().regex(NAME).default("default"), {
    ...NAME_WORDS,
    summary: "Failure domain of the node, such as a rack or an availability zone",
    cost: "The replicas of a partition are spread over as many zones as possible. After you change it on a member, run `covey update-members`.",
  }),
  machine: setting(z.string().regex(NAME).optional(), {
    ...NAME_WORDS,
    summary: "Name of the machine that the node runs on",
    defaultText: "the node's name",
    cost: "Nodes on one machine never hold the same partition, so a cluster has at most as many replicas as machines. With `cores`, all nodes get the same value. Set it only if you start several nodes on one machine yourself. After you change it on a member, run `covey update-members`.",
  }),
  seeds: setting(z.array(address).max(SEEDS_MAX).readonly().default([]), {
    kind: "list",
    placeholder: "host:port,…",
    expected: `at most ${SEEDS_MAX} gossip addresses of the form host:port`,
    summary:
      "Gossip addresses of some nodes of the cluster, through which the node finds the others; may include its own",
    cost: "Two or three are enough. A node needs them only while it has no contact with any other node.",
  }),
  expect: optionalCount({
    range: [0, 1_000],
    summary: "Number of machines that form a new cluster; 0: only join an existing cluster",
    defaultText: "1 without seeds, 0 with seeds",
    cost: "All nodes of a new cluster need the same value. They wait until all of them are running. Each `covey start` counts once, however many nodes it runs. When a cluster of one node grows, give that node `seeds` and set this to 0.",
  }),
  joinOnly: toggle(false, {
    summary: "Never form a new cluster, whatever `expect` says",
    cost: "For tools that turn it on once the cluster has formed, as the Helm chart does. A node that has lost its data then waits for that cluster.",
  }),
  partitions: setting(
    z
      .int()
      .min(1)
      .max(PARTITIONS_MAX)
      .refine((value) => Number.isInteger(Math.log2(value)))
      .optional(),
    {
      kind: "integer",
      placeholder: "number",
      expected: "a power of two from 1 to 1024",
      summary: "Number of partitions of a new cluster; only a split changes it later",
      defaultText: "8 for one node, 64 for up to 8, 128 for up to 16, and so on, counting all `cores`",
      cost: "More partitions spread load and recovery more evenly over many nodes, but cost memory and open files on each node, and each stream has one shard per partition. A cluster needs about three partitions per node, and can double their number while it runs, but never lower it; see [Choose the number of partitions](operations.md#choose-the-number-of-partitions).",
    },
  ),
  replicationFactor: optionalCount({
    range: [1, 7],
    summary: "Number of replicas of each partition in a new cluster",
    defaultText: "3",
    cost: "3 replicas survive the loss of one machine, 5 the loss of two. Each replica costs disk space, and CPU for every write. A cluster with fewer machines keeps one replica on each, and adds more as machines join. To change it later, run `covey set-replication-factor`.",
  }),
  splitPolicy: choice(SPLIT_POLICIES, "automatic", {
    summary: "Whether the cluster doubles its partitions by itself when they are too few or too large",
    cost: "`automatic`: it does, unless a program that may not follow new shards reads a stream. `always`: it does even then. `manual`: only `covey split` does. The strictest node's setting counts. See [Split the partitions](operations.md#split-the-partitions).",
  }),
  joinPolicy: choice(["automatic", "manual"], "automatic", {
    summary: "Whether a node that joins receives its share of the partitions immediately",
    cost: "`manual`: it holds no partitions until an operator commits a plan on the admin port.",
  }),
  replacePolicy: choice(["automatic", "manual"], "automatic", {
    summary: "Whether a node with an empty disk replaces the dead member of the same name automatically",
    cost: "`automatic`: its partitions are copied as soon as it starts, unless more than a third of the machines have dead members. `manual`: it waits for an operator.",
  }),
  whenRemoved: choice(["exit", "wait"], "exit", {
    summary: "What the node does when it has been decommissioned",
    cost: "`wait`: it waits to be stopped, also after a restart. To let it join again, empty its data directory. Use it where every process that exits is restarted, as in Kubernetes.",
  }),
};

/** Defines the host of one listener, which overrides `host`. */
const listenerHost = (summary: string) => optionalHost({ summary, defaultText: "`host`" });

const network = {
  host: host(DEFAULT_LISTENERS.host, {
    summary: "Host on which the node listens: for gossip, gRPC, the DynamoDB endpoint and the admin port",
    cost: "In a cluster of several machines, set it to the address at which the others reach this one, or to `0.0.0.0` together with `advertiseHost`. If any port is beyond loopback, the node needs a cluster secret, uses TLS and verifies signatures.",
  }),
  advertiseHost: optionalHost({
    summary: "Host at which other nodes and clients reach this node",
    defaultText:
      "the host on which gossip listens, which must then be a single address, not `0.0.0.0` or `::`",
  }),
  gossipHost: listenerHost("Host on which gossip listens, over UDP and TCP"),
  gossipPort: port(7946, { summary: "Port for gossip between nodes" }),
  grpcHost: listenerHost("Host on which gRPC listens for other nodes and Covey's own clients"),
  grpcPort: port(7000, { summary: "Port for gRPC" }),
  httpHost: listenerHost("Host on which the DynamoDB endpoint listens"),
  httpPort: port(DEFAULT_LISTENERS.httpPort, { summary: "Port of the DynamoDB endpoint" }),
  adminHost: listenerHost("Host on which the admin port listens"),
  adminPort: port(DEFAULT_LISTENERS.adminPort, {
    summary: "Port of the admin pages: health, metrics, status and topology",
  }),
  allowedHosts: setting(
    z.array(z.string().regex(HOST_PATTERN).or(z.ipv6())).max(ALLOWED_MAX).readonly().default([]),
    {
      kind: "list",
      placeholder: "host,…",
      expected: `at most ${ALLOWED_MAX} host names or IP addresses without ports, "*.example.com" for all subdomains, or "*" for any host`,
      summary:
        "Additional host names that the DynamoDB endpoint and the admin port accept, such as the name of a load balancer or a Kubernetes service",
      cost: "Requests for unknown host names are refused, because a malicious web page can point its own host name at this node (DNS rebinding). IP addresses, `localhost`, `advertiseHost` and the hosts on which the node listens are always accepted. Clients other than browsers may also use names without a dot, `name` and the machine's host name, and with `*` any name.",
    },
  ),
  allowedOrigins: setting(z.array(z.string().refine(isOrigin)).max(ALLOWED_MAX).readonly().default([]), {
    kind: "list",
    placeholder: "origin,…",
    expected: `at most ${ALLOWED_MAX} origins as browsers send them, such as https://app.example or http://localhost:3000, or "*" for all`,
    summary: "Origins whose web pages can use the DynamoDB endpoint (CORS)",
    defaultText: "none: web pages have no access",
    cost: "Unless `auth` is `verify`, these pages can read and write all data, and with `*` every page that someone opens in a browser can. The admin port accepts requests only from its own console.",
  }),
};

const storage = {
  durability: choice(["fsync", "os"], "fsync", {
    summary: "Failures that an acknowledged write survives",
    cost: "`fsync`: a power failure of all replicas at the same time. `os`: a crash of the process, but a power failure can lose the last seconds of writes on this node; writes use less CPU and do not wait for the disk. After a power failure the node has no vote until its replicas are rebuilt from other nodes; if all nodes lost power, run `covey accept-loss` on each.",
  }),
  diskReserveBytes: size("1GiB", {
    range: ["0", "1024GiB"],
    summary: "Free space below which writes that add data are refused; 0: they never are",
    cost: "The node adds twice its largest partition, for compaction, but reserves at most a quarter of the disk. The reserve must hold a few seconds of writes, or the node can still stop on a full disk.",
  }),
  ballastBytes: size("128MiB", {
    range: ["0", "64GiB"],
    summary: "Size of a ballast file that is deleted to free space when the disk is full; 0: no file",
    cost: "A node stops when its disk is full, and needs free space to start again: less than the default may not be enough. The file is created only if twice its size is free.",
  }),
  diskStallMs: duration("3s", {
    range: ["100ms", "10m"],
    summary:
      "Time without a response from the disk after which the node is not ready and other nodes take over as leaders",
    cost: "A lower value reacts sooner to a disk that hangs, but if a busy disk can take longer, leaders change needlessly.",
  }),
  diskHangMs: duration("1m", {
    range: ["0", "1h"],
    summary:
      "Time without a response from the disk after which `/livez` fails so that the node is restarted; 0: never",
    cost: "A lower value restarts sooner, but restarts make a slow disk slower because they read the log again.",
  }),
  scrubIntervalMs: duration("6h", {
    range: ["0", "365d"],
    summary:
      "Interval at which the replicas of each partition are compared to find silent corruption; 0: never",
    cost: "A shorter interval finds corruption sooner but reads all data more often.",
  }),
};

const replication = {
  quorumReadAfterMs: duration("500ms", {
    range: ["0", "5m"],
    summary:
      "Time that a strong read waits for the leader before it asks all replicas; 0: it never asks them",
    cost: "A shorter time hides a frozen node better, but adds load when nodes are overloaded.",
  }),
  hintWindowMs: duration("3h", {
    range: ["1s", "30d"],
    summary: "How long log entries are kept as hints for an unavailable replica",
    cost: "A replica that is unavailable for longer needs a copy of the whole partition. A longer time costs disk space on the other replicas.",
  }),
  hintBytesMax: size("64MiB", {
    range: ["64KiB", "64GiB"],
    summary: "Limit per partition for log entries kept for unavailable replicas",
    cost: "Beyond it, the replica needs a copy of the whole partition. On disk, a node needs up to this value times the number of its partitions. While it sends a copy, it may exceed the limit by the size of that copy.",
  }),
  standInAfterMs: duration("1m", {
    range: ["1s", "30d"],
    summary: "Time after which the next node on the ring also keeps hints for an unavailable node",
    cost: "A shorter time restores the number of copies of recent writes sooner, but copies more when a node only restarts.",
  }),
  backgroundPercent: count(DEFAULT_BACKGROUND_PERCENT, {
    range: [1, 100],
    summary: "Percentage of a node's time that background work may take while clients are active",
    cost: "Background work includes copying partitions, catching up, scrubs, index backfills, backups, restores, exports and imports. A higher value finishes it sooner but slows down requests in the meantime. Without clients, it runs at full speed.",
  }),
};

const requests = {
  requestTimeoutMs: duration("10s", {
    range: ["100ms", "5m"],
    summary: "Time limit for a request",
    cost: "A lower value frees resources sooner when a majority is unreachable, but leaves the outcome of more writes unknown.",
  }),
  clockStepDelayMs: duration("1h", {
    range: ["0", "30d"],
    summary:
      "How long a jump of the clocks by over 5 minutes must last before items and stream records expire by it",
    cost: "It is the time that you have to notice a bad time server. After the whole cluster was off for over 5 minutes, expiry is late for this long. Backups follow a jump only at twice the normal speed, unless this is 0, which believes every clock. `npm start` uses 5m, and `covey dev` 1s. Give all nodes the same value.",
  }),
  indexes: choice(INDEX_MODES, "asynchronous", {
    summary: "Whether writes wait for global indexes, in tables without the tag `covey:indexes`",
    cost: "`synchronous`: index reads show every acknowledged write, but a write waits for two commits in a row, and index reads need a majority, like consistent reads. Give all nodes the same value.",
  }),
  enforceProvisioned: toggle(false, {
    summary: "Throttle requests beyond the provisioned capacity of a table or global index, as DynamoDB does",
    cost: "Check the capacity of your tables first: many are created with 5 units. On-demand maximums are always enforced. Give all nodes the same value: a node without it neither throttles nor counts the requests that it receives.",
  }),
  requestBytesMax: size("16MiB", {
    range: ["1KiB", "64MiB"],
    summary: "Maximum size of a request body, before and after decompression",
    cost: "The default is DynamoDB's own limit; with a lower value large batches may be refused.",
  }),
  memoryBytesMax: size("512MiB", {
    range: ["10KiB", "64GiB"],
    summary:
      "Memory limit for requests, responses, messages and queues of clients and peers, each with its share",
    cost: "Requests beyond the limit are throttled. A parsed request takes several times its size, so give the node three times this much memory plus `cacheSize` plus 500 MiB. With `cores`, this limit is divided among the nodes, and its default grows so that each gets at least 256 MiB. Each node needs its own 500 MiB.",
  }),
  cacheBytes: size("128MiB", {
    range: ["0", "4GiB"],
    summary: "Memory for recently used items and index rows; 0 turns the cache off",
    cost: "Reads and writes of rows that do not fit must read the store. An encrypted row takes twice its size. With `cores`, this memory is divided among the nodes, and its default grows so that each gets at least 64 MiB.",
  }),
  vectorMemoryBytes: size("256MiB", {
    range: ["0", "4GiB"],
    summary: "Memory for searching vector indexes; a vector takes one byte per dimension, plus about 100",
    cost: "It is used only as vectors are loaded, and comes on top of the node's other memory. Vectors that [do not fit](vectors.md#size-the-memory) are read from disk for every search, which is hundreds of times slower. With `cores`, this memory is divided among the nodes.",
  }),
  globalBacklogPercent: percent(10, 50, {
    summary:
      "Share of the disk for the deletions in global tables that an absent region has not received for over a day",
    cost: "Beyond it, they are forgotten, and replication with that region stops until an operator [ends the gap](global-tables.md#end-a-gap). Give all nodes the same value. The nodes of one `covey start --cores` share it.",
  }),
  admissionCostMax: count(256, {
    range: [32, 1_000_000],
    summary:
      "Limit on the work that one user or role has in flight on a node; a request counts as 1 per item, plus 1 per 4 KiB or per 0.25 ms",
    cost: "It applies separately to reads, writes and large requests. Further requests wait, and are throttled if they would wait too long. [Raise it](overload.md#when-to-raise-the-limit) if requests wait while the nodes are idle. A higher value increases everyone's latency under overload.",
  }),
  requestsInFlightMax: count(4_096, {
    range: [1, 1_000_000],
    summary: "Maximum number of concurrent requests to the DynamoDB endpoint",
    cost: "Requests beyond the limit are throttled. A higher value absorbs longer bursts but increases the latency of all requests.",
  }),
};

const connections = {
  httpConnectionsMax: count(10_000, {
    range: [1, 1_000_000],
    summary: "Maximum number of open connections to the DynamoDB endpoint",
    cost: "At the limit, an unauthenticated connection is closed to make room; if there is none, new ones are closed immediately. Each costs about 20 KB and an open file; if the open file limit is too low, the node allows fewer connections and logs how many.",
  }),
  grpcConnectionsMax: count(4_000, {
    range: [1, 1_000_000],
    summary: "Maximum number of open connections to the gRPC port, including those of other nodes",
    cost: "Unauthenticated connections are closed first. One eighth is reserved for other nodes: when the rest is in use, each new connection closes the oldest one without a call, or is refused if there is none. A client needs one connection, another node at most two.",
  }),
  httpHeadersTimeoutMs: duration("10s", {
    range: ["100ms", "5m"],
    summary: "Time limit for receiving the headers of a request",
  }),
  httpReceiveTimeoutMs: duration("30s", {
    range: ["100ms", "1h"],
    summary: "Time limit for receiving a whole request, over HTTP and gRPC",
    cost: "A lower value disconnects slow attackers sooner, but also clients on slow networks.",
  }),
  httpSendTimeoutMs: duration("30s", {
    range: ["100ms", "1h"],
    summary: "Time limit for a client to receive a response, over HTTP and gRPC",
    cost: "A lower value frees the memory of unread responses sooner, but also disconnects clients on slow networks.",
  }),
  httpKeepAliveTimeoutMs: duration("1m", {
    range: ["1s", "1h"],
    summary: "Time after which an idle connection is closed",
    cost: "It should be longer than the idle timeout of any load balancer in front of the node, or clients see connection resets.",
  }),
  httpGzipBytesMin: size("4KiB", {
    range: ["0", "16MiB"],
    summary: "Minimum size of responses that are compressed for clients that accept it; 0: never compress",
    cost: "A lower value saves network traffic but costs CPU, about 10 µs per kilobyte.",
  }),
};

const lifecycle = {
  logLevel: choice(["trace", "debug", "info", "warn", "error", "fatal", "silent"], "info", {
    placeholder: "level",
    summary:
      "Lowest level of the lines logged, from `trace` to `fatal`; the log is written to standard output as JSON",
  }),
  shutdownGraceMs: duration("10s", {
    range: ["0", "10m"],
    summary: "How long a stopping node waits for requests in flight",
    cost: "The process supervisor should wait longer than this before it kills the node.",
  }),
};

export const settings = z.strictObject({
  ...cluster,
  ...network,
  ...securitySettings,
  ...storage,
  ...backupSettings,
  ...replication,
  ...requests,
  ...connections,
  ...lifecycle,
});

/** The name of a setting in `NodeConfig`. names.ts derives the names that operators use. */
export type SettingName = keyof typeof settings.shape;
export const settingNames = Object.keys(settings.shape) as SettingName[];

/** The settings needed to run a cluster on several machines. */
const ESSENTIAL: readonly SettingName[] = [
  "dataDirectory",
  "cores",
  "seeds",
  "expect",
  "zone",
  "clusterSecretFile",
  "host",
  "advertiseHost",
];

/** All settings, grouped by their heading in the help and the reference. */
export const settingGroups: Readonly<Record<string, readonly SettingName[]>> = {
  "Essential settings": ESSENTIAL,
  "Cluster and membership": othersOf(cluster),
  Network: othersOf(network),
  Security: othersOf(securitySettings),
  Storage: othersOf(storage),
  Backups: othersOf(backupSettings),
  Replication: othersOf(replication),
  "Requests and memory": othersOf(requests),
  Connections: othersOf(connections),
  "Logging and shutdown": othersOf(lifecycle),
};

function othersOf(topic: Partial<typeof settings.shape>): SettingName[] {
  return settingNames.filter((name) => name in topic && !ESSENTIAL.includes(name));
}

const REPLICATION_FACTOR = 3;

type Given = z.output<typeof settings>;

/** Settings whose default depends on other settings, or must be distinguishable from an explicit value. */
type Derived =
  | keyof ArnScope
  | ListenerHost
  | "name"
  | "machine"
  | "expect"
  | "partitions"
  | "replicationFactor"
  | "advertiseHost"
  | "tls"
  | "auth"
  | "consoleData";

/** A complete, validated configuration. Hosts and ports are as configured rather than as bound, so a port may be 0. */
export type NodeConfig = Readonly<
  Omit<Given, Derived | "cores"> & { [K in Derived]-?: NonNullable<Given[K]> }
> & {
  /** The number of nodes on this machine. */
  readonly cores: number;
  /** With several nodes on a machine, the first one's name. The others accept it too, because they share its port. */
  readonly firstNodeName?: string;
  /** Set by a supervisor whose other nodes stay in the cluster, so that a node that has left joins it again. */
  readonly rejoins?: boolean;
  /** Set by `covey dev`; see `node/composition/dev-mode.ts`. */
  readonly isDev?: boolean;
  /** Set by `covey dev --template`. Roles then limit their sessions, and a reset ends with the template applied again. */
  readonly devTemplate?: { aroundReset<T>(reset: () => Promise<T>): Promise<T> };
  /** The values that the operator set, without defaults. */
  readonly explicit: Readonly<
    Pick<Given, "cores" | "partitions" | "replicationFactor" | "consoleData" | keyof ArnScope>
  >;
};

/** Fills in the defaults that depend on other settings. */
export function withDerivedSettings(given: Given, hostName: string): NodeConfig {
  const expect = given.joinOnly ? 0 : (given.expect ?? (given.seeds.length === 0 ? 1 : 0));
  const name = given.name ?? (NAME.test(hostName) ? hostName : "covey");
  // `cli/cores` replaces "auto" with a number.
  const cores = typeof given.cores === "number" ? given.cores : 1;
  const hosts = {
    gossipHost: given.gossipHost ?? given.host,
    grpcHost: given.grpcHost ?? given.host,
    httpHost: given.httpHost ?? given.host,
    adminHost: given.adminHost ?? given.host,
  };
  const isSecure = exposedHost(hosts) !== undefined && !given.insecure;
  const auth = given.auth ?? (isSecure ? "verify" : "any");
  return {
    ...given,
    ...hosts,
    tls: given.tls ?? isSecure,
    auth,
    consoleData:
      given.consoleData ?? (auth === "verify" && hosts.adminHost === hosts.httpHost ? "all" : "local"),
    expect,
    cores,
    // An estimate, because the other machines may have more or fewer cores. Bootstrap decides.
    partitions: given.partitions ?? partitionsFor(expect * cores),
    name,
    machine: given.machine ?? name,
    replicationFactor: given.replicationFactor ?? REPLICATION_FACTOR,
    region: given.region ?? DEFAULT_ARN_SCOPE.region,
    accountId: given.accountId ?? DEFAULT_ARN_SCOPE.accountId,
    explicit: {
      cores: given.cores,
      partitions: given.partitions,
      replicationFactor: given.replicationFactor,
      consoleData: given.consoleData,
      region: given.region,
      accountId: given.accountId,
    },
    advertiseHost: given.advertiseHost ?? hosts.gossipHost,
  };
}
