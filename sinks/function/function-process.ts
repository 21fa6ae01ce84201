/** One process of a function. It has a Runtime API of its own, so the port tells which process is asking. */
import { once } from "node:events";
import type { Clock } from "../../core/clock.js";
import { STOPPED, type Call, type FunctionError } from "./call-queue.js";
import { spawnGroup, type ProcessGroup } from "./process-group.js";
import { INIT_MS, RuntimeApi, type RuntimeAccess } from "./runtime-api.js";

const SPAWN_PROBLEMS: Readonly<Record<string, string>> = {
  ENOENT: "there is no such program",
  EACCES: "it is not an executable file",
};

export interface ProcessSettings {
  readonly clock: Clock;
  /** The program and its arguments. */
  readonly command: readonly string[];
  readonly directory: string;
  /** Called for each new process. */
  readonly environment: () => NodeJS.ProcessEnv;
  readonly access: RuntimeAccess;
  readonly timeoutMs: number;
  readonly onWarning: (message: string) => void;
  /** Gets each line that a process prints. Default: the lines go to this process's output. */
  readonly onOutput?: ((line: string) => void) | undefined;
}

export interface ProcessEvents {
  readonly onIdle: () => void;
  /** Called once. There is no error if the process was stopped on purpose. */
  readonly onEnd: (error: FunctionError | undefined) => void;
}

export class FunctionProcess {
  readonly #settings: ProcessSettings;
  readonly #events: ProcessEvents;
  readonly #api: RuntimeApi;
  #group: ProcessGroup | undefined;
  #isEnded = false;
  #cancelTimer: (() => void) | undefined;
  /** Whether it has ever asked for an event. */
  isWarm = false;
  /** Whether it has finished a call and asked for another. */
  hasServed = false;
  #hasCall = false;

  constructor(settings: ProcessSettings, events: ProcessEvents) {
    this.#settings = settings;
    this.#events = events;
    this.#api = new RuntimeApi({
      ...settings,
      runtimesMax: 1,
      onChange: () => this.#onChange(),
      onAbandoned: () => this.stop(),
      onInitError: (error) => this.#end(error),
    });
  }

  get isIdle(): boolean {
    return this.#api.isAsked;
  }

  /** Resolves once the program runs. If it cannot be run, the process ends, and this resolves to the reason. */
  async start(): Promise<FunctionError | undefined> {
    const { command, directory: cwd, environment, onWarning, onOutput } = this.#settings;
    try {
      const address = await this.#api.listen(0);
      if (this.#isEnded) {
        this.#api.close(STOPPED);
        return undefined;
      }
      const env = { ...environment(), AWS_LAMBDA_RUNTIME_API: address };
      this.#group = spawnGroup(command, { cwd, env }, onWarning, onOutput);
      this.#group.leader.once("exit", (code, signal) => this.#end(exitError(code, signal)));
      this.#expectRequest();
      await once(this.#group.leader, "spawn");
      return undefined;
    } catch (cause) {
      const { code = "", message } = cause as NodeJS.ErrnoException;
      const errorMessage = `cannot run ${JSON.stringify(command[0])}: ${SPAWN_PROBLEMS[code] ?? message}`;
      const error = { errorType: "Runtime.InvalidEntrypoint", errorMessage };
      this.#end(error);
      return error;
    }
  }

  /** The process must be idle. */
  send(call: Call): void {
    this.#hasCall = true;
    this.#api.send(call);
  }

  stop(): void {
    this.#end(undefined);
  }

  #onChange(): void {
    if (!this.isIdle) return this.#expectRequest();
    this.#cancelTimer?.();
    this.isWarm = true;
    this.hasServed = this.#hasCall;
    this.#events.onIdle();
  }

  /** Lambda too gives a slow start the function's timeout on top of its own limit. */
  #expectRequest(): void {
    const limitMs = INIT_MS + this.#settings.timeoutMs;
    const errorMessage = `the process did not ask Lambda's Runtime API for an event within ${limitMs / 1_000} seconds`;
    this.#cancelTimer?.();
    this.#cancelTimer = this.#settings.clock.after(limitMs, () =>
      this.#end({ errorType: "Sandbox.Timedout", errorMessage }),
    );
  }

  #end(error: FunctionError | undefined): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    this.#cancelTimer?.();
    this.#group?.kill();
    this.#api.close(error ?? STOPPED);
    this.#events.onEnd(error);
  }
}

function exitError(code: number | null, signal: NodeJS.Signals | null): FunctionError {
  const reason = signal === null ? `exit status ${code}` : `signal: ${signal}`;
  return {
    errorType: "Runtime.ExitError",
    errorMessage:
      code === 0 ? "Runtime exited without providing a reason" : `Runtime exited with error: ${reason}`,
  };
}
