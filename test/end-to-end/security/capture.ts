/** Captures traffic on loopback ports with tcpdump. */
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:net";
import { vi } from "vitest";
import { WAIT_MS } from "../support/waiting.js";

/**
 * Returns all packets to and from `ports` while `action` runs. As a control, it then sends a plaintext marker to each
 * port. Rejects if a marker is not captured or any packet was dropped.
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
      { timeout: WAIT_MS },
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
