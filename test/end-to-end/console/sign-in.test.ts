import { describe, it } from "vitest";
import { needs } from "../../harness/requirements.js";
import { expectAccessible, saveScreenshots, signIn, useConsole } from "./harness.js";

describe("the console of a secured cluster", needs("chromium"), () => {
  const covey = useConsole({ count: 1, security: "full" });

  it("explains a wrong secret, and accepts the right one", async () => {
    const page = await covey.open("/", { as: "nobody" });
    await signIn(page, { ...covey.nodes.credentials, secretAccessKey: "wrong" });
    await page.getByText("The secret does not match the access key.").waitFor();
    await expectAccessible(page);
    await saveScreenshots(page, "sign-in");
    await signIn(page, covey.nodes.credentials);
    await page.getByRole("button", { name: "administrator" }).waitFor();
    await page.getByText("1 node").first().waitFor();
    await saveScreenshots(page, "overview");
  });
});
