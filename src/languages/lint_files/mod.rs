//! The contents of `*.lint.hcl` files: [custom] lints and [migrations]. Both select blocks with the same patterns
//! and conditions. The built-in migrations of providers are written in this language too.

pub(crate) mod custom;
pub(crate) mod migrations;
