// Measures the time from a key in a file of 300 lines until its results are on the page of the built site.

import { browser } from "../chromium.mjs";
import { base } from "../server.mjs";
import { toFragment } from "./src/link.mjs";

const RESOURCES = 30;
const TYPED = "output \"arn\" { value = aws_sqs_queue.queue_1.arn }";

/** @param {number} number */
const resource = (number) => `resource "aws_sqs_queue" "queue_${number}" {
  name          = "\${var.name}-${number}"
  delay_seconds = var.is_slow ? 90 : 0

  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Principal = "*", Action = "sqs:SendMessage", Resource = "*" }]
  })
}

`;
const files = [
  { name: "main.tf", text: Array.from({ length: RESOURCES }, (_, number) => resource(number)).join("") },
  { name: "variables.tf", text: 'variable "name" {}\nvariable "is_slow" {}\n' },
];

/** Returns the milliseconds between the next key and the end of its check. It runs in the page. */
function timeNextKey() {
  const root = /** @type {HTMLElement} */ (document.getElementById("playground-root"));
  let start = 0;
  root.addEventListener("keydown", (event) => (start = event.timeStamp), { capture: true, once: true });
  /** @type {Promise<number>} */
  const time = new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (root.ariaBusy === "true") return;
      observer.disconnect();
      resolve(performance.now() - start);
    });
    observer.observe(root, { attributeFilter: ["aria-busy"] });
  });
  return { time };
}

const page = await browser.newPage();
await page.goto(`${base}docs/playground.html${await toFragment(files)}`);
await page.locator("#playground-root[aria-busy=false]").waitFor();
await page.getByRole("textbox", { name: "Text of main.tf" }).press("Control+End");
const times = [];
for (const character of TYPED) {
  const timer = await page.evaluateHandle(timeNextKey);
  await page.keyboard.type(character);
  times.push(await timer.evaluate(({ time }) => time));
}
await browser.close();

times.sort((a, b) => a - b);
const [median, slowest] = [times[times.length >> 1], times[times.length - 1]].map(Math.round);
console.log(`${times.length} keys: median ${median} ms, slowest ${slowest} ms`);
