/** The admin ports of a cluster: questions that any node can answer go to the first that replies. */
import { AdminClient, AdminError } from "./admin-client.js";
import type { Connection } from "../connection.js";

export class AnyNode {
  readonly #connection: Connection;
  #clients: readonly AdminClient[];

  /** `addresses` are "host:port" of one node or more. */
  constructor(addresses: readonly string[], connection: Connection) {
    this.#connection = connection;
    this.#clients = addresses.map((address) => this.at(address));
  }

  /** One particular node, reached in the same way. */
  at(address: string): AdminClient {
    return new AdminClient(address, this.#connection);
  }

  /** Also asks the other members from now on, if those that were named do not reply. */
  async meetOthers(): Promise<void> {
    const { members } = await this.ask((node) => node.call("status"));
    const known = new Set(this.#clients.map(({ address }) => address));
    const others = members.filter(({ state, adminAddress }) => state === "alive" && !known.has(adminAddress));
    this.#clients = [...this.#clients, ...others.map(({ adminAddress }) => this.at(adminAddress))];
  }

  /** Resolves to the first reply. Throws AdminError: a refusal, or that no node replies. */
  async ask<T>(question: (node: AdminClient) => Promise<T>): Promise<T> {
    let failure: unknown;
    for (const client of this.#clients) {
      try {
        const answer = await question(client);
        this.#clients = [client, ...this.#clients.filter((other) => other !== client)];
        return answer;
      } catch (error) {
        if (!(error instanceof AdminError) || error.code !== "") throw error;
        failure ??= error;
      }
    }
    throw failure;
  }
}
