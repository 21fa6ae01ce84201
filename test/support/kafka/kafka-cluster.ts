/** Runs real Apache Kafka brokers on free ports. Tests that use them declare `needs("kafka")`. */
import { spawn } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Admin, fetchV17, type KafkaRecord } from "@platformatic/kafka";
import { vi } from "vitest";
import { ClusterSecret } from "../../../access/secret/cluster-secret.js";
import { authorityCertificates, authorityOf } from "../../../access/tls/authority.js";
import { leafCertificate } from "../../../access/tls/certificate.js";
import { KAFKA_FOLDER } from "../../harness/requirements.js";
import { CHEAP_JVM } from "./cheap-jvm.js";
import { freePlacement } from "../free-placement.js";
import { Guard, TemporaryDirectory } from "../guard.js";

export const KAFKA_HOST = "127.0.0.1";
export const KAFKA_USER = { name: "covey", password: "right-password" };

const CLUSTER_ID = "Y292ZXktdGVzdC1rYWZrYQ";
const WAIT = { timeout: 180_000, interval: 200 };
/** `mutual` asks for a client certificate. `proxied` advertises the port `proxy`, on which a test can listen. */
const LISTENERS = {
  plain: "PLAINTEXT",
  sasl: "SASL_SSL",
  mutual: "SSL",
  proxied: "PLAINTEXT",
  controller: "PLAINTEXT",
};
const PORT_NAMES = [...Object.keys(LISTENERS), "proxy"];
type PortName = keyof typeof LISTENERS | "proxy";

export interface TopicMessage {
  readonly partition: number;
  readonly key: string;
  /** Undefined for a tombstone. */
  readonly value: string | undefined;
  readonly headers: Readonly<Record<string, string>>;
}

export class KafkaCluster {
  /** The authority, and a certificate from it that serves both brokers and clients. */
  readonly pem = certificates();
  readonly #directory = new TemporaryDirectory("covey-kafka-");
  readonly #kills = new Map<number, () => Promise<void>>();
  readonly #ids: readonly number[];
  readonly #firstPort: number;

