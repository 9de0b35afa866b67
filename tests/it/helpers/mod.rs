//! Code that the tests of several subjects share.

pub(crate) mod cases;
pub(crate) mod lint_sources;
pub(crate) mod program;
#[cfg(unix)]
pub(crate) mod rerun;
pub(crate) mod snapshot;
pub(crate) mod to_json;
pub(crate) mod worker;
