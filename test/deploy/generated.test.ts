/** Goal: the files that are generated from the chart are up to date. Run this file with `-u` to write them. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { needs } from "../harness/requirements.js";
import { CHART, DEPLOY, helmTemplate } from "../support/kubernetes/kubectl.js";
import { valuesReference, valuesSchema } from "./chart-values.js";

const HEADER = "# Rendered from deploy/chart by test/deploy/generated.test.ts. Do not edit.\n";
const production = parse(readFileSync(join(CHART, "values-production.yaml"), "utf8")) as object;

it("the Helm chart's generated JSON schema and reference page are up to date with values.yaml", async () => {
  await expect(valuesSchema()).toMatchFileSnapshot(join(CHART, "values.schema.json"));
  await expect(valuesReference()).toMatchFileSnapshot(join(DEPLOY, "../docs/helm-values.md"));
});

describe("the kustomize files", needs("helm"), () => {
  /** Groups the rendered documents by their template. */
  function render(values: object): Map<string, string[]> {
    const parts = helmTemplate({ values }).split(/^---\n# Source: covey\/templates\/(.+)\n/m);
    const templates = new Map<string, string[]>();
    for (let i = 1; i < parts.length; i += 2)
      templates.set(parts[i]!, [...(templates.get(parts[i]!) ?? []), `${parts[i + 1]!.trim()}\n`]);
    return templates;
  }

  it("are up to date with the Helm chart: the base holds its default manifests, the overlay those that production values change", async () => {
    const base = render({});
    for (const [template, documents] of base)
      await expect(HEADER + documents.join("---\n")).toMatchFileSnapshot(
        join(DEPLOY, "base/rendered", template),
      );
    for (const [template, documents] of render(production)) {
      const changed = documents.filter((document) => !base.get(template)?.includes(document));
      const file = join(DEPLOY, "overlays/production/rendered", template);
      if (changed.length > 0) await expect(HEADER + changed.join("---\n")).toMatchFileSnapshot(file);
    }
  });
});
