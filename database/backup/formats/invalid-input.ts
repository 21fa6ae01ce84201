/** A line or file of an import that cannot be used. The message goes to the log, so it never quotes the input. */
export class InvalidInput extends Error {}
