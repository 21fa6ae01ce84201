/** The bytes that give JSON and Ion text their structure. */
export const BYTE = {
  newline: 0x0a,
  quote: 0x22,
  dollar: 0x24,
  apostrophe: 0x27,
  comma: 0x2c,
  slash: 0x2f,
  colon: 0x3a,
  openList: 0x5b,
  backslash: 0x5c,
  closeList: 0x5d,
  openObject: 0x7b,
  closeObject: 0x7d,
} as const;
