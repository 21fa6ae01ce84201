/** The console's entry point. */
import "./api/no-eval.js";
import "@fontsource-variable/inter/wght.css";
import "@mantine/core/styles.css";
import "@mantine/notifications/styles.css";
import "./app/theme.css";
import { MantineProvider } from "@mantine/core";
import { Notifications } from "@mantine/notifications";
import { QueryClientProvider } from "@tanstack/react-query";
import { createRoot } from "react-dom/client";
import { Connection } from "./api/connection.js";
import { createQueryClient } from "./api/query-client.js";
import { App } from "./app/app.js";
import { colorVariables, theme } from "./app/theme.js";

const connection = new Connection();
connection.start();

createRoot(document.getElementById("root")!).render(
  <MantineProvider theme={theme} cssVariablesResolver={colorVariables} defaultColorScheme="auto">
    <QueryClientProvider client={createQueryClient(connection)}>
      <Notifications limit={3} />
      <App connection={connection} />
    </QueryClientProvider>
  </MantineProvider>,
);
