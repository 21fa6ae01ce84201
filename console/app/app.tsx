/** Finds out whether the cluster needs an access key, and shows the sign-in form or the pages. */
import { Container } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useMemo, useSyncExternalStore } from "react";
import { ClientsContext, createClients } from "../api/clients.js";
import type { Connection } from "../api/connection.js";
import { ErrorState, Loading } from "../components/states.js";
import { Layout } from "./layout.js";
import { SignIn } from "./sign-in.js";

export function App({ connection }: { readonly connection: Connection }) {
  const { credentials, signInError, isReachable } = useSyncExternalStore(
    connection.subscribe,
    connection.state,
  );
  const clients = useMemo(() => createClients(connection, credentials), [connection, credentials]);
  const { data, error } = useQuery({
    queryKey: ["authentication"],
    queryFn: async () => {
      const authentication = await clients.admin.call("authentication", undefined);
      if (authentication.region !== undefined) connection.signFor(authentication.region);
      return authentication;
    },
  });
  if (data === undefined)
    return (
      <Container component="main" size="xs" pt="20vh">
        {error ? <ErrorState error={error} /> : <Loading />}
      </Container>
    );
  if (data.verifiesSignatures && credentials === undefined)
    return <SignIn connection={connection} lastError={signInError} />;
  return (
    <ClientsContext value={clients} key={credentials?.accessKeyId}>
      <Layout
        connection={connection}
        region={data.region}
        isReachable={isReachable}
        isSignedIn={data.verifiesSignatures}
      />
    </ClientsContext>
  );
}
