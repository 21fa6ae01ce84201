/**
 * The child process of a `Gateway`. It receives listening servers from its parent and proxies their connections. It
 * exits with its parent.
 */
import { connect, type Server, type Socket } from "node:net";

process.on("message", ({ host, port }: { host: string; port: number }, server: Server) => {
  server.on("connection", (near: Socket) => {
    const far = connect({ host, port, noDelay: true });
    near.setNoDelay(true);
    for (const [one, other] of [
      [near, far],
      [far, near],
    ] as const) {
      one.pipe(other);
      // Propagate errors and closes to the other side.
      one.on("error", () => other.resetAndDestroy());
      one.on("close", () => other.destroySoon());
    }
  });
});
process.on("disconnect", () => process.exit());
