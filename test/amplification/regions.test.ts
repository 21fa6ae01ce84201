import { describe, expect, it } from "vitest";
import { CoveyError } from "../../core/errors.js";
import { RECORD_BYTES_MAX } from "../../database/tables/shared-record.js";
import { settingsOf } from "../../database/global/settings.js";
import { REGION_OPERATIONS } from "../../database/operations/index.js";
import { jsonText } from "../../database/responses/json-bytes.js";
import { errorResponse } from "../../node/http/error-body.js";
import { HostileRegion, isRefusedInput, REGION_INPUTS } from "../support/hostile-region.js";
import { excesses, hostileInputs } from "./hostile.js";

const KIB = 1024;

it("every operation between regions has an input", () => {
  for (const { name } of REGION_OPERATIONS) expect(Object.keys(REGION_INPUTS)).toContain(`request ${name}`);
});

describe.each(Object.entries(REGION_INPUTS))("another region's %s", (way, valid) => {
  it("is accepted and applied if it is valid", async () => {
    const region = await HostileRegion.start();
    await region.deliver(way, JSON.stringify(valid));
    await region.settle();
    expect(JSON.stringify(region.node.logged)).not.toMatch(/invalid reply|table Things.*cannot be applied/);
    if (way.startsWith("setting"))
      expect([...settingsOf(region.table).values()]).toContain(JSON.stringify(valid));
  });

  it("stops no job, and uses bounded storage and output, when any one field holds a malicious value", async () => {
    const found: string[] = [];
    let region: HostileRegion | undefined;
    for (const { what, json } of hostileInputs(valid)) {
      region ??= await HostileRegion.start();
      const { group, logged } = region.node;
      const [text, { bytes, version }] = [json(), group];
      const response = await region.deliver(way, text).catch((error: unknown) => {
        if (isRefusedInput(error)) return error;
        throw new Error(`${what} ends with a bug`, { cause: error });
      });
      const hasFailed = response instanceof CoveyError;
      if (!hasFailed || group.version !== version) {
        await region.settle();
        region = undefined;
      }
      // A setting is stored and returned as JSON inside JSON.
      const copyBytes = 2 * Buffer.byteLength(text) + 8 * KIB;
      found.push(
        ...excesses(what, {
          response: hasFailed
            ? [errorResponse(response).body.length, 52 * KIB]
            : [jsonText(response)?.length ?? 0, copyBytes],
          log: [JSON.stringify(logged).length, 8 * KIB],
          "the system group's growth": [group.bytes - bytes, Math.min(copyBytes, RECORD_BYTES_MAX + 8 * KIB)],
        }),
      );
    }
    await region?.settle();
    expect(found).toEqual([]);
  });
});
