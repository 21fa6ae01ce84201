/**
 * Goal: a node finds its zone on older Kubernetes versions too. Method: run the init container's script against a fake
 * API server.
 */
import { execFile, execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { needs } from "../harness/requirements.js";

const SCRIPT = fileURLToPath(new URL("../../deploy/chart/zone.mjs", import.meta.url));

it(
  "the init container writes the availability zone of its Kubernetes node into a configuration file",
  needs("openssl"),
  async () => {
    const directory = mkdtempSync(join(tmpdir(), "covey-zone-"));
    const [key, certificate, token, file] = ["key", "certificate", "token", "file"].map((name) =>
      join(directory, name),
    );
    const subject = ["-subj", "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1"];
    const newKey = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes"];
    execFileSync("openssl", ["req", "-x509", ...newKey, "-keyout", key!, "-out", certificate!, ...subject], {
      stdio: "ignore",
    });
    writeFileSync(token!, "secret\n");
    const server = createServer(
      { key: readFileSync(key!), cert: readFileSync(certificate!) },
      (request, response) => {
        const { url, headers } = request;
        const known = url === "/api/v1/nodes/machine-1" && headers.authorization === "Bearer secret";
        response.writeHead(known ? 200 : 403);
        response.end(JSON.stringify({ metadata: { labels: { "topology.kubernetes.io/zone": "zone-b" } } }));
      },
    );
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    try {
      const environment = {
        NODE_NAME: "machine-1",
        TOKEN_FILE: token,
        NODE_EXTRA_CA_CERTS: certificate,
        KUBERNETES_SERVICE_HOST: "127.0.0.1",
        KUBERNETES_SERVICE_PORT: String((server.address() as AddressInfo).port),
      };
      await promisify(execFile)(process.execPath, [SCRIPT, file!], { env: environment });
      expect(JSON.parse(readFileSync(file!, "utf8"))).toEqual({ zone: "zone-b" });
    } finally {
      server.close();
      rmSync(directory, { recursive: true });
    }
  },
);
