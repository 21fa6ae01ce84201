import { existsSync, readdirSync, realpathSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";

/**
 * Returns the folder with the AWS provider's program, or undefined if there is none. conda-forge's package
 * `terraform-provider-aws` puts it into the `plugins` folder of the environment that has `tofu`.
 */
export function awsProviderFolder(): string | undefined {
  const tofu = (process.env["PATH"] ?? "")
    .split(delimiter)
    .map((folder) => join(folder, "tofu"))
    .find((file) => existsSync(file));
  const plugins = tofu && join(realpathSync(tofu), "../../plugins");
  if (plugins === undefined || !existsSync(plugins)) return undefined;
  const program = readdirSync(plugins, { recursive: true, encoding: "utf8" }).find((path) =>
    path.includes("terraform-provider-aws_"),
  );
  return program && join(plugins, dirname(program));
}
