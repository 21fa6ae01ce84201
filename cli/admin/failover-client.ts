/** Sends a request to the cluster's admin ports in turn until one responds. */
import { AdminClient, AdminError } from "./admin-client.js";
import type { Connection } from "../connection.js";

export class FailoverClient {
  readonly #connection: Connection;
  #clients: readonly AdminClient[];

  /** `addresses` holds one or more "host:port" strings. */
  constructor(addresses: readonly string[], connection: Connection) {
    this.#connection = connection;
    this.#clients = addresses.map((address) => this.at(address));
  }

  /** Returns a client for one specific node, with the same connection settings. */
  at(address: string): AdminClient {
    return new AdminClient(address, this.#connection);
  }

  /** Adds the other live members as fallbacks, in case the given addresses stop responding. */
  async discoverMembers(): Promise<void> {
    const { members } = await this.ask((node) => node.call("status"));
    const known = new Set(this.#clients.map(({ address }) => address));
    const others = members.filter(({ state, adminAddress }) => state === "alive" && !known.has(adminAddress));
    this.#clients = [...this.#clients, ...others.map(({ adminAddress }) => this.at(adminAddress))];
  }

  /** Resolves to the first response. Throws AdminError if a node refuses the request or none responds. */
  async ask<T>(request: (node: AdminClient) => Promise<T>): Promise<T> {
    let failure: unknown;
    for (const client of this.#clients) {
      try {
        const response = await request(client);
        this.#clients = [client, ...this.#clients.filter((other) => other !== client)];
        return response;
      } catch (error) {
        if (!(error instanceof AdminError) || error.code !== "") throw error;
        failure ??= error;
      }
    }
    throw failure;
  }
}
