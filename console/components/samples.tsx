/** Loads the sample tables, and runs the live load from this tab. */
import { Button, Stack, type ButtonProps } from "@mantine/core";
import { BeakerIcon, PlayIcon, SquareFillIcon } from "@primer/octicons-react";
import { useMutation, useMutationState, useQueryClient } from "@tanstack/react-query";
import { SAMPLES } from "../../client/dynamodb/samples/data.js";
import type { LoadedSamples } from "../../client/dynamodb/samples/load.js";
import { useAdmin, useClients } from "../api/clients.js";
import { ErrorState, notify } from "./states.js";

const LIVE_LOAD = ["liveLoad"];
const LOAD_SAMPLES = ["loadSamples"];

type Props = Pick<ButtonProps, "variant" | "size">;

/** The button "Load sample data", for empty states. */
export function LoadSamplesButton(props: Props) {
  const load = useMutation({
    mutationKey: LOAD_SAMPLES,
    mutationFn: useLoadSamples(),
    // The empty state, and this button with it, may be gone as soon as the first table exists.
    onError: ({ message }) => notify(`The samples are incomplete: ${message}`),
  });
  return (
    <Stack gap="xs" align="center">
      <Button {...props} leftSection={<BeakerIcon />} loading={load.isPending} onClick={() => load.mutate()}>
        Load sample data
      </Button>
      {load.error && <ErrorState error={load.error} isChange />}
    </Stack>
  );
}

/**
 * The button "Start sample load" or "Stop sample load". It first loads any samples that are missing. The load goes on
 * while the user visits other pages, and ends with the tab.
 */
export function LiveLoadButton({ variant = "default", size }: Props) {
  const { dynamo } = useClients();
  const loadSamples = useLoadSamples();
  const { mutate: start } = useMutation({
    mutationKey: LIVE_LOAD,
    mutationFn: async ({ signal }: AbortController) => {
      const { loaded } = await loadSamples();
      const { runLiveLoad } = await import("../../client/dynamodb/samples/live-load.js");
      await runLiveLoad(dynamo, loaded, { signal });
    },
  });
  // The mutation outlives this component, so its state is read from the cache.
  const latest = useMutationState({ filters: { mutationKey: LIVE_LOAD } }).at(-1);
  const isRunning = latest?.status === "pending";
  return (
    <Stack gap="xs" align="center">
      <Button
        variant={isRunning ? "light" : variant}
        size={size}
        title="About 35 requests per second, sent from this tab to the sample tables"
        leftSection={isRunning ? <SquareFillIcon /> : <PlayIcon />}
        onClick={() =>
          isRunning ? (latest.variables as AbortController).abort() : start(new AbortController())
        }
      >
        {isRunning ? "Stop sample load" : "Start sample load"}
      </Button>
      {latest?.error && <ErrorState error={latest.error} />}
    </Stack>
  );
}

/** Whether the samples are being loaded, or that failed. Their button must then stay, even though tables exist. */
export function useIsLoadingSamples(): boolean {
  const latest = useMutationState({ filters: { mutationKey: LOAD_SAMPLES } }).at(-1);
  return latest !== undefined && latest.status !== "success";
}

/** Offers the live load, but only in a cluster that has the sample tables. */
export function LiveLoadOffer(props: Props) {
  const names = useAdmin("tables", undefined).data?.tables.map(({ name }) => name);
  return SAMPLES.every(({ name }) => names?.includes(name)) && <LiveLoadButton {...props} />;
}

function useLoadSamples(): () => Promise<LoadedSamples> {
  const { dynamo } = useClients();
  const queries = useQueryClient();
  return async () => {
    const { describeSamples, loadSamples } = await import("../../client/dynamodb/samples/load.js");
    const samples = await loadSamples(dynamo);
    notify(`${describeSamples(samples).replace("l", "L")}.`);
    void queries.invalidateQueries({ queryKey: ["tables"] });
    void queries.invalidateQueries({ queryKey: ["admin", "tables"] });
    return samples;
  };
}
