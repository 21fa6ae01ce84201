import { expect, it, onTestFinished } from "vitest";
import { cancelJob } from "../../cli/backup/jobs.js";
import type { DataContext } from "../../cli/data/context.js";
import { backupStatus } from "../support/backup-status.js";
import { Receiver } from "../support/receiver.js";

const TABLES = "arn:aws:dynamodb:us-east-1:000000000000:table";
const ID = "01893456000000-0a1b2c3d";

it.each(["export", "import", "backup"] as const)(
  "the CLI cancels a running %s job given its ARN, and refuses an ARN that matches no job",
  async (kind) => {
    const node = await new Receiver().start();
    onTestFinished(() => node.stop());
    const status = backupStatus({ running: [{ kind, id: ID, table: "orders", startedAtMs: 0 }] });
    node.respond = ({ method }) => ({ status: 200, body: JSON.stringify(method === "GET" ? status : {}) });
    const context = { note: (_: string) => {} } as DataContext;
    const cancel = (arn: string) => cancelJob(context, arn, { admin: node.url, yes: true });

    await expect(cancel(`${TABLES}/carts/${kind}/${ID}`)).rejects.toThrow("no job");
    await cancel(`${TABLES}/orders/${kind}/${ID}`);
    const posts = node.requests.filter(({ method }) => method === "POST");
    expect(posts.map(({ body }) => JSON.parse(body.toString()))).toEqual([{ id: ID }]);
  },
);
