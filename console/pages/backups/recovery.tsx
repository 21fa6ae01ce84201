/** One table's point-in-time recovery: turning it on and off, and choosing a time to restore. */
import { Button, Card, Group, NumberInput, SegmentedControl, Stack, Text, TextInput } from "@mantine/core";
import { HistoryIcon, TableIcon } from "@primer/octicons-react";
import { useState } from "react";
import { useAddress } from "../../api/address.js";
import { useClients } from "../../api/clients.js";
import { ConfirmDialog } from "../../components/confirm-dialog.js";
import { counted } from "../../components/format.js";
import { Panel } from "../../components/page.js";
import { Empty } from "../../components/states.js";
import { RestoreDialog } from "./dialogs.js";
import { useRefreshing, type Backup, type BackupStatus, type TableState } from "./queries.js";
import { Timeline } from "./timeline.js";
import { formatSecond, localTime } from "./times.js";

const DAYS_MAX = 35;
const ZOOMS = [
  { value: "hour", label: "Last hour", seconds: 3_600 },
  { value: "day", label: "Last day", seconds: 86_400 },
];
const GAP_REASONS: Readonly<Record<string, string>> = {
  backlog: "Changes could not be archived for too long, and were dropped.",
  recovery: "The cluster was recovered after it had lost a majority or some data.",
};

interface Props {
  readonly name: string;
  readonly status: BackupStatus;
  readonly backups: readonly Backup[];
}

export function Recovery({ name, status, backups }: Props) {
  const [dialog, setDialog] = useState<"on" | "period" | "off">();
  const table = status.tables.find((one) => one.name === name);
  if (table === undefined)
    return (
      <Card>
        <Empty icon={TableIcon} title="There is no such table">
          If it was deleted, you can restore one of its backups.
        </Empty>
      </Card>
    );
  const days = table.recoveryDays;
  const actions = days && (
    <>
      <Button variant="default" size="xs" onClick={() => setDialog("period")}>
        Change period
      </Button>
      <Button variant="default" size="xs" onClick={() => setDialog("off")}>
        Turn off
      </Button>
    </>
  );
  return (
    <Panel
      title="Point-in-time recovery"
      description={days && `On. Changes are kept for ${counted(days, "day")}.`}
      actions={actions}
    >
      {!days ? (
        <Empty
          icon={HistoryIcon}
          title="Off for this table"
          action={<Button onClick={() => setDialog("on")}>Turn on</Button>}
        >
          Turn it on to be able to restore the table to any second of up to {DAYS_MAX} days, starting now.
        </Empty>
      ) : table.window.length === 0 ? (
        <Empty icon={HistoryIcon} title="No restorable time yet">
          The timeline appears when the table has been copied to the object store.
        </Empty>
      ) : (
        <TimePicker table={table} backups={backups} nowSecond={status.nowSecond} />
      )}
      {table.gaps.map(({ from, to, reason }) => (
        <Text key={from} mt="sm">
          <b>Gap</b>{" "}
          {to === undefined
            ? `since ${formatSecond(from)}`
            : `from ${formatSecond(from)} to ${formatSecond(to)}`}
          . {GAP_REASONS[reason]}
        </Text>
      ))}
      {dialog && <SettingDialog kind={dialog} table={table} onClose={() => setDialog(undefined)} />}
    </Panel>
  );
}

