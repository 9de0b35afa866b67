//! The graph of what is deployed and what it reads. Its nodes are modules, Terragrunt units and stacks, dialects and
//! files.
//!
//! Each language states the [`UnitEdge`]s of a node when it is asked. `rf lint --affected` and the guard of fixes follow
//! them [backwards](UnitGraph). `rf upgrade` follows them [forwards](modules_behind), and so does
//! `rf environments --affected`, which alone pays for the paths in all expressions.

mod dependents;

pub(super) use dependents::{UnitGraph, may_be_read_as_data, with_removed_directories};

use crate::db::Files;
use crate::languages::interface::{EdgeReason, UnitEdge};
use crate::languages::terraform::edges::call_edges;
use crate::languages::terraform::environments::declared::find_all_file_users;
use indexmap::IndexSet;
use std::path::{Path, PathBuf};

/// Returns the `edges` that pass inputs, followed by the calls in their modules at any depth.
pub(super) fn modules_behind(edges: Vec<UnitEdge>, files: Files<'_>) -> IndexSet<UnitEdge> {
    let mut reached: IndexSet<_> = edges.into_iter().filter(UnitEdge::passes_inputs).collect();

    // The set grows while it is searched.
    let mut next = 0;
    while let Some(UnitEdge { to: module, is_certain, .. }) = reached.get_index(next).cloned() {
        for call in call_edges(&module, files) {
            reached.insert(if is_certain { call } else { call.possible() });
        }
        next += 1;
    }
    reached
}

/// Returns the modules that get inputs from the file at `path` in a declared environment.
pub(super) fn modules_with_values_in(path: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let roots = UnitEdge::all(EdgeReason::Runs, find_all_file_users(path, files).iter());
    modules_behind(roots, files).into_iter().map(|edge| edge.to).collect()
}
