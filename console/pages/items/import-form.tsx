import {
  Alert,
  Button,
  Code,
  FileInput,
  Group,
  Progress,
  Stack,
  Table,
  Text,
  TextInput,
} from "@mantine/core";
import { FileIcon } from "@primer/octicons-react";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import type { DynamoApi, TableDescription } from "../../../cli/dynamodb/api.js";
import { BatchWriter } from "../../../cli/dynamodb/batch-write.js";
import {
  ItemReader,
  parseColumnTypes,
  type Line,
  type ReadOptions,
} from "../../../cli/dynamodb/read-items.js";
import { InputError } from "../../../cli/dynamodb/values.js";
import { useClients } from "../../api/clients.js";
import { counted, formatCount } from "../../components/format.js";
import { useUnmountSignal } from "../../components/items/unmount-signal.js";
import { ErrorState, notify } from "../../components/states.js";

const PROBLEMS_SHOWN = 100;
const PARALLEL_BATCHES = 4;
const REPORT_INTERVAL_MS = 200;

interface Tally {
  /** The share of the file that has been read, from 0 to 1. */
  share: number;
  /** All lines up to this one are imported or rejected. */
  lastLine: number;
  imported: number;
  rejected: number;
  /** The first few rejections. */
  problems: readonly { readonly line: number; readonly reason: string }[];
}

/** The content of the dialog. Removing it stops the import. */
export function ImportForm({
  table,
  onClose,
}: {
  readonly table: TableDescription;
  readonly onClose: () => void;
}) {
  const { dynamo } = useClients();
  const [file, setFile] = useState<File | null>(null);
  const [types, setTypes] = useState("");
  const [tally, setTally] = useState<Tally>();
  const unmounted = useUnmountSignal();
  const isCsv = /\.csv(\.gz)?$/i.test(file?.name ?? "");
  const run = useMutation({
    async mutationFn() {
      const options = isCsv
        ? { format: "csv" as const, types: types.trim() ? parseColumnTypes(types) : undefined }
        : {};
      await importFile(dynamo, table, file!, { ...options, signal: unmounted(), onProgress: setTally });
    },
  });
  return (
    <Stack>
      <FileInput
        label="File"
        description="One item on each line, as plain JSON or DynamoDB JSON, or a .csv file with a header. It may be compressed (.gz)."
        placeholder="Choose a file"
        leftSection={<FileIcon />}
        disabled={run.isPending}
        value={file}
        onChange={(chosen) => {
          setFile(chosen);
          setTally(undefined);
          run.reset();
        }}
      />
      {isCsv && (
        <TextInput
          label="Column types"
          description="Keys have their own types. Other columns are strings unless you list them as N, B, BOOL or JSON."
          placeholder="age:N,tags:JSON"
          value={types}
          onChange={(event) => setTypes(event.currentTarget.value)}
        />
      )}
      <Text>
        An item replaces any item with the same key. For a large file, <Code>covey import</Code> is faster and
        can resume.
      </Text>
      {run.isPending && <Progress aria-label="Progress" value={100 * (tally?.share ?? 0)} />}
      {tally && (
        <Alert role="status" color={run.isSuccess && tally.rejected === 0 ? "teal" : "gray"}>
          {run.isSuccess
            ? "Done. "
            : run.isError
              ? `Stopped after line ${formatCount(tally.lastLine)}. Some later lines may have been imported too. `
              : ""}
          Imported {counted(tally.imported, "item")}
          {tally.rejected > 0 && `, rejected ${counted(tally.rejected, "line")}`}.
        </Alert>
      )}
      {run.error && <ErrorState error={run.error} isChange />}
      {tally && tally.rejected > 0 && (
        <div
          role="group"
          aria-label="Rejected lines"
          tabIndex={0}
          style={{ maxHeight: 220, overflow: "auto", overflowWrap: "anywhere" }}
        >
          <Table verticalSpacing={4}>
            <Table.Thead>
              <Table.Tr>
                <Table.Th w={80}>Line</Table.Th>
                <Table.Th>
                  Reason{tally.rejected > PROBLEMS_SHOWN && ` (the first ${PROBLEMS_SHOWN})`}
                </Table.Th>
              </Table.Tr>
            </Table.Thead>
            <Table.Tbody>
              {tally.problems.map(({ line, reason }) => (
                <Table.Tr key={line}>
                  <Table.Td>{line}</Table.Td>
                  <Table.Td>{reason}</Table.Td>
                </Table.Tr>
              ))}
            </Table.Tbody>
          </Table>
        </div>
      )}
      <Group justify="flex-end" gap="xs">
        <Button variant={run.isSuccess ? "filled" : "default"} onClick={onClose}>
          {run.isSuccess ? "Done" : run.isPending ? "Stop here" : "Cancel"}
        </Button>
        {!run.isSuccess && (
          <Button disabled={file === null} loading={run.isPending} onClick={() => run.mutate()}>
            Import
          </Button>
        )}
      </Group>
    </Stack>
  );
}

/** Reads the file piece by piece, so that its size does not matter. */
async function importFile(
  api: DynamoApi,
  table: TableDescription,
  file: File,
  {
    signal,
    onProgress,
    ...options
  }: ReadOptions & { readonly signal: AbortSignal; readonly onProgress: (tally: Tally) => void },
): Promise<void> {
  const tally: Tally = { share: 0, lastLine: 0, imported: 0, rejected: 0, problems: [] };
  const reader = new ItemReader(table, options);
  const writer = new BatchWriter<Line>(api, table, {
    parallel: PARALLEL_BATCHES,
    signal,
    onDone({ record, problem }, refusal) {
      const reason = problem ?? refusal;
      tally.lastLine = record.lastLine;
      if (reason === undefined) tally.imported++;
      else if (tally.rejected++ < PROBLEMS_SHOWN)
        tally.problems = [...tally.problems, { line: record.line, reason }];
    },
  });
  const isGzip = /\.gz$/i.test(file.name);
  if (isGzip) await checkGzip(file, signal);
  const measured = file.stream().pipeThrough(
    new TransformStream<Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>>({
      transform(chunk, stream) {
        tally.share += chunk.length / file.size;
        stream.enqueue(chunk);
      },
    }),
  );
  const chunks = (isGzip ? measured.pipeThrough(new DecompressionStream("gzip")) : measured).getReader();
  const timer = setInterval(() => onProgress({ ...tally }), REPORT_INTERVAL_MS);
  try {
    for (let chunk; (chunk = (await chunks.read()).value);) {
      signal.throwIfAborted();
      await writer.add(reader.read(chunk));
    }
    await writer.add(reader.end());
    await writer.finish();
  } finally {
    clearInterval(timer);
    onProgress({ ...tally });
    if (signal.aborted)
      notify(
        `The import was stopped after line ${formatCount(tally.lastLine)}. Some later lines may have been imported too.`,
      );
  }
}

/** Damaged gzip data can unpack to valid lines with wrong values, and the checksum comes last. Rejects with InputError. */
async function checkGzip(file: File, signal: AbortSignal): Promise<void> {
  try {
    await file.stream().pipeThrough(new DecompressionStream("gzip")).pipeTo(new WritableStream(), { signal });
  } catch (error) {
    throw new InputError(`The file cannot be unpacked, so nothing was imported. ${(error as Error).message}`);
  }
}
