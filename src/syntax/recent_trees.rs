//! Shares the trees of equal values.
//!
//! In real repositories, a third to a half of what has to be parsed repeats a recent value, because
//! modules and environments are copies of each other. Spans in a tree start at its value, so one tree
//! serves all of them.

use super::parse;
use super::recent::Recent;
use hcl_edit::expr::Expression;
use std::sync::Arc;

/// Like [`parse::expression`], but a text that was parsed recently is not parsed again.
pub(crate) fn expression(text: &str) -> Option<Arc<Expression>> {
    static TREES: Recent<Arc<Expression>> = Recent::new();
    TREES.get(text, |text| parse::expression(text).map(Arc::new))
}
