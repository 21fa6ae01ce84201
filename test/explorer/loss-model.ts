/**
 * A model of one node with one replica, whose disk loses data in every way that R16, R39 and R42 name. The tables of
 * `store-state.ts` and `standing.ts`, the stored fields and the checks of generations are the real code. The order of
 * the steps follows `NodeStore`, `PeerStoreTracker` and `VoteRecovery`. The other voters are intact, but may be away.
 *
 * Fields named `truth` say what really happened. Only the invariants and the world outside the node read them.
 */
import { BALLOT_NONE } from "../../core/ballot.js";
import type { LogEnd } from "../../replication/consensus/messages.js";
import {
  canVote,
  endsTooEarly,
  firstStanding,
  hasData,
  isRecoveringTail,
  mayCampaign,
  nextStanding,
  type Standing,
  type StandingEvent,
} from "../../replication/consensus/standing.js";
import { checkStore, isOutdated } from "../../storage/directory/store-generation.js";
import {
  fromStored,
  isDistrusted,
  nextStoreState,
  toStored,
  type StoredState,
  type StoreEvent,
  type StoreState,
} from "../../storage/directory/store-state.js";

interface Store {
  files: "own" | "missing" | "foreign" | "corrupt";
  generation: number;
  /** The first write erases this evidence. */
  journal: "intact" | "gap" | "damagedTail";
  replica: "whole" | "installing" | "unreadable";
  isEmpty: boolean;
  /** What the replica has acknowledged, nobody has given up, and this store does not have. */
  truth: { lacksPromise: boolean; lacksEntries: boolean };
}

interface Directory {
  file: StoredState;
  generation: number;
  store: Store;
  /** The operator's consent waits for a start. Once that has used it, the cluster must be told. */
  truth: { hasConsent: boolean; mustTell: boolean };
}

/** A running process. */
interface Run {
  /** The `STEPS` that it takes next. It can crash before each step. */
  steps: string[];
  state: StoreState;
  /** Undefined until the replica is open. */
  standing: Standing | undefined;
  startGeneration: number;
  /** Whether the other voters have said how far a snapshot must reach. */
  knowsEnd: boolean;
  truth: { usedConsent: boolean; lostWholeLog: boolean; isExiting: boolean };
}

export interface World {
  directory: Directory;
  run: Run | undefined;
  /** A snapshot of the directory. It is `older` once the store that it shows has been opened again. */
  copy: (Directory & { age: "current" | "reopening" | "older" | "replaced" }) | undefined;
  /** What a peer remembers of the store. */
  peer: { generation: number; isOfThisRun: boolean };
  faultsLeft: number;
  truth: {
    worstLoss: "none" | "records" | "store";
    /** An older copy that no peer has noticed yet: protocol.md lists this as not guaranteed. */
    isUnnoticed: boolean;
  };
}

export interface Move {
  readonly name: string;
  /** A way back to voting uses only `progress`. Each `fault` uses up one of the world's faults. */
  readonly kind: "progress" | "chance" | "fault";
  readonly isPossible: (world: World) => boolean;
  readonly take: (world: World) => void;
}

/** Each state that an event was applied to, by "kind event". */
export const USED = { store: new Map<string, StoreState>(), standing: new Map<string, Standing>() };

const logOf = (lastIndex: number): LogEnd => ({ lastBallot: BALLOT_NONE, lastIndex });
const ALL_ACKNOWLEDGED = logOf(2);
const endOf = ({ isEmpty, truth }: Store): LogEnd => logOf(isEmpty ? 0 : truth.lacksEntries ? 1 : 2);

export function firstWorld(faults: number): World {
  const truth = { lacksPromise: false, lacksEntries: false };
  const store: Store = {
    files: "own",
    generation: 1,
    journal: "intact",
    replica: "whole",
    isEmpty: false,
    truth,
  };
  return {
    directory: { file: {}, generation: 1, store, truth: { hasConsent: false, mustTell: false } },
    run: undefined,
    copy: undefined,
    peer: { generation: 1, isOfThisRun: false },
    faultsLeft: faults,
    truth: { worstLoss: "none", isUnnoticed: false },
  };
}