  /** Each broker is also a controller, and has a replica of every partition. */
  static async start(count = 1): Promise<KafkaCluster> {
    const cluster = new KafkaCluster(count, (await freePlacement("", count * PORT_NAMES.length)).httpPort);
    try {
      await Promise.all(cluster.#ids.map((i) => cluster.#format(i)));
      await Promise.all(cluster.#ids.map((i) => cluster.restart(i)));
      return cluster;
    } catch (error) {
      await cluster.remove();
      throw error;
    }
  }

  private constructor(count: number, firstPort: number) {
    this.#ids = [...Array(count).keys()];
    this.#firstPort = firstPort;
    writeFileSync(this.caFile, this.pem.ca);
    writeFileSync(this.#path("keys.pem"), this.pem.key + this.pem.cert);
  }

  get caFile(): string {
    return this.#path("ca.pem");
  }

  port(name: PortName, i = 0): number {
    return this.#firstPort + i * PORT_NAMES.length + PORT_NAMES.indexOf(name);
  }

  address(name: PortName, i = 0): string {
    return `${KAFKA_HOST}:${this.port(name, i)}`;
  }

  restart(i: number): Promise<void> {
    return this.#java(i, ["kafka.Kafka", this.#path(`${i}.properties`)], "Kafka Server started");
  }

  async kill(i: number): Promise<void> {
    await this.#kills.get(i)?.();
  }

  async remove(): Promise<void> {
    await Promise.all(this.#ids.map((i) => this.kill(i)));
    await this.#directory.remove();
  }

  /** Resolves once each partition has a leader that serves it. */
  async createTopic(topic: string, partitions: number, settings: Record<string, string> = {}): Promise<void> {
    const configs = Object.entries(settings).map(([name, value]) => ({ name, value }));
    await this.#admin((admin) =>
      admin.createTopics({ topics: [topic], partitions, replicas: this.#ids.length, configs }),
    );
    await this.read(topic);
  }

  /** Returns all messages of a topic, in order within each partition. Waits until the topic is available. */
  read(topic: string): Promise<TopicMessage[]> {
    return vi.waitFor(() => this.#admin((admin) => readTopic(admin, topic)), WAIT);
  }

  async #admin<T>(use: (admin: Admin) => Promise<T>): Promise<T> {
    const bootstrapBrokers = this.#ids.map((i) => this.address("plain", i));
    const admin = new Admin({
      clientId: "test",
      bootstrapBrokers,
      retries: 0,
      timeout: WAIT.timeout,
      requestTimeout: WAIT.timeout,
    });
    return await use(admin).finally(() => admin.close());
  }

  async #format(i: number): Promise<void> {
    const file = this.#path(`${i}.properties`);
    writeFileSync(file, this.#settings(i));
    const { name, password } = KAFKA_USER;
    const users = [256, 512].flatMap((bits) => [
      "--add-scram",
      `SCRAM-SHA-${bits}=[name=${name},password=${password}]`,
    ]);
    await this.#java(i, ["kafka.tools.StorageTool", "format", "-t", CLUSTER_ID, "-c", file, ...users]);
  }

  #settings(i: number): string {
    const names = Object.keys(LISTENERS) as (keyof typeof LISTENERS)[];
    const listeners = names.map((name) => `${name.toUpperCase()}://${this.address(name, i)}`).join();
    const modules = "org.apache.kafka.common.security";
    return `
      node.id=${i}
      process.roles=broker,controller
      controller.quorum.voters=${this.#ids.map((id) => `${id}@${this.address("controller", id)}`).join()}
      controller.listener.names=CONTROLLER
      inter.broker.listener.name=PLAIN
      listeners=${listeners}
      advertised.listeners=${listeners.replace(this.address("proxied", i), this.address("proxy", i))}
      listener.security.protocol.map=${names.map((name) => `${name.toUpperCase()}:${LISTENERS[name]}`).join()}
      log.dirs=${this.#path(`data-${i}`)}
      min.insync.replicas=${Math.ceil(this.#ids.length / 2)}
      log.cleaner.dedupe.buffer.size=2097152
      num.network.threads=1
      num.io.threads=2
      ssl.keystore.type=PEM
      ssl.keystore.location=${this.#path("keys.pem")}
      ssl.truststore.type=PEM
      ssl.truststore.location=${this.caFile}
      listener.name.mutual.ssl.client.auth=required
      sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512
      listener.name.sasl.plain.sasl.jaas.config=${modules}.plain.PlainLoginModule required user_${KAFKA_USER.name}="${KAFKA_USER.password}";
      listener.name.sasl.scram-sha-256.sasl.jaas.config=${modules}.scram.ScramLoginModule required;
      listener.name.sasl.scram-sha-512.sasl.jaas.config=${modules}.scram.ScramLoginModule required;
    `;
  }

  /** Resolves once the program has logged `readyText`, or without that, once it has succeeded. */
  #java(i: number, args: readonly string[], readyText?: string): Promise<void> {
    const { path } = this.#directory;
    const flags = [...CHEAP_JVM, `-Djava.io.tmpdir=${path}`, "-cp", join(KAFKA_FOLDER, "*")];
    const child = spawn("java", [...flags, ...args], { cwd: path, stdio: ["ignore", "ignore", "pipe"] });
    const closed = once(child, "close");
    // Kafka's storage formatter exits on its own, so it needs no guard.
    const guard =
      readyText === undefined ? undefined : new Guard(`kill -KILL "$1" 2> /dev/null`, String(child.pid));
    this.#kills.set(i, async () => void (await Promise.all([guard?.run(), closed])));
    return new Promise((resolve, reject) => {
      let log = "";
      child.stderr.on("data", (chunk: Buffer) => {
        log = log.slice(-4_000) + chunk.toString();
        if (readyText !== undefined && log.includes(readyText)) resolve();
      });
      closed.then(
        ([code]) => (code === 0 && !guard ? resolve() : reject(new Error(`Kafka ended:\n${log}`))),
        reject,
      );
    });
  }

  #path(name: string): string {
    return join(this.#directory.path, name);
  }
}

async function readTopic(admin: Admin, topic: string): Promise<TopicMessage[]> {
  const { brokers, topics } = await admin.metadata({ topics: [topic] });
  const { id: topicId, partitions } = topics.get(topic)!;
  const messages: TopicMessage[] = [];
  for (const [partition, { leader }] of partitions.entries()) {
    const connection = await admin.connections.get(brokers.get(leader)!);
    const wanted = {
      partition,
      fetchOffset: 0n,
      currentLeaderEpoch: -1,
      lastFetchedEpoch: -1,
      partitionMaxBytes: 2 ** 20,
    };
    for (let end: bigint | undefined; end === undefined || wanted.fetchOffset < end;) {
      const request = [{ topicId, partitions: [wanted] }];
      const { responses } = await fetchV17.api.async(connection, 0, 0, 2 ** 20, 0, 0, -1, request, [], "");
      const { highWatermark, records: batches = [] } = responses[0]!.partitions[0]!;
      end ??= highWatermark;
      for (const { firstOffset, lastOffsetDelta, records } of batches) {
        messages.push(...records.map((record) => messageOf(record, partition)));
        wanted.fetchOffset = firstOffset + BigInt(lastOffsetDelta + 1);
      }
    }
  }
  return messages;
}

function messageOf({ key, value, headers }: KafkaRecord, partition: number): TopicMessage {
  const named = Object.fromEntries(headers.map(([name, text]) => [String(name), String(text)]));
  return { partition, key: String(key), value: value?.toString(), headers: named };
}

function certificates(): { ca: string; cert: string; key: string } {
  const secret = new ClusterSecret();
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const holder = { name: "kafka", privateKey, hosts: [KAFKA_HOST], uri: "test:kafka" };
  const validity = { fromMs: 0, untilMs: Date.now() + 86_400_000 };
  return {
    ca: authorityCertificates([secret]),
    cert: leafCertificate(holder, authorityOf(secret), validity).toString(),
    key: privateKey.export({ type: "pkcs8", format: "pem" }).toString(),
  };
}
