import { expect, it, onTestFinished } from "vitest";
import { reseal } from "../../cli/security/keys.js";
import { Receiver } from "../support/receiver.js";
import { hurriedContext } from "./admin-stand-in.js";

/** Runs `covey keys reseal` against a node that uses these keys, one in each step. Returns the output. */
async function resealWith(...keyIds: number[]): Promise<string> {
  const node = await new Receiver().start();
  onTestFinished(() => node.stop());
  node.respond = () => {
    const step = { keyId: keyIds.shift(), otherKeys: 0, resealed: 1, unreadable: 0 };
    return {
      status: 200,
      body: JSON.stringify({ ...step, ...(keyIds.length > 0 && { next: { partition: 0 } }) }),
    };
  };
  let output = "";
  const context = hurriedContext((text) => (output += text));
  await reseal("orders", { admin: node.url }, context);
  return output;
}

it("a reseal goes on when the table takes a newer key", async () => {
  expect(await resealWith(5, 7, 7)).toBe("resealed 3 rows of orders with key 5 or newer\n");
});

it("a reseal fails when the table goes back to an older key", async () => {
  await expect(resealWith(5, 3)).rejects.toThrow("older key");
});