function TimePicker({
  table,
  backups,
  nowSecond,
}: {
  table: TableState;
  backups: readonly Backup[];
  nowSecond: number;
}) {
  const { parameters, setParameters } = useAddress();
  /** The field's text while it is being edited, when it may not be a time. */
  const [draft, setDraft] = useState<string>();
  const [restoring, setRestoring] = useState<number>();
  const [earliest, latest] = [table.window[0]!.from, table.window.at(-1)!.to];
  const end = table.gaps.some(({ to }) => to === undefined) ? nowSecond : latest;
  const zooms = ZOOMS.filter(({ seconds }) => seconds < end - earliest);
  const zoom = zooms.find(({ value }) => value === parameters.zoom);
  const second = secondOf(parameters.time) ?? latest;
  const choose = (chosen: number | undefined): void => {
    const time =
      chosen === undefined ? undefined : new Date(chosen * 1_000).toISOString().replace(".000", "");
    setParameters({ time }, { replace: true });
  };
  const problem = draft === "" ? "Enter a date and a time." : problemWith(table, second);
  return (
    <Stack gap="sm">
      {zooms.length > 0 && (
        <SegmentedControl
          aria-label="Part of the timeline"
          size="xs"
          style={{ alignSelf: "flex-start" }}
          data={[...zooms, { value: "all", label: "All" }]}
          value={zoom?.value ?? "all"}
          onChange={(value) =>
            setParameters({ zoom: value === "all" ? undefined : value }, { replace: true })
          }
        />
      )}
      <Timeline
        table={table}
        backups={backups}
        from={zoom ? end - zoom.seconds : earliest}
        to={end}
        value={second}
        onChange={choose}
      />
      <Group gap="xs" align="flex-end" mt="xs">
        <TextInput
          type="datetime-local"
          step={1}
          label={`Time (${Intl.DateTimeFormat().resolvedOptions().timeZone})`}
          error={problem !== undefined}
          value={draft ?? localTime(second)}
          onChange={({ currentTarget: { value } }) => {
            setDraft(value);
            if (value !== "") choose(secondOf(value));
          }}
          onBlur={() => setDraft(undefined)}
        />
        <Button variant="default" disabled={parameters.time === undefined} onClick={() => choose(undefined)}>
          Latest
        </Button>
        <Button disabled={problem !== undefined} onClick={() => setRestoring(second)}>
          Restore to this time
        </Button>
      </Group>
      {problem && (
        <Text role="alert" c="var(--mantine-color-error)">
          {problem}
        </Text>
      )}
      {restoring !== undefined && (
        <RestoreDialog table={table.name} second={restoring} onClose={() => setRestoring(undefined)} />
      )}
    </Stack>
  );
}

function secondOf(time = ""): number | undefined {
  const ms = Date.parse(time);
  return Number.isNaN(ms) ? undefined : Math.floor(ms / 1_000);
}

/** Returns why the table cannot be restored to this second, if it cannot. */
function problemWith({ window }: TableState, second: number): string | undefined {
  const before = window.findLast(({ from }) => from <= second);
  if (before === undefined) return `The earliest restorable time is ${formatSecond(window[0]!.from)}.`;
  if (second <= before.to) return undefined;
  return before === window.at(-1)
    ? `The latest restorable time is ${formatSecond(before.to)}.`
    : `This time is in a gap. The last restorable time before it is ${formatSecond(before.to)}.`;
}

interface SettingProps {
  readonly kind: "on" | "period" | "off";
  readonly table: TableState;
  readonly onClose: () => void;
}

function SettingDialog({ kind, table, onClose }: SettingProps) {
  const { dynamo } = useClients();
  const refreshing = useRefreshing();
  const [days, setDays] = useState<number | string>(table.recoveryDays ?? DAYS_MAX);
  const isOff = kind === "off";
  const PointInTimeRecoverySpecification = {
    PointInTimeRecoveryEnabled: !isOff,
    RecoveryPeriodInDays: isOff ? undefined : Number(days),
  };
  return (
    <ConfirmDialog
      title={kind === "period" ? "Change the recovery period" : `Turn ${kind} point-in-time recovery?`}
      action={kind === "period" ? "Save" : `Turn ${kind}`}
      isDestructive={isOff}
      typeToConfirm={isOff ? table.name : undefined}
      onConfirm={() =>
        refreshing(
          dynamo.call("UpdateContinuousBackups", { TableName: table.name, PointInTimeRecoverySpecification }),
        )
      }
      onClose={onClose}
    >
      {isOff ? (
        <Text>All restorable times are lost, even if you turn it on again. Backups stay.</Text>
      ) : (
        <NumberInput
          label="Days to keep"
          description={`From 1 to ${DAYS_MAX}. Older changes are deleted for good.`}
          min={1}
          max={DAYS_MAX}
          allowDecimal={false}
          required
          hideControls
          data-autofocus
          value={days}
          onChange={setDays}
        />
      )}
    </ConfirmDialog>
  );
}
