/** Goal: whatever the values, the chart gives objects that Kubernetes accepts and nodes can run with. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { publicNameOf, variableOf } from "../../node/config/names.js";
import { resolveConfig } from "../../node/config/resolve.js";
import { needs } from "../harness/requirements.js";
import { blocksOf } from "../support/code-blocks.js";
import {
  CHART,
  DEPLOY,
  helmTemplate,
  kustomize,
  objectsIn,
  type KubernetesObject,
  type Release,
} from "../support/kubernetes/kubectl.js";
import { environmentOf } from "../support/kubernetes/pod-environment.js";
import { containerOf, statefulSetOf, type StatefulSet } from "../support/kubernetes/stateful-set.js";
import { validationErrors } from "../support/kubernetes/validate.js";
import { CHART_SETTINGS } from "./chart-values.js";

type Labels = Readonly<Record<string, string>>;
type Objects = readonly KubernetesObject[];

const ALL_OPTIONS = parse(readFileSync(join(import.meta.dirname, "all-options.yaml"), "utf8")) as object;
const PRODUCTION = parse(readFileSync(join(CHART, "values-production.yaml"), "utf8")) as object;
const SECURE = { tls: true, auth: "verify", insecure: false };

const render = (release?: Release): Objects => objectsIn(helmTemplate(release));

function ofKind<T>(objects: Objects, pattern: string): (KubernetesObject & T)[] {
  return objects.filter(({ kind }) => new RegExp(`^(${pattern})$`).test(kind)) as (KubernetesObject & T)[];
}

const workloadsOf = (objects: Objects) => ofKind<StatefulSet>(objects, "StatefulSet|Deployment|Job");

/** Returns every value of the property `name`, at any depth. */
function everywhere<T>(value: unknown, name: string): T[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) =>
    key === name ? [inner as T] : everywhere<T>(inner, name),
  );
}

function matches(selector: Labels, labels: Labels = {}): boolean {
  return Object.entries(selector).every(([name, value]) => labels[name] === value);
}

/** Returns the configuration of the node in the pod with the highest ordinal that anyone is likely to run. */
function configOf(objects: Objects, namespace = "covey", record: Labels = { formed: "false" }) {
  const set = statefulSetOf(objects);
  const configMaps = { [set.metadata!.annotations!["covey/bootstrap-config-map"]!]: record };
  const pod = { name: `${set.metadata!.name}-999`, namespace, ip: "10.0.0.1", configMaps };
  const environment = { COVEY_DATA: "/data", ...environmentOf(set, pod) };
  const { config, warnings } = resolveConfig({ flags: {}, environment });
  expect(warnings).toEqual([]);
  return config;
}

