/** A line or file of an import that cannot be used. The message goes to the log, so it never quotes the input. */
export class InvalidInput extends Error {}

/** Input that kept a library busy for so long that the node had to interrupt it. It ends the import. */
export class SlowInput extends Error {}

/**
 * Runs synchronous `work`, but interrupts it after `limitMs`. It then throws SlowInput, or ServiceUnavailable if the
 * process had too little CPU time to tell.
 */
export type Within = <T>(limitMs: number, work: () => T) => T;
