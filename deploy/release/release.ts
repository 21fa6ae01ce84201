/** What one release consists of. */
import { join } from "node:path";

export interface Release {
  /** Such as "0.1.0". */
  readonly version: string;
  /** The absolute path of the folder for the artifacts. */
  readonly folder: string;
  /** The repository on GitHub, as "owner/name". Without it, the artifacts name no address. */
  readonly repository?: string | undefined;
}

/** Returns the paths of the artifacts. */
export function artifactsOf({ folder, version }: Release) {
  return {
    server: join(folder, `covey-${version}.tgz`),
    client: join(folder, `covey-client-${version}.tgz`),
    chart: join(folder, `covey-chart-${version}.tgz`),
    image: join(folder, `covey-image-${version}.tar`),
  };
}

/** Returns the name under which the image is published, without its tag. */
export function imageRepositoryOf({ repository }: Release): string {
  return repository === undefined ? "covey" : `ghcr.io/${repository.toLowerCase()}`;
}
