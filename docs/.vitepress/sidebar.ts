/** The order of the site's pages. test/docs-site.test.ts fails for a page of docs/ that is not listed here. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { REPOSITORY, titleOf } from "./links.js";

/** A path in the repository, with a title if the page's own is too long or does not fit the sidebar. */
type Entry = string | readonly [path: string, title: string];

export interface Section {
  readonly title: string;
  readonly isCollapsed: boolean;
  readonly pages: readonly { readonly path: string; readonly title: string }[];
}

/** Where the pages that typedoc writes appear. There is no such file in the repository. */
export const CLIENT_REFERENCE = "docs/client/README.md";

export function sections(): Section[] {
  return [
    section("Start", [
      ["README.md", "What Covey is"],
      ["docs/install.md", "Install"],
      ["docs/tutorial.md", "Tutorial"],
    ]),
    section("Build with Covey", [
      ["docs/testing.md", "Test suites"],
      ["docs/templates.md", "CDK, SAM and Serverless"],
      ["docs/from-dynamodb.md", "Moving from DynamoDB"],
      ["docs/cli.md", "The command line"],
      ["docs/console.md", "The console"],
      ["client/package/README.md", "The TypeScript client"],
      "docs/vectors.md",
      "docs/triggers.md",
      ["docs/sinks.md", "Sinks"],
      ["docs/search-sync.md", "Search indexes"],
      "docs/terraform.md",
      "docs/recipes.md",
      ["examples/README.md", "Examples"],
    ]),
    section("Data modeling", ["docs/modeling/leaderboard.md", ...folder("docs/modeling")]),
    section("Run a cluster", [
      ["docs/machines.md", "Plain machines"],
      ["docs/kubernetes.md", "Kubernetes"],
      ["docs/autoscaling.md", "The controller and autoscaling"],
      ["docs/backup.md", "Backup and restore"],
      "docs/backup-store.md",
      "docs/global-tables.md",
      ["docs/upgrades.md", "Upgrades"],
      ["docs/operations.md", "Operations"],
      "docs/recovery.md",
      ["docs/sizing.md", "Sizing"],
      "docs/capacity.md",
      ["docs/balancing.md", "Uneven load"],
      ["docs/overload.md", "Overload"],
      ["docs/tracing.md", "Tracing"],
    ]),
    section("Security", [
      ["SECURITY.md", "Overview and setup"],
      "docs/security/tls.md",
      "docs/security/identities.md",
      ["docs/security/web-identities.md", "Web identities"],
      ["docs/security/sign-in.md", "Single sign-on"],
      "docs/security/policies.md",
      "docs/security/tenants.md",
      ...folder("docs/security"),
    ]),
    section("Concepts", [
      "docs/concepts/ring.md",
      "docs/concepts/replication.md",
      ...folder("docs/concepts"),
      ["docs/guarantees.md", "Guarantees"],
      "docs/limitations.md",
      "docs/cache.md",
      "docs/performance.md",
    ]),
    section("Reference", [
      "docs/commands.md",
      ["docs/configuration.md", "Settings"],
      ["docs/helm-values.md", "Helm values"],
      "docs/metrics.md",
      "docs/admin-api.md",
      ["docs/compatibility.md", "DynamoDB compatibility"],
      ["docs/stability.md", "Stability"],
      [CLIENT_REFERENCE, "Client API"],
      "CHANGELOG.md",
    ]),
    section("Runbooks", [["docs/runbooks/README.md", "All alerts"], ...folder("docs/runbooks")], true),
    section(
      "Internals",
      ["docs/tour.md", "ARCHITECTURE.md", ["docs/protocol.md", "The protocol"], "CONTRIBUTING.md"],
      true,
    ),
    section("Design decisions", folder("docs/adr"), true),
  ];
}

/** A page that is listed twice keeps its first place. */
function section(title: string, entries: readonly Entry[], isCollapsed = false): Section {
  const pages = entries
    .map((entry) => (typeof entry === "string" ? ([entry, titleOf(entry)] as const) : entry))
    .filter(([path], i, all) => all.findIndex(([other]) => other === path) === i)
    .map(([path, title]) => ({ path, title }));
  return { title, isCollapsed, pages };
}

function folder(path: string): string[] {
  const names = readdirSync(join(REPOSITORY, path)).filter((name) => name.endsWith(".md"));
  return names.sort().map((name) => `${path}/${name}`);
}
