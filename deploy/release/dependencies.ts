/**
 * Lists what a release contains besides Covey's own code: DEPENDENCIES.md for people, and a bill of materials in
 * CycloneDX's format for scanners. The lists come from the built artifacts, because package.json does not say which
 * packages are shipped and which only build or test Covey.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Dependency } from "../package/notices.js";
import { runInImage, type Builder } from "./image.js";
import { outputOf } from "./programs.js";
import { artifactsOf, type Release } from "./release.js";

/** Prints Node.js's version, Debian's, and a line for each Debian package with the licenses that it declares. */
const LIST_IMAGE = `
node -p process.versions.node
. /etc/os-release; echo "$VERSION_ID"
dpkg-query --show --showformat '\${Package} \${Version}\\n' | while read -r name version; do
  licenses=$(sed -n 's/^License: *\\(..*\\)/\\1/p' "/usr/share/doc/$name/copyright" | sort -u | paste -sd ';')
  printf '%s\\t%s\\t%s\\n' "$name" "$version" "$licenses"
done`;

export function writeDependencies(release: Release, builder: Builder): void {
  const { server, client } = artifactsOf(release);
  const bundled = jsonIn<Dependency[]>(server, "dist/covey/dependencies.json");
  const { dependencies } = jsonIn<{ dependencies: Record<string, string> }>(client, "package.json");
  const system = systemPackages(runInImage(release, builder, LIST_IMAGE));
  const installed = Object.entries(dependencies).map(([name, range]) => ({
    ...bundled.find((dependency) => dependency.name === name)!,
    version: range,
  }));
  const page = [
    `# Dependencies of Covey ${release.version}`,
    "Covey's license is Apache-2.0. The chart contains no other software.",
    "## The package covey",
    "It contains this code, and installs nothing else. The full texts are in its `dist/covey/THIRD-PARTY-NOTICES.txt`.",
    tableOf(bundled),
    "## The package covey-client",
    "It contains only Covey's code. npm installs these packages with it, and whatever they depend on.",
    tableOf(installed),
    "## The image",
    "It contains the package covey and this software. The full texts are in `/usr/share/doc` and `/opt/covey/NODE-LICENSE`.",
    tableOf(system),
  ];
  writeFileSync(join(release.folder, "DEPENDENCIES.md"), `${page.join("\n\n")}\n`);
  writeBill(release, "covey", "application", bundled);
  writeBill(release, "covey-image", "container", [...bundled, ...system]);
}

function systemPackages(listing: string): Dependency[] {
  const [node, debian, ...lines] = listing.split("\n");
  const packages = lines.map((line) => {
    const [name, version, licenses] = line.split("\t") as [string, string, string?];
    return {
      name,
      version,
      license: licenses ? licenses.replaceAll(";", "; ") : `see /usr/share/doc/${name}/copyright`,
      purl: `pkg:deb/debian/${name}@${encodeURIComponent(version)}?distro=debian-${debian}`,
    };
  });
  return [{ name: "Node.js", version: node!, license: "MIT", purl: `pkg:generic/node@${node}` }, ...packages];
}

function writeBill(
  { folder, version }: Release,
  name: string,
  type: string,
  list: readonly Dependency[],
): void {
  const bill = {
    bomFormat: "CycloneDX",
    specVersion: "1.6",
    version: 1,
    metadata: { component: { type, name, version, licenses: [{ license: { id: "Apache-2.0" } }] } },
    components: list.map(({ license, ...identity }) => ({
      type: "library",
      ...identity,
      licenses: [{ license: { name: license } }],
    })),
  };
  writeFileSync(join(folder, `${name}-${version}.cdx.json`), `${JSON.stringify(bill, undefined, 2)}\n`);
}

function tableOf(list: readonly Dependency[]): string {
  const rows = list.map(({ name, version, license }) => `| ${name} | ${version ?? ""} | ${license} |`);
  return ["| name | version | license |", "| --- | --- | --- |", ...rows].join("\n");
}

function jsonIn<T>(tarball: string, path: string): T {
  return JSON.parse(outputOf(["tar", "-xzOf", tarball, `package/${path}`])) as T;
}
