/** Goal: Docker Compose gives the nodes settings that they accept. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { resolveConfig } from "../../node/config/resolve.js";
import { DEPLOY } from "../support/kubernetes/kubectl.js";

const SECURE = { tls: true, auth: "verify", insecure: false };

it("compose.yaml gives each node a valid configuration that causes no warning", () => {
  const { services } = parse(readFileSync(join(DEPLOY, "compose.yaml"), "utf8"), { merge: true }) as {
    services: Record<string, { environment: Record<string, string>; volumes: string[]; build?: object }>;
  };
  // Only one service may build the image. Docker Compose builds services concurrently, and only the first build can
  // write an image with a given name.
  expect(Object.values(services).filter(({ build }) => build !== undefined)).toHaveLength(1);
  for (const name of ["node-1", "node-2", "node-3"]) {
    const { environment, volumes } = services[name]!;
    expect(volumes).toEqual([`${name}:/data`, "buckets:/buckets", "secret:/etc/covey/secret:ro"]);
    const { config, warnings } = resolveConfig({
      flags: {},
      environment: { COVEY_DATA: "/data", ...environment },
    });
    expect(warnings).toEqual([]);
    expect(config).toMatchObject({
      name,
      advertiseHost: name,
      expect: 3,
      objectStore: "/buckets",
      ...SECURE,
    });
  }
});
