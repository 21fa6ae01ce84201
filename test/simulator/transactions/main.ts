/** `npm run sim:transactions`: as `npm run sim` (../main.ts), for transactions. */
import { faultsOf } from "../attachments/attachments-chaos.js";
import { runCommand } from "../seeds/shrinking-command.js";

await runCommand({ name: "npm run sim:transactions", simulation: "transactions", faultsOf });
