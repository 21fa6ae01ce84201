import { Command } from "commander";
import { expect, it, vi } from "vitest";
import { addSinkCommand } from "../../cli/sink/commands.js";
import * as handlers from "../../cli/sink/handlers.js";

it("Kafka sinks for different topics get different names, unless the user names them", async ({
  onTestFinished,
}) => {
  const run = vi.spyOn(handlers, "run").mockResolvedValue();
  onTestFinished(() => run.mockRestore());
  for (const flags of ["--topic a", "--topic b", "--topic b --name mine"]) {
    const program = new Command();
    addSinkCommand(program, {});
    await program.parseAsync(`sink kafka broker --table orders ${flags}`.split(" "), { from: "user" });
  }
  expect(run.mock.calls.map(([, { name }]) => name)).toEqual([
    "sink-kafka-orders-a",
    "sink-kafka-orders-b",
    "mine",
  ]);
});
