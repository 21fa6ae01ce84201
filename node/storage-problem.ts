import { StartError } from "../core/start-error.js";
import {
  DirectoryInUseError,
  DirectoryNotWritableError,
  ForeignDirectoryError,
  StorageError,
  StoreCorruptError,
} from "../storage/errors.js";

/** Converts a storage error at startup into a StartError for the operator. Returns undefined for any other error. */
export function storageProblem(error: unknown): StartError | undefined {
  if (!(error instanceof StorageError)) return undefined;
  const problem =
    error instanceof DirectoryInUseError
      ? "directory-locked"
      : error instanceof DirectoryNotWritableError
        ? "directory-unwritable"
        : error instanceof ForeignDirectoryError
          ? "directory-foreign"
          : "directory-unusable";
  const remedy =
    error instanceof StoreCorruptError
      ? "; keep this data directory and start the node with an empty one, which the other nodes refill; a cluster of one node must be restored from a backup"
      : "";
  return new StartError(problem, `${error.message}${remedy}`, { cause: error });
}