/** Returns the rule that the world breaks, if any. */
export function violationOf({ directory, run, truth }: World): string | undefined {
  const { file, store } = directory;
  if (truth.worstLoss === "none" && file.damagedTail === true) return "an intact store is taken for damaged";
  if (truth.worstLoss !== "store" && file.distrusted !== undefined) return "a store is rebuilt for no reason";
  if (run?.standing === undefined || run.truth.isExiting) return undefined;
  const { standing } = run;
  if (directory.truth.mustTell && !run.state.isLossUnrecorded) return "it serves before its loss is recorded";
  if (run.truth.lostWholeLog && store.isEmpty && mayCampaign(standing)) return "it campaigns without a log";
  if (run.truth.usedConsent && store.replica === "whole" && !canVote(standing))
    return "it has no vote although the operator has accepted the loss";
  if (!canVote(standing)) return undefined;
  if (store.replica !== "whole") return "it votes without its data";
  if (truth.isUnnoticed) return undefined;
  if (store.truth.lacksPromise) return "it votes although it has forgotten a promise";
  if (store.truth.lacksEntries && (mayCampaign(standing) || !endsTooEarly(standing, endOf(store))))
    return "it helps to elect a log that lacks an acknowledged entry";
  return undefined;
}

/** Whether the replica takes part fully, and would do so after a restart. */
export function isRecovered({ directory, run }: World): boolean {
  const isClean = Object.values(directory.file).every((field) => field === undefined);
  return isClean && run?.standing !== undefined && mayCampaign(run.standing);
}

/** Renumbers the generations from 1 in their order, so that any number of writes and starts gives finitely many worlds. */
export function renumber({ directory, copy, peer, run }: World): void {
  const holders = [directory, directory.store, peer, ...(copy === undefined ? [] : [copy, copy.store])];
  const all = new Set([0, run?.startGeneration ?? 0, ...holders.map(({ generation }) => generation)]);
  const order = [...all].sort((a, b) => a - b);
  for (const holder of holders) holder.generation = order.indexOf(holder.generation);
  if (run !== undefined) run.startGeneration = order.indexOf(run.startGeneration);
}

function after(state: StoreState, ...event: StoreEvent): StoreState {
  USED.store.set(`${state.kind} ${event[0]}`, state);
  return nextStoreState(state, ...event);
}

function noteStore({ run, directory }: World, ...event: StoreEvent): void {
  run!.state = after(run!.state, ...event);
  directory.file = toStored(run!.state);
}

function noteReplica({ run }: World, ...event: StandingEvent): void {
  if (event[0] !== "followed") USED.standing.set(`${run!.standing!.kind} ${event[0]}`, run!.standing!);
  run!.standing = nextStanding(run!.standing!, ...event);
}

function isOlderThanPeerKnows({ run, peer }: World): boolean {
  const remembered = {
    storeId: "own",
    generation: peer.generation,
    startId: peer.isOfThisRun ? "this" : "earlier",
  };
  return isOutdated({ storeId: "own", startId: "this", startGeneration: run!.startGeneration }, remembered);
}

function lose(world: World, loss: "records" | "store", change: Partial<Store>): void {
  Object.assign(world.directory.store, change, { truth: { lacksPromise: true, lacksEntries: true } });
  world.truth = { worstLoss: world.truth.worstLoss === "store" ? "store" : loss, isUnnoticed: false };
}

function replaceStore(world: World, files: Store["files"]): void {
  lose(world, "store", { files, generation: 0, journal: "intact", replica: "whole", isEmpty: true });
  if (world.copy !== undefined) world.copy.age = "replaced";
}

/** The operator has consented to what is left of this store, not to its replacement. */
function rejectStore(world: World): void {
  world.directory.truth.hasConsent = false;
  noteStore(world, "unusable", "");
  world.run!.steps.unshift("set the store aside", "check the generation");
}

function writeGeneration({ directory, copy }: World, known: number): void {
  const generation = Math.max(known, directory.store.generation, directory.generation) + 1;
  Object.assign(directory.store, { files: "own", journal: "intact", generation });
  if (copy?.age === "current") copy.age = "reopening";
}

