import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { checkedUrl, post } from "../../sinks/post.js";
import { NEVER } from "./records.js";

it("keeps the secrets in a URL or header out of errors", async () => {
  const server = createServer((request, response) => {
    response.writeHead(Number(request.url!.slice(-3)), { location: "/secret", connection: "close" }).end();
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const send = (url: string, authorization?: string) =>
    post(url, { body: "", headers: {}, authorization, signal: NEVER });
  for (const fail of [
    () => send(`${origin}/secret?secret=500`),
    () => send(`${origin}/secret?secret=302`),
    () => send("http://127.0.0.1:1/secret"),
    () => send(`${origin}/200`, "Bearer\nsecret"),
    async () => checkedUrl("ftp://user:secret@host"),
  ]) {
    await expect(fail()).rejects.toThrow(/^(?!.*secret)/s);
  }
});
