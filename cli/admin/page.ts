/** `covey admin` fetches any path from the admin port, handling TLS and request signing. */
import { Connection, type ConnectionOptions } from "../connection.js";
import { CommandError, type CommandContext } from "../command-context.js";
import { escapeLines } from "../format.js";
import { noReplyMessage } from "./admin-client.js";

/**
 * Sends a GET, or a POST if `json` is given. Always prints the response, and rejects with CommandError if the request
 * failed.
 */
export async function printPage(
  { path, json }: { readonly path: string; readonly json: string | undefined },
  { admin, ...options }: ConnectionOptions & { readonly admin: string },
  { print }: Pick<CommandContext, "print">,
): Promise<void> {
  if (!path.startsWith("/")) throw new CommandError("the path must begin with a slash, as in /topology");
  const post = json === undefined ? {} : { headers: { "content-type": "application/json" }, body: json };
  const { status, text } = await Connection.of(options)
    .send({ address: admin, path, service: "covey", ...post })
    .catch((error: unknown) => {
      if (error instanceof CommandError) throw error;
      throw new CommandError(noReplyMessage(admin, error));
    });
  // Responses can hold names and keys that any client chose.
  print(escapeLines(text.endsWith("\n") ? text : `${text}\n`));
  if (status >= 300) throw new CommandError(`${admin}${path} replied ${status}`);
}
