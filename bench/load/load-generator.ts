/** Generates load in a separate process, so that its CPU time is measured separately. Exits when the benchmark does. */
import { GrpcSession } from "./grpc-session.js";
import { HttpSession } from "./http-session.js";
import type { LoadResponse, LoadCommand } from "./load-messages.js";
import { runLoad, type LoadOptions, type Session } from "./load.js";

let session: Session | undefined;
let options: LoadOptions | undefined;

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
      session =
        order.protocol === "http" ? await HttpSession.open(order.options) : new GrpcSession(order.options);
      return { kind: "opened" };
    case "run":
      return { kind: "ran", result: await runLoad(session!, options!, order.forMs) };
    case "verify":
      return { kind: "verified", items: await session!.verify() };
  }
}
