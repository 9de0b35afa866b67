//! Tests of `rf-lint.toml`.

mod extend;
mod json_schema;
mod lookup;
