/** What a linked region sends and replies. The node's jobs then act on it. */
import { HostileRegion, isRefusedInput, REGION_INPUTS } from "../../support/hostile-region.js";
import { named, withName, type Target } from "../target.js";

export const REGIONS: Record<string, Target> = {
  "region-input": {
    covers: [
      "database/global",
      "database/jobs/global",
      "database/operations",
      "database/replica",
      "database/tables",
      "database/validation",
    ],
    seeds: () => Object.entries(REGION_INPUTS).map(([way, valid]) => withName(way, JSON.stringify(valid))),
    refusals: [],
    run: async (bytes) => {
      const [way, json] = named(bytes);
      if (!Object.hasOwn(REGION_INPUTS, way)) return false;
      const region = await HostileRegion.start();
      try {
        return await region.deliver(way, json.toString());
      } catch (error) {
        if (!isRefusedInput(error)) throw error;
        return false;
      } finally {
        await region.settle();
      }
    },
  },
};
