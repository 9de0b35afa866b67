//! The differences between two lists of texts, such as lines.

use similar::DiffOp;
use similar::algorithms::{Capture, Compact, Replace, myers};
use std::time::Instant;

/// Returns the operations that turn `old` into `new`. After the `deadline`, they get coarser.
///
/// The shorter functions of `similar` choose the algorithm at run time, and so compile all of them.
pub(crate) fn operations(old: &[&str], new: &[&str], deadline: Option<Instant>) -> Vec<DiffOp> {
    let mut hook = Compact::new(Replace::new(Capture::new()), old, new);
    let Ok(()) = myers::diff_deadline(&mut hook, old, 0..old.len(), new, 0..new.len(), deadline);
    hook.into_inner().into_inner().into_ops()
}
