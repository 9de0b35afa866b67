//! Shares values between files with the same name and text.
//!
//! Where each team or environment starts from a copy of a template, a third of the files repeat a recent one.

use super::cache::{Node, Value, lock};
use super::{Files, Text};
use crate::path::file_name;
use crate::syntax::recent::Recent;
use smallvec::SmallVec;
use std::ffi::OsString;
use std::path::Path;
use std::sync::{Arc, Mutex};

/// The files with each recent text.
pub(super) type EqualFiles = Recent<Arc<Group>>;

/// The files that have one text, and the name of the first file with it.
pub(super) struct Group {
    name: OsString,
    /// At most one of each type.
    values: Mutex<SmallVec<[Arc<Value>; 3]>>,
}

impl Files<'_> {
    /// Computes a [shared](super::Derived::IS_SHARED) value, unless an equal file already has it.
    pub(super) fn derive_shared(self, node: &Node) -> Arc<Value> {
        let derive = || (node.kind.derive)(node.path(), self);
        let Some(group) = self.group_of(node.path()) else { return derive() };

        let is_wanted = |value: &Value| value.type_id() == node.value_type;
        if let Some(known) = lock(&group.values).iter().find(|value| is_wanted(value.as_ref())) {
            return Arc::clone(known);
        }

        // It is computed without the lock, since it can need another value of the group.
        let value = derive();
        lock(&group.values).push(Arc::clone(&value));
        value
    }

    fn group_of(self, path: &Path) -> Option<Arc<Group>> {
        let name = file_name(path)?;
        let new_group =
            |_: &str| Some(Arc::new(Group { name: name.into(), values: Mutex::default() }));
        let Text { text, hash, .. } = &*self.get(path);
        let group = self.workspace.equal_files.get_hashed(text.as_ref()?, hash, new_group);
        group.filter(|group| group.name == name)
    }
}
