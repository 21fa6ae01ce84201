/** Sends requests to Kafka's brokers, each once and with a timeout. The stream's consumer does the retrying. */
import { isIP } from "node:net";
import { Connection, ProtocolError, type Broker, type ConnectionOptions } from "@platformatic/kafka";
import { within } from "../../core/async/within.js";
import type { Clock } from "../../core/clock.js";

const CONNECT_TIMEOUT_MS = 10_000;
const REQUEST_TIMEOUT_MS = 30_000;

export interface BrokersOptions {
  readonly clock: Clock;
  /** The bootstrap brokers, from which the others are discovered. */
  readonly brokers: readonly Broker[];
  readonly security: Pick<ConnectionOptions, "tls" | "sasl">;
}

type Send<T> = (connection: Connection) => Promise<T>;

export class Brokers {
  readonly #options: BrokersOptions;
  readonly #connections = new Map<string, Connection>();
  #lastGood: Broker[] = [];
  /** The discovered brokers, used as a fallback when the configured ones are down. */
  discovered: readonly Broker[] = [];

  constructor(options: BrokersOptions) {
    this.#options = options;
  }

  /** Rejects with an error that names the broker and the reason. The request may still take effect after that. */
  async request<T extends object>(broker: Broker, send: Send<T>): Promise<T> {
    const address = addressOf(broker);
    const known = this.#connections.get(address);
    const connection = known ?? this.#create(broker);
    try {
      const reply = await within(this.#options.clock, REQUEST_TIMEOUT_MS, async () => {
        if (known === undefined) await connection.connect(broker.host, broker.port);
        else if (!connection.isConnected()) await connection.ready();
        return await send(connection);
      });
      if (reply === undefined) throw new Error(`no reply within ${REQUEST_TIMEOUT_MS / 1_000} seconds`);
      return reply;
    } catch (cause) {
      this.#drop(address, connection);
      throw new Error(`Kafka broker ${address}: ${reasonOf(cause)}`, { cause });
    }
  }

  /** Tries one broker after the other. If all fail, rejects with the reason of each. */
  async requestAny<T extends object>(send: Send<T>): Promise<T> {
    const all = [...this.#lastGood, ...this.#options.brokers, ...this.discovered];
    const errors: Error[] = [];
    for (const broker of new Map(all.map((one) => [addressOf(one), one])).values()) {
      try {
        const reply = await this.request(broker, send);
        this.#lastGood = [broker];
        return reply;
      } catch (error) {
        errors.push(error as Error);
      }
    }
    throw new AggregateError(errors, errors.map(({ message }) => message).join("; "));
  }

  /** Closes all connections. The next request opens a new one. */
  disconnect(): void {
    for (const [address, connection] of this.#connections) this.#drop(address, connection);
  }

  #create(broker: Broker): Connection {
    const connection = new Connection("covey-sink", {
      ...this.#options.security,
      tlsServerName: isIP(broker.host) === 0,
      connectTimeout: CONNECT_TIMEOUT_MS,
      // Our timeout must come first: after its own, the library keeps the connection and misreads later replies.
      requestTimeout: 2 * REQUEST_TIMEOUT_MS,
    });
    // The requests in flight report the failure.
    const drop = (): void => this.#drop(addressOf(broker), connection);
    connection.on("error", drop).on("close", drop);
    this.#connections.set(addressOf(broker), connection);
    return connection;
  }

  #drop(address: string, connection: Connection): void {
    if (this.#connections.get(address) !== connection) return;
    this.#connections.delete(address);
    // `close` stops the timers and cannot fail, but it would wait for a dead broker to take the unsent bytes.
    void connection.close();
    connection.socket?.destroy();
  }
}

function addressOf({ host, port }: Broker): string {
  return `${isIP(host) === 6 ? `[${host}]` : host}:${port}`;
}

/** Returns the innermost of the library's nested errors, which is the one that says what is wrong. */
export function reasonOf(error: unknown): string {
  const inner: unknown = error instanceof AggregateError ? error.errors[0] : (error as Error).cause;
  if (inner !== undefined) return reasonOf(inner);
  if (error instanceof ProtocolError)
    return `${error["serverErrorMessage"] || error.message} (${error["apiId"]})`;
  return (error as Error).message.trim().replace(/\.$/, "");
}
