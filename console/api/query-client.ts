/** What all queries and mutations have in common. */
import { MutationCache, notifyManager, QueryCache, QueryClient } from "@tanstack/react-query";
import type { Connection } from "./connection.js";
import { codeOf, isTransient, signInProblem } from "./errors.js";

const RETRIES_MAX = 2;

// With the default, a timer, the second click of a double click can come before a button knows that its change is pending.
notifyManager.setScheduler((callback) => queueMicrotask(callback));

export function createQueryClient(connection: Connection): QueryClient {
  const onError = (error: Error): void => {
    if (connection.state().credentials !== undefined && signInProblem(error) !== undefined)
      connection.signOut(error);
  };
  const client = new QueryClient({
    queryCache: new QueryCache({ onError }),
    mutationCache: new MutationCache({ onError }),
    defaultOptions: {
      queries: {
        // A cluster on this machine works without a network.
        networkMode: "always",
        // A read may be a scan, so it is repeated only when a page asks for that.
        refetchOnWindowFocus: false,
        retry: (failures, error) =>
          failures < RETRIES_MAX && isTransient(error) && codeOf(error) !== "Unreachable",
      },
      // By default, a change would wait for the network, and be applied at a time that nobody expects.
      mutations: { networkMode: "always" },
    },
  });

  let before = connection.state();
  connection.subscribe(() => {
    const now = connection.state();
    // Nothing that one user has read may be shown to the next.
    if (now.credentials !== before.credentials) client.clear();
    if (now.isReachable && !before.isReachable)
      void client.refetchQueries({ type: "active", predicate: ({ state }) => state.status === "error" });
    before = now;
  });
  return client;
}
