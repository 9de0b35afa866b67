//! Code that the tests of several subjects share.

#[expect(dead_code, reason = "the fixtures in `tests/cases` use the rest")]
pub(crate) mod catalog;
pub(crate) mod edits;
pub(crate) mod fixable;
pub(crate) mod lint_sources;
pub(crate) mod mdtest;
pub(crate) mod program;
pub(crate) mod properties;
#[cfg(unix)]
pub(crate) mod recipes;
#[expect(dead_code, reason = "the fixtures in `tests/cases` use the rest")]
pub(crate) mod snapshot;
pub(crate) mod sound;
#[expect(dead_code, reason = "the variations in `tests/cases` use the rest")]
pub(crate) mod tokens;
pub(crate) mod worker;

use edits::apply;
use rf_lint::diagnostic::Diagnostic;
use rf_lint::span::Span;
