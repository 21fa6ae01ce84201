/** Runs `kubectl kustomize` as an operator would. It does not need a cluster. */
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parse, parseAllDocuments } from "yaml";

export const DEPLOY = fileURLToPath(new URL("../../../deploy/", import.meta.url));

/** The fields common to all Kubernetes objects. */
export interface KubernetesObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly labels?: Readonly<Record<string, string>>;
  };
}

/** Returns the objects that `kubectl apply -k directory` would send. Throws kubectl's error if it cannot build them. */
export function kustomize(directory: string): KubernetesObject[] {
  const output = execFileSync("kubectl", ["kustomize", directory], { encoding: "utf8" });
  return parseAllDocuments(output).map((document) => document.toJS() as KubernetesObject);
}

/** Builds an overlay with extra components, added to its kustomization file as an operator would add them. */
export function overlayWith(overlay: string, names: readonly string[]): KubernetesObject[] {
  const copy = mkdtempSync(join(tmpdir(), "covey-deploy-"));
  try {
    cpSync(DEPLOY, copy, { recursive: true });
    const file = join(copy, "overlays", overlay, "kustomization.yaml");
    const kustomization = parse(readFileSync(file, "utf8")) as object;
    writeFileSync(
      file,
      JSON.stringify({ ...kustomization, components: names.map((name) => `../../${name}`) }),
    );
    return kustomize(join(copy, "overlays", overlay));
  } finally {
    rmSync(copy, { recursive: true });
  }
}
