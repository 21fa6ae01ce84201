/**
 * `covey keys rotate` gives a table a new key, and `covey keys reseal` re-encrypts its older rows with that key (E5).
 */
import { AdminClient } from "../admin/admin-client.js";
import { Connection, type ConnectionOptions } from "../connection.js";
import { CommandError, EXIT_FAILED, type CommandContext } from "../command-context.js";

export interface KeysOptions extends ConnectionOptions {
  readonly admin: string;
}

export async function rotate(table: string, options: KeysOptions, { print }: CommandContext): Promise<void> {
  const { keyId } = await new AdminClient(options.admin, Connection.of(options)).call("rotateKey", { table });
  print(`new writes to ${table} use key ${keyId}; "covey keys reseal ${table}" rewrites the older rows\n`);
}

export async function reseal(table: string, options: KeysOptions, { print }: CommandContext): Promise<void> {
  const admin = new AdminClient(options.admin, Connection.of(options));
  let step = await admin.call("reseal", { table });
  let { resealed, unreadable } = step;
  const { keyId } = step;
  while (step.next !== undefined) {
    step = await admin.call("reseal", { table, from: step.next });
    // A newer key does no harm, and a table takes one by itself whenever its dictionary grows (E11).
    if (step.keyId < keyId)
      throw new CommandError("the table went back to an older key: rotate and reseal again", EXIT_FAILED);
    resealed += step.resealed;
    unreadable += step.unreadable;
  }
  print(`resealed ${resealed} rows of ${table} with key ${keyId}${step.keyId > keyId ? " or newer" : ""}\n`);
  if (step.otherKeys > 0)
    print(
      `number of other keys: ${step.otherKeys}; logs, streams and lagging replicas may still need them\n`,
    );
  if (unreadable > 0)
    throw new CommandError(`${unreadable} rows cannot be decrypted: they were altered on disk`, EXIT_FAILED);
}
