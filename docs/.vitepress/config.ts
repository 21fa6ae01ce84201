/** The documentation site. CONTRIBUTING.md says how to view and build it. */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { Application } from "typedoc";
import { defineConfig } from "vitepress";
import manifest from "../../package.json" with { type: "json" };
import { anchorOf, REPOSITORY, sitePathOf } from "./links.js";
import { collectPages } from "./pages.js";
import { CLIENT_REFERENCE, sections } from "./sidebar.js";

/** VitePress reads this copy of the pages, in which links lead to the site's own paths. */
const PAGES = join(import.meta.dirname, "pages");
const base = process.env["DOCS_BASE"] ?? "/";
const repository = process.env["GITHUB_REPOSITORY"];
const link = (path: string): string => `/${sitePathOf(path).replace(/(index)?\.md$/, "")}`;

function writePages(): void {
  const listed = sections().flatMap(({ pages }) => pages.map(({ path }) => path));
  const files = collectPages(["docs/index.md", ...listed.filter((path) => path !== CLIENT_REFERENCE)]);
  files.set("public/logo.svg", readFileSync(join(REPOSITORY, "console/app/logo.svg")));
  for (const [path, contents] of files) {
    const file = join(PAGES, path);
    if (existsSync(file) && readFileSync(file).equals(Buffer.from(contents))) continue;
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, contents);
  }
}

async function writeClientReference(): Promise<void> {
  const typedoc = await Application.bootstrapWithPlugins({
    options: join(import.meta.dirname, "typedoc.json"),
  });
  const project = await typedoc.convert();
  if (project !== undefined) await typedoc.generateOutputs(project);
  if (project === undefined || typedoc.logger.hasErrors()) throw new Error("typedoc failed");
}

if (!process.argv.includes("preview")) {
  rmSync(PAGES, { recursive: true, force: true });
  writePages();
  await writeClientReference();
}

export default defineConfig({
  title: "Covey",
  description: manifest.description,
  lang: "en-US",
  base,
  srcDir: PAGES,
  outDir: join(REPOSITORY, "dist/site"),
  cacheDir: "node_modules/.cache",
  // Without this, every page would contain the sidebar's data.
  metaChunk: true,
  ignoreDeadLinks: "localhostLinks",
  head: [["link", { rel: "icon", href: `${base}logo.svg` }]],
  markdown: {
    anchor: { slugify: anchorOf },
    // Braces are text on GitHub, so they must not be read as attributes or as Vue's expressions.
    attrs: { disable: true },
    config: (markdown) => {
      for (const name of ["text", "code_inline"]) {
        const render = markdown.renderer.rules[name]!;
        markdown.renderer.rules[name] = (...args) => render(...args).replaceAll("{{", "{<!---->{");
      }
      // Browsers would break a flag after any of its hyphens.
      const renderCode = markdown.renderer.rules.code_inline!;
      markdown.renderer.rules.code_inline = (tokens, index, ...rest) => {
        if (/^--[\w-]+$/.test(tokens[index]!.content)) tokens[index]!.attrJoin("class", "flag");
        return renderCode(tokens, index, ...rest);
      };
    },
  },
  themeConfig: {
    logo: "/logo.svg",
    nav: [
      { text: "Tutorial", link: link("docs/tutorial.md") },
      { text: "Guides", link: link("docs/testing.md") },
      { text: "Concepts", link: link(sections().find(({ title }) => title === "Concepts")!.pages[0]!.path) },
      { text: "Reference", link: link("docs/commands.md") },
      { text: manifest.version, link: link("CHANGELOG.md") },
    ],
    sidebar: sections().map(({ title, isCollapsed, pages }) => ({
      text: title,
      collapsed: isCollapsed,
      items: pages.map(({ path, title }) => ({ text: title, link: link(path) })),
    })),
    outline: [2, 3],
    socialLinks: repository ? [{ icon: "github", link: `https://github.com/${repository}` }] : [],
    footer: { message: "Apache-2.0. Amazon DynamoDB is a trademark of Amazon.com, Inc. or its affiliates." },
    search: {
      provider: "local",
      options: {
        detailedView: true,
        miniSearch: {
          options: {
            // Terms match as prefixes, so a query's "a" would match half of all words.
            processTerm: (term) =>
              /^(an?|the|to|of|in|on|is|do|how|i|my)$/i.test(term) ? null : term.toLowerCase(),
          },
          searchOptions: {
            combineWith: "AND",
            // Guides come before the pages for contributors and the client's many types.
            boostDocument: (id: string) =>
              /\/(adr|client|repository\/[a-z]+)\/|\/(protocol|admin-api)/.test(id) ? 0.3 : 1,
          },
        },
      },
    },
  },
  vite: {
    // The search index is large, and is loaded only for a search.
    build: { chunkSizeWarningLimit: 2000 },
    plugins: [
      {
        name: "copy-changed-pages",
        configureServer({ watcher }) {
          watcher.add([join(REPOSITORY, "docs"), join(REPOSITORY, "README.md")]).on("change", (file) => {
            if (file.endsWith(".md") && !file.startsWith(PAGES)) writePages();
          });
        },
      },
    ],
  },
});
