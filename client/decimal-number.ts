/**
 * A decimal number that a JavaScript number cannot represent exactly, stored as text. Covey keeps 38 significant
 * digits, whereas a double keeps only about 16. This class has no arithmetic; use a decimal library to compare or
 * compute.
 */
export class DecimalNumber {
  /** For example, "0.10000000000000000001" or "-12e40". */
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  /**
   * Converts the number to text.
   *
   * @returns All its digits.
   * @throws Nothing.
   * @example
   * console.log(`${new DecimalNumber("0.10000000000000000001")}`);
   */
  toString(): string {
    return this.text;
  }

  /**
   * Makes `JSON.stringify` write the number as a string, so that no digits are lost.
   *
   * @returns All its digits.
   * @throws Nothing.
   * @example
   * JSON.stringify({ price: new DecimalNumber("0.10000000000000000001") });
   */
  toJSON(): string {
    return this.text;
  }
}
