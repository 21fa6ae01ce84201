/** Runs one function of a template: its processes, and its worker, which lives in the node's process. */
import { devNull } from "node:os";
import type { Clock } from "../../core/clock.js";
import { StartError } from "../../core/start-error.js";
import { DeliveryFailure } from "../../sinks/delivery-failure.js";
import { runFunction } from "../../sinks/index.js";
import type { AppliedFunction } from "../apply/application.js";
import { CommandError } from "../command-context.js";
import type { Connection } from "../connection.js";
import { counted } from "../format.js";
import { startProcesses } from "../function/launch.js";
import type { CodeLayout } from "./function-code.js";
import { FunctionLog } from "./function-log.js";
import { runtimeOf, type Program } from "./runtimes.js";

const CONCURRENCY = 4;
/** The endpoint of another service is the one setting of AWS that a function takes from the developer. */
const AWS_SETTINGS = /^AWS_(?!ENDPOINT_URL_(?!DYNAMODB))/;

export interface FunctionHost {
  readonly clock: Clock;
  readonly connection: Connection;
  readonly endpoint: string;
  readonly grpcAddress: string;
  readonly region: string;
  /** Prints a line of a function's log. */
  readonly log: (name: string, line: string) => void;
}

export interface HostedFunction {
  /** Resolves once the handler is loaded, or else to the reason why it is not. */
  readonly problem: Promise<string | undefined>;
  /** Lets the calls in flight finish. */
  readonly stop: () => Promise<void>;
}

/** Resolves once the worker has found the function's triggers, or it is clear that the function cannot run. */
export async function hostFunction(
  definition: AppliedFunction,
  layout: () => Promise<CodeLayout>,
  host: FunctionHost,
): Promise<HostedFunction> {
  let program: Program | undefined;
  const explain = (message: string): string =>
    [message.split("\n")[0], program?.remedy(message) ?? []].flat().join("; ");
  try {
    const programIn = runtimeOf(definition);
    const folders = await layout();
    program = programIn(folders);
    const { problem, stop } = await start(definition, program, folders.task, host);
    return { problem: problem.then((message) => message && explain(message)), stop };
  } catch (error) {
    if (!(error instanceof CommandError || error instanceof StartError)) throw error;
    return { problem: Promise.resolve(explain(error.message)), stop: () => Promise.resolve() };
  }
}

async function start(
  { name, code, role, variables, timeoutMs }: AppliedFunction,
  program: Program,
  directory: string,
  host: FunctionHost,
): Promise<HostedFunction> {
  const { clock, connection, endpoint } = host;
  const log = new FunctionLog((line) => host.log(name, line));
  // A stack trace should name the developer's file, and not its copy.
  const source = "path" in code ? code.path : directory;
  const onOutput = (line: string): void => log.write(line.replaceAll(directory, () => source));
  const onWarning = (message: string): void => onOutput(`covey: ${message.split("\n")[0]}`);
  const flags = {
    ...(program.handler !== undefined && { handler: program.handler }),
    ...(role !== undefined && { role }),
    timeout: timeoutMs,
    concurrency: CONCURRENCY,
    env: { ...program.variables, ...variables },
  };
  const inherited = inheritedEnvironment(process.env, host);
  const context = { clock, connection, endpoint, directory, inherited, onWarning, onOutput };
  const processes = await startProcesses(name, program.command, flags, context);
  void processes.firstStart.then((error) => log.onFirstStart(error !== undefined));
  const followed = await connection.follow(({ message }) => onWarning(message));
  const end = (): void => {
    followed.stop();
    processes.stop();
  };
  const worker = await runFunction({
    ...followed.options,
    endpoints: [host.grpcAddress],
    clock,
    functionName: name,
    invoker: processes.invoker,
    concurrency: CONCURRENCY,
    onWarning,
    onError: (error) => {
      // The pool has said why the function did not run.
      if (!(error instanceof DeliveryFailure) || error.usesRetry) onWarning((error as Error).message);
    },
    onRefused: (count) =>
      onOutput(`covey: gave up ${counted(count, "record")}; see "covey trigger failures ${name}"`),
  }).catch((error: unknown) => {
    end();
    throw error;
  });
  return {
    problem: processes.firstStart.then((error) => error && `${error.errorType}: ${error.errorMessage}`),
    stop: () => worker.stop().finally(end),
  };
}

/** Returns the developer's variables, without any that could lead an SDK to AWS or to the developer's credentials. */
export function inheritedEnvironment(
  environment: NodeJS.ProcessEnv,
  { endpoint, region }: Pick<FunctionHost, "endpoint" | "region">,
): NodeJS.ProcessEnv {
  return {
    ...Object.fromEntries(Object.entries(environment).filter(([name]) => !AWS_SETTINGS.test(name))),
    AWS_REGION: region,
    // A call of another service then fails here, instead of taking its data to AWS.
    AWS_ENDPOINT_URL: endpoint,
    AWS_ACCESS_KEY_ID: "covey",
    AWS_SECRET_ACCESS_KEY: "covey",
    AWS_SHARED_CREDENTIALS_FILE: devNull,
    AWS_CONFIG_FILE: devNull,
    AWS_EC2_METADATA_DISABLED: "true",
    // It is about the SDK's future releases, and would fill the log at every start.
    AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED: "true",
  };
}
