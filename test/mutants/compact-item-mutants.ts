/** Mutants of compact items and their dictionaries (E10 to E13). */
import { caughtBy, patch, type Mutant } from "./mutant.js";

const mutant = caughtBy("formats");

export const COMPACT_ITEM_MUTANTS: readonly Mutant[] = [
  mutant(
    "E11",
    "a dictionary is used before every member has it",
    patch("database/jobs/key-rotation.ts", "await this.#untilEverywhere(entry.version, attempt);"),
  ),
  mutant(
    "E11",
    "a row is expanded with the dictionary of another key",
    patch(
      "database/sealing/sealed-item.ts",
      "keyring.dictionaryOf(keyIdOf(sealed)!)",
      "keyring.dictionaryOf(keyring.currentId)",
    ),
  ),
  mutant(
    "E12",
    "limits count a compact row by its stored length",
    patch("database/records/stored-item.ts", " + savedBytesOf(stored)"),
  ),
  mutant(
    "E11",
    "a dictionary is wrapped with a secret that only one node has",
    patch("database/jobs/key-rotation.ts", "keyring.usesFirstSecret", "true"),
  ),
];
