/**
 * A bounded model checker that explores every order in which a few replicas can receive messages, campaign, crash and
 * accept writes and strong reads. A message may be delayed indefinitely or lost. A world is the combined state of all
 * replicas and in-flight messages. In no reachable world may a committed entry change (I12), or a read pass its barrier
 * without an entry that was committed when it began (R43).
 */
import { nextInteger, type Random } from "../../core/random.js";
import { isQuorum, votersOf, type Configuration } from "../../ring/configuration.js";
import { NodeStates, type Input, type Loss, type NodeState } from "./node-states.js";

export interface ExplorerOptions {
  /** The first one lists every node. Replicas go on to the others as R30 allows. */
  readonly configurations: readonly Configuration[];
  /** If given, this node is the leader in the first world, and all others know it. */
  readonly firstLeader?: string;
  /** Maximum number of strong reads in one world, across all replicas. Defaults to 0. */
  readonly readsMax?: number;
  /**
   * Makes random walks uneven, so that some replicas fall far behind: nodes are cut off for long stretches, and most
   * steps only deliver messages.
   */
  readonly isUneven?: boolean;
  /** Maximum number of campaigns and writes for each node. */
  readonly leaders: Readonly<Record<string, { readonly campaigns: number; readonly writes: number }>>;
  /** Maximum number of crashes in one world, across all replicas. */
  readonly crashesMax: number;
  readonly loss?: Loss;
  /** Maximum number of steps from the initial world. */
  readonly depthMax: number;
  readonly worldsMax: number;
}

export interface Exploration {
  readonly worlds: number;
  /** False if the search reached a limit before it had explored every world. */
  readonly complete: boolean;
  /** Number of worlds whose committed entries come from at least two different ballots. */
  readonly worldsWithTwoBallots: number;
  /** Number of steps in which a read passed its barrier. */
  readonly readsServed: number;
  readonly violation: { readonly message: string; readonly steps: readonly string[] } | undefined;
}

interface World {
  readonly nodes: readonly NodeState[];
  /** Ids of the messages in flight, in ascending order. */
  readonly inFlight: readonly number[];
  readonly budgets: Readonly<Record<string, number>>;
  /** Entries committed so far on any replica. */
  readonly chosen: readonly string[];
  /** How many entries were committed when each read began. */
  readonly chosenAtRead: Readonly<Record<string, number>>;
  readonly depth: number;
  readonly cameFrom: { readonly world: World; readonly step: string } | undefined;
}

interface InFlightMessage {
  readonly to: number;
  readonly name: string;
  readonly input: Extract<Input, { kind: "message" }>;
}

const NO_NODES: ReadonlySet<string> = new Set();

/** Explores all worlds breadth-first. */
export function explore(options: ExplorerOptions): Exploration {
  return new Explorer(options).run();
}

/**
 * Takes `count` random walks of up to `depthMax` steps each, to reach worlds that are too deep for exhaustive search.
 */
export function randomWalks(options: ExplorerOptions, random: Random, count: number): Exploration {
  return new Explorer(options).randomWalks(random, count);
}

class Explorer {
  readonly #options: ExplorerOptions;
  readonly #nodes: readonly string[];
  readonly #states: readonly NodeStates[];
  readonly #messages: InFlightMessage[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #seen = new Set<string>();
  #worldsWithTwoBallots = 0;
  #readsServed = 0;

  constructor(options: ExplorerOptions) {
    this.#options = options;
    const { configurations, loss = "nothing" } = options;
    const configuration = configurations[0]!;
    this.#nodes = [...votersOf(configuration), ...configuration.learners];
    this.#states = this.#nodes.map((self) => new NodeStates(self, { configuration, loss }));
  }

