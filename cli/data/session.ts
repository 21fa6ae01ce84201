/** Connects the AWS SDK to an endpoint, and turns its errors into one line each. */
import { DynamoDB, DynamoDBServiceException, type TableDescription } from "@aws-sdk/client-dynamodb";
import { TLS_SETTINGS } from "../../core/connections/tls-settings.js";
import { CommandError, EXIT_TIMEOUT } from "../command-context.js";
import { Connection, LOOPBACK } from "../connection.js";
import type { DataContext, DataOptions } from "./context.js";
import { escapeControls } from "./output.js";

const PLACEHOLDER = { accessKeyId: "covey", secretAccessKey: "covey" };
const TIMEOUTS = { connectionTimeout: 5_000, socketTimeout: 60_000 };
/** Socket errors that occur before a request is sent. */
const NOT_CONNECTED = /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|EHOSTUNREACH|ENETUNREACH)$/;
const UNCERTAIN = "a write may or may not have been applied";

type Key = typeof PLACEHOLDER;

export interface Session extends DataContext {
  readonly db: DynamoDB;
}

/** Runs `work` with a client, and closes the client. Rejects with CommandError if a request fails. */
export async function withSession(
  options: DataOptions,
  context: DataContext,
  work: (session: Session) => Promise<void>,
): Promise<void> {
  // The SDK is bundled, so its notice about the Node.js versions that later releases need does not concern the user.
  process.env["AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED"] ??= "true";
  // This client sends nothing. It only reads the AWS environment variables and configuration files.
  const { config } = new DynamoDB({});
  const configured = async (): Promise<string | undefined> =>
    await config.serviceConfiguredEndpoint?.().catch((error: Error) => {
      throw new CommandError(error.message);
    });
  // Always pass an endpoint. Without one, the SDK would go to AWS.
  const address = options.endpoint ?? (await configured()) ?? context.httpAddress;
  const url = address.includes("://") ? address : `http://${address}`;
  if (!/^https?:/.test(url) || !URL.canParse(url))
    throw new CommandError(`the endpoint "${address}" is not a URL such as http://127.0.0.1:8000`);
  // Asking for an EC2 instance's credentials takes seconds on any other machine.
  if (LOOPBACK.test(new URL(url).host)) process.env["AWS_EC2_METADATA_DISABLED"] ??= "true";

  const connection = Connection.of(options);
  const { ca, serverName, credentials } = await connection.settings();
  const endpoint = await connection.originOf(address).catch((error: Error) => {
    throw new CommandError(`cannot reach ${address}: ${error.message}`);
  });
  const db = new DynamoDB({
    endpoint,
    region: options.region ?? (await config.region().catch(() => "us-east-1")),
    credentials: (credentials as Key | undefined) ?? (() => config.credentials().catch(placeholder)),
    requestHandler: {
      ...TIMEOUTS,
      httpsAgent: { ...TLS_SETTINGS, ca, ...(serverName !== undefined && { servername: serverName }) },
    },
  });
  try {
    await work({ ...context, db });
  } catch (error) {
    throw explain(error, endpoint);
  } finally {
    db.destroy();
  }
}

/** Rejects with CommandError if there is no such table. */
export async function describeTable({ db }: Session, name: string): Promise<TableDescription> {
  try {
    const { Table } = await db.describeTable({ TableName: name });
    if (Table === undefined) throw new CommandError("the endpoint does not serve the DynamoDB API");
    return Table;
  } catch (error) {
    if ((error as Error).name !== "ResourceNotFoundException") throw error;
    throw new CommandError(`there is no table "${name}"; "covey table list" shows the tables`);
  }
}

/** Returns if the user agrees or has passed --yes. Otherwise throws CommandError. */
export async function confirmOrStop(session: Session, { yes }: DataOptions, question: string): Promise<void> {
  if (!yes && !(await session.confirm(question))) throw new CommandError("canceled; nothing was changed");
}

/** Falls back to placeholder credentials if none are configured. Credentials that are broken stay an error. */
function placeholder(error: Error): Key {
  const profile = process.env["AWS_PROFILE"];
  if (!profile && error.message.includes("from any providers")) return PLACEHOLDER;
  throw new CommandError(
    `cannot load AWS credentials${profile ? ` of profile "${profile}"` : ""}: ${error.message}`,
  );
}

/** Returns a CommandError for a failed request, and any other error unchanged. */
function explain(error: unknown, endpoint: string): unknown {
  if (!(error instanceof Error && "$metadata" in error)) return error;
  const { name, code = "" } = error as NodeJS.ErrnoException;
  const message = escapeControls(error.message.split("\n")[0]!.replace(/\.$/, "") || code);
  if (error instanceof DynamoDBServiceException) {
    if ((error.$metadata.httpStatusCode ?? 0) >= 500)
      return new CommandError(`${name}: ${message}; ${UNCERTAIN}`);
    if (name === "Unknown")
      return new CommandError(
        `${endpoint} is not a DynamoDB endpoint (HTTP ${error.$metadata.httpStatusCode}); check the port`,
      );
    const isUnknown = /^(UnrecognizedClient|InvalidSignature)/.test(name);
    const remedy = isUnknown ? "; check AWS_PROFILE or AWS_ACCESS_KEY_ID, or pass --cluster-secret-file" : "";
    return new CommandError(`${escapeControls(name)}: ${message}${remedy}`);
  }
  if (NOT_CONNECTED.test(code))
    return new CommandError(`cannot reach ${endpoint} (${code}); start "covey dev", or pass --endpoint`);
  if (code === "EPROTO")
    return new CommandError(`cannot start TLS with ${endpoint}; if the port has none, use http://`);
  if (/CERT|UNABLE_TO_VERIFY/.test(code))
    return new CommandError(
      `cannot trust ${endpoint} (${message}); pass the output of "covey ca" as --ca-file`,
    );
  const exitCode = name === "TimeoutError" && code !== "ECONNRESET" ? EXIT_TIMEOUT : undefined;
  return new CommandError(`no valid reply from ${endpoint} (${message}); ${UNCERTAIN}`, exitCode);
}
