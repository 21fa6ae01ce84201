/** Cuts the documentation into passages, because the model reads only the start of a long text. */
import { readdir, readFile } from "node:fs/promises";

const DOCS = new URL("../../docs/", import.meta.url);
const FOLDERS = ["", "concepts/", "modeling/", "runbooks/", "security/"];
/** These pages are lists rather than prose. */
const REFERENCES = ["admin-api.md", "commands.md", "configuration.md", "helm-values.md"];
const CHARACTERS_MIN = 80;
const CHARACTERS_MAX = 600;

/** Returns each paragraph and list item as `{ page, position, heading, text }`, without code and tables. */
export async function readPassages() {
  const passages = [];
  for (const folder of FOLDERS) {
    for (const name of await readdir(new URL(folder, DOCS))) {
      if (!name.endsWith(".md") || REFERENCES.includes(name)) continue;
      const markdown = await readFile(new URL(folder + name, DOCS), "utf8");
      passages.push(...passagesOf(`docs/${folder}${name}`, markdown));
    }
  }
  return passages;
}

function* passagesOf(page, markdown) {
  const prose = markdown
    .replace(/```[^]*?```|<!--[^]*?-->|^\|.*|\*\*/gm, "")
    .replace(/\[([^\]]*)\]\(.*?\)/g, "$1");
  let heading = "";
  for (const [position, block] of prose.split(/\n\s*\n|\n(?=- )/).entries()) {
    const text = block.replace(/\s+/g, " ").trim().slice(0, CHARACTERS_MAX);
    if (text.startsWith("#")) heading = text.replace(/^#+ /, "");
    else if (text.length >= CHARACTERS_MIN) yield { page, position, heading, text };
  }
}