  run(): Exploration {
    const { depthMax, worldsMax } = this.#options;
    let frontier = [this.#firstWorld];
    let complete = true;
    for (let depth = 0; frontier.length > 0; depth++) {
      if (depth === depthMax) return this.#result(false, undefined);
      const next: World[] = [];
      for (const world of frontier) {
        try {
          for (const move of this.#moves(world)) {
            const successor = move();
            if (this.#seen.size >= worldsMax) complete = false;
            else if (this.#isNew(successor)) next.push(successor);
          }
        } catch (error) {
          return this.#result(complete, { message: (error as Error).message, steps: stepsOf(world) });
        }
      }
      frontier = next;
    }
    return this.#result(complete, undefined);
  }

  randomWalks(random: Random, count: number): Exploration {
    for (let i = 0; i < count; i++) {
      let world = this.#firstWorld;
      const cut = new Set<string>();
      try {
        while (world.depth < this.#options.depthMax) {
          const moves = this.#options.isUneven ? this.#unevenMoves(world, cut, random) : this.#moves(world);
          if (moves.length === 0) break;
          world = moves[nextInteger(random, moves.length)]!();
          this.#isNew(world);
        }
      } catch (error) {
        return this.#result(false, { message: (error as Error).message, steps: stepsOf(world) });
      }
    }
    return this.#result(false, undefined);
  }

  get #firstWorld(): World {
    const { leaders, crashesMax, readsMax = 0, firstLeader } = this.#options;
    const budgets: Record<string, number> = { crash: crashesMax, read: readsMax };
    for (const [node, { campaigns, writes }] of Object.entries(leaders)) {
      budgets[`campaign ${node}`] = campaigns;
      budgets[`write ${node}`] = writes;
    }
    const nodes = this.#states.map(({ first }) => first);
    let world: World = {
      nodes,
      inFlight: [],
      budgets,
      chosen: [],
      chosenAtRead: {},
      depth: 0,
      cameFrom: undefined,
    };
    if (firstLeader === undefined) return world;
    const name = `campaign ${firstLeader}`;
    world = this.#step(world, world, this.#nodes.indexOf(firstLeader), name, { kind: "campaign" });
    while (world.inFlight.length > 0) world = this.#deliver(world, 0);
    return { ...world, depth: 0 };
  }

  #result(complete: boolean, violation: Exploration["violation"]): Exploration {
    return {
      worlds: this.#seen.size,
      complete,
      worldsWithTwoBallots: this.#worldsWithTwoBallots,
      readsServed: this.#readsServed,
      violation,
    };
  }

  #isNew(world: World): boolean {
    const budgets = [...Object.values(world.budgets), ...Object.values(world.chosenAtRead)].join();
    const key = `${world.nodes.map(({ id }) => id).join()}|${world.inFlight.join()}|${budgets}|${world.chosen.join()}`;
    if (this.#seen.has(key)) return false;
    this.#seen.add(key);
    if (new Set(world.chosen.map((entry) => entry.split(":")[0])).size > 1) this.#worldsWithTwoBallots++;
    return true;
  }

  /** Returns a function for each possible next step. Calling the function takes the step. */
  #moves(world: World): (() => World)[] {
    return [...this.#deliveries(world, NO_NODES), ...this.#actions(world, NO_NODES)];
  }

  /** Returns some of the possible steps, after it has perhaps cut a node off or brought one back. */
  #unevenMoves(world: World, cut: Set<string>, random: Random): (() => World)[] {
    const node = this.#nodes[nextInteger(random, this.#nodes.length)]!;
    const isFull = cut.size >= (this.#nodes.length - 1) / 2;
    if (world.depth === 0 || random.next() < 0.05) if (!cut.delete(node) && !isFull) cut.add(node);
    const deliveries = [...this.#deliveries(world, cut)];
    return deliveries.length > 0 && random.next() < 0.95
      ? deliveries
      : [...deliveries, ...this.#actions(world, cut)];
  }

  /** Nodes in `cut` exchange only the messages of barriers. */
  *#deliveries(world: World, cut: ReadonlySet<string>): Generator<() => World> {
    let last: number | undefined;
    for (const [place, number] of world.inFlight.entries()) {
      if (number === last) continue; // duplicate message
      last = number;
      const { to, input } = this.#messages[number]!;
      const isCut = cut.has(input.from) || cut.has(this.#nodes[to]!);
      if (!isCut || "read" in input.message) yield () => this.#deliver(world, place);
    }
  }

  /** Nodes in `cut` learn of no new configuration. */
  *#actions(world: World, cut: ReadonlySet<string>): Generator<() => World> {
    const configuration = this.#newestConfiguration(world);
    // Reads do not affect each other, and many at a time would crowd out the other steps of a walk.
    const isReading = world.inFlight.some((number) => "read" in this.#messages[number]!.input.message);
    for (const [index, node] of this.#nodes.entries()) {
      const { canCampaign, isOpen, knowsLeader, epoch } = world.nodes[index]!;
      if (canCampaign)
        yield* this.#spend(world, index, `campaign ${node}`, `campaign ${node}`, { kind: "campaign" });
      const write = `write ${node}`;
      const text = `${node} ${world.budgets[write]}`;
      if (isOpen) yield* this.#spend(world, index, write, write, { kind: "write", text });
      const read = { kind: "read", text: `${Object.keys(world.chosenAtRead).length}` } as const;
      if (knowsLeader && !isReading) yield* this.#spend(world, index, "read", `read ${node}`, read);
      yield* this.#spend(world, index, "crash", `crash ${node}`, { kind: "crash" });
      const configure = `configure ${node} ${configuration.epoch}`;
      if (epoch < configuration.epoch && !cut.has(node))
        yield () => this.#step(world, world, index, configure, { kind: "configure", configuration });
    }
  }

  /** A step of a move may begin once a quorum has the one before, and an OPEN is committed under that (R30). */
  #newestConfiguration({ nodes }: World): Configuration {
    const { configurations } = this.#options;
    const newestEpoch = Math.max(...nodes.map(({ epoch }) => epoch));
    const at = configurations.findIndex(({ epoch }) => epoch === newestEpoch);
    const isKnown = isQuorum(
      configurations[at]!,
      (id) => nodes[this.#nodes.indexOf(id)]!.epoch === newestEpoch,
    );
    const isOpened = nodes.some(({ openedEpoch }) => openedEpoch === newestEpoch);
    return configurations[isKnown && isOpened ? at + 1 : at] ?? configurations[at]!;
  }

  #deliver(world: World, place: number): World {
    const { to, name, input } = this.#messages[world.inFlight[place]!]!;
    return this.#step({ ...world, inFlight: world.inFlight.toSpliced(place, 1) }, world, to, name, input);
  }

  *#spend(world: World, node: number, budget: string, name: string, input: Input): Generator<() => World> {
    const left = world.budgets[budget] ?? 0;
    if (left === 0) return;
    const budgets = { ...world.budgets, [budget]: left - 1 };
    // Include the text in the step name, because steps are memoized by name and every write or read has different text.
    const unique = "text" in input ? `${name} ${input.text}` : name;
    yield () => this.#step({ ...world, budgets }, world, node, unique, input);
  }

  #step(world: World, cameFrom: World, node: number, name: string, input: Input): World {
    const { state, sent, served } = this.#states[node]!.step(world.nodes[node]!, name, input);
    const from = this.#nodes[node]!;
    let { chosenAtRead } = world;
    if (input.kind === "read") chosenAtRead = { ...chosenAtRead, [input.text]: world.chosen.length };
    if (served !== undefined) {
      this.#readsServed++;
      const least = chosenAtRead[served.read]!;
      if (served.index < least || state.committed.length < served.index)
        throw new Error(
          `a read at ${from} sees only ${served.index} of the ${least} entries committed before it`,
        );
    }
    const inFlight = [...world.inFlight];
    for (const { to, message } of sent)
      inFlight.push(this.#numberOf(this.#nodes.indexOf(to), { kind: "message", from, message }));
    return {
      ...world,
      nodes: world.nodes.with(node, state),
      inFlight: inFlight.sort((a, b) => a - b),
      chosen: agreed(world.chosen, state.committed),
      chosenAtRead,
      depth: world.depth + 1,
      cameFrom: { world: cameFrom, step: name },
    };
  }

  #numberOf(to: number, input: Extract<Input, { kind: "message" }>): number {
    const name = `to ${this.#nodes[to]} from ${input.from} ${JSON.stringify(input.message)}`;
    let number = this.#numbers.get(name);
    if (number === undefined) {
      number = this.#messages.push({ to, name, input }) - 1;
      this.#numbers.set(name, number);
    }
    return number;
  }
}

/** Merges a replica's committed entries into the chosen ones. Throws if they conflict. */
function agreed(chosen: readonly string[], committed: readonly string[]): readonly string[] {
  for (let i = 0; i < Math.min(chosen.length, committed.length); i++) {
    if (chosen[i] !== committed[i])
      throw new Error(`entry ${i + 1} was committed as ${chosen[i]} and then as ${committed[i]}`);
  }
  return committed.length > chosen.length ? committed : chosen;
}

function stepsOf(world: World): string[] {
  const steps: string[] = [];
  for (let at = world.cameFrom; at !== undefined; at = at.world.cameFrom) steps.push(at.step);
  return steps.reverse();
}
