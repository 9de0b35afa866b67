//! Code that the tests of several subjects share.

pub(crate) mod fixable;
pub(crate) mod lint_sources;
pub(crate) mod mdtest;
pub(crate) mod program;
pub(crate) mod properties;
#[cfg(unix)]
pub(crate) mod recipes;
#[cfg(unix)]
pub(crate) mod rerun;
#[expect(dead_code, reason = "the fixtures in `tests/cases` use the rest")]
pub(crate) mod snapshot;
pub(crate) mod to_json;
pub(crate) mod worker;
