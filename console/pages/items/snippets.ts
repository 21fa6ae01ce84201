/** Writes a request as code. Names and values may be hostile, so they appear only inside string literals. */
import type { ReadRequest } from "./search.js";

export const LANGUAGES = ["JavaScript", "Python", "AWS CLI"] as const;
export type Language = (typeof LANGUAGES)[number];

/** Characters that a terminal or an editor would hide or act on. `JSON.stringify` escapes only some of them. */
const INVISIBLE = /[\u007f-\u009f\u200b-\u200f\u2028-\u202e\u2066-\u2069\ufeff]/g;

/** The code reads all pages. It takes the endpoint and the credentials from the environment. */
export function snippetOf({ name, input }: ReadRequest, language: Language): string {
  if (language === "AWS CLI")
    return [`aws dynamodb ${name.toLowerCase()}`, ...Object.entries(input).map(optionOf)].join(" \\\n  ");
  const members = Object.entries(input).map(([member, value]) => [member, literal(value, language)] as const);
  if (language === "JavaScript") {
    return `import { DynamoDBClient, paginate${name} } from "@aws-sdk/client-dynamodb";

const request = {
${members.map(([member, value]) => `  ${member}: ${value},`).join("\n")}
};
for await (const page of paginate${name}({ client: new DynamoDBClient() }, request)) {
  console.log(page.Items);
}`;
  }
  const hasBinary = Object.values(input.ExpressionAttributeValues ?? {}).some(({ B }) => B !== undefined);
  return `${hasBinary ? "import base64\n" : ""}import boto3

pages = boto3.client("dynamodb").get_paginator("${name.toLowerCase()}").paginate(
${members.map(([member, value]) => `    ${member}=${value},`).join("\n")}
)
for page in pages:
    print(page["Items"])`;
}

function literal(value: unknown, language: Language, name?: string): string {
  const isPython = language === "Python";
  if (name === "B")
    return isPython ? `base64.b64decode(${json(value)})` : `Buffer.from(${json(value)}, "base64")`;
  if (typeof value === "boolean" && isPython) return value ? "True" : "False";
  if (typeof value !== "object") return json(value);
  const members = Object.entries(value!).map(
    ([key, member]) => `${json(key)}: ${literal(member, language, key)}`,
  );
  return `{${members.join(", ")}}`;
}

function optionOf([member, value]: [string, unknown]): string {
  const name = member.replace(/(?<=.)[A-Z]/g, "-$&").toLowerCase();
  if (typeof value === "boolean") return value ? `--${name}` : `--no-${name}`;
  const text = typeof value === "string" ? value : json(value);
  const word = /^[\w.-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
  // A table's name may start with a dash, and would be taken for an option.
  return `--${name}${text.startsWith("-") ? "=" : " "}${word}`;
}

function json(value: unknown): string {
  return JSON.stringify(value).replace(
    INVISIBLE,
    (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}
