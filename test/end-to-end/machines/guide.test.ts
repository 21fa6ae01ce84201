/**
 * Goal: docs/machines.md gives a secured cluster that hides the loss of a node from its clients. Method: run the guide's
 * commands on four machines, each with its own network namespace and systemd, then disturb the nodes under load.
 */
import { randomUUID } from "node:crypto";
import { Agent } from "node:https";
import { DynamoDBClient, GetItemCommand, PutItemCommand } from "@aws-sdk/client-dynamodb";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { IS_LONG } from "../../harness/mode.js";
import { needs } from "../../harness/requirements.js";
import { Gateway } from "../../support/network/gateway.js";
import { missing } from "../support/message-table.js";
import { until } from "../support/waiting.js";
import { BALANCER, BALANCER_NAME, COMPUTER, GuideReader, NODES } from "./guide-reader.js";

type Node = (typeof NODES)[number];

const TABLE = "orders";
const LANES = 12;
/** Writes that must be acknowledged before a fault, and again after it. */
const WRITES = 200;

describe(
  "a cluster set up by following the guide for plain Linux machines",
  needs("network namespaces", "systemd machines", "haproxy"),
  () => {
    let reader: GuideReader;
    let gateway: Gateway | undefined;
    let agent: Agent;
    let client: DynamoDBClient;
    let printed: string;

    beforeAll(async () => {
      reader = new GuideReader();
      printed = await reader.follow().catch(async (cause: unknown) => {
        throw new Error(await reader.logTails().catch(String), { cause });
      });
      gateway = new Gateway(reader.network, COMPUTER);
      const key = await reader.run(
        COMPUTER,
        ". ./shop.env; echo -n $AWS_ACCESS_KEY_ID $AWS_SECRET_ACCESS_KEY",
      );
      const [accessKeyId, secretAccessKey] = key.split(" ") as [string, string];
      const ca = await reader.run(COMPUTER, "cat ca.pem");
      agent = new Agent({ ca, servername: BALANCER_NAME, keepAlive: true });
      client = new DynamoDBClient({
        endpoint: `https://${await gateway.to(BALANCER_NAME, 8000)}`,
        region: "us-east-1",
        credentials: { accessKeyId, secretAccessKey },
        requestHandler: { httpsAgent: agent },
      });
    });

    beforeEach(({ onTestFailed }) => onTestFailed(async () => console.log(await reader.logTails())));

    afterAll(async () => {
      gateway?.close();
      await reader.remove();
    });

    it("lets an AWS SDK write and read through the load balancer", () => {
      expect(printed).toBe("hello\n");
    });

    it("has a systemd unit that systemd-analyze finds valid and hardened", async () => {
      expect(await reader.run("db1", "systemd-analyze verify covey.service 2>&1")).toBe("");
      // This fails if the exposure is above 2 out of 10.
      await reader.run("db1", "systemd-analyze security --offline=true --threshold=20 covey.service");
    });

    it("accepts connections to a node's admin port from the load balancer, but not from a client's machine", async () => {
      const connect = "timeout 1 bash -c ': < /dev/tcp/db1/8080'";
      await expect(reader.run(COMPUTER, connect)).rejects.toThrow();
      await reader.run(BALANCER, ": < /dev/tcp/db1/8080");
    });

    it("fails no request of an SDK with default retries when a node is killed, and systemd restarts the node", async () => {
      await underLoad(async () => {
        await untilServing("db2");
        await reader.run("db2", "systemctl kill --signal=KILL covey");
        if (IS_LONG) await untilRestarted();
      });
      await untilRestarted();

      async function untilRestarted(): Promise<void> {
        const countReady = async () => (await logOf("db2")).split('"node":"db2","msg":"ready"').length - 1;
        await until("systemd has restarted the node", async () => (await countReady()) === 2);
        await untilBalanced("db2");
      }
    });

    it.runIf(IS_LONG)("fails no client request when a machine stops responding", async () => {
      await underLoad(async () => {
        await untilServing("db1");
        reader.network.partition([["db2", "db3", BALANCER], ["db1"]]);
        await untilAvoided("db1");
      });
      reader.network.heal();
      await untilBalanced("db1");
    });

    it.runIf(IS_LONG)("fails no client request and logs no error during a rolling restart", async () => {
      const before = await Promise.all(NODES.map(logOf));
      await underLoad(async () => {
        for (const node of NODES) {
          await reader.run(node, "systemctl restart covey");
          await untilBalanced(node);
        }
      });
      for (const [i, node] of NODES.entries()) {
        const log = (await logOf(node)).slice(before[i]!.length);
        expect(log).toContain("drained: ");
        expect(log).not.toMatch(/"level":"(error|fatal)"/);
      }
    });

    it("fails no client request when a node is cut off from its peers, and that node logs the loss of its majority", async () => {
      const untilLogged = (host: string, line: string) =>
        until(`${host} logs "${line}"`, async () => (await logOf(host)).includes(line));
      await underLoad(async () => {
        await untilServing("db3");
        reader.network.partition([["db1", "db2"], ["db3"]]);
        await untilAvoided("db3");
      });
      await untilLogged("db3", "majority lost: this node cannot reach db1, db1-core2, db2, db2-core2;");
      reader.network.heal();
      await untilLogged("db3", "majority restored");
      expect(await logOf("db2")).not.toContain("majority lost");
    });

    it.runIf(IS_LONG)(
      "still serves eventually consistent reads when only one of three machines is left",
      async () => {
        await untilBalanced("db3");
        await Promise.all(["db1", "db2"].map((node) => reader.run(node, "systemctl stop covey")));
        await untilAvoided("db3");
        await expect(put("refused")).rejects.toThrow("has lost its majority");
        const read = new GetItemCommand({ TableName: TABLE, Key: { id: { S: "1" } } });
        expect((await client.send(read)).Item).toMatchObject({ text: { S: "hello" } });
      },
    );

    it.runIf(IS_LONG)("does not let systemd keep restarting a node whose settings are invalid", async () => {
      await reader.run("db1", "sed -i /^COVEY_HOST=/d /etc/covey/covey.env; systemctl start covey");
      const state = () => reader.run("db1", "systemctl show covey --property=SubState,NRestarts");
      await until("the unit has failed", async () => (await state()).includes("SubState=failed"));
      expect(await state()).toContain("NRestarts=0");
      expect(await logOf("db1")).toContain("set --host or COVEY_HOST");
    });

    /** The condition fails if a retry is applied a second time. */
    function put(id: string): Promise<unknown> {
      const Item = { id: { S: id }, text: { S: `message ${id}` } };
      return client.send(
        new PutItemCommand({ TableName: TABLE, Item, ConditionExpression: "attribute_not_exists(id)" }),
      );
    }

    /** Writes without a pause before, during and after `fault`. Expects no error, and finds every write afterwards. */
    async function underLoad(fault: () => Promise<void>): Promise<void> {
      // Start with new connections. A node that was restarted in an earlier test would otherwise have none.
      agent.destroy();
      const acknowledged: string[] = [];
      const errors: string[] = [];
      let isStopped = false;
      const lanes = Array.from({ length: LANES }, async () => {
        while (!isStopped && errors.length === 0) {
          const id = randomUUID();
          await put(id).then(
            () => acknowledged.push(id),
            (error: unknown) => errors.push(String(error)),
          );
        }
      });
      const more = (enough = acknowledged.length + WRITES) =>
        until("writes are acknowledged", () => acknowledged.length >= enough || errors.length > 0);
      try {
        await more();
        await fault();
        await more();
      } finally {
        isStopped = true;
        await Promise.all(lanes);
      }
      expect(errors).toEqual([]);
      expect(await missing(client, TABLE, acknowledged, { consistent: true })).toEqual([]);
    }

    function untilServing(node: Node): Promise<void> {
      const connections = () => reader.run(node, "ss -Htn state established sport = :8000");
      return until(`${node} has clients`, async () => (await connections()) !== "");
    }

    function logOf(host: string): Promise<string> {
      return reader.run(host, "journalctl -u covey -u haproxy -o cat");
    }

    /** Returns true if the load balancer sends new connections to `node`. */
    async function isBalanced(node: Node): Promise<boolean> {
      const changes = new RegExp(`with-majority/node-${NODES.indexOf(node) + 1} is (UP|DOWN)`, "g");
      return [...(await logOf(BALANCER)).matchAll(changes)].at(-1)?.[1] !== "DOWN";
    }

    function untilAvoided(node: Node): Promise<void> {
      return until(`the load balancer avoids ${node}`, async () => !(await isBalanced(node)));
    }

    function untilBalanced(node: Node): Promise<void> {
      return until(`the load balancer uses ${node}`, () => isBalanced(node));
    }
  },
);