/** The steps that follow from others, in the order of `Run.steps`. Each writes to the disk at most once. */
const STEPS: Readonly<Record<string, (world: World) => void>> = {
  "open the files": (world) => {
    const { files, journal } = world.directory.store;
    if (files === "corrupt") return rejectStore(world);
    if (journal === "gap") noteStore(world, "lacksWrites", "");
    if (journal === "damagedTail") noteStore(world, "damagedTail");
    world.run!.steps.unshift("check the generation");
  },
  "set the store aside": (world) => replaceStore(world, "missing"),
  "check the generation": (world) => {
    const { store, generation } = world.directory;
    const found =
      store.files === "missing" ? undefined : { storeId: store.files, generation: store.generation };
    const finding = checkStore(found, { storeId: "own", generation });
    if (finding === "foreign") rejectStore(world);
    else if (finding !== "sound") noteStore(world, "lacksWrites", "");
  },
  "write a generation": (world) => writeGeneration(world, 0),
  "overtake the peer's generation": (world) => writeGeneration(world, world.peer.generation),
  "record the generation": (world) => {
    const { directory, run, copy } = world;
    directory.generation = directory.store.generation;
    run!.startGeneration = directory.generation - 1;
    noteStore(world, "opened");
    if (copy?.age === "reopening") copy.age = "older";
    if (!directory.truth.hasConsent) return;
    directory.truth = { hasConsent: false, mustTell: true };
    directory.store.truth = { lacksPromise: false, lacksEntries: false };
    run!.truth.usedConsent = true;
  },
  "open the replica": ({ directory: { store, truth }, run }) => {
    const { state } = run!;
    const forgotten = isDistrusted(state) || store.replica === "unreadable";
    run!.standing = firstStanding(
      { complete: !forgotten && store.replica === "whole", forgotten },
      { hasDamagedTail: state.kind === "damaged", mustFollow: state.isLossUnrecorded && store.isEmpty },
    );
    run!.truth.lostWholeLog = truth.mustTell && store.isEmpty;
  },
  "note that the logs are compared": (world) => noteStore(world, "logsCompared"),
  "note that all is rebuilt": (world) => noteStore(world, "allRebuilt"),
  "check the replica again": (world) => {
    if (!canVote(world.run!.standing!)) noteStore(world, "lacksWrites", "");
  },
  "note that the loss is recorded": (world) => noteStore(world, "lossRecorded"),
};

const OVERTAKE = ["overtake the peer's generation", "record the generation"];

type Open = World & { run: Run & { standing: Standing } };

function move(kind: Move["kind"], name: string, isPossible: Move["isPossible"], take: Move["take"]): Move {
  return { kind, name, isPossible, take };
}

function whileStopped(
  kind: Move["kind"],
  name: string,
  take: Move["take"],
  isPossible: Move["isPossible"] = () => true,
): Move {
  return move(kind, name, (world) => world.run === undefined && isPossible(world), take);
}

function whileOpen(
  kind: Move["kind"],
  name: string,
  isPossible: (world: Open) => boolean,
  take: (world: Open) => void,
): Move {
  const isOpenAndPossible = (world: World) => world.run?.standing !== undefined && isPossible(world as Open);
  return move(kind, name, isOpenAndPossible, take as Move["take"]);
}

function stop(world: World): void {
  world.run = undefined;
  world.peer.isOfThisRun = false;
}

/** The bound is on disk from the start of a transfer, and no snapshot that falls short of it is installed. */
function transfer({ run, directory: { store } }: World, replica: Store["replica"]): void {
  store.replica = replica;
  if (run!.knowsEnd) store.truth.lacksEntries = false;
}

const isIdle = ({ run }: Open): boolean => run.steps.length === 0;
const hasOwnStore = ({ directory }: World): boolean => directory.store.files === "own";
const hasIntactJournal = (world: World): boolean =>
  hasOwnStore(world) && world.directory.store.journal === "intact";
const hasCopy = ({ copy }: World): boolean => copy !== undefined;

