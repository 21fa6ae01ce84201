/** Finds the admin port of `covey dev`, which is a free one, for a command that was given no address. */
import { consolePortIn, NAVIGATION_HEADER } from "../../node/http/browser-page.js";
import type { CommandContext } from "../command-context.js";
import { Connection } from "../connection.js";
import { AdminClient } from "./admin-client.js";

const TIMEOUT_MS = 10_000;

/**
 * Returns `adminAddress` if a node serves it. Otherwise asks the node at `httpAddress` for its admin port, as a browser
 * would. If that fails too, it returns `adminAddress`, so that the command reports the usual error. It sends no credentials.
 */
export async function findLocalAdmin({
  adminAddress,
  httpAddress,
}: Pick<CommandContext, "adminAddress" | "httpAddress">): Promise<string> {
  const connection = Connection.of({}, {});
  const isServed = await new AdminClient(adminAddress, connection)
    .call("authentication", undefined, { timeoutMs: TIMEOUT_MS })
    .then(Boolean, () => false);
  if (isServed) return adminAddress;
  const headers = { [NAVIGATION_HEADER]: "1" };
  const port = await connection
    .send({ address: httpAddress, path: "/", service: "dynamodb", headers, timeoutMs: TIMEOUT_MS })
    .then(
      ({ text }) => consolePortIn(text),
      () => undefined,
    );
  return port === undefined ? adminAddress : httpAddress.replace(/\d+$/, port);
}
