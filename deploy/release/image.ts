/** Builds the container image from the server package, with Docker, Podman or Buildah. */
import { cpSync } from "node:fs";
import { basename, join } from "node:path";
import { outputOf, run } from "./programs.js";
import { artifactsOf, type Release } from "./release.js";

/** In order of preference. */
export const BUILDERS = ["docker", "podman", "buildah"] as const;
export type Builder = (typeof BUILDERS)[number];

export interface ImageOptions {
  readonly builder: Builder;
  /** These replace the Dockerfile's `BUILD_IMAGE` and `BASE_IMAGE`. */
  readonly buildImage?: string | undefined;
  readonly baseImage?: string | undefined;
}

/** Writes an archive for `docker load`, and leaves the image in the builder's store. `work` is an empty folder. */
export function buildImage(release: Release, work: string, options: ImageOptions): void {
  const { builder, buildImage, baseImage } = options;
  const { server, image } = artifactsOf(release);
  cpSync(server, join(work, basename(server)));
  const labels = {
    version: release.version,
    revision: outputOf(["git", "rev-parse", "HEAD"]),
    source: release.repository && `https://github.com/${release.repository}`,
  };
  run([
    ...[builder, "build", "--file", "deploy/Dockerfile", "--tag", nameOf(release)],
    ...flags("--build-arg", "", { BUILD_IMAGE: buildImage, BASE_IMAGE: baseImage }),
    ...flags("--label", "org.opencontainers.image.", labels),
    work,
  ]);
  // The archive is not compressed, because kind and some versions of Podman could not load it.
  if (builder === "docker") run([builder, "save", "--output", image, nameOf(release)]);
  else run([builder, "push", "--quiet", nameOf(release), `docker-archive:${image}:${nameOf(release)}`]);
}

/** Runs a shell script in the image that `buildImage` left, and returns its output. */
export function runInImage(release: Release, builder: Builder, script: string): string {
  if (builder !== "buildah")
    return outputOf([
      builder,
      "run",
      "--rm",
      "--network",
      "none",
      "--entrypoint",
      "sh",
      nameOf(release),
      "-ec",
      script,
    ]);
  const container = outputOf([builder, "from", "--pull-never", nameOf(release)]);
  try {
    return outputOf([builder, "run", container, "--", "sh", "-ec", script]);
  } finally {
    outputOf([builder, "rm", container]);
  }
}

function nameOf({ version }: Release): string {
  return `covey:${version}`;
}

function flags(flag: string, prefix: string, values: Record<string, string | undefined>): string[] {
  return Object.entries(values).flatMap(([name, value]) =>
    value ? [flag, `${prefix}${name}=${value}`] : [],
  );
}
