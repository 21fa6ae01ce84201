/** Asks for an access key, and checks it with the cluster before keeping it. */
import {
  Alert,
  Button,
  Card,
  Code,
  Container,
  PasswordInput,
  Stack,
  Text,
  TextInput,
  Title,
} from "@mantine/core";
import { useDocumentTitle } from "@mantine/hooks";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { createClients } from "../api/clients.js";
import type { Connection } from "../api/connection.js";
import type { Credentials } from "../api/credentials.js";
import { isDenied, signInProblem } from "../api/errors.js";
import { Logo } from "./logo.js";

export function SignIn({
  connection,
  lastError,
}: {
  readonly connection: Connection;
  readonly lastError?: Error;
}) {
  useDocumentTitle("Sign in · Covey");
  const [isTemporary, setIsTemporary] = useState(false);
  const signIn = useMutation({
    mutationFn: (credentials: Credentials) =>
      createClients(connection, credentials)
        .iam.call("GetCallerIdentity", {}, "sts")
        .catch(async (error: unknown) => {
          // This port serves no STS to this browser, but the cluster's pages may still work.
          if (!isDenied(error)) throw error;
          await createClients(connection, credentials).admin.call("status", undefined);
        }),
    onSuccess: (_, credentials) => connection.signIn(credentials),
  });
  const error = signIn.isIdle ? lastError : signIn.error;

  const submit = (form: FormData): void => {
    const field = (name: string): string => String(form.get(name)).trim();
    const key = { accessKeyId: field("accessKeyId"), secretAccessKey: field("secretAccessKey") };
    signIn.mutate(isTemporary ? { ...key, sessionToken: field("sessionToken") } : key);
  };

  return (
    <Container component="main" size={440} pt="12vh" pb="xl">
      <Stack align="center" mb="xl">
        <Logo size={40} />
      </Stack>
      <Card padding="xl" shadow="xs">
        <form
          onSubmit={(event) => {
            event.preventDefault();
            submit(new FormData(event.currentTarget));
          }}
        >
          <Stack>
            <div>
              <Title order={1} fz="xl">
                Sign in
              </Title>
              <Text c="dimmed" mt={4}>
                The secret stays in this tab. Only signatures are sent to {location.host}.
              </Text>
            </div>
            {!isSecureContext && (
              <Alert color="yellow">
                Browsers can sign requests only over HTTPS or on localhost. Turn on TLS, or use a tunnel.
              </Alert>
            )}
            {error && <Alert color="red">{signInProblem(error) ?? error.message}</Alert>}
            <TextInput
              name="accessKeyId"
              label="Access key ID"
              placeholder="AKIA…"
              autoComplete="username"
              spellCheck={false}
              required
              withAsterisk={false}
              autoFocus
              onChange={(event) => setIsTemporary(event.currentTarget.value.trim().startsWith("ASIA"))}
            />
            <PasswordInput
              name="secretAccessKey"
              label="Secret access key"
              autoComplete="current-password"
              required
              withAsterisk={false}
            />
            {isTemporary && (
              <PasswordInput
                name="sessionToken"
                label="Session token"
                autoComplete="off"
                required
                withAsterisk={false}
              />
            )}
            <Button type="submit" mt="xs" loading={signIn.isPending} disabled={!isSecureContext}>
              Sign in
            </Button>
          </Stack>
        </form>
      </Card>
      <Text c="dimmed" ta="center" mt="lg">
        Or run <Code>covey console</Code> for a link that signs you in.
      </Text>
    </Container>
  );
}
