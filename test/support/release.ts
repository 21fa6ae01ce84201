/** `npm run release` runs some end-to-end tests as its smoke tests, and tells them where its artifacts are. */
import type { Builder } from "../../deploy/release/image.js";
import type { Release } from "../../deploy/release/release.js";

const described = process.env["TEST_RELEASE"];

/** The release under test, or undefined in an ordinary run. */
export const RELEASE = described ? (JSON.parse(described) as Release & { builder: Builder }) : undefined;
