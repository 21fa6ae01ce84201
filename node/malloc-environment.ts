/**
 * Environment variables that every launcher must set for a node. glibc reads them before the program starts, and other
 * C libraries ignore them. The `covey` command cannot set them itself (ADR 0015).
 *
 * By default, once a large block has been freed, glibc allocates blocks up to that size (at most 32 MiB) from its heap,
 * and it never returns heap memory below a block that is still in use. With a fixed threshold, each block of 2 MiB or
 * more gets its own mapping, which goes back to the OS when freed. A lower threshold returns more memory but causes
 * page faults: at 128 KiB, a 1 MB Query takes twice as long. The trim threshold keeps up to 16 MiB free at the top of
 * the heap, so that the heap does not repeatedly shrink and grow.
 */
export const MALLOC_ENVIRONMENT: Readonly<Record<string, string>> = {
  MALLOC_MMAP_THRESHOLD_: "2097152",
  MALLOC_TRIM_THRESHOLD_: "16777216",
};
