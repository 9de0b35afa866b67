// Calls the functions of `src/playground/exports.rs`.

/** @import { Answer, Request } from "./protocol.mjs" */

/**
 * @typedef {object} Exports
 * @property {WebAssembly.Memory} memory
 * @property {(length: number) => void} rf_reserve
 * @property {() => number} rf_buffer_address
 * @property {() => number} rf_buffer_length
 * @property {() => void} rf_answer
 */

/**
 * Returns a function that answers requests. After it has thrown an error, it must not be called again.
 * @param {BufferSource} code
 * @returns {Promise<(request: Request) => Answer>}
 */
export async function startEngine(code) {
  const { instance } = await WebAssembly.instantiate(code);
  const engine = /** @type {Exports} */ (/** @type {unknown} */ (instance.exports));
  // The memory can grow in any call, which invalidates earlier views of it.
  const buffer = () => new Uint8Array(engine.memory.buffer, engine.rf_buffer_address() >>> 0, engine.rf_buffer_length());
  const read = () => new TextDecoder().decode(buffer());

  return ({ files, action }) => {
    // Rust has no strings with half of a surrogate pair.
    const valid = files.map(({ name, text }) => ({ name: name.toWellFormed(), text: text.toWellFormed() }));
    const bytes = new TextEncoder().encode(JSON.stringify({ files: valid, action }));
    engine.rf_reserve(bytes.length);
    buffer().set(bytes);
    try {
      engine.rf_answer();
    } catch (error) {
      throw new Error(read() || String(error), { cause: error });
    }
    return JSON.parse(read());
  };
}