describe("the Helm chart", needs("helm"), () => {
  let standard: Objects;
  let full: Objects;
  beforeAll(() => {
    standard = render();
    full = render({ name: "shop", namespace: "data", values: ALL_OPTIONS });
  });

  it("keeps clients in their zone only if asked to", () => {
    const values = { service: { preferSameZone: true } };
    expect(everywhere(render({ values }), "trafficDistribution")).toEqual(["PreferClose"]);
    expect(everywhere(render(), "trafficDistribution")).toEqual([]);
  });

  it("renders objects that pass Kubernetes schema validation, while deliberately broken ones fail it", async () => {
    const [service] = ofKind(standard, "Service");
    const wrong = [{ ports: [{ port: "x" }] }, { selectorr: {} }].map((spec) => ({ ...service!, spec }));
    const errors = await validationErrors([...standard, ...full, ...wrong]);
    expect(errors).toEqual([
      expect.stringMatching(/port must be integer/),
      expect.stringMatching(/"port": "x"/),
      expect.stringMatching(/selectorr.*does not exist/),
    ]);
  });

  it.for([
    ["base", {}],
    ["overlays/production", PRODUCTION],
  ] as const)(
    "renders the same objects as the kustomize folder %s",
    needs("kubectl"),
    ([overlay, values]) => {
      const byName = (objects: Objects) =>
        Object.fromEntries(objects.map((object) => [`${object.kind} ${object.metadata.name}`, object]));
      const { "Namespace covey": namespace, ...objects } = byName(kustomize(join(DEPLOY, overlay)));
      expect(namespace?.metadata.labels).toEqual({ "pod-security.kubernetes.io/enforce": "restricted" });
      const expected = byName(render({ values }));
      // Without Helm, the Job must remove itself, or the next `kubectl apply` could not change its image.
      const job = expected["Job covey-provision-secret"] as KubernetesObject & { spec: object };
      job.spec = { ...job.spec, ttlSecondsAfterFinished: 0 };
      expect(objects).toEqual(expected);
    },
  );

  it("differs from the kustomize overlay dev as onePodPerMachine=false does", needs("kubectl"), () => {
    const trial = statefulSetOf(render({ values: { onePodPerMachine: false } }));
    expect(kustomize(join(DEPLOY, "overlays/dev"))).toEqual(
      kustomize(join(DEPLOY, "base")).map((object) => (object.kind === "StatefulSet" ? trial : object)),
    );
  });

  it("gives each pod a machine of its own, unless a trial opts out", () => {
    const rulesOf = (objects: Objects) =>
      everywhere(objects, "requiredDuringSchedulingIgnoredDuringExecution").flat();
    const matchLabels = statefulSetOf(standard).spec.selector.matchLabels;
    expect(rulesOf(standard)).toEqual([
      { topologyKey: "kubernetes.io/hostname", labelSelector: { matchLabels } },
    ]);
    expect(rulesOf(render({ values: { onePodPerMachine: false } }))).toEqual([]);
  });

  it("listens on IPv6 and IPv4, unless the machines have no IPv6", () => {
    const hostsWith = (values: object) => {
      const objects = render({ values: { ...ALL_OPTIONS, zones: {}, ...values } });
      const { httpHost, grpcHost, adminHost } = configOf(objects);
      const sinks = everywhere<string[]>(objects, "args").flat();
      const metricsHosts = sinks.flatMap((flag) => /^--metrics-host=(.*)/.exec(flag)?.[1] ?? []);
      return [...new Set([httpHost, grpcHost, adminHost, ...metricsHosts])];
    };
    expect([hostsWith({}), hostsWith({ ipv6: false })]).toEqual([["::"], ["0.0.0.0"]]);
    expect(everywhere(full, "ipFamilyPolicy")).toEqual(["PreferDualStack"]);
  });

  it("puts everything in the release's namespace, and runs one image besides those of functions", () => {
    const astray = full.filter(
      ({ kind, metadata }) => !kind.startsWith("Cluster") && metadata.namespace !== "data",
    );
    expect(astray).toEqual([]);
    expect(new Set(everywhere(full, "namespace"))).toEqual(new Set(["data"]));
    expect(new Set(everywhere(full, "image"))).toEqual(
      new Set(["registry.example/covey:1.2.3", "registry.example/book:1"]),
    );
  });

  it("keeps pods to the restricted security standard", () => {
    expect(workloadsOf(full)).toHaveLength(8);
    for (const workload of workloadsOf(full)) {
      const { securityContext, containers, initContainers = [] } = workload.spec.template.spec!;
      expect(securityContext).toMatchObject({
        runAsNonRoot: true,
        seccompProfile: { type: "RuntimeDefault" },
      });
      const rights = { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } };
      for (const container of [...containers, ...initContainers])
        expect(container.securityContext).toMatchObject(rights);
    }
  });

  it("renders no Secret, and lets no RBAC role read or change one", () => {
    const verbsOnSecrets = (objects: Objects) =>
      ofKind<{ rules: { resources: string[]; verbs: string[] }[] }>(objects, "(Cluster)?Role")
        .flatMap(({ rules }) => rules)
        .flatMap(({ resources, verbs }) => (resources.includes("secrets") ? verbs : []));
    expect(ofKind([...standard, ...full], "Secret")).toEqual([]);
    expect(verbsOnSecrets(standard)).toEqual(["create"]);
    // A mistyped `existingSecret` must not give the cluster a new secret.
    expect(verbsOnSecrets(full)).toEqual([]);
  });

  it("mounts the cluster secret only in nodes and `covey provision`, without subPath, so that pods see a rotated secret", () => {
    const commands = workloadsOf(full).flatMap(({ spec }) => {
      const { volumes = [], containers, initContainers = [] } = spec.template.spec!;
      const volume = volumes.find(({ secret }) => secret?.secretName === "own-secret");
      return [...containers, ...initContainers]
        .filter(({ volumeMounts = [] }) => volumeMounts.some(({ name }) => name === volume?.name))
        .map(({ args }) => args?.[0]);
    });
    expect(commands.sort()).toEqual(["provision", "provision", "start"]);
    expect(everywhere(full, "subPath")).toEqual([]);
  });

  it("leaves the StatefulSet's replica count to Covey's controller, so that scaling restarts no pod", () => {
    const more = render({ values: { pods: 5 } });
    expect(statefulSetOf(more).metadata!.annotations).toMatchObject({
      "covey/pods": "5",
      "covey/expect": "3",
    });
    expect(statefulSetOf(more).spec).toEqual(statefulSetOf(standard).spec);
    expect(statefulSetOf(more).spec.replicas).toBeUndefined();
    // `helm --wait` waits for the controller's new pod.
    expect(ofKind(more, "Deployment")).not.toEqual(ofKind(standard, "Deployment"));
  });

  it("runs its only Job as a pre-install and pre-upgrade hook, so that it cannot block --wait or an upgrade", () => {
    const hooks = full.filter(
      ({ metadata }) => metadata.annotations?.["helm.sh/hook"] === "pre-install,pre-upgrade,pre-rollback",
    );
    expect(hooks.map(({ kind }) => kind).sort()).toEqual(["Job", "Role", "RoleBinding", "ServiceAccount"]);
    expect(ofKind(full, "Job")).toHaveLength(1);
  });

  it("renders environment variables that a node parses into the intended configuration", () => {
    expect(configOf(standard)).toMatchObject({
      gossipHost: "10.0.0.1",
      zone: "default",
      expect: 3,
      ...SECURE,
    });
    const folder = render({ values: { pods: 1, backups: { folder: { existingClaim: "nfs" } } } });
    expect(configOf(folder)).toMatchObject({ expect: 1, objectStore: "/buckets" });
    // The zone's file exists only in a pod.
    const objects = render({ name: "shop", namespace: "data", values: { ...ALL_OPTIONS, zones: {} } });
    expect(configOf(objects, "data")).toMatchObject({
      ...SECURE,
      advertiseHost: "shop-covey-999.shop-covey.data.svc.k8s.example",
      allowedHosts: [
        ...["", ".data", ".data.svc", ".data.svc.k8s.example"].map((suffix) => `shop-covey-client${suffix}`),
        "db.example",
        "192.0.2.1",
        "2001:db8::1",
      ],
      partitions: 256,
      memoryBytesMax: 2 ** 30,
      accountId: "000000000012",
      enforceProvisioned: true,
      allowedOrigins: ["https://a.example", "https://b.example"],
      objectStore: "http://minio.storage:9000",
      backupBucket: "mine",
    });
  });

  it("lets a node form a cluster only while the controller has recorded that there is none", () => {
    const objects = render({ values: { pods: 1 } });
    const name = statefulSetOf(objects).metadata!.annotations!["covey/bootstrap-config-map"]!;
    const expectWith = (record: Labels) => configOf(objects, "covey", record).expect;
    expect(() => expectWith({})).toThrow("lacks formed");
    expect([{ formed: "false" }, { formed: "true" }].map(expectWith)).toEqual([1, 0]);
    const maps = ofKind<{ data?: object }>(objects, "ConfigMap");
    expect(maps.map(({ metadata, data }) => [metadata.name, data])).toEqual([[name, undefined]]);
    expect(everywhere(objects, "rules").flat()).toContainEqual(
      expect.objectContaining({ resourceNames: [name], verbs: ["get", "update"] }),
    );
  });

  it("maps every setting to its environment variable, and sets none twice", () => {
    const settings = Object.fromEntries(CHART_SETTINGS.map((name) => [publicNameOf(name), "x"]));
    const args = ["template", CHART, "--skip-schema-validation", "--values", "-"];
    const input = JSON.stringify({ ...ALL_OPTIONS, settings });
    const objects = objectsIn(execFileSync("helm", args, { input, encoding: "utf8" }));
    const variables = containerOf(statefulSetOf(objects)).env!.map(({ name }) => name);
    expect(variables).toEqual(expect.arrayContaining(CHART_SETTINGS.map(variableOf)));
    expect(variables).toEqual([...new Set(variables)]);
  });

  it("gives two releases distinct, valid object names and selectors, even with the longest release names", () => {
    const namespace = "n".repeat(63);
    const [first, second] = ["a", "b"].map((last) =>
      render({ name: `1.${"x".repeat(50)}${last}`, namespace, values: { ...ALL_OPTIONS, zones: {} } }),
    ) as [Objects, Objects];
    const names = [...first, ...second].map(({ kind, metadata }) => `${kind} ${metadata.name}`);
    expect(names).toEqual([...new Set(names)]);
    for (const { metadata } of first) expect(metadata.name).toMatch(/^[a-z][-a-z0-9]{0,61}[a-z0-9]$/);
    expect(`${configOf(first, namespace).name}-core48`.length).toBeLessThan(64);
    expect(configOf(first, namespace).clusterName).not.toBe(configOf(second, namespace).clusterName);

    const services = ofKind<{ spec: { selector: Labels } }>(first, "Service");
    const selectors = [
      ...everywhere<Labels>(first, "matchLabels"),
      ...services.map(({ spec }) => spec.selector),
    ];
    const others = [...second, ...workloadsOf(second).map(({ spec }) => spec.template)];
    expect(
      selectors.filter((selector) => others.some(({ metadata }) => matches(selector, metadata?.labels))),
    ).toEqual([]);
  });

  it("gives releases of one name in two namespaces different cluster names", () => {
    expect(configOf(standard, "a").clusterName).not.toBe(configOf(standard, "b").clusterName);
  });

  it("renders network policies that open to all addresses only the ports that the enabled options need", () => {
    const open = (objects: Objects, direction: string) =>
      everywhere<{ from?: object; to?: object; ports: object }[]>(ofKind(objects, "NetworkPolicy"), direction)
        .flat()
        .flatMap(({ from, to, ports }) => ((from ?? to) ? [] : everywhere<number>(ports, "port")));
    expect(open(standard, "ingress")).toEqual([]);
    expect(open(standard, "egress")).toEqual([53, 53]);
    expect(open(full, "ingress")).toEqual([8000, 7000]);
    expect(new Set(open(full, "egress"))).toEqual(new Set([53, 9000, 443, 6443, 8443, 4318]));
  });

  it("lets nodes reach the agent of EKS Pod Identity only if they have no stored key for the object store", () => {
    const blocksWith = (existingSecret: string) =>
      everywhere(render({ values: { backups: { s3: { endpoint: "https://s3", existingSecret } } } }), "cidr");
    expect(blocksWith("")).toEqual(["169.254.170.23/32", "fd00:ec2::23/128"]);
    expect(blocksWith("s3-key")).toEqual([]);
  });

  it("opens only the DynamoDB ports between the nodes and linked regions", () => {
    const portsOf = (direction: string) =>
      everywhere<object[]>(ofKind(full, "NetworkPolicy"), direction)
        .flat()
        .filter((rule) => everywhere(rule, "cidr").includes("198.51.100.0/24"))
        .map((rule) => everywhere(rule, "port"));
    expect(portsOf("ingress")).toEqual([[8000]]);
    expect(portsOf("egress")).toEqual([[443, 30800]]);
  });

  it("lets Prometheus find the admin port, and alerts only on this release's metrics", () => {
    const [selector] = everywhere<Labels>(ofKind(full, "ServiceMonitor"), "matchLabels");
    const found = ofKind(full, "Service").filter(({ metadata }) => matches(selector!, metadata.labels));
    expect(found.map(({ metadata }) => metadata.name)).toEqual(["shop-covey"]);
    expect(everywhere(found, "name")).toContain("admin");
    expect(everywhere(full, "replacement")).toEqual(["data/shop-covey"]);

    const expressions = everywhere<string>(full, "expr");
    const metrics = expressions.flatMap((expr) => expr.match(/\b(up|covey_\w+|nodejs_\w+)\b(\{[^,}]*)?/g)!);
    expect(metrics.filter((metric) => !metric.endsWith('{job="data/shop-covey"'))).toEqual([]);
    const withoutJob = (expr: string) => expr.replace(/\{job="[^"]*"\}|job="[^"]*",/g, "");
    const source = everywhere<string>(
      parse(readFileSync(join(CHART, "monitoring/alerts.yaml"), "utf8")),
      "expr",
    );
    expect(expressions.map(withoutJob)).toEqual(source.map(withoutJob));
  });

  it("accepts the values shown in the guide", () => {
    const [backups, linked, sinks] = blocksOf("docs/kubernetes.md")
      .filter(({ options }) => options.by?.endsWith("/chart.test.ts"))
      .map(({ text }) => render({ values: parse(text) as object }));
    expect(configOf(linked!).allowedHosts).toContain("covey.us.example.com");
    expect(everywhere(everywhere(linked, "egress"), "cidr")).toEqual(["10.2.0.0/16"]);
    expect(configOf(backups!)).toMatchObject({
      backupBucket: "my-covey-backups",
      backupIntervalMs: 86_400_000,
    });
    expect(everywhere(sinks, "args")).toContainEqual(
      expect.arrayContaining(["webhook", "--name=sink-audit", "50", '{"eventName": ["INSERT", "MODIFY"]}']),
    );
  });

  describe("with a function", () => {
    const podOf = (objects: Objects) =>
      workloadsOf(objects).find(({ metadata }) => metadata.name.includes("-function-"))!.spec.template.spec!;
    const variablesOf = (objects: Objects) =>
      Object.fromEntries(
        podOf(objects).containers[0]!.env!.map(({ name, value, valueFrom }) => [name, value ?? valueFrom]),
      );
    let guide: Objects;
    beforeAll(() => {
      const { text } = blocksOf("docs/kubernetes.md").find(({ text }) => text.startsWith("functions:"))!;
      guide = render({ values: parse(text) as object });
    });

    it("runs its image unchanged, once the worker serves the Runtime API at the address that the function gets", () => {
      const { containers, initContainers } = podOf(guide);
      const [worker] = initContainers!;
      expect(containers).toMatchObject([{ image: "registry.example/book-order:7" }]);
      expect([containers[0]!.command, containers[0]!.args]).toEqual([undefined, undefined]);
      expect(worker).toMatchObject({ restartPolicy: "Always" });
      expect(worker!.args).toEqual(
        expect.arrayContaining(["book-order", "--runtime-port=9001", "--timeout=30s"]),
      );
      expect(worker!.startupProbe!.exec!.command!.at(-1)).toContain('9001, "127.0.0.1"');
      expect(variablesOf(guide)).toMatchObject({
        AWS_LAMBDA_RUNTIME_API: "127.0.0.1:9001",
        AWS_ENDPOINT_URL_DYNAMODB: "https://covey-client:8000",
        AWS_CA_BUNDLE: "/etc/covey/ca/ca.pem",
        AWS_ACCESS_KEY_ID: { secretKeyRef: { name: "book-order-key", key: "COVEY_ACCESS_KEY_ID" } },
        LEDGER_TABLE: "ledger",
      });
    });

    it("lets the values replace its name, handler and variables, and trusts no authority beside a certificate of the user's", () => {
      const { args, env } = podOf(full).containers[0]!;
      expect(args).toEqual(["app.handler"]);
      expect(podOf(full).initContainers![0]!.args!.slice(0, 3)).toEqual(["function", "run", "Book_Order"]);
      expect(variablesOf(full)).toMatchObject({
        AWS_LAMBDA_FUNCTION_NAME: "Book_Order",
        AWS_REGION: "eu-west-1",
      });
      expect(variablesOf(full)).not.toHaveProperty("AWS_CA_BUNDLE");
      expect(Object.keys(variablesOf(full))).toHaveLength(env!.length);
    });

    it("gives a function with a role its own account's token, which goes only to this release", () => {
      const functions = { book: { image: "book", role: "booker" } };
      const objects = render({ namespace: "data", values: { trustServiceAccounts: true, functions } });
      expect(variablesOf(objects)).toMatchObject({
        AWS_ROLE_ARN: "arn:aws:iam::000000000000:role/booker",
        AWS_ENDPOINT_URL_STS: "https://covey-client:8000",
      });
      expect(JSON.stringify(podOf(objects))).not.toMatch(/secret/i);
      expect(podOf(objects).serviceAccountName).toBe("covey-function-book");
      expect(ofKind(objects, "ServiceAccount").map(({ metadata }) => metadata.name)).toContain(
        "covey-function-book",
      );
      expect(everywhere(podOf(objects), "audience")).toEqual(["covey.data"]);
      expect(configOf(objects, "data")).toMatchObject({ kubernetesAudiences: ["covey.data"] });
    });

    it("refuses a Kubernetes that cannot order its containers", () => {
      const args = ["template", CHART, "--kube-version", "1.29.0", "--values", "-"];
      const input = JSON.stringify(ALL_OPTIONS);
      expect(() => execFileSync("helm", args, { input, stdio: "pipe" })).toThrow("need Kubernetes 1.30");
    });
  });

  const sink = { kind: "files", target: "/tmp/orders", table: "orders", existingSecret: "key" };

  it.each<[object, RegExp, RegExp]>([
    [{ replicas: 5, storage: { class: "fast" } }, /'replicas' not allowed/, /'class' not allowed/],
    [{ settings: { httpPort: 80, durability: "fsnc" } }, /'httpPort' not allowed/, /one of 'fsync', 'os'/],
    [{ settings: { auth: "none" } }, /settings/, /'auth' not allowed/],
    [{ pods: 10, autoscaling: { enabled: true } }, /maxPods \(9\)/, /at least pods \(10\)/],
    [{ controller: { replaceAfter: "0s" }, autoscaling: { upAfter: "" } }, /replaceAfter/, /upAfter/],
    [
      { controller: { replaceAfter: "1h" }, settings: { replacePolicy: "manual" } },
      /replaceAfter/,
      /automatic/,
    ],
    [
      { backups: { s3: { endpoint: "https://s3" }, folder: { existingClaim: "nfs" } } },
      /one object store/,
      /either/,
    ],
    [{ functions: { book: { image: "book", role: "a" } } }, /functions.book.role/, /trustServiceAccounts/],
    [{ sinks: { archive: sink } }, /sinks.archive would lose its files/, /existingClaim/],
    [
      { functions: { book: { image: "book", env: { AWS_LAMBDA_RUNTIME_API: "x" } } } },
      /existingSecret/,
      /AWS_LAMBDA_RUNTIME_API/,
    ],
  ])("refuses the invalid values %j, and says why", (values, ...reasons) => {
    expect(() => helmTemplate({ values })).toThrow(
      new RegExp(reasons.map(({ source }) => `(?=[^]*${source})`).join("")),
    );
  });
});
