/** What the tests of the pages Items, PartiQL and Stream share. */
import { readFile } from "node:fs/promises";
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";
import { tableRequest } from "../../support/tables.js";
import type { ConsoleFixture } from "./harness.js";
import { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
import { CreateTableCommand, type CreateTableInput } from "@aws-sdk/client-dynamodb";

/** Creates a table as `tableRequest` describes it, with these items in plain form. */
export async function tableWith(
  covey: ConsoleFixture,
  definition: Parameters<typeof tableRequest>,
  items: readonly Record<string, unknown>[] = [],
): Promise<DynamoDBDocument> {
  await covey.sdk.send(new CreateTableCommand(tableRequest(...definition) as CreateTableInput));
  const documents = DynamoDBDocument.from(covey.sdk);
  for (let i = 0; i < items.length; i += 25) {
    const writes = items.slice(i, i + 25).map((Item) => ({ PutRequest: { Item } }));
    const { UnprocessedItems } = await documents.batchWrite({ RequestItems: { [definition[0]]: writes } });
    expect(UnprocessedItems).toEqual({});
  }
  return documents;
}

export function button(within: Page | Locator, name: string): Locator {
  return within.getByRole("button", { name, exact: true });
}

/** Returns the text of the grid: the header and then each row, with " | " between cells. */
export async function gridOf(page: Page): Promise<string[]> {
  const rows = await page.locator(".covey-grid tr").allInnerTexts();
  return rows.map((row) =>
    row
      .split("\t")
      .slice(1)
      .map((cell) => cell.trim())
      .join(" | "),
  );
}

/** Chooses an option of a segmented control, whose radio buttons are hidden. */
export async function switchTo(page: Page, label: string): Promise<void> {
  await page.getByRole("radiogroup").getByText(label, { exact: true }).click();
}

/** Exports in the given format, and returns the file's text. */
export async function exported(page: Page, format: string): Promise<string> {
  await button(page, "Export").click();
  await page.getByRole("radio", { name: format, exact: true }).check();
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Download").click()]);
  return await readFile(await download.path(), "utf8");
}
