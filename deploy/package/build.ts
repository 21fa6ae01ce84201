/** The last step of `npm run build`: writes the files of the `covey` package to `dist/covey`. */
import { resolve } from "node:path";
import { bundle } from "./bundle.js";

// npm runs scripts in the root of the repository.
await bundle({ root: process.cwd(), directory: resolve("dist/covey") });
