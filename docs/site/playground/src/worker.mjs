// Runs the engine outside of the thread of the page.

/** @import { Reply, Request } from "./protocol.mjs" */
import { startEngine } from "./engine.mjs";

async function download() {
  const response = await fetch(new URL("engine.wasm", import.meta.url));
  if (!response.ok) throw new Error(`the download failed with status ${response.status}`);
  return startEngine(await response.arrayBuffer());
}

/** @param {Reply} reply */
const send = (reply) => postMessage(reply);

/** @type {ReturnType<typeof download> | undefined} */
let engine;

addEventListener("message", async (/** @type {MessageEvent<Request>} */ { data: request }) => {
  try {
    const answer = await (engine ??= download());
    send({ kind: "started" });
    send({ kind: "answered", answer: answer(request) });
  } catch (error) {
    send({ kind: "failed", reason: error instanceof Error ? error.message : String(error) });
  }
});
