/** This build understands the messages of every release as that release did (S28). */
import { describe, expect, it } from "vitest";
import { decodeBootstrapMessage } from "../../cluster/bootstrap/bootstrap-codec.js";
import { BOOTSTRAP_TOPIC } from "../../cluster/bootstrap/bootstrap-driver.js";
import { decodeTopologyMessage, TOPOLOGY_TOPIC } from "../../cluster/topology/topology-message.js";
import { VERSION } from "../../core/version.js";
import { decodeReadRequest } from "../../database/commands/read-request.js";
import { decodeCommand } from "../../database/commands/write-command.js";
import { decodePacket } from "../../gossip/wire/packet.js";
import { readResponse } from "../../node/admin/api/responses.js";
import { MONITOR_TOPIC } from "../../node/monitor/peer-poll.js";
import { REPLIES } from "../../node/monitor/poll-requests.js";
import { readFrame, type Frame } from "../../node/peer/frame-reader.js";
import { PROTOCOL_VERSION } from "../../node/peer/peer-limits.js";
import { StringCache } from "../../node/peer/string-cache.js";
import {
  LATEST_RECORDED,
  OWNERS,
  plain,
  readRecording,
  recordedReleases,
  UPGRADE_ROUTES,
} from "./recording.js";

/** The recorded cluster had four partitions. The system group comes after them. */
const SYSTEM_PARTITION = 4;

const frameOf = (bytes: string) =>
  readFrame(Buffer.from(bytes, "base64"), new StringCache(), OWNERS) as Frame;

/** A recording has the names that its release gave to decoded fields. Only their numbers are sent. */
const withCurrentNames = (decoded: object) =>
  JSON.parse(
    JSON.stringify(decoded)
      .replaceAll('"question":', '"requestNumber":')
      .replaceAll('"degraded":', '"diskFull":'),
  ) as object;

it("this build is either in development or has its messages recorded for compatibility tests", () => {
  expect(VERSION.endsWith("-dev") || recordedReleases().includes(VERSION)).toBe(true);
});

describe.each(recordedReleases())("the network messages recorded from release %s", (release) => {
  const { frames, generatedFrames, packets, adminResponses } = readRecording(release, "messages");
  const messages = () => frames.flatMap(({ bytes }) => frameOf(bytes).messages);
  const payloadsOf = (topic: string) =>
    messages().flatMap((message) =>
      message.kind === "control" && message.topic === topic ? message.bytes : [],
    );

  it("decode in the current build to the same values as in that release", () => {
    for (const { bytes, decoded } of [...frames, ...generatedFrames])
      expect(plain(frameOf(bytes))).toMatchObject(withCurrentNames(decoded));
    for (const { bytes, decoded } of packets)
      expect(plain(decodePacket(Buffer.from(bytes, "base64")))).toMatchObject(withCurrentNames(decoded));
  });

  it("use the same protocol version in their handshakes as the current build", () => {
    const versions = frames.flatMap(({ bytes }) => frameOf(bytes).hello?.protocolVersion ?? []);
    expect(new Set(versions)).toEqual(new Set([PROTOCOL_VERSION]));
  });

  it("include forwarded writes and reads that the current build can decode", () => {
    const kinds = messages().flatMap((message) => {
      if (message.kind !== "forward" || message.partition === SYSTEM_PARTITION) return [];
      return (message.operation === "write" ? decodeCommand : decodeReadRequest)(message.command).kind;
    });
    expect(kinds).toEqual(expect.arrayContaining(["transaction", "feed"]));
  });

  it.each(UPGRADE_ROUTES)("include the admin API response %s, which the current build can parse", (name) => {
    expect(() => readResponse(name, "", { status: 200, text: adminResponses[name]! })).not.toThrow();
  });

  it("include bootstrap and topology messages that the current build can decode", () => {
    expect(payloadsOf(BOOTSTRAP_TOPIC).map((bytes) => decodeBootstrapMessage(bytes).kind)).toContain(
      "accept",
    );
    expect(payloadsOf(TOPOLOGY_TOPIC).map((bytes) => decodeTopologyMessage(bytes).kind)).toEqual(
      expect.arrayContaining(["join", "document", "report", "askVersions", "versions"]),
    );
  });

  // Only members exchange these, and a node of 0.1.0 cannot be one.
  if (release === "0.1.0") return;
  it("include monitoring messages that the current build can decode", () => {
    const replies = payloadsOf(MONITOR_TOPIC).map(
      (bytes) => (JSON.parse(Buffer.from(bytes).toString()) as { answer?: object }).answer,
    );
    const readings = replies.filter((answer) => answer !== undefined && "details" in answer);
    expect(readings.map((answer) => REPLIES.reading.parse(answer).details.version)).toContain(
      release.split("+")[0],
    );
  });
});

it("admin API responses still parse if a later release adds new kinds of events and backup jobs", () => {
  const read = <Name extends "events" | "backupStatus">(name: Name, body: object) =>
    readResponse(name, "", { status: 200, text: JSON.stringify(body) });
  const events = [{ atMs: 1, kind: "later", severity: "info", subject: "", message: "Later." }];
  expect(read("events", { events })).toEqual({ events });
  const running = [{ kind: "later", id: "1", table: "orders", startedAtMs: 1 }];
  const status = JSON.parse(
    readRecording(LATEST_RECORDED, "messages").adminResponses["backupStatus"]!,
  ) as object;
  expect(read("backupStatus", { ...status, running }).running).toEqual(running);
});
