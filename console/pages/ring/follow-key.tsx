import { ActionIcon, Anchor, Code, SimpleGrid, Stack, Text, TextInput } from "@mantine/core";
import { ArrowRightIcon } from "@primer/octicons-react";
import type { UseQueryResult } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import type { RouteOutput } from "../../../node/admin/api/routes.js";
import { addressOf, useAddress } from "../../api/address.js";
import { formatToken } from "../../components/format.js";
import { Panel } from "../../components/page.js";
import { ErrorState } from "../../components/states.js";
import { TablePicker } from "../../components/table-picker.js";

export function FollowKey({
  located: { data, error },
}: {
  readonly located: UseQueryResult<RouteOutput<"locate">>;
}) {
  const { parameters, setParameters } = useAddress();
  const { table, key } = parameters;
  const [text, setText] = useState("");
  useEffect(() => setText(key ?? ""), [key]);
  return (
    <Panel title="Follow a key">
      <Stack gap="xs">
        <SimpleGrid cols={2} spacing="xs" style={{ alignItems: "end" }}>
          <TablePicker
            value={table}
            width="100%"
            onChange={(table) => setParameters({ table, partition: undefined })}
          />
          <form
            onSubmit={(event) => {
              event.preventDefault();
              setParameters({ key: text, partition: undefined });
            }}
          >
            <TextInput
              name="key"
              label="Partition key"
              value={text}
              onChange={(event) => setText(event.currentTarget.value)}
              autoComplete="off"
              spellCheck={false}
              rightSection={
                <ActionIcon type="submit" variant="subtle" aria-label="Find the key">
                  <ArrowRightIcon />
                </ActionIcon>
              }
            />
          </form>
        </SimpleGrid>
        {error && <ErrorState error={error} />}
        {data && (
          <Text role="status">
            Its token is <Code>{formatToken(data.token)}</Code>, in partition {data.partition}.{" "}
            <Anchor href={addressOf("/items", { table, key })} style={{ whiteSpace: "nowrap" }}>
              See its items
            </Anchor>
          </Text>
        )}
      </Stack>
    </Panel>
  );
}
