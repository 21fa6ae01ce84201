/** `covey backup` and `covey restore`, run in this process against two nodes of `covey dev` that share a store. */
import { mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable, Writable } from "node:stream";
import { Command } from "commander";
import { afterAll, beforeAll, expect, it } from "vitest";
import { addBackupCommands } from "../../../cli/backup/commands.js";
import { addDataCommands } from "../../../cli/data/commands.js";
import { SystemClock } from "../../../core/system.js";
import { ensureSecretFile } from "../../../node/security/secret-file.js";
import { startDevNode, type DevNode } from "../support/dev-node.js";
import { until } from "../support/waiting.js";

const directory = mkdtempSync(join(tmpdir(), "covey-backup-commands-"));
const store = join(directory, "buckets");
let old: DevNode;
let fresh: DevNode;

beforeAll(async () => {
  mkdirSync(store);
  await ensureSecretFile(join(directory, "secret"));
  const start = () =>
    startDevNode("--object-store", store, "--cluster-secret-file", join(directory, "secret"));
  [old, fresh] = await Promise.all([start(), start()]);
});
afterAll(async () => {
  await Promise.all([old.stop(), fresh.stop()]);
  rmSync(directory, { recursive: true });
});

/** Runs a command line, in which quotes group words. Returns its output and notes, and the error that it ended with. */
async function covey(node: DevNode, line: string, nowMs?: number): Promise<string> {
  let printed = "";
  const print = (text: string | Buffer): void => void (printed += text.toString());
  const stdout = new Writable({ write: (chunk: Buffer, _, done) => done(void print(chunk)) });
  const clock = Object.assign(new SystemClock(), { wallMs: () => nowMs ?? Date.now() });
  const context = {
    clock,
    httpAddress: node.endpoint,
    adminAddress: node.adminEndpoint,
    confirm: () => Promise.resolve(false),
    stdin: () => Readable.from([]),
    stdout: () => stdout,
    note: (text: string) => print(`${text}\n`),
  };
  const program = new Command("covey").exitOverride().configureOutput({ writeOut: print });
  for (const add of [addDataCommands, addBackupCommands]) add(program, context, (done) => done);
  const words = [...line.matchAll(/(['"])(.*?)\1|\S+/g)].map(([word, , quoted]) => quoted ?? word);
  // The flag keeps the AWS settings of this machine from redirecting the test.
  const endpoint = /^(restore --|backup (adopt-store|jobs|cancel))/.test(line)
    ? []
    : ["--endpoint", node.endpoint];
  await program
    .parseAsync([...words, ...endpoint], { from: "user" })
    .catch(({ message }: Error) => print(`error: ${message}\n`));
  return printed;
}

it("covey restore brings back a deleted table, and covey backup verify names a backup's missing object", async () => {
  await covey(old, "table create carts --key id:N");
  await covey(old, `put carts '{"id":3}'`);
  await covey(old, "backup create carts only");
  expect(await covey(old, "restore carts")).toContain("name it with --to");
  expect(await covey(old, "restore carts --to copy")).toContain("no point-in-time recovery; pass --backup");
  await covey(old, "table delete carts --yes");
  await covey(old, "restore carts");
  expect(await covey(old, "scan carts")).toBe('{"id":3}\n');

  const object = readdirSync(store, { recursive: true, encoding: "utf8" }).find((name) =>
    /base\/\d+\/./.test(name),
  )!;
  rmSync(join(store, object));
  expect(await covey(old, "backup verify carts only")).toContain(
    `${object.split("/").slice(2).join("/")} is missing\nerror: `,
  );
  expect(await covey(old, "restore carts --to copy --backup only")).toContain(
    "error: the restore has failed",
  );
});

it("covey backup describe shows a vector index, and covey restore keeps it", async () => {
  await covey(old, "table create books --key id:N --vector-index similar=v:2,filter=year:N");
  await covey(old, `put books '{"id":3,"v":[1,0]}'`);
  await covey(old, "backup create books only");
  expect(await covey(old, "backup describe books only --output csv")).toContain(
    'vector index similar,"v:2,distance=cosine,filter=year"',
  );
  await covey(old, "restore books --to novels --backup only");
  expect(await covey(old, "search novels --vector 0,1")).toBe('{"score":1,"item":{"id":3}}\n');
  for (const line of ["backup delete books only", "table delete books", "table delete novels"])
    await covey(old, `${line} --yes`);
});

it("runs every example in the help of backup and restore", async () => {
  const names = [
    "pitr",
    "create",
    "list",
    "describe",
    "verify",
    "delete",
    "jobs",
    "cancel",
    "adopt-store",
  ].map((name) => `backup ${name}`);
  const helps = await Promise.all([...names, "restore"].map((name) => covey(old, `${name} --help`)));
  const examples = new Set(helps.flatMap((help) => help.match(/(?<=^ {2}covey ).*/gm)!));
  const example = (line: string, node = old, nowMs?: number): Promise<string> => {
    expect(examples.delete(line), line).toBe(true);
    return covey(node, line, nowMs);
  };
  const [one, two] = ['{"id":1}\n', '{"id":2}\n'];
  await covey(old, "table create orders --key id:N --index by_user=user:S");
  await covey(old, `put orders '${one.trim()}'`);

  const window = JSON.parse(/{.*/.exec(await example("backup pitr orders on --days 7"))![0]);
  expect(window).toMatchObject({ pitr: "on", days: 7, earliest: expect.stringMatching(/Z$/) });
  expect(await example("backup create orders before-upgrade")).toContain('created backup "before-upgrade"');
  await covey(old, "delete orders 1 --yes");
  await covey(old, `put orders '${two.trim()}'`);
  expect(JSON.parse(await example("backup pitr orders"))).toMatchObject({ earliest: window.earliest });
  expect(JSON.parse((await example("backup list")).trim().split("\n").at(-1)!)).toMatchObject({
    name: "before-upgrade",
    status: "AVAILABLE",
  });
  const [{ arn }] = JSON.parse(await example("backup list orders --output json"));
  expect(JSON.parse(await example("backup describe orders before-upgrade")).BackupDetails.BackupArn).toBe(
    arn,
  );
  expect(await covey(old, `backup describe orders ${arn.split("/").at(-1)} --output csv`)).toContain(
    "index by_user,user\n",
  );
  expect(await example("backup verify orders")).toContain("complete and undamaged");
  expect(await example("backup verify orders before-upgrade --drill")).toMatch(
    /restored 1 item .* read all of them back/,
  );

  // The command's clock is set so that ten minutes ago is the start of the window. covey dev accepts any signature.
  const nowMs = Date.parse(window.earliest) + 600_000;
  expect(await example("restore orders --to orders-before --time '10m ago'", old, nowMs)).toContain(
    "restored table",
  );
  await example("restore orders --to orders-old --backup before-upgrade");
  for (const name of ["orders-before", "orders-old"]) expect(await covey(old, `scan ${name}`)).toBe(one);

  // A backup makes the window catch up at once.
  await covey(old, "backup create orders");
  const { latest } = JSON.parse(await covey(old, "backup pitr orders"));
  await until(
    "the store has the latest point",
    async () => /as of (\S+),/.exec(await covey(fresh, "restore --dry-run"))![1]! >= latest,
  );
  expect(await example("restore --dry-run", fresh)).toMatch(/^orders +restore +PITR /m);
  const early = `restore orders --to early --time ${window.earliest}`;
  const [option] = /--cluster \w+/.exec(await covey(fresh, early))!;
  expect(await covey(fresh, `${early} ${option}`)).toContain("restored table");
  expect(await example("restore --yes", fresh)).toContain("done: 1 of ");
  expect([await covey(fresh, "scan early"), await covey(fresh, "scan orders")]).toEqual([one, two]);

  expect(await covey(fresh, `backup verify orders --admin ${old.adminEndpoint}`)).toMatch(
    /^error: .*check --admin/,
  );

  expect(await covey(old, "backup pitr orders off")).toContain("error: canceled");
  expect(JSON.parse(await example("backup pitr orders off --yes"))).toEqual({ table: "orders", pitr: "off" });
  expect(await covey(old, "backup delete orders before-upgrade")).toContain("error: canceled");
  await example("backup delete orders before-upgrade --yes");
  expect(await covey(old, "backup list")).not.toContain("before-upgrade");

  await covey(old, "backup pitr orders on");
  // The node is writing to the bucket, so removing its files one by one could fail.
  renameSync(join(store, "covey-backups"), join(directory, "lost"));
  expect(await covey(old, "backup verify orders --timeout 1s")).toMatch(
    /^error: .* cannot use the object store/m,
  );
  const jobs = (await example("backup jobs")).trim().split("\n");
  const { id } = JSON.parse(jobs.find((job) => job.includes('"verification"'))!);
  expect(await example("backup cancel 01893456000000-0a1b2c3d")).toContain("error: no job");
  expect(await covey(old, `backup cancel ${id}`)).toContain("error: the job continues");
  expect(await covey(old, `backup cancel ${id} --yes`)).toContain(
    'canceled the verification of table "orders"',
  );
  expect(await covey(old, "backup jobs")).not.toContain(id);
  expect(await covey(old, "backup adopt-store")).toContain("error: canceled");
  expect(await example("backup adopt-store --yes")).toContain("the cluster now uses");
  expect(await covey(old, "backup list")).not.toContain("AVAILABLE");
  expect([...examples]).toEqual([]);
});

it.each([
  ["backup describe orders nothing", 'table "orders" has no backup "nothing"'],
  ["backup create nothing", 'there is no table "nothing"'],
  ["backup pitr orders --days 3", '--days needs "on"'],
  ["backup adopt-store --endpoint http://other", "only the admin port"],
  ["restore nothing", 'there is no table "nothing", and no backup of it'],
  ["restore orders --dry-run", "are for a whole cluster"],
  ["restore --to copy", "--to is for one table"],
])(
  "a backup or restore command with an unknown table or backup, or with conflicting flags, fails and says why: covey %s",
  async (line, message) => {
    expect(await covey(old, line)).toMatch(new RegExp(`^error: .*${message}`));
  },
);
