import { CoveyClient, type CoveyClientOptions } from "../client/index.js";
import { CoveyError } from "../core/errors.js";
import { StartError } from "../core/start-error.js";
import { SinkWorker, type SinkFigures, type SinkWorkerOptions } from "./sink-worker.js";

interface RunOptions
  extends Omit<SinkWorkerOptions, "client">, Pick<CoveyClientOptions, "tls" | "credentials"> {
  /** gRPC addresses of some nodes. */
  readonly endpoints: readonly string[];
}

export interface RunningSink {
  /** Resolves when the stream was disabled or deleted, and has nothing left to deliver. */
  readonly ended: Promise<void>;
  figures(): SinkFigures;
  /** Takes a few seconds, and a few more when a delivery does not end. */
  stop(): Promise<void>;
}

/** A worker with a client of its own. Rejects with StartError for what an operator can put right. */
export async function runSink({ endpoints, tls, credentials, ...options }: RunOptions): Promise<RunningSink> {
  const client = new CoveyClient({ endpoints, tls, credentials });
  try {
    const worker = await SinkWorker.start({ ...options, client });
    return {
      ended: worker.ended,
      figures: () => worker.figures(),
      stop: async () => {
        await worker.stop();
        client.close();
      },
    };
  } catch (error) {
    client.close();
    if (error instanceof CoveyError) {
      const isMissing = error.code === "ResourceNotFoundException";
      const message = isMissing ? `table ${options.tableName} does not exist` : error.message;
      throw new StartError("configuration", message, { cause: error });
    }
    throw error;
  }
}
