import manifest from "../package.json" with { type: "json" };

/** Covey's version, such as "0.1.0". */
export const VERSION: string = manifest.version;
