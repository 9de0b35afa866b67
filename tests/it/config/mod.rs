//! Tests of `rf-lint.toml`.

mod environments;
mod extend;
mod json_schema;
