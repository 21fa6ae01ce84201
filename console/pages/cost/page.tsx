import { Alert, Anchor, Button, Card, List, NumberInput, SimpleGrid, Table, Text } from "@mantine/core";
import { InfoIcon } from "@primer/octicons-react";
import { useState } from "react";
import type { RouteOutput } from "../../../node/admin/api/routes.js";
import { HISTORY_MS } from "../../../node/admin/api/summary.js";
import { addressOf, useAddress } from "../../api/address.js";
import { useAdmin } from "../../api/clients.js";
import { formatBytes, formatCompact, formatDuration } from "../../components/format.js";
import { Fact, Page, Panel } from "../../components/page.js";
import { PagedList } from "../../components/paged-list.js";
import { NoTables } from "../../components/samples.js";
import { Loaded } from "../../components/states.js";
import { estimate, LIST_PRICES, LIST_PRICES_SOURCE, type Cost, type Prices } from "./estimate.js";

const PARTS = ["read", "write", "storage"] as const;
const LABELS = { read: "Reads", write: "Writes", storage: "Storage" };
const PRICE_LABELS = { read: "Million read units", write: "Million write units", storage: "GB-month" };
const DOLLARS = new Intl.NumberFormat("en", { style: "currency", currency: "USD" });
/** The history moves in steps, so a full one may be a little shorter than an hour. */
const FULL_HISTORY_MS = 0.9 * HISTORY_MS;

export default function CostPage() {
  const usage = useAdmin("tables", undefined, { refetchInterval: 5_000 });
  const { parameters } = useAddress();
  const priceOf = (part: keyof Prices): number => {
    const given = parseFloat(parameters[part] ?? "");
    return Number.isFinite(given) && given >= 0 ? given : LIST_PRICES[part];
  };
  const prices = { read: priceOf("read"), write: priceOf("write"), storage: priceOf("storage") };
  return (
    <Page title="Cost" description="What DynamoDB would charge per month for the load of the last hour.">
      <Loaded query={usage}>
        {(data) => (data.tables.length > 0 ? <Estimate usage={data} prices={prices} /> : <NoTables />)}
      </Loaded>
      <SimpleGrid cols={{ base: 1, md: 2 }}>
        <PriceFields prices={prices} />
        <Panel title="What is left out">
          <List size="sm" spacing={4} c="dimmed">
            <List.Item>Streams, backups, data transfer and taxes.</List.Item>
            <List.Item>The free tier, and the lower prices of provisioned or reserved capacity.</List.Item>
            <List.Item>Tables that have been deleted.</List.Item>
            <List.Item>What it costs you to run this cluster.</List.Item>
          </List>
        </Panel>
      </SimpleGrid>
    </Page>
  );
}

function Estimate({ usage, prices }: { readonly usage: RouteOutput<"tables">; readonly prices: Prices }) {
  const { tables, sum } = estimate(usage, prices);
  const stat = (label: string, part: keyof Cost) => (
    <Card key={part} component="section" aria-label={label}>
      <Fact label={label} size="xl">
        {formatDollars(sum[part])}
      </Fact>
    </Card>
  );
  const head = [
    "Table",
    "Read units/s",
    "Write units/s",
    "Size",
    ...PARTS.map((part) => LABELS[part]),
    "Per month",
  ].map((title, i, all) => (
    <Table.Th
      key={title}
      ta={i > 0 ? "right" : undefined}
      visibleFrom={i > 0 && i < all.length - 1 ? "sm" : undefined}
    >
      {title}
    </Table.Th>
  ));
  const rate = (units: number): string =>
    formatCompact(usage.windowMs === 0 ? 0 : (1000 * units) / usage.windowMs);
  return (
    <>
      {usage.windowMs < FULL_HISTORY_MS && (
        <Alert color="blue" icon={<InfoIcon />} role="note">
          {usage.windowMs === 0
            ? "No requests have been counted yet, so this is the cost of storage alone."
            : `The history covers only ${formatDuration(usage.windowMs)} so far, so a short burst of requests can inflate the estimate.`}
        </Alert>
      )}
      <SimpleGrid cols={{ base: 2, sm: 4 }}>
        {stat("Total per month", "total")}
        {PARTS.map((part) => stat(LABELS[part], part))}
      </SimpleGrid>
      <Panel title="By table" description="Indexes are included.">
        <PagedList noun="tables" rows={tables} nameOf={({ name }) => name} head={head}>
          {({ name, readUnits, writeUnits, bytes, cost }) => (
            <Table.Tr key={name} ta="right">
              <Table.Td fw={600} ta="left">
                <Anchor href={addressOf("/tables", { table: name })}>{name}</Anchor>
              </Table.Td>
              <Table.Td c="dimmed" visibleFrom="sm">
                {rate(readUnits)}
              </Table.Td>
              <Table.Td c="dimmed" visibleFrom="sm">
                {rate(writeUnits)}
              </Table.Td>
              <Table.Td c="dimmed" visibleFrom="sm">
                {formatBytes(bytes)}
              </Table.Td>
              {PARTS.map((part) => (
                <Table.Td key={part} visibleFrom="sm">
                  {formatDollars(cost[part])}
                </Table.Td>
              ))}
              <Table.Td fw={600}>{formatDollars(cost.total)}</Table.Td>
            </Table.Tr>
          )}
        </PagedList>
      </Panel>
    </>
  );
}

function PriceFields({ prices }: { readonly prices: Prices }) {
  const { setParameters } = useAddress();
  // While a field has the focus, it keeps text such as "0." or "", which is not yet a price.
  const [typing, setTyping] = useState<Partial<Record<keyof Prices, string | number>>>({});
  const isChanged = PARTS.some((part) => prices[part] !== LIST_PRICES[part]);
  const reset = (
    <Button
      variant="default"
      size="xs"
      disabled={!isChanged}
      onClick={() => setParameters({ read: "", write: "", storage: "" })}
    >
      Reset
    </Button>
  );
  return (
    <Panel title="Prices" actions={reset}>
      <SimpleGrid cols={{ base: 1, xs: 3 }} spacing="xs">
        {PARTS.map((part) => (
          <NumberInput
            key={part}
            label={PRICE_LABELS[part]}
            leftSection="$"
            allowNegative={false}
            hideControls
            value={typing[part] ?? prices[part]}
            onBlur={() => setTyping({})}
            onChange={(value) => {
              setTyping({ [part]: value });
              setParameters({ [part]: String(value) }, { replace: true });
            }}
          />
        ))}
      </SimpleGrid>
      <Text size="xs" c="dimmed" mt="sm">
        {isChanged
          ? `Your own prices, which are kept in this page's address. Reset returns to ${LIST_PRICES_SOURCE}.`
          : `${LIST_PRICES_SOURCE}.`}
      </Text>
    </Panel>
  );
}

function formatDollars(amount: number): string {
  return amount > 0 && amount < 0.005 ? "<$0.01" : DOLLARS.format(amount);
}
