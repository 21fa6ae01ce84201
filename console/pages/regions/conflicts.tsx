import { Anchor, Box, Button, Group, Table, Text } from "@mantine/core";
import { CheckCircleIcon } from "@primer/octicons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { DynamoApi, Item, TableDescription } from "../../../cli/dynamodb/api.js";
import { readConflicts, type Conflict } from "../../../cli/dynamodb/conflicts.js";
import { keySchemaOf } from "../../../cli/dynamodb/keys.js";
import { addressOf } from "../../api/address.js";
import { useClients } from "../../api/clients.js";
import { counted, formatDate } from "../../components/format.js";
import { ItemViewer } from "../../components/items/item-viewer.js";
import { FoldedValue } from "../../components/items/value.js";
import { differences, preview, valueIn } from "../../components/items/values.js";
import { Panel } from "../../components/page.js";
import { Empty, Loaded } from "../../components/states.js";

const CONFLICTS_MAX = 50;
const ATTRIBUTES_MAX = 6;

/** `region` is this cluster's. The whole stream is read, so this does not poll. */
export function Conflicts({ name, region }: Readonly<Record<"name" | "region", string>>) {
  const { dynamo } = useClients();
  const [shown, show] = useState<Item>();
  const query = useQuery({
    queryKey: ["conflicts", name],
    queryFn: ({ signal }) => latestConflicts(dynamo, name, signal),
  });
  return (
    <Panel
      title="Conflicts"
      description={`Writes in ${region} that lost to a concurrent write in the last 24 hours. Each region lists its own.`}
      actions={
        <Button variant="default" size="xs" loading={query.isFetching} onClick={() => void query.refetch()}>
          Refresh
        </Button>
      }
    >
      <Loaded query={query}>
        {({ table, latest, count }) =>
          count === 0 ? (
            <Empty icon={CheckCircleIcon} title="No conflicts" />
          ) : (
            <>
              <Text mb="xs">
                {count > latest.length && `The latest ${latest.length} of `}
                {counted(count, "conflict")}
                {!hasBothImages(table) &&
                  ". Winners and losers are shown only if the table's stream has NEW_AND_OLD_IMAGES."}
              </Text>
              <Box component="ul" m={0} p={0} style={{ listStyle: "none" }}>
                {latest.map((conflict) => (
                  <Entry key={conflict.id} conflict={conflict} table={table} region={region} onShow={show} />
                ))}
              </Box>
            </>
          )
        }
      </Loaded>
      <ItemViewer item={shown} onClose={() => show(undefined)} />
    </Panel>
  );
}

async function latestConflicts(dynamo: DynamoApi, TableName: string, signal: AbortSignal) {
  const table = (await dynamo.call("DescribeTable", { TableName }, signal)).Table!;
  let latest: Conflict[] = [];
  let count = 0;
  for await (const conflict of readConflicts(dynamo, table.LatestStreamArn!, { signal })) {
    latest = [conflict, ...latest].sort((a, b) => b.timeMs - a.timeMs).slice(0, CONFLICTS_MAX);
    count++;
  }
  return { table, latest, count };
}

function hasBothImages({ StreamSpecification }: TableDescription): boolean {
  return StreamSpecification?.StreamViewType === "NEW_AND_OLD_IMAGES";
}

interface EntryProps {
  readonly conflict: Conflict;
  readonly table: TableDescription;
  readonly region: string;
  readonly onShow: (item: Item) => void;
}

function Entry(props: EntryProps) {
  const { conflict, table } = props;
  const values = keySchemaOf(table).attributes.map(({ name, type }) => conflict.key[name]![type]!);
  const [item, item2] = values;
  return (
    <Box component="li" py="sm" style={{ borderTop: "1px solid var(--mantine-color-default-border)" }}>
      <Group gap="xs" justify="space-between" align="baseline">
        <Anchor
          fw={500}
          href={addressOf("/items", { table: table.TableName, key: item, item, item2 })}
          style={{ overflowWrap: "anywhere" }}
        >
          {values.map((S) => preview({ S }, 80)).join(" / ")}
        </Anchor>
        <Text size="xs" c="dimmed">
          {formatDate(conflict.timeMs)}
        </Text>
      </Group>
      {hasBothImages(table) && <Comparison {...props} />}
    </Box>
  );
}

/** The first attributes in which the loser and the winner differ. */
function Comparison({ conflict, region, onShow }: EntryProps) {
  const { key, loser, winner } = conflict;
  const rows = differences(loser, winner).filter(({ path }) => !valueIn(key, path[0]!));
  const heading = (title: string, item: Item | undefined) => (
    <Table.Th>
      {item === undefined ? (
        `${title}: deleted`
      ) : (
        <Anchor
          component="button"
          type="button"
          inherit
          ta="left"
          title="Show the whole item"
          onClick={() => onShow(item)}
        >
          {title}
        </Anchor>
      )}
    </Table.Th>
  );
  return (
    <Table className="covey-difference" mt={6} verticalSpacing={2} withRowBorders={false}>
      {rows.length > ATTRIBUTES_MAX && (
        <Table.Caption>and {counted(rows.length - ATTRIBUTES_MAX, "more attribute")}</Table.Caption>
      )}
      <Table.Thead>
        <Table.Tr>
          <Table.Th w="24%" pl={0}>
            Attribute
          </Table.Th>
          {heading(`Loser from ${region}`, loser)}
          {heading(`Winner from ${conflict.region}`, winner)}
        </Table.Tr>
      </Table.Thead>
      <Table.Tbody>
        {rows.slice(0, ATTRIBUTES_MAX).map(({ path, before, after }) => (
          <Table.Tr key={JSON.stringify(path)}>
            <Table.Td component="th" scope="row" fw={400} ta="left" pl={0}>
              {path.join(".")}
            </Table.Td>
            <Table.Td data-change="removed">
              <FoldedValue value={before} />
            </Table.Td>
            <Table.Td data-change="added">
              <FoldedValue value={after} />
            </Table.Td>
          </Table.Tr>
        ))}
      </Table.Tbody>
    </Table>
  );
}
