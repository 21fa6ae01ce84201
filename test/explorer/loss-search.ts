/** Visits every world of `loss-model.ts`, breadth-first. */
import { firstWorld, isRecovered, MOVES, renumber, violationOf, type World } from "./loss-model.js";

interface Visited {
  readonly text: string;
  readonly cameFrom: { readonly world: Visited; readonly move: string } | undefined;
  /** The worlds from which a move of the kind `progress` leads here. */
  readonly before: Visited[];
}

/**
 * Returns the number of worlds with at most so many faults. Throws, with the shortest history, if one of them breaks a
 * rule or has no way back to voting.
 */
export function exploreLosses(faults: number): number {
  const first: Visited = { text: JSON.stringify(firstWorld(faults)), cameFrom: undefined, before: [] };
  const visited = new Map([[first.text, first]]);
  const recovering = new Set<Visited>();
  for (const from of visited.values()) {
    const world = JSON.parse(from.text) as World;
    const violation = violationOf(world);
    if (violation !== undefined) throw failure(violation, from);
    if (isRecovered(world)) recovering.add(from);
    for (const { name, kind, isPossible, take } of MOVES) {
      if ((kind === "fault" && world.faultsLeft === 0) || !isPossible(world)) continue;
      const next = JSON.parse(from.text) as World;
      if (kind === "fault") next.faultsLeft--;
      try {
        take(next);
      } catch (error) {
        throw failure(`"${name}" fails: ${String(error)}`, from);
      }
      renumber(next);
      const text = textOf(next);
      if (!visited.has(text)) visited.set(text, { text, cameFrom: { world: from, move: name }, before: [] });
      if (kind === "progress") visited.get(text)!.before.push(from);
    }
  }
  for (const { before } of recovering) for (const world of before) recovering.add(world);
  for (const world of visited.values())
    if (!recovering.has(world)) throw failure("there is no way back to voting", world);
  return visited.size;
}

/** Equal worlds have equal texts, although JSON drops the fields that are undefined. */
function textOf({ directory, run, copy, peer, faultsLeft, truth }: World): string {
  return JSON.stringify({ directory, run, copy, peer, faultsLeft, truth });
}

function failure(violation: string, world: Visited): Error {
  const moves: string[] = [];
  for (let at = world.cameFrom; at !== undefined; at = at.world.cameFrom) moves.unshift(at.move);
  return new Error(`${violation}, after: ${moves.join("; ")}`);
}
