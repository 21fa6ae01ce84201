/** Realistic documents with the keys of the benchmark's table. Each depends only on its number. */
import { SeededRandom, nextInteger } from "../../core/random.js";
import { keyOf, toWireItem, type WireItem } from "./items.js";

const WORDS = (
  "the a of and to in his her who with after when from young two life world family find must new story man woman friends " +
  "secret town father daughter war love school group city home years becomes against discovers mysterious night journey " +
  "between brother killer team small past dangerous agent returns together island escape power future lost save American"
).split(" ");

/** Orders are mostly names and types. Movies have the shape of AWS's sample, and are mostly text. */
export const DOCUMENTS: Readonly<Record<string, (number: number) => WireItem>> = {
  orders(number) {
    const { below, words, code, some, date } = valuesOf(number);
    return toWireItem({
      ...keyOf(number),
      orderId: code(20),
      status: ["PLACED", "PAID", "SHIPPED", "DELIVERED"][below(4)],
      createdAt: date(),
      email: `${code(8)}@example.com`,
      currency: "USD",
      total: below(50_000) / 100,
      isGift: below(10) === 0,
      shippingAddress: {
        name: words(2),
        street: `${below(900)} ${words(2)}`,
        city: words(1),
        postalCode: `${10_000 + below(89_999)}`,
        country: "US",
      },
      lines: some(4, () => ({
        sku: code(10),
        name: words(3),
        quantity: 1 + below(3),
        unitPrice: below(9_000) / 100,
      })),
    });
  },
  movies(number) {
    const { below, words, code, some, date } = valuesOf(number);
    return toWireItem({
      ...keyOf(number),
      info: {
        directors: [words(2)],
        release_date: date(),
        rating: below(100) / 10,
        genres: some(4, () => words(1)),
        image_url: `https://images.example.com/images/M/${code(48)}._V1_SX400_.jpg`,
        plot: words(10 + below(25)),
        rank: below(5_000),
        running_time_secs: 60 * (80 + below(70)),
        actors: [words(2), words(2), words(3)],
      },
    });
  },
};

function valuesOf(seed: number) {
  const random = new SeededRandom(seed);
  const below = (end: number): number => nextInteger(random, end);
  return {
    below,
    words: (length: number) => Array.from({ length }, () => WORDS[below(WORDS.length)]).join(" "),
    code: (length: number) => Array.from({ length }, () => below(36).toString(36)).join(""),
    some: <T>(max: number, one: () => T) => Array.from({ length: 1 + below(max) }, one),
    date: () => new Date(1.7e12 + 1_000 * below(3e7)).toISOString(),
  };
}
