/** A TCP load balancer that, like deploy/haproxy.cfg, sends new connections to the nodes that report ready. */
import { once } from "node:events";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";
import { pipeline } from "node:stream";
import { adminPage } from "../../support/admin-page.js";
import type { LocalNodes } from "../../support/local-nodes.js";

export async function startLoadBalancer(nodes: LocalNodes): Promise<{ endpoint: string; stop(): void }> {
  const sockets = new Set<Socket>();
  let turn = 0;
  const isReady = (i: number): Promise<boolean> =>
    adminPage(`${nodes.admin[i]!}/readyz`).then(
      ({ ok }) => ok,
      () => false,
    );
  const forward = async (client: Socket): Promise<void> => {
    const first = turn++;
    for (let step = 0; step < nodes.count; step++) {
      const i = (first + step) % nodes.count;
      if (!(await isReady(i))) continue;
      const { hostname, port } = new URL(nodes.http[i]!);
      // The client sees a broken connection as a closed socket, so the error needs no other handling.
      pipeline(client, connect(Number(port), hostname), client, () => undefined);
      return;
    }
    client.destroy();
  };
  const server = createServer((client) => {
    sockets.add(client);
    client.on("close", () => sockets.delete(client)).on("error", () => client.destroy());
    void forward(client);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    endpoint: `${new URL(nodes.http[0]!).protocol}//127.0.0.1:${(server.address() as AddressInfo).port}`,
    stop: () => {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
