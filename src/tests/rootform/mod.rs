//! Tests that Rootform sources behave the same in native syntax and in JSON.

mod fixes;
mod json_parity;
mod limits;
