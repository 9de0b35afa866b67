//! The options of a run, which the layers above the workspace define.
//!
//! The workspace cannot name their types, so the type of an option is also its key. `rf upgrade` calls
//! `workspace.set_option(run)`, and the check of a module asks for `files.option::<UpgradeRun>()`.

use super::{Derived, Files, Workspace};
use std::any::Any;
use std::marker::PhantomData;
use std::path::Path;

/// At most one value of each type.
#[derive(Default)]
pub(super) struct WorkspaceOptions {
    values: Vec<Box<dyn Any + Send + Sync>>,
}

/// The input that stands for the option of type `T`. Its readers are outdated when the option is set.
struct OptionInput<T>(PhantomData<T>);

impl<T: Any + Send + Sync> Derived for OptionInput<T> {
    fn derive(_: &Path, _: Files<'_>) -> Self {
        Self(PhantomData)
    }
}

impl Workspace {
    /// Sets the option of the run that has this type, and outdates the values that have read it.
    pub(crate) fn set_option<T: Any + Send + Sync>(&mut self, option: T) {
        self.options.insert(option);

        // Without a record of readers, the input may not exist yet. Outdating it then discards everything.
        self.files().get_global::<OptionInput<T>>();
        self.outdate_global::<OptionInput<T>>();
    }

    /// Installs a service of a higher layer, like the engine, before anything is computed. It never changes.
    pub(crate) fn install<T: Any + Send + Sync>(&mut self, service: T) {
        self.options.insert(service);
    }
}

impl<'a> Files<'a> {
    /// Returns the option of the run that has this type.
    pub(crate) fn option<T: Any + Send + Sync>(self) -> Option<&'a T> {
        if self.reader.is_some() {
            self.get_global::<OptionInput<T>>();
        }
        self.workspace.options.get()
    }

    /// Returns the [installed](Workspace::install) service of this type.
    pub(crate) fn service<T: Any>(self) -> &'a T {
        self.workspace.options.get().expect("a project installs all services")
    }
}

impl WorkspaceOptions {
    /// Adds an option, which replaces an earlier option of the same type.
    fn insert<T: Any + Send + Sync>(&mut self, option: T) {
        self.values.retain(|other| !other.is::<T>());
        self.values.push(Box::new(option));
    }

    fn get<T: Any>(&self) -> Option<&T> {
        self.values.iter().find_map(|option| option.downcast_ref())
    }
}
