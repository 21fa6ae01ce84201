// Passes requests for credentials on to the URL in its argument, and asks for the shortest session, of 15 minutes. SDKs get
// an hour, and no variable changes that. It prints a hash of each token.
import { createHash } from "node:crypto";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";

async function forward(request, response) {
  const form = new URLSearchParams(await text(request));
  form.set("DurationSeconds", "900");
  const reply = await fetch(process.argv[2], { method: "POST", body: form });
  const token = createHash("sha256").update(form.get("WebIdentityToken")).digest("hex");
  console.log(reply.status, form.get("RoleSessionName"), token);
  response.writeHead(reply.status, { "Content-Type": "text/xml" }).end(await reply.text());
}

// A failure ends the process, and its log has the error.
createServer((request, response) => void forward(request, response)).listen(8000);
