/** Returns how many of a group's voters can be lost while the rest is still a majority. */
export function toleratedLosses(voterCount: number): number {
  return Math.max(0, Math.floor((voterCount - 1) / 2));
}
