/** Generates load in a separate process, so that its CPU time is measured separately. Exits when the benchmark does. */
import { DynamoDbStore } from "../ycsb/dynamodb-store.js";
import { EtcdStore } from "../ycsb/etcd-store.js";
import { isYcsb } from "../ycsb/workloads.js";
import { YcsbSession } from "../ycsb/ycsb-session.js";
import { EtcdPutSession } from "./etcd-put-session.js";
import { GrpcSession } from "./grpc-session.js";
import { HttpSession } from "./http-session.js";
import type { LoadResponse, LoadCommand, LoadName, LoadProtocol } from "./load-messages.js";
import { runLoad, type LoadOptions, type Session } from "./load.js";

let session: Session | undefined;
let options: LoadOptions<LoadName> | undefined;

process.once("disconnect", () => {
  session?.close();
  process.exit(0);
});
process.on("message", (order: LoadCommand) => {
  void handleCommand(order)
    .catch((error: unknown): LoadResponse => ({ kind: "failed", message: (error as Error).message }))
    .then((response) => process.send!(response));
});

async function handleCommand(order: LoadCommand): Promise<LoadResponse> {
  switch (order.kind) {
    case "open":
      ({ options } = order);
      session = await openSession(order.protocol, order.options);
      return { kind: "opened" };
    case "run": {
      const pace = { workers: options!.workers, rate: order.rate ?? options!.rate };
      return { kind: "ran", result: await runLoad(session!, pace, order.forMs) };
    }
    case "verify":
      return { kind: "verified", items: await session!.verify() };
  }
}

async function openSession(protocol: LoadProtocol, load: LoadOptions<LoadName>): Promise<Session> {
  const { operation } = load;
  if (protocol === "etcd" && operation === "PutItem") return new EtcdPutSession({ ...load, operation });
  if (!isYcsb(operation))
    return protocol === "http"
      ? HttpSession.open({ ...load, operation })
      : new GrpcSession({ ...load, operation });
  const store = protocol === "etcd" ? new EtcdStore(load.addresses) : await DynamoDbStore.open(load);
  return new YcsbSession(store, { ...load, operation });
}
