/** `npm run sim:transfers`: as `npm run sim` (../main.ts), for snapshot transfers and restarts. */
import { runCommand } from "../seeds/shrinking-command.js";
import { faultsOf } from "./transfers-chaos.js";

await runCommand({ name: "npm run sim:transfers", simulation: "transfers", faultsOf });
