import { expect, it } from "vitest";
import { RawClient } from "../../http/raw-client.js";
import { adminRequest, startAdmin } from "./admin-port.js";
import { TestGate } from "./test-gate.js";

it.each([
  ["ChangeTopology", ["plan", "commit"]],
  ["RecoverUnsafely", ["recovery/plan", "recovery/commit"]],
])("covey:%s allows only %j, and the commit is recorded", async (action, expected) => {
  const world = new TestGate();
  const credentials = world.user("operator", `covey:${action}`);
  const client = await RawClient.connect(await startAdmin(world));
  const allowed = [];
  for (const page of ["plan", "commit", "recovery/plan", "recovery/commit"]) {
    client.write(adminRequest(world, `POST /topology/${page}`, credentials));
    if ((await client.answer()).status !== 403) allowed.push(page);
  }
  expect(allowed).toEqual(expected);
  expect(world.events.filter(({ errorCode }) => errorCode !== "AccessDeniedException")).toMatchObject([
    { eventName: `POST /topology/${expected[1]}`, requestParameters: { body: "" } },
  ]);
});
