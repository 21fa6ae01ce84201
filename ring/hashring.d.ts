/** Types for the part of `hashring` 3 that `walk.ts` uses. The package ships none. */
declare module "hashring" {
  interface Options {
    /** Default number of virtual nodes per server. */
    readonly "vnode count"?: number;
    /** Ring points taken from each digest, at four bytes per point. */
    readonly replicas?: number;
    /** Size of the key cache, which `find` does not use. */
    readonly "max cache size"?: number;
  }

  export default class HashRing {
    constructor(
      servers: Readonly<Record<string, { readonly vnodes: number }>>,
      algorithm: string,
      options: Options,
    );
    /** The points in ascending order. */
    readonly ring: readonly { readonly value: number; readonly server: string }[];
    /**
     * Returns the index in `ring` of the first point at or after `hash`, an unsigned 32-bit integer. Wraps around to 0.
     */
    find(hash: number): number;
  }
}
