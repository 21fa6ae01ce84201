/** `npm run sim:catalog`: as `npm run sim` (../main.ts), for a table that is deleted and created again. */
import { faultsOf } from "../attachments/attachments-chaos.js";
import { runCommand } from "../seeds/shrinking-command.js";

await runCommand({ name: "npm run sim:catalog", simulation: "catalog", faultsOf });
