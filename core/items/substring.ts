/**
 * Substring search in linear time. `includes` takes quadratic time for some long patterns, and clients control both
 * strings.
 *
 * Source: Knuth, Morris and Pratt, "Fast Pattern Matching in Strings" (1977).
 */

/** `includes` is safe for patterns up to this length, because V8's skip tables cover 250 characters. */
const SHORT_LENGTH_MAX = 128;

export function hasSubstring(text: string, part: string): boolean {
  if (part.length <= SHORT_LENGTH_MAX || part.length > text.length) return text.includes(part);
  // The KMP failure table. It maps each match length to the longest shorter match that ends at the same position.
  const fallbacks = new Int32Array(part.length + 1);
  const extend = (matched: number, unit: number): number => {
    while (matched > 0 && part.charCodeAt(matched) !== unit) matched = fallbacks[matched]!;
    return part.charCodeAt(matched) === unit ? matched + 1 : 0;
  };
  for (let i = 1; i < part.length; i++) fallbacks[i + 1] = extend(fallbacks[i]!, part.charCodeAt(i));
  let matched = 0;
  for (let i = 0; i < text.length && matched < part.length; i++)
    matched = extend(matched, text.charCodeAt(i));
  return matched === part.length;
}
