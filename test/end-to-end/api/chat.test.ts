import { describe, it } from "vitest";
import { chatClient } from "../../../examples/chat-client.js";
import { chat } from "../../../examples/chat.js";
import { useNodes } from "../support/use-nodes.js";

/** Each test uses its own table, because a name stays taken while its table is being deleted. */
describe("the example chat application", () => {
  const nodes = useNodes({ environment: { COVEY_PARTITIONS: "8" } });

  it.each([0, 1, 2])("works through the AWS SDK at node %i", async (i) => {
    await chat(nodes().http[i]!, undefined, `chat-${i}`);
  });

  it.each([0, 1, 2])("stores and reads messages with a CoveyClient connected to node %i", async (i) => {
    await chatClient(nodes().grpc[i]!, undefined, `chat-client-${i}`);
  });
});
