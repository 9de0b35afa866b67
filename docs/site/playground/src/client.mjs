// Sends requests to the worker, one at a time, and replaces a worker that has failed.

/** @import { Answer, Reply, Request } from "./protocol.mjs" */

const TIME_LIMIT_SECONDS = 20;

export class Client {
  /** @type {Worker | undefined} */
  #worker;
  /** @type {Promise<unknown>} */
  #lastRequest = Promise.resolve();

  /**
   * @param {Request} request
   * @returns {Promise<Answer>}
   */
  ask(request) {
    const answer = this.#lastRequest.then(() => this.#send(request));
    this.#lastRequest = answer.catch(() => {
      this.#worker?.terminate();
      this.#worker = undefined;
    });
    return answer;
  }

  /**
   * @param {Request} request
   * @returns {Promise<Answer>}
   */
  #send(request) {
    const worker = (this.#worker ??= new Worker(new URL("worker.js", import.meta.url), { type: "module" }));
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    let timer;
    return new Promise((resolve, reject) => {
      const fail = (/** @type {string} */ reason) => reject(new Error(reason));
      worker.onerror = () => fail("the worker could not be started");
      worker.onmessage = (/** @type {MessageEvent<Reply>} */ { data: reply }) => {
        if (reply.kind === "answered") resolve(reply.answer);
        else if (reply.kind === "failed") fail(reply.reason);
        // The download may take any time.
        else timer = setTimeout(fail, TIME_LIMIT_SECONDS * 1000, `no answer in ${TIME_LIMIT_SECONDS} seconds`);
      };
      worker.postMessage(request);
    }).finally(() => clearTimeout(timer));
  }
}
