//! Shares values between files with the same name and text.
//!
//! Where each team or environment starts from a copy of a template, a third of the files repeat a recent one.

use super::cache::{CacheNode, ErasedValue};
use super::{FileText, Files};
use crate::source::path::file_name;
use crate::sync::lock;
use crate::syntax::recent::RecentCache;
use smallvec::SmallVec;
use std::ffi::OsString;
use std::path::Path;
use std::sync::{Arc, Mutex};

/// The group of files for each recent text.
pub(super) type EqualFiles = RecentCache<Arc<EqualFileGroup>>;

/// The values that the files with one text and one name share.
pub(super) struct EqualFileGroup {
    /// The name of the first file with the text. Files with another name do not belong to the group.
    name: OsString,
    /// At most one value of each type.
    values: Mutex<SmallVec<[Arc<ErasedValue>; 3]>>,
}

impl Files<'_> {
    /// Computes a [shared](super::Derived::IS_SHARED) value, unless an equal file already has it.
    pub(super) fn derive_shared(self, node: &CacheNode) -> Arc<ErasedValue> {
        let derive = || (node.vtable.derive)(node.path(), self);
        let Some(group) = self.equal_file_group(node.path()) else { return derive() };

        let has_type = |value: &ErasedValue| value.type_id() == node.value_type;
        if let Some(value) = lock(&group.values).iter().find(|value| has_type(value.as_ref())) {
            return Arc::clone(value);
        }

        // The value is computed without the lock, since it can need another value of the group.
        let value = derive();
        lock(&group.values).push(Arc::clone(&value));
        value
    }

    /// Returns the group of the file at `path`, and starts a group if no recent file has its text.
    fn equal_file_group(self, path: &Path) -> Option<Arc<EqualFileGroup>> {
        let name = file_name(path)?;
        let FileText { text, hash, .. } = &*self.get(path);

        let new_group = |_: &str| {
            Some(Arc::new(EqualFileGroup { name: name.into(), values: Mutex::default() }))
        };
        let group = self.workspace.computed.equal_files.get_hashed(text.as_ref()?, hash, new_group);
        group.filter(|group| group.name == name)
    }
}