const NODE_MOVES: readonly Move[] = [
  whileStopped("progress", "start", (world) => {
    world.run = {
      steps: ["open the files", "write a generation", "record the generation", "open the replica"],
      state: fromStored(world.directory.file),
      standing: undefined,
      startGeneration: 0,
      knowsEnd: false,
      truth: { usedConsent: false, lostWholeLog: false, isExiting: false },
    };
  }),
  ...Object.entries(STEPS).map(([name, take]) =>
    move(
      "progress",
      name,
      ({ run }) => run?.steps[0] === name,
      (world) => {
        world.run!.steps.shift();
        take(world);
      },
    ),
  ),
  move("chance", "crash", ({ run }) => run !== undefined, stop),
  move("progress", "exit", ({ run }) => run?.truth.isExiting === true, stop),
  move(
    "progress",
    "hear of a later generation before the replica opens",
    (world) => world.run?.steps[0] === "open the replica" && isOlderThanPeerKnows(world),
    (world) => {
      world.truth.isUnnoticed = false;
      noteStore(world, "lacksWrites", "");
      world.run!.steps.unshift(...OVERTAKE);
    },
  ),
  whileOpen(
    "progress",
    "hear of a later generation",
    (world) => isIdle(world) && isOlderThanPeerKnows(world),
    (world) => {
      world.truth.isUnnoticed = false;
      noteStore(world, "olderCopy", "");
      if (world.run.state.kind === "failed") world.run.truth.isExiting = true;
      else world.run.steps.push(...OVERTAKE);
    },
  ),
  whileOpen(
    "progress",
    "tell the peer the generation",
    (world) => !isOlderThanPeerKnows(world),
    (world) => {
      const { generation } = world.directory.store;
      if (generation > world.peer.generation) world.peer = { generation, isOfThisRun: true };
    },
  ),
  whileOpen(
    "chance",
    "acknowledge a promise and an entry",
    ({ run }) => canVote(run.standing) && !run.truth.isExiting,
    ({ directory, copy }) => {
      directory.store.generation++;
      if (copy !== undefined) copy.store.truth = { lacksPromise: true, lacksEntries: true };
    },
  ),
  whileOpen(
    "progress",
    "hear from all voters",
    ({ run }) => run.standing.kind === "forgotten" || isRecoveringTail(run.standing),
    (world) => {
      world.run.knowsEnd = world.run.standing.kind === "forgotten";
      world.directory.store.truth.lacksPromise = false;
      noteReplica(world, "replied", ALL_ACKNOWLEDGED);
    },
  ),
  whileOpen(
    "progress",
    "take the leader's entries",
    ({ run }) => canVote(run.standing),
    (world) => {
      world.directory.store.isEmpty = world.directory.store.truth.lacksEntries = false;
      if (world.run.standing.mustFollow) noteReplica(world, "followed");
    },
  ),
  whileOpen(
    "progress",
    "reach the required end",
    ({ run, directory }) =>
      run.standing.requiredEnd !== undefined && !endsTooEarly(run.standing, endOf(directory.store)),
    (world) => noteReplica(world, "reachedEnd"),
  ),
  whileOpen(
    "chance",
    "discard the data",
    () => true,
    (world) => {
      noteReplica(world, "discarded");
      if (world.run.standing.kind !== "forgotten") transfer(world, "installing");
    },
  ),
  whileOpen(
    "progress",
    "install a snapshot",
    ({ run }) => !hasData(run.standing) && run.standing.kind !== "forgotten",
    (world) => {
      transfer(world, "whole");
      world.run.knowsEnd = world.directory.store.isEmpty = false;
      noteReplica(world, "installed");
    },
  ),
  whileOpen(
    "progress",
    "find the logs compared",
    (world) => isIdle(world) && world.run.state.kind === "damaged" && !isRecoveringTail(world.run.standing),
    ({ run }) => run.steps.push("note that the logs are compared"),
  ),
  whileOpen(
    "progress",
    "find all rebuilt",
    (world) => isIdle(world) && world.run.state.kind === "distrusted" && canVote(world.run.standing),
    ({ run }) => run.steps.push("note that all is rebuilt", "check the replica again"),
  ),
  whileOpen(
    "progress",
    "record the loss in the system group",
    (world) => isIdle(world) && world.run.state.isLossUnrecorded,
    ({ run, directory }) => {
      directory.truth.mustTell = false;
      run.steps.push("note that the loss is recorded");
    },
  ),
];

const FAULTS: readonly Move[] = [
  whileStopped("fault", "lose the store", (world) => replaceStore(world, "missing")),
  whileStopped("fault", "mount another node's store", (world) => replaceStore(world, "foreign")),
  whileStopped("fault", "corrupt the store", (world) => replaceStore(world, "corrupt")),
  whileStopped(
    "fault",
    "corrupt the replica's records",
    (world) => lose(world, "records", { replica: "unreadable" }),
    hasOwnStore,
  ),
  whileStopped(
    "fault",
    "lose synced writes",
    (world) => lose(world, "store", { journal: "gap" }),
    hasOwnStore,
  ),
  whileStopped(
    "fault",
    "damage the last record",
    (world) => lose(world, "records", { journal: "damagedTail" }),
    hasIntactJournal,
  ),
  whileOpen(
    "fault",
    "lack writes after reopening the store",
    () => true,
    (world) => {
      lose(world, "store", {});
      world.run.truth.isExiting = true;
      noteStore(world, "failure", "");
    },
  ),
  whileStopped("fault", "accept the loss", ({ directory }) => {
    directory.file = toStored(after(fromStored(directory.file), "acceptLoss"));
    directory.truth.hasConsent = true;
  }),
  move(
    "fault",
    "take a snapshot",
    (world) => !hasCopy(world) && hasOwnStore(world),
    (world) => {
      world.copy = { ...structuredClone(world.directory), age: "current" };
    },
  ),
  whileStopped(
    "chance",
    "restore the store",
    (world) => {
      world.directory.store = world.copy!.store;
      world.truth = { worstLoss: "store", isUnnoticed: world.copy!.age !== "older" };
      world.copy = undefined;
    },
    hasCopy,
  ),
  whileStopped(
    "chance",
    "restore the directory",
    (world) => {
      const { file, generation, store, truth } = world.copy!;
      world.directory = { file, generation, store, truth };
      world.truth = { worstLoss: "store", isUnnoticed: true };
      world.copy = undefined;
    },
    hasCopy,
  ),
];

export const MOVES: readonly Move[] = [...NODE_MOVES, ...FAULTS];
