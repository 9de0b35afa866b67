//! The functions that `docs/site/playground/src/engine.mjs` calls. Requests and answers are JSON in one buffer,
//! which JavaScript writes and reads in the memory of the module.

#![expect(unsafe_code, reason = "`no_mangle` is the only way to export a function")]

use std::cell::RefCell;

thread_local! {
    static BUFFER: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
}

/// Replaces the buffer with `length` zeros, for a request.
#[unsafe(no_mangle)]
extern "C" fn rf_reserve(length: usize) {
    BUFFER.set(vec![0; length]);
}

#[unsafe(no_mangle)]
extern "C" fn rf_buffer_address() -> *mut u8 {
    BUFFER.with_borrow_mut(Vec::as_mut_ptr)
}

#[unsafe(no_mangle)]
extern "C" fn rf_buffer_length() -> usize {
    BUFFER.with_borrow(Vec::len)
}

/// Replaces the request in the buffer with its answer. A panic traps, and leaves its message there.
#[unsafe(no_mangle)]
extern "C" fn rf_answer() {
    std::panic::set_hook(Box::new(|panic| BUFFER.set(panic.to_string().into_bytes())));
    let request = serde_json::from_slice(&BUFFER.take()).expect("the request is valid");
    let answer = super::answer(&request);
    BUFFER.set(serde_json::to_vec(&answer).expect("the answer only has strings as keys"));
}
