/** `covey admin`: any page of the admin port, with the TLS and the signature that the cluster demands. */
import { Connection, type ConnectionOptions } from "../connection.js";
import { CommandError, type Surroundings } from "../surroundings.js";

/** POSTs `json` if there is one. Prints the reply in any case, and rejects with CommandError unless it is a success. */
export async function printPage(
  { path, json }: { readonly path: string; readonly json: string | undefined },
  { admin, ...options }: ConnectionOptions & { readonly admin: string },
  { print }: Pick<Surroundings, "print">,
): Promise<void> {
  if (!path.startsWith("/")) throw new CommandError("the path must begin with a slash, as in /topology");
  const post = json === undefined ? {} : { headers: { "content-type": "application/json" }, body: json };
  const { status, text } = await Connection.of(options)
    .send({ address: admin, path, service: "covey", ...post })
    .catch((error: NodeJS.ErrnoException) => {
      if (error instanceof CommandError) throw error;
      throw new CommandError(`no reply from the admin port ${admin}: ${error.message || error.code}`);
    });
  print(text.endsWith("\n") ? text : `${text}\n`);
  if (status >= 300) throw new CommandError(`${admin}${path} replied ${status}`);
}
