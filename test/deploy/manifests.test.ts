/**
 * Goal: `kubectl apply -k` accepts every object. Method: render and validate each overlay, both alone and with all
 * components.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { resolveConfig } from "../../node/config/resolve.js";
import { needs } from "../harness/requirements.js";
import { DEPLOY, kustomize, overlayWith, type KubernetesObject } from "../support/kubernetes/kubectl.js";
import { environmentOf } from "../support/kubernetes/pod-environment.js";
import { statefulSetOf, type StatefulSet } from "../support/kubernetes/stateful-set.js";
import { validationErrors } from "../support/kubernetes/validate.js";

const overlays = readdirSync(join(DEPLOY, "overlays"));

const SECURE = { tls: true, auth: "verify", insecure: false };

const components = [
  ...readdirSync(join(DEPLOY, "components")).map((name) => `components/${name}`),
  "monitoring",
];

const withComponents = (overlay: string, names = components): KubernetesObject[] =>
  overlayWith(overlay, names);

describe("the Kubernetes manifests", needs("kubectl"), () => {
  it("Kubernetes accepts the objects of every overlay, with and without components", async () => {
    const objects = overlays.flatMap((overlay) => [
      ...kustomize(join(DEPLOY, "overlays", overlay)),
      ...withComponents(overlay),
    ]);
    expect(await validationErrors(objects)).toEqual([]);
  });

  const WITHOUT_NAMESPACE = new Set(["Namespace", "ClusterRole", "ClusterRoleBinding", "PriorityClass"]);

  it.each(components)("%s, added alone, is in the nodes' namespace and uses their image", (component) => {
    const objects = withComponents("production", [component]);
    const astray = objects
      .filter(({ kind, metadata }) => !WITHOUT_NAMESPACE.has(kind) && metadata.namespace !== "covey")
      .map(({ kind, metadata }) => `${kind} ${metadata.name}`);
    expect(astray).toEqual([]);
    const text = JSON.stringify(objects);
    const subjects = [...text.matchAll(/\{"kind":"ServiceAccount",[^}]*\}/g)].map(([subject]) => subject);
    expect(subjects.filter((subject) => !subject.includes('"namespace":"covey"'))).toEqual([]);
    const images = [...text.matchAll(/"image":"([^"]*)"/g)].map(([, image]) => image!);
    expect(images.length).toBeGreaterThan(0);
    expect(images.filter((image) => !/^covey:\d/.test(image))).toEqual([]);
  });

  it.each(overlays)(
    "`kubectl apply` leaves the number of pods to the autoscaler in overlay %s",
    (overlay) => {
      expect(statefulSetOf(withComponents(overlay)).spec.replicas).toBeUndefined();
    },
  );

  it("the autoscaler may change the StatefulSet that there is", () => {
    interface Role extends KubernetesObject {
      readonly rules: readonly {
        readonly resources: readonly string[];
        readonly resourceNames?: readonly string[];
      }[];
    }
    const objects = withComponents("production");
    const { rules } = objects.find(
      ({ kind, metadata }) => kind === "Role" && metadata.name === "covey-autoscaler",
    ) as Role;
    const named = rules
      .filter(({ resources }) => resources.some((resource) => resource.startsWith("statefulsets")))
      .flatMap(({ resourceNames }) => resourceNames);
    expect(named).toEqual(["covey", "covey"]);
  });

  it("nodes reach name servers and the API server, which no label selects", () => {
    interface Policy extends KubernetesObject {
      readonly spec: {
        readonly egress?: readonly {
          readonly to?: object;
          readonly ports?: readonly { readonly port: number }[];
        }[];
      };
    }
    const policies = withComponents("production").filter(({ kind }) => kind === "NetworkPolicy") as Policy[];
    const anywhere = policies
      .flatMap(({ spec }) => spec.egress ?? [])
      .filter(({ to }) => to === undefined)
      .flatMap(({ ports = [] }) => ports.map(({ port }) => port));
    expect(anywhere).toEqual(expect.arrayContaining([53, 443, 6443]));
  });

  it("the backups component lets the nodes themselves reach S3, with or without static keys", () => {
    const objects = withComponents("production", ["components/backups"]);
    const policy = objects.find(({ metadata }) => metadata.name === "covey-backups") as unknown as {
      spec: { podSelector: object; egress: object[] };
    };
    const { selector, template } = statefulSetOf(objects).spec;
    expect(policy.spec.podSelector).toEqual(selector);
    expect(policy.spec.egress).toContainEqual({ ports: [{ port: 443, protocol: "TCP" }] });
    const keys = template.spec!.containers[0]!.env!.filter(({ name }) => name.startsWith("AWS_"));
    expect(keys.map(({ valueFrom }) => valueFrom?.secretKeyRef?.optional)).toEqual([true, true]);
  });

  /** The namespace enforces this standard and would reject any pod that violates it. */
  it("pods keep to the restricted security standard", () => {
    const workloads = withComponents("production").filter(({ kind }) =>
      /^(StatefulSet|Deployment|Job)$/.test(kind),
    );
    expect(workloads).not.toEqual([]);
    for (const workload of workloads) {
      const {
        securityContext,
        containers,
        initContainers = [],
      } = (workload as unknown as StatefulSet).spec.template.spec!;
      expect(securityContext).toMatchObject({
        runAsNonRoot: true,
        seccompProfile: { type: "RuntimeDefault" },
      });
      for (const container of [...containers, ...initContainers]) {
        const rights = { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } };
        expect(container.securityContext).toMatchObject(rights);
      }
    }
  });

  it("no manifest holds a Secret, no role can read or change one, and only nodes and Jobs get the cluster's", () => {
    const objects = withComponents("production");
    expect(objects.map(({ kind }) => kind)).not.toContain("Secret");
    const rules = (objects as { rules?: { resources: string[]; verbs: string[] }[] }[]).flatMap(
      ({ rules = [] }) => rules,
    );
    const verbs = rules
      .filter(({ resources }) => resources.includes("secrets"))
      .flatMap((rule) => rule.verbs);
    expect(new Set(verbs)).toEqual(new Set(["create"]));
    const holders = objects.filter((object) => JSON.stringify(object).includes("covey-cluster-secret"));
    expect(holders.map(({ kind }) => kind).sort()).toEqual(["Job", "Job", "StatefulSet"]);
    // Do not allow subPath mounts, because the kubelet never updates them.
    expect(JSON.stringify(objects)).not.toContain("subPath");
    expect(JSON.stringify(holders)).toContain('"--protect"');
  });

  it("Prometheus finds the admin port of the nodes", () => {
    interface Monitor extends KubernetesObject {
      readonly spec: {
        readonly selector: { readonly matchLabels: Readonly<Record<string, string>> };
        readonly endpoints: readonly { readonly port: string }[];
      };
    }
    interface Service extends KubernetesObject {
      readonly spec: { readonly ports: readonly { readonly name: string }[] };
    }
    const objects = withComponents("dev");
    const monitor = objects.find(({ kind }) => kind === "ServiceMonitor") as Monitor;
    const wanted = Object.entries(monitor.spec.selector.matchLabels);
    const found = objects
      .filter(({ kind, metadata }) => kind === "Service" && metadata.namespace === monitor.metadata.namespace)
      .filter(({ metadata }) => wanted.every(([name, value]) => metadata.labels?.[name] === value))
      .filter((service) =>
        (service as Service).spec.ports.some(({ name }) => name === monitor.spec.endpoints[0]!.port),
      );
    expect(found.map(({ metadata }) => metadata.name)).toEqual(["covey"]);
  });

  it("mistakes are found", async () => {
    const [service] = kustomize(join(DEPLOY, "base")).filter(({ kind }) => kind === "Service");
    const mistakes = await validationErrors([
      { ...service!, spec: { ports: [{ port: "x" }] } } as KubernetesObject,
      { ...service!, spec: { selectorr: {} } } as KubernetesObject,
    ]);
    expect(mistakes.join("\n")).toMatch(/port must be integer[^]*selectorr.*does not exist/);
  });

  it.each(overlays)("nodes accept their settings in overlay %s", (overlay) => {
    const objects = kustomize(join(DEPLOY, "overlays", overlay));
    const set = statefulSetOf(objects);
    const pod = { name: "covey-0", namespace: "covey", ip: "10.0.0.1" };
    const environment = { COVEY_DATA: "/data", ...environmentOf(set, objects, pod) };
    const { config, warnings } = resolveConfig({ flags: {}, environment });
    expect(warnings).toEqual([]);
    expect(config).toMatchObject({ name: "covey-0", gossipHost: "10.0.0.1", zone: "default", ...SECURE });
    expect(config.expect).toBe(set.spec.replicas);
  });

  it("certificates name the client service in whatever namespace the nodes run", () => {
    const objects = kustomize(join(DEPLOY, "base"));
    const pod = { name: "covey-0", namespace: "data", ip: "10.0.0.1" };
    const environment = { COVEY_DATA: "/data", ...environmentOf(statefulSetOf(objects), objects, pod) };
    expect(resolveConfig({ flags: {}, environment }).config.allowedHosts).toEqual(
      ["", ".data", ".data.svc", ".data.svc.cluster.local"].map((suffix) => `covey-client${suffix}`),
    );
  });
});

it("nodes accept their settings in compose.yaml", () => {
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
