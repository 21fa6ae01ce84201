/** Generates the metric tables in docs/metrics.md from a node's metric descriptions. */

const BEGIN = "<!-- metrics: made by test/end-to-end/operations/monitoring.test.ts -->";
const END = "<!-- end of metrics -->";

/** The page's sections, in order. A metric goes in the first section whose pattern matches its name. */
const SECTIONS: readonly (readonly [string, RegExp])[] = [
  ["Node", /^covey_(build|ready|insecure)/],
  ["Requests", /^covey_(admission|request|http|memory)/],
  ["Event loop", /^covey_(long_turn|step|cpu)/],
  ["Signatures and audit log", /^covey_(auth|audit)_/],
  ["Tables", /^covey_(table|capacity|consumed|throttled|items|stream)/],
  ["Vector search", /^covey_vector_/],
  ["Global indexes", /^covey_(outbox|index)/],
  ["Global tables", /^covey_global_/],
  ["Triggers and sinks", /^covey_subscription_/],
  ["Backups", /^covey_backup_/],
  ["Background jobs", /^covey_(job|background)_/],
  [
    "Leaders and logs",
    /^covey_(elections|leader|log|operations|barrier|quorum|clock|partitions_(leading|w))/,
  ],
  ["Replicas, hints and transfers", /^covey_(partitions|hints|stand_in|catch_up|transfer)/],
  ["Scrub", /^covey_scrub/],
  ["Members and topology", /^covey_(gossip|peers|topology)/],
  ["Disk and store", /^covey_(cache|disk|store)/],
];
/** The metrics that Prometheus's client library adds. The page only names them. */
const STANDARD = /^(process|nodejs)_/;

/** Returns `page` with its tables regenerated from `metrics`, a node's response in Prometheus text format. */
export function withMetrics(page: string, metrics: string): string {
  const [before, after] = [page.indexOf(BEGIN), page.indexOf(END)];
  if (before < 0 || after < before) throw new Error("docs/metrics.md has lost the marks around its lists");
  const types = new Map(
    [...metrics.matchAll(/^# TYPE (\S+) (\S+)$/gm)].map(([, name, type]) => [name!, type!]),
  );
  const lists = new Map<string, string[]>(SECTIONS.map(([title]) => [title, []]));
  for (const [, name, help] of metrics.matchAll(/^# HELP (\S+) (.*)$/gm)) {
    if (STANDARD.test(name!)) continue;
    const section = SECTIONS.find(([, pattern]) => pattern.test(name!));
    if (section === undefined) throw new Error(`no section of docs/metrics.md is for ${name}`);
    // The page says which type a name implies.
    const type = types.get(name!);
    const note = type === (name!.endsWith("_total") ? "counter" : "gauge") ? "" : ` (${type})`;
    lists.get(section[0])!.push(`| \`${name}\`${note} | ${help} |`);
  }
  const sections = Array.from(lists, ([title, rows]) =>
    [`### ${title}`, "", "| metric | meaning |", "| --- | --- |", ...rows.sort(), ""].join("\n"),
  );
  const standard = [...types.keys()].filter((name) => STANDARD.test(name)).sort();
  sections.push(
    `### Process\n\nThese are the usual metrics of a Node.js process: ${standard.map((name) => `\`${name}\``).join(", ")}.\n`,
  );
  return `${page.slice(0, before)}${BEGIN}\n\n${sections.join("\n")}\n${page.slice(after)}`;
}
