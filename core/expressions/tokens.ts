/**
 * Splits an expression into tokens. An unrecognized character becomes an `unknown` token that no grammar rule accepts,
 * so the parser rejects it at that position with DynamoDB's error message.
 */
const KINDS = ["name", "nameAlias", "valueAlias", "integer", "symbol", "unknown"] as const;
/** One capture group per token kind, in `KINDS` order. Whitespace is not matched. */
const WORDS = /([A-Za-z]\w*)|(#\w+)|(:\w+)|(\d+)|(<>|[<>]=|[()[\],.=<>+-])|([^ \t-\r])/gu;

export interface TokenOf<Kind> {
  readonly kind: Kind | "end";
  readonly text: string;
  /** Offsets in the text. */
  readonly start: number;
  readonly end: number;
}

export type Token = TokenOf<(typeof KINDS)[number]>;

export const COMPARATORS = ["=", "<>", "<", "<=", ">", ">="] as const;
export type Comparator = (typeof COMPARATORS)[number];

/** DynamoDB's name for the end of the input in error messages. */
const END_TEXT = "<EOF>";

/** Returns the tokens of `text`, followed by an `end` token. */
export const tokenize = tokenizer(KINDS, WORDS);

/**
 * Creates a function like `tokenize`. `words` has one capture group per entry of `kinds`, in order. Text that no group
 * captures is skipped.
 */
export function tokenizer<Kind extends string>(
  kinds: readonly Kind[],
  words: RegExp,
): (text: string) => TokenOf<Kind>[] {
  return (text) => {
    const tokens: TokenOf<Kind>[] = [];
    for (const match of text.matchAll(words)) {
      const [word] = match;
      const kind = kinds[match.indexOf(word, 1) - 1];
      if (kind === undefined) continue;
      tokens.push({ kind, text: word, start: match.index, end: match.index + word.length });
    }
    tokens.push({ kind: "end", text: END_TEXT, start: text.length, end: text.length });
    return tokens;
  };
}
