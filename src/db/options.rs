//! The options of a run, which the layers above the workspace define.
//!
//! The workspace cannot name their types, so the type of an option is also its key. `rf upgrade` calls
//! `workspace.set_option(run)`, and the check of a module asks for `files.option::<UpgradeRun>()`.

use std::any::Any;
use std::panic::{RefUnwindSafe, UnwindSafe};

/// At most one value of each type.
#[derive(Default)]
pub(super) struct WorkspaceOptions {
    values: Vec<Box<dyn Any + Send + Sync>>,
}

// The public `Project` is unwind safe, but `dyn Any` hides that property of the options.
impl UnwindSafe for WorkspaceOptions {}
impl RefUnwindSafe for WorkspaceOptions {}

impl WorkspaceOptions {
    /// Adds an option, which replaces an earlier option of the same type.
    pub(super) fn insert<T: Any + Send + Sync>(&mut self, option: T) {
        self.values.retain(|other| !other.is::<T>());
        self.values.push(Box::new(option));
    }

    pub(super) fn get<T: Any>(&self) -> Option<&T> {
        self.values.iter().find_map(|option| option.downcast_ref())
    }
}
