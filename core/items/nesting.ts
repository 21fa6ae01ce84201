/** How deeply maps and lists may nest. */

/** The value of a top-level attribute is at level 1. */
export const NESTING_LEVELS_MAX = 32;
export const TOO_DEEP =
  "Nesting Levels have exceeded supported limits: Attributes in the item have nested levels beyond supported limit";
