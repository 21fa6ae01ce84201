/** Records with tcpdump what passes through some ports of loopback. */
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:net";
import { vi } from "vitest";
import { PATIENCE_MS } from "../support/patience.js";

/**
 * All packets to and from `ports` while `action` runs. Afterwards each port is sent a marker in plaintext, as a control:
 * this rejects unless all of those are found, and unless no packet was dropped.
 */
export async function capture(ports: readonly number[], action: () => Promise<void>): Promise<Buffer> {
  const filter = ports.map((port) => `port ${port}`).join(" or ");
  const tcpdump = spawn("tcpdump", ["-i", "lo", "-n", "-U", "-B", "32768", "-w", "-", filter]);
  const closed = once(tcpdump, "close");
  const chunks: Buffer[] = [];
  let report = "";
  tcpdump.stdout.on("data", (chunk: Buffer) => chunks.push(chunk));
  tcpdump.stderr.on("data", (chunk: Buffer) => (report += chunk.toString()));
  const until = (isDone: () => boolean) =>
    vi.waitUntil(
      () => {
        if (tcpdump.exitCode !== null) throw new Error(`tcpdump has ended: ${report}`);
        return isDone();
      },
      { timeout: PATIENCE_MS },
    );
  try {
    await until(() => report.includes("listening on"));
    await action();
    const controls = await Promise.all(ports.map(sendControl));
    await until(() => controls.every((control) => Buffer.concat(chunks).includes(control)));
  } finally {
    tcpdump.kill();
    await closed;
  }
  if (!/^0 packets dropped by kernel/m.test(report)) throw new Error(`the capture has gaps: ${report}`);
  return Buffer.concat(chunks);
}

async function sendControl(port: number): Promise<string> {
  const control = randomUUID();
  await once(connect(port, "127.0.0.1").end(control).resume(), "close");
  return control;
}
