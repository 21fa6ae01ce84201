/**
 * `npm run client:pack` builds the standalone `covey-client` package in `dist/covey-client` and puts its tarball next
 * to that folder. The compiler follows the imports of `client/index.ts`, so the package contains only the files the
 * client needs. An argument names another folder to use instead of `dist`.
 */
import { execFileSync } from "node:child_process";
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";

const FOLDER = `${process.argv[2] ?? "dist"}/covey-client`;

interface Manifest {
  readonly version: string;
  readonly license: string;
  readonly type: string;
  readonly engines: object;
  readonly devDependencies: Readonly<Record<string, string>>;
}

// Paths are relative to the repository root, which is where npm runs scripts.
const { version, license, type, engines, devDependencies } = JSON.parse(
  readFileSync("package.json", "utf8"),
) as Manifest;
const manifest = {
  name: "covey-client",
  version,
  description: "The client of Covey, a masterless key-value cluster that speaks the DynamoDB API",
  license,
  type,
  engines,
  exports: { types: "./client/index.d.ts", default: "./client/index.js" },
  dependencies: {
    "@grpc/grpc-js": devDependencies["@grpc/grpc-js"],
    protobufjs: devDependencies["protobufjs"],
  },
};

rmSync(FOLDER, { recursive: true, force: true });
execFileSync("tsc", ["-p", "client/package", "--outDir", FOLDER], { stdio: "inherit" });
for (const name of ["covey.js", "covey.d.ts"])
  cpSync(`proto/generated/${name}`, `${FOLDER}/proto/generated/${name}`);
cpSync("client/package/README.md", `${FOLDER}/README.md`);
cpSync("LICENSE", `${FOLDER}/LICENSE`);
writeFileSync(`${FOLDER}/package.json`, `${JSON.stringify(manifest, undefined, 2)}\n`);
execFileSync("npm", ["pack", "--silent", "--pack-destination", ".."], { cwd: FOLDER, stdio: "inherit" });
