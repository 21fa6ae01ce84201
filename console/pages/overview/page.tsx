import { Text } from "@mantine/core";
import { useAdmin } from "../../api/clients.js";
import { counted } from "../../components/format.js";
import { Page, Panel } from "../../components/page.js";
import { Loaded } from "../../components/states.js";

export default function OverviewPage() {
  const status = useAdmin("status", undefined, { refetchInterval: 2_000 });
  return (
    <Page title="Overview">
      <Panel title="Nodes">
        <Loaded query={status}>{({ members }) => <Text>{counted(members.length, "node")}</Text>}</Loaded>
      </Panel>
    </Page>
  );
}
