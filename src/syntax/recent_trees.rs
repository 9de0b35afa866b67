//! Shares the trees of equal values.
//!
//! In real repositories, a third to a half of what has to be parsed repeats a recent value, because
//! modules and environments are copies of each other. Spans in a tree start at its value, so one tree
//! serves all of them.

use super::recent::RecentCache;
use super::{parse, repeated_keys};
use hcl_edit::expr::Expression;
use std::sync::Arc;

/// Like [`parse::expression`], but a text that was parsed recently is not parsed again.
pub(crate) fn expression(text: &str) -> Option<Arc<Expression>> {
    static TREES: RecentCache<Arc<Expression>> = RecentCache::new();
    TREES.get(text, |text| parse::expression(text).map(Arc::new))
}

/// Like [`expression`], for [`repeated_keys::parse`]. The outline does not keep a tree with repeated
/// keys, and each scenario asks for it.
pub(super) fn with_repeated_keys(text: &str) -> Option<Arc<Expression>> {
    static TREES: RecentCache<Arc<Expression>> = RecentCache::new();
    TREES.get(text, |text| repeated_keys::parse(text).map(Arc::new))
}
