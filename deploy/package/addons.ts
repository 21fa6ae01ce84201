/**
 * The two native addons. Their npm packages hold 185 MB of binaries, most of them for phones or for another runtime. The
 * package `covey` therefore carries the binaries that Node.js can use, and does not depend on those packages.
 */
import { cp } from "node:fs/promises";
import { join } from "node:path";
import type { Plugin } from "rolldown";

const ADDONS = ["rocksdb-native", "sodium-native"];

/** Values of `${process.platform}-${process.arch}`. The Linux binaries need glibc. */
const PLATFORMS = ["darwin-arm64", "darwin-x64", "linux-arm64", "linux-x64", "win32-arm64", "win32-x64"];

/** Replaces the module in which each addon searches for its binary, and copies the binaries to `directory`/addons. */
export function addons(root: string, directory: string): Plugin {
  const bindings = new Map(ADDONS.map((name) => [join(root, "node_modules", name, "binding.js"), name]));
  return {
    name: "addons",
    load: {
      filter: { id: /binding\.js$/ },
      handler: (path) => (bindings.has(path) ? binding(bindings.get(path)!) : undefined),
    },
    async writeBundle() {
      for (const name of ADDONS) {
        for (const platform of PLATFORMS) {
          const file = join(platform, `${name}.node`);
          await cp(join(root, "node_modules", name, "prebuilds", file), join(directory, "addons", file));
        }
      }
    },
  };
}

/** Returns a module that loads the addon's binary. It becomes part of a file in the folder `chunks`. */
function binding(name: string): string {
  return `
    const platform = process.platform + "-" + process.arch;
    if (!${JSON.stringify(PLATFORMS)}.includes(platform))
      throw new Error("Covey does not run on " + platform + ", only on ${PLATFORMS.join(", ")}");
    module.exports = require("../addons/" + platform + "/${name}.node");
  `;
}
