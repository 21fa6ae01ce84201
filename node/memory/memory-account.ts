/**
 * Accounts for the memory that a node holds for clients and peers. Each kind of buffer has its own share of the limit
 * and reserves from it before growing, so that no kind can starve the others.
 *
 * Shares count bytes as sent on the wire. Parsed data briefly takes several times as much, and V8 retains some freed
 * memory, so resident memory may grow by a small multiple of the limit.
 */
import type { Registry } from "prom-client";
import { metricsOf, type Sample } from "../metrics/collectors.js";
import { MemoryShare } from "./memory-share.js";

/** Shares are measured in eighths of the memory limit. The largest decompressed request must fit in one eighth. */
const PARTS = 8;

export class MemoryAccount {
  /** Partial and complete HTTP request bodies, until their response is ready. */
  readonly requests: MemoryShare;
  /** HTTP request bodies after decompression. */
  readonly unpacked: MemoryShare;
  /** Partial and complete gRPC messages from clients, until their response is sent. */
  readonly messages: MemoryShare;
  /** Results being collected by multi-item reads. */
  readonly reads: MemoryShare;
  /** Responses not yet delivered to clients. */
  readonly responses: MemoryShare;
  /** Frames queued for peers, including bulk transfers. */
  readonly peers: MemoryShare;

  constructor(bytesMax: number) {
    const share = (name: string, parts: number): MemoryShare =>
      new MemoryShare(name, Math.floor((bytesMax * parts) / PARTS));
    this.requests = share("requests", 2);
    this.unpacked = share("unpacked requests", 1);
    this.messages = share("messages", 1);
    this.reads = share("reads", 2);
    this.responses = share("responses", 1);
    this.peers = share("peer queues", 1);
  }

  register(registry: Registry): void {
    const shares = [this.requests, this.unpacked, this.messages, this.reads, this.responses, this.peers];
    const ofEach = (stat: "bytes" | "bytesMax" | "refused") => (): Sample[] =>
      shares.map((share) => ({ labels: { share: share.name.replace(" ", "_") }, value: share[stat] }));
    const gauge = metricsOf(registry, "gauge");
    gauge(
      "covey_memory_held_bytes",
      "Bytes that the node holds for clients and peers, by kind of data.",
      ofEach("bytes"),
    );
    gauge(
      "covey_memory_held_bytes_max",
      "Limit on the bytes that the node holds for clients and peers, by kind of data.",
      ofEach("bytesMax"),
    );
    const counter = metricsOf(registry, "counter");
    counter(
      "covey_memory_refused_total",
      "Requests and messages refused because the memory for their kind of data was full.",
      ofEach("refused"),
    );
  }
}
