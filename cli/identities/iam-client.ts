/** Client for a node's IAM and STS API, with just enough XML parsing for the commands. */
import type { Connection } from "../connection.js";
import { CommandError } from "../command-context.js";

const VERSIONS = { iam: "2010-05-08", sts: "2011-06-15" };
const ENTITIES: Readonly<Record<string, string>> = { "&amp;": "&", "&lt;": "<", "&gt;": ">", "&#13;": "\r" };

/** Undefined values are not sent. */
type Parameters = Readonly<Record<string, string | undefined>>;

/** All methods reject with CommandError on failure. */
export class IamClient {
  readonly #address: string;
  readonly #connection: Connection;

  constructor(address: string, connection: Connection) {
    this.#address = address;
    this.#connection = connection;
  }

  /** Resolves to the response's XML. */
  async call(action: string, parameters: Parameters = {}, service: "iam" | "sts" = "iam"): Promise<string> {
    const form = new URLSearchParams({ Action: action, Version: VERSIONS[service] });
    for (const [name, value] of Object.entries(parameters)) if (value !== undefined) form.set(name, value);
    const address = this.#address;
    const headers = { "content-type": "application/x-www-form-urlencoded" };
    const { status, text } = await this.#connection
      .send({ address, path: "/", service, headers, body: form.toString() })
      .catch((error: Error) => {
        throw error instanceof CommandError
          ? error
          : new CommandError(`cannot reach ${address}: ${error.message}`);
      });
    if (status === 200 && text.startsWith(`<${action}Response`)) return text;
    if (textOf(text, "Code") === "MissingAuthenticationToken")
      throw new CommandError(
        "no credentials: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or pass --cluster-secret-file",
      );
    throw new CommandError(
      textOf(text, "Message") || `${address} does not serve the IAM API (HTTP ${status})`,
    );
  }

  /** Fetches all pages of a list and returns each member's XML. */
  async list(action: string, parameters: Parameters = {}): Promise<string[]> {
    const members: string[] = [];
    let marker: string | undefined;
    do {
      const xml = await this.call(action, { ...parameters, Marker: marker });
      members.push(...contentsOf(xml, "member"));
      [marker] = contentsOf(xml, "Marker");
    } while (marker !== undefined);
    return members;
  }
}

/** Returns the text of the first element with this name, or "" if there is none. */
export function textOf(xml: string, name: string): string {
  return (contentsOf(xml, name)[0] ?? "").replace(/&[#\w]+;/g, (entity) => ENTITIES[entity] ?? entity);
}

/**
 * Returns the contents of every element with this name. Only works for elements that have no attributes and are not
 * nested in an element of the same name.
 */
function contentsOf(xml: string, name: string): string[] {
  return Array.from(xml.matchAll(new RegExp(`<${name}>(.*?)</${name}>`, "gs")), (match) => match[1]!);
}
