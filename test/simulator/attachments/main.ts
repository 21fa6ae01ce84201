/** `npm run sim:attachments`: as `npm run sim` (../main.ts), for tables with global indexes, a stream and expiry. */
import { faultsOf } from "./attachments-chaos.js";
import { runCommand } from "../seeds/shrinking-command.js";

await runCommand({ name: "npm run sim:attachments", simulation: "attachments", faultsOf });
