/** The page that a browser gets from the DynamoDB port. It points to the console. */
import type { HttpResponse } from "./response.js";

/** Browsers send this header when they navigate. Load balancers and SDKs do not. */
export const NAVIGATION_HEADER = "upgrade-insecure-requests";

export function browserPage(consoleUrl: string): HttpResponse {
  const link = consoleUrl.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
  const page = `<!doctype html>
<html lang="en">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Covey</title>
<body style="font: 16px/1.5 system-ui, sans-serif; max-width: 32em; margin: 20vh auto; padding: 0 1em">
<h1>Covey is running</h1>
<p>This is its DynamoDB endpoint, for AWS SDKs and tools. The console is at <a href="${link}">${link}</a>.
`;
  return {
    status: 200,
    contentType: "text/html; charset=utf-8",
    body: Buffer.from(page),
    headers: [
      "Content-Security-Policy",
      "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'",
    ],
  };
}

/** Returns the port that the page links to, or undefined for any other text. */
export function consolePortIn(page: string): string | undefined {
  return /The console is at <a href="[^"]*:(\d+)\/">/.exec(page)?.[1];
}
