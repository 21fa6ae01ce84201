/**
 * The part of fs-native-extensions 1.5.1 that Covey uses. The package has no types of its own. Its version is pinned because
 * 1.6.0 crashes Node.js 20 when it is loaded.
 */
declare module "fs-native-extensions" {
  /**
   * Takes an exclusive lock that lasts until `fd`, which must be writable, is closed. Returns false if the lock is
   * already held.
   */
  export function tryLock(fd: number): boolean;
}
