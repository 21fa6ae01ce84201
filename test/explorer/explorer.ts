/**
 * A bounded model checker that explores every order in which a few replicas can receive messages, campaign, crash and
 * accept writes. A message may be delayed indefinitely or lost. A world is the combined state of all replicas and
 * in-flight messages. A committed entry must never change in any reachable world (I12).
 */
import { nextInteger, type Random } from "../../core/random.js";
import { NodeStates, type Input, type Loss, type NodeState } from "./node-states.js";

export interface ExplorerOptions {
  readonly voters: readonly string[];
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
  readonly violation: { readonly message: string; readonly steps: readonly string[] } | undefined;
}

interface World {
  readonly nodes: readonly NodeState[];
  /** Ids of the messages in flight, in ascending order. */
  readonly inFlight: readonly number[];
  readonly budgets: Readonly<Record<string, number>>;
  /** Entries committed so far on any replica. */
  readonly chosen: readonly string[];
  readonly depth: number;
  readonly cameFrom: { readonly world: World; readonly step: string } | undefined;
}

interface InFlightMessage {
  readonly to: number;
  readonly name: string;
  readonly input: Input;
}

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
  readonly #states: readonly NodeStates[];
  readonly #messages: InFlightMessage[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #seen = new Set<string>();
  #worldsWithTwoBallots = 0;

  constructor(options: ExplorerOptions) {
    this.#options = options;
    const { voters, loss = "nothing" } = options;
    this.#states = voters.map((self) => new NodeStates(self, { voters, loss }));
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
      try {
        while (world.depth < this.#options.depthMax) {
          const moves = [...this.#moves(world)];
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
    const { leaders, crashesMax } = this.#options;
    const budgets: Record<string, number> = { crash: crashesMax };
    for (const [node, { campaigns, writes }] of Object.entries(leaders)) {
      budgets[`campaign ${node}`] = campaigns;
      budgets[`write ${node}`] = writes;
    }
    const nodes = this.#states.map(({ first }) => first);
    return { nodes, inFlight: [], budgets, chosen: [], depth: 0, cameFrom: undefined };
  }

  #result(complete: boolean, violation: Exploration["violation"]): Exploration {
    return {
      worlds: this.#seen.size,
      complete,
      worldsWithTwoBallots: this.#worldsWithTwoBallots,
      violation,
    };
  }

  #isNew(world: World): boolean {
    const budgets = Object.values(world.budgets).join();
    const key = `${world.nodes.map(({ id }) => id).join()}|${world.inFlight.join()}|${budgets}|${world.chosen.join()}`;
    if (this.#seen.has(key)) return false;
    this.#seen.add(key);
    if (new Set(world.chosen.map((entry) => entry.split(":")[0])).size > 1) this.#worldsWithTwoBallots++;
    return true;
  }

  /** Yields a function for each possible next step. Calling the function takes the step. */
  *#moves(world: World): Generator<() => World> {
    let last: number | undefined;
    for (const [place, number] of world.inFlight.entries()) {
      if (number === last) continue; // duplicate message
      last = number;
      const { to, name, input } = this.#messages[number]!;
      const inFlight = [...world.inFlight.slice(0, place), ...world.inFlight.slice(place + 1)];
      yield () => this.#step({ ...world, inFlight }, world, to, name, input);
    }
    for (const [index, voter] of this.#options.voters.entries()) {
      const { canCampaign, isOpen } = world.nodes[index]!;
      if (canCampaign)
        yield* this.#spend(world, index, `campaign ${voter}`, `campaign ${voter}`, { kind: "campaign" });
      const write = `write ${voter}`;
      const text = `${voter} ${world.budgets[write]}`;
      if (isOpen) yield* this.#spend(world, index, write, write, { kind: "write", text });
      yield* this.#spend(world, index, "crash", `crash ${voter}`, { kind: "crash" });
    }
  }

  *#spend(world: World, node: number, budget: string, name: string, input: Input): Generator<() => World> {
    const left = world.budgets[budget] ?? 0;
    if (left === 0) return;
    const budgets = { ...world.budgets, [budget]: left - 1 };
    // Include the write's text in the step name, because steps are memoized by name and every write has different text.
    const unique = input.kind === "write" ? `${name} ${input.text}` : name;
    yield () => this.#step({ ...world, budgets }, world, node, unique, input);
  }

  #step(world: World, cameFrom: World, node: number, name: string, input: Input): World {
    const { state, sent } = this.#states[node]!.step(world.nodes[node]!, name, input);
    const from = this.#options.voters[node]!;
    const inFlight = [...world.inFlight];
    for (const { to, message } of sent)
      inFlight.push(this.#numberOf(this.#options.voters.indexOf(to), { kind: "message", from, message }));
    return {
      ...world,
      nodes: world.nodes.with(node, state),
      inFlight: inFlight.sort((a, b) => a - b),
      chosen: agreed(world.chosen, state.committed),
      depth: world.depth + 1,
      cameFrom: { world: cameFrom, step: name },
    };
  }

  #numberOf(to: number, input: Extract<Input, { kind: "message" }>): number {
    const name = `to ${this.#options.voters[to]} from ${input.from} ${JSON.stringify(input.message)}`;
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
