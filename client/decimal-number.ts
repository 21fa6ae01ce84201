/**
 * A decimal number, stored as text, that does not fit in a JavaScript number. Covey keeps 38 significant digits, and a
 * double only about 16. This class has no arithmetic; use a decimal library to compare or compute.
 */
export class DecimalNumber {
  /** Such as "0.10000000000000000001" or "-12e40". */
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  toString(): string {
    return this.text;
  }

  toJSON(): string {
    return this.text;
  }
}
