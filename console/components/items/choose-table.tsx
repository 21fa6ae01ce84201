import { Button, Card } from "@mantine/core";
import { TableIcon } from "@primer/octicons-react";
import { addressOf } from "../../api/address.js";
import { useTableNames } from "../../api/tables.js";
import { LoadSamplesButton, useIsLoadingSamples } from "../samples.js";
import { Empty, Loading } from "../states.js";

const LINKS_MAX = 12;

/** What the page at `path` shows until a table is chosen. `TablePicker` says why, if the tables cannot be listed. */
export function ChooseTable({ path }: { readonly path: string }) {
  const { data: names, isPending } = useTableNames();
  const isLoadingSamples = useIsLoadingSamples();
  const link = (label: string, href: string) => (
    <Button key={href} component="a" href={href} variant="default" maw="100%">
      {label}
    </Button>
  );
  return (
    <Card>
      {isPending ? (
        <Loading />
      ) : names?.length === 0 || isLoadingSamples ? (
        <Empty
          icon={TableIcon}
          title="There are no tables yet"
          action={
            <>
              <LoadSamplesButton />
              {link("Go to Tables", addressOf("/tables"))}
            </>
          }
        >
          Load the sample data, or create a table.
        </Empty>
      ) : (
        <Empty
          icon={TableIcon}
          title="Choose a table"
          action={names?.slice(0, LINKS_MAX).map((table) => link(table, addressOf(path, { table })))}
        />
      )}
    </Card>
  );
}
