/** An admin client for long work, whose calls outlast the restart of a node. Use it only for routes that are safe to repeat. */
import { pause } from "../../core/async/pause.js";
import type { RouteInput, RouteName, RouteOutput } from "../../node/admin/api/routes.js";
import { AdminClient, AdminError } from "../admin/admin-client.js";
import { CommandError, EXIT_TIMEOUT } from "../command-context.js";
import { Connection } from "../connection.js";
import type { DataContext } from "../data/context.js";
import type { JobOptions } from "../data/transfer/job.js";
import { formatDuration } from "../format.js";

const RETRY_MS = 1_000;
/** The empty code means that there was no response. */
const TRANSIENT = ["", "ServiceUnavailable", "ThrottlingException", "InternalServerError"];

export interface AdminOptions extends JobOptions {
  readonly admin: string;
}

export class RetryingAdmin {
  readonly #client: AdminClient;
  readonly #context: Pick<DataContext, "clock" | "note">;
  readonly #timeoutMs: number;
  /** Until a call has succeeded, a failure more likely means a wrong address or setting, and is reported at once. */
  #hasSucceeded = false;

  constructor(context: Pick<DataContext, "clock" | "note">, options: AdminOptions) {
    this.#client = new AdminClient(options.admin, Connection.of(options, options.environment));
    this.#context = context;
    this.#timeoutMs = options.timeout;
  }

  /** Rejects with AdminError if the node refuses, and with another CommandError if it has failed for `--timeout`. */
  async call<Name extends RouteName>(
    name: Name,
    input: RouteInput<Name>,
    signal?: AbortSignal,
  ): Promise<RouteOutput<Name>> {
    const { clock, note } = this.#context;
    const deadlineMs = clock.monotonicMs() + this.#timeoutMs;
    for (let attempt = 1; ; attempt++) {
      try {
        const output = await this.#client.call(name, ...([input] as never));
        this.#hasSucceeded = true;
        return output;
      } catch (error) {
        if (!(this.#hasSucceeded && error instanceof AdminError && TRANSIENT.includes(error.code)))
          throw error;
        if (clock.monotonicMs() >= deadlineMs) throw new CommandError(error.message, EXIT_TIMEOUT);
        if (attempt === 2) note(`${error.message}; retrying for up to ${formatDuration(this.#timeoutMs)}`);
        await pause(clock, RETRY_MS, signal);
        signal?.throwIfAborted();
      }
    }
  }
}
