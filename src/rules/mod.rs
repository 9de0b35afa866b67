//! Rules that are written in HCL: [custom] lints, and the rows of [migrations]. Both select blocks with the same
//! patterns and conditions.

pub(crate) mod custom;
pub(crate) mod migrations;
