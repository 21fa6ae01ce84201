/** Turns the blocks of a page into a script that calls the functions of reader.sh. */
import { basename } from "node:path";
import type { CodeBlock } from "../../support/code-blocks.js";

/** Whether the reader runs this block, and not another test or nobody. */
export function isForReader({ options }: CodeBlock): boolean {
  return options.by === undefined && options.skip === undefined;
}

/** Throws if the script would not test one of the blocks. */
export function scriptOf(page: string, all: readonly CodeBlock[]): string {
  const blocks = all.filter(isForReader);
  return blocks
    .map((block, i) => {
      const { language, options, line } = block;
      const place = `${page}:${line}`;
      const later = blocks.slice(i + 1);
      if (options.file !== undefined) {
        const name = basename(options.file);
        const isUsed = later.some((other) => other.text.replace(/^(\/\/|#).*/, "").includes(name));
        if (!isUsed) throw new Error(`${place}: no later command names the file ${name}`);
        return call("save", place, options.file, edited(block, place));
      }
      if (isOutput(block)) {
        if (i === 0) throw new Error(`${place}: no command comes before this output`);
        return call("expect_output", place, patternOf(block.text));
      }
      if (language !== "sh") throw new Error(`${place}: no test runs this block`);
      const commands = edited(block, place);
      if (options.background !== undefined)
        return call("run_background", place, commands, options.background);
      if (options.fails !== undefined) return call("run_failing", place, commands);
      if (options.answer !== undefined) return call("run_answering", place, commands, options.answer);
      if (options.eventually !== undefined) {
        const output = later[0] !== undefined && isOutput(later[0]) ? later[0].text : "";
        return call("run_eventually", place, commands, patternOf(output));
      }
      return call(block.isHidden ? "run_hidden" : "run", place, commands);
    })
    .join("");
}

/** Returns a regular expression, for the flag `m`, that finds the lines of `output` in their order. */
export function patternOf(output: string): string {
  const lines = output.split("\n").filter((line) => line.trim() !== "");
  return lines
    .map((line) =>
      line
        .trim()
        .replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")
        .replace(/\s+/g, "[ \\t]+")
        .replaceAll("…", ".*"),
    )
    .map((line) => (line === ".*" ? "" : `^[ \\t]*${line}[ \\t]*$`))
    .filter((line) => line !== "")
    .join("[^]*?");
}

function isOutput({ language, options }: CodeBlock): boolean {
  return language === "text" && options.file === undefined;
}

/** Returns the text with the changes that a reader would make, such as filling in an id. */
function edited({ text, options }: CodeBlock, place: string): string {
  for (const change of options.replace?.split("\n") ?? []) {
    const [from, to] = change.split(" with ");
    if (to === undefined || !text.includes(from!)) throw new Error(`${place}: cannot replace ${change}`);
    text = text.split(from!).join(to);
  }
  return text;
}

function call(name: string, ...args: string[]): string {
  return `${name} ${args.map((arg) => `'${arg.replaceAll("'", "'\\''")}'`).join(" ")}\n`;
}
