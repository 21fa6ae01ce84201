/** Groups profiled functions by origin: a Covey folder, a package, Node.js or native code. */
import { fileURLToPath } from "node:url";
import type { CallFrame } from "./cpu-profile.js";

const NATIVE_GROUPS: Readonly<Record<string, string>> = {
  "(garbage collector)": "garbage collection",
  "(program)": "native code and system calls",
  "(idle)": "idle",
};

/** Returns a frame's group. `root` is the directory that contains Covey's folders, with a trailing slash. */
export function groupOf({ functionName, url }: CallFrame, root: string): string {
  if (url === "") return NATIVE_GROUPS[functionName] ?? "built-in functions";
  if (url.startsWith("node:")) return "Node.js";
  const path = url.startsWith("file:") ? fileURLToPath(url) : url;
  const packageName = /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path)?.[1];
  if (packageName !== undefined) return packageName;
  if (!path.startsWith(root)) return "other";
  const folders = path.slice(root.length).split("/").slice(0, -1);
  return folders.slice(0, 2).join("/") || "other";
}
