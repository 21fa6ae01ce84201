/** Three real nodes under write load, and a StatefulSet that can add more. */
import { KubernetesApi } from "../../support/kubernetes-api.js";
import { LocalNodes, MAIN } from "../../support/local-nodes.js";
import { createMessageTable, missing, sdkClient } from "../support/message-table.js";
import { Program } from "../support/program.js";
import { PacedWriter } from "./paced-writer.js";
import { StatefulPods } from "./stateful-pods.js";
import { Timeline } from "./timeline.js";

const TABLE = "messages";
const INITIAL_MEMBERS = 3;

export class AutoscaledCluster {
  readonly nodes: LocalNodes;
  readonly api: KubernetesApi;
  readonly pods: StatefulPods;
  readonly writer: PacedWriter;
  readonly timeline: Timeline;

  private constructor(nodes: LocalNodes, api: KubernetesApi) {
    this.nodes = nodes;
    this.api = api;
    this.pods = new StatefulPods(api, nodes);
    this.writer = new PacedWriter(() => nodes.http.slice(0, INITIAL_MEMBERS), TABLE);
    this.timeline = new Timeline(nodes.admin[0]!, api, () => this.writer.acknowledged.length);
  }

  static async start(options: {
    readonly max: number;
    readonly partitions: number;
  }): Promise<AutoscaledCluster> {
    const nodes = await LocalNodes.start({
      count: options.max,
      initialMembers: INITIAL_MEMBERS,
      environment: { COVEY_PARTITIONS: String(options.partitions), COVEY_WHEN_REMOVED: "wait" },
    });
    await createMessageTable(nodes.http[0]!, TABLE);
    // Local nodes are numbered from node-1.
    const api = await KubernetesApi.start({
      name: "node",
      namespace: "shop",
      replicas: INITIAL_MEMBERS,
      firstOrdinal: 1,
    });
    return new AutoscaledCluster(nodes, api);
  }

  autoscale(...options: string[]): Program {
    const admin = this.nodes.admin.slice(0, INITIAL_MEMBERS).map((url) => url.slice("http://".length));
    return new Program(MAIN, [
      "autoscale",
      ...["--statefulset", "node", "--namespace", "shop", "--api-server", this.api.url],
      ...["--admin", admin.join(), "--target-disk", "100", "--max", String(this.nodes.count)],
      ...options,
    ]);
  }

  /** Returns the acknowledged writes that cannot be read back. */
  async lostWrites(): Promise<string[]> {
    const client = sdkClient(this.nodes.http[0]!);
    // Copy the list first. The writer is still running, so writes acknowledged during the last read would otherwise
    // look lost.
    const acknowledged = [...this.writer.acknowledged];
    const lost = await missing(client, TABLE, acknowledged, { consistent: true });
    client.destroy();
    return lost;
  }

  async remove(): Promise<void> {
    console.log(String(this.timeline));
    this.timeline.stop();
    await this.writer.stop();
    await this.nodes.remove();
    await this.api.stop();
  }
}
