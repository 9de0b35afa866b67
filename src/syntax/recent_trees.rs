//! Shares the trees of equal values.
//!
//! In real repositories, a third to a half of what has to be parsed repeats a recent value, because
//! modules and environments are copies of each other. Spans in a tree start at its value, so one tree
//! serves all of them.

use super::parse;
use foldhash::HashMap;
use hcl_edit::expr::Expression;
use std::mem;
use std::sync::{Arc, LazyLock, Mutex, MutexGuard, PoisonError};

/// Maximum size in bytes of the texts of one generation. Their trees are some 30 times as large.
const GENERATION_SIZE: usize = 512 << 10;

/// Maximum size in bytes of a text that is kept.
const MAX_TEXT_SIZE: usize = GENERATION_SIZE / 16;

type Generation = HashMap<Box<str>, Arc<Expression>>;

/// The trees by their texts. One that is not used for a whole generation is dropped.
#[derive(Default)]
struct RecentTrees {
    current: Generation,
    /// The size of the texts in `current`.
    size: usize,
    previous: Generation,
}

fn recent_trees() -> MutexGuard<'static, RecentTrees> {
    static TREES: LazyLock<Mutex<RecentTrees>> = LazyLock::new(Mutex::default);
    TREES.lock().unwrap_or_else(PoisonError::into_inner)
}

impl RecentTrees {
    fn get(&mut self, text: &str) -> Option<Arc<Expression>> {
        if let Some(tree) = self.current.get(text) {
            return Some(Arc::clone(tree));
        }
        let (text, tree) = self.previous.remove_entry(text)?;
        self.size += text.len();
        self.current.insert(text, Arc::clone(&tree));
        Some(tree)
    }

    /// Adds a tree. Returns those that are no longer kept.
    fn insert(&mut self, text: Box<str>, tree: Arc<Expression>) -> Option<Generation> {
        let expired = (self.size > GENERATION_SIZE).then(|| {
            self.size = 0;
            mem::replace(&mut self.previous, mem::take(&mut self.current))
        });
        self.size += text.len();
        self.current.insert(text, tree);
        expired
    }
}

/// Like [`parse::expression`], but a text that was parsed recently is not parsed again.
pub(crate) fn expression(text: &str) -> Option<Arc<Expression>> {
    if text.len() > MAX_TEXT_SIZE {
        return parse::expression(text).map(Arc::new);
    }
    if let Some(tree) = recent_trees().get(text) {
        return Some(tree);
    }
    let tree = Arc::new(parse::expression(text)?);
    // Other threads do not have to wait while the expired trees are freed.
    let expired = recent_trees().insert(text.into(), Arc::clone(&tree));
    drop(expired);
    Some(tree)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Adds enough other texts to start a new generation.
    fn fill(trees: &mut RecentTrees, filler: &str) {
        trees.insert(filler.repeat(GENERATION_SIZE).into(), Arc::new(Expression::null()));
        trees.insert(filler.into(), Arc::new(Expression::null()));
    }

    #[test]
    fn only_trees_that_are_used_again_are_kept() {
        let mut trees = RecentTrees::default();
        let tree = Arc::new(Expression::from(true));
        trees.insert("used".into(), Arc::clone(&tree));
        trees.insert("unused".into(), Arc::clone(&tree));
        fill(&mut trees, "a");
        assert!(trees.get("used").is_some_and(|found| Arc::ptr_eq(&found, &tree)));
        fill(&mut trees, "b");
        assert!(trees.get("used").is_some());
        assert!(trees.get("unused").is_none());
    }
}
