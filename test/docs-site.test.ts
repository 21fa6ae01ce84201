/** Checks the site's contents without building it. test/long/site.test.ts checks the built site. */
import { expect, it } from "vitest";
import { collectPages } from "../docs/.vitepress/pages.js";
import { CLIENT_REFERENCE, sections } from "../docs/.vitepress/sidebar.js";
import { testedPages } from "./support/code-blocks.js";

const listed = sections().flatMap(({ pages }) => pages.map(({ path }) => path));

it("every documentation page except the home page is listed exactly once in the site's sidebar", () => {
  expect(testedPages().filter((page) => !listed.includes(page))).toEqual(["docs/index.md"]);
  expect(listed.filter((page, i) => listed.indexOf(page) !== i)).toEqual([]);
});

it("the documentation site includes the repository files that its pages link to, and points the links at those copies", () => {
  const files = collectPages(listed.filter((page) => page !== CLIENT_REFERENCE));
  expect(files.get("terraform.md")).toContain("](./repository/examples/terraform/main.tf.md)");
  expect(files.get("repository/examples/terraform/main.tf.md")).toContain('resource "aws_dynamodb_table"');
  expect(files.get("repository/SECURITY.md")).toContain("](./../security/tls.md");
  expect(files.get("backup.md")).toContain("[The object store](./backup-store.md)");
  expect(files.get("backup.md")).not.toContain("<!--");
});
