/** Runs SeaweedFS, a real S3 server, in a pod. */
import { S3_ENVIRONMENT } from "../../support/s3-server.js";
import { WAIT_S, type Namespace } from "./cluster.js";

const IMAGE = "chrislusf/seaweedfs:4.18";
const PORT = 8333;

/** Starts the server on this machine, with one bucket. Returns its URL. */
export async function startObjectStore(
  namespace: Namespace,
  machine: string,
  bucket: string,
): Promise<string> {
  const metadata = { name: "s3", labels: { app: "s3" } };
  const environment = { ...S3_ENVIRONMENT, WEED_MASTER_VOLUME_GROWTH_COPY_1: "1" };
  const container = {
    name: "s3",
    image: IMAGE,
    command: [
      ...["weed", "server", "-s3", "-ip=127.0.0.1", "-ip.bind=0.0.0.0", "-dir=/tmp", "-master.peers=none"],
      ...["-master.telemetry=false", "-master.volumeSizeLimitMB=256", "-volume.minFreeSpace=0"],
    ],
    env: Object.entries(environment).map(([name, value]) => ({ name, value })),
    resources: { requests: { cpu: "100m" } },
    readinessProbe: { tcpSocket: { port: PORT }, periodSeconds: 2 },
  };
  await namespace.add(
    {
      apiVersion: "v1",
      kind: "Pod",
      metadata,
      // SeaweedFS would take the service's variable S3_PORT for one of its own settings.
      spec: {
        nodeName: machine,
        enableServiceLinks: false,
        terminationGracePeriodSeconds: 1,
        containers: [container],
      },
    },
    {
      apiVersion: "v1",
      kind: "Service",
      metadata,
      spec: { selector: metadata.labels, ports: [{ port: PORT }] },
    },
  );
  await namespace.kubectl("wait", "pod/s3", "--for=condition=Ready", `--timeout=${WAIT_S}s`);
  await namespace.kubectl(
    "exec",
    "s3",
    "--",
    "sh",
    "-c",
    `echo s3.bucket.create -name ${bucket} | weed shell`,
  );
  return `http://s3.${namespace.name}:${PORT}`;
}
