//! Values that are computed on demand and kept until something that they have read changes.

use super::{Files, Workspace};
use crate::path::SharedPath;
use foldhash::{HashMap, HashSet};
use smallvec::SmallVec;
use std::any::{Any, TypeId};
use std::mem;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};

/// A value that is computed for a path, such as the index of a file or the module in a directory.
///
/// Other threads wait while it is computed. It must therefore not depend on itself, and must not
/// use the thread pool; see [`Files::in_parallel`].
pub(crate) trait Derived: Send + Sync + Sized + 'static {
    /// Comparison of an old and a new value. With it, a change that leaves the value as it was does
    /// not affect the values that have read it.
    ///
    /// It is then computed again while other values are still outdated. So it must not read its own kind
    /// on the strength of one of them, which could lead back to itself.
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = None;

    /// Whether the value only depends on the name and the text of a file, so that equal files can share it.
    const IS_SHARED: bool = false;

    /// Checks whether the value is large, and only needed while its unit is checked. [`Files::release`]
    /// frees it, and it is computed again if it is needed after that. Other values must not keep it.
    fn is_temporary(&self) -> bool {
        false
    }

    /// Computes the value for an absolute `path`. Everything has to be read through `files`.
    fn derive(path: &Path, files: Files<'_>) -> Self;
}

/// Number of separately locked parts of the cache. It is a prime, so that a remainder depends on all bytes.
const SHARDS: usize = 31;

/// The nodes of each path.
type Shard = HashMap<SharedPath, SmallVec<[Arc<Node>; 4]>>;

pub(super) type Value = dyn Any + Send + Sync;

/// An implementation of [`Derived`] without its type, so that the cache is compiled once, and not for each type.
pub(super) struct Kind {
    pub(super) derive: fn(&Path, Files<'_>) -> Arc<Value>,
    is_shared: bool,
    is_temporary: fn(&Value) -> bool,
    is_same: Option<fn(&Value, &Value) -> bool>,
}

impl Kind {
    fn of<T: Derived>() -> &'static Self {
        const {
            &Self {
                derive: |path, files| Arc::new(T::derive(path, files)),
                is_shared: T::IS_SHARED,
                is_temporary: |value| value.downcast_ref().is_some_and(T::is_temporary),
                is_same: if T::IS_SAME.is_some() { Some(is_same::<T>) } else { None },
            }
        }
    }
}

fn is_same<T: Derived>(old: &Value, new: &Value) -> bool {
    match (T::IS_SAME, old.downcast_ref(), new.downcast_ref()) {
        (Some(is_same), Some(old), Some(new)) => is_same(old, new),
        _ => false,
    }
}

/// All derived values.
#[derive(Default)]
pub(super) struct Cache([Mutex<Shard>; SHARDS]);

/// A derived value with its readers.
pub(super) struct Node {
    pub(super) value_type: TypeId,
    pub(super) kind: &'static Kind,
    path: SharedPath,
    /// It is locked while it is computed.
    value: Mutex<Option<Arc<Value>>>,
    readers: Mutex<SmallVec<[Weak<Node>; 2]>>,
}

pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Node {
    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    pub(super) fn is<T: Derived>(&self) -> bool {
        self.value_type == TypeId::of::<T>()
    }

    fn value(self: &Arc<Self>, workspace: &Workspace) -> Arc<Value> {
        let files = Files { workspace, reader: workspace.records_readers.then_some(self) };
        let mut value = lock(&self.value);
        Arc::clone(value.get_or_insert_with(|| {
            if self.kind.is_shared {
                files.derive_shared(self)
            } else {
                (self.kind.derive)(self.path(), files)
            }
        }))
    }

    /// Computes the value of a removed node again, and returns the new node if the value is the same.
    fn confirm(&self, workspace: &Workspace) -> Option<Arc<Self>> {
        let before = lock(&self.value).clone()?;
        let new = workspace.node(self.value_type, self.kind, self.path());
        // A panic happens again, and is reported, when a reader needs the value.
        let after = catch_unwind(AssertUnwindSafe(|| new.value(workspace))).ok()?;
        self.kind.is_same?(&*before, &*after).then_some(new)
    }

    fn add_reader(&self, reader: &Arc<Self>) {
        let mut readers = lock(&self.readers);
        if readers.last().is_some_and(|last| last.as_ptr() == Arc::as_ptr(reader)) {
            return;
        }
        if readers.len() == readers.capacity() {
            readers.retain(|reader| reader.strong_count() > 0);
        }
        readers.push(Arc::downgrade(reader));
    }

    fn take_readers(&self) -> impl Iterator<Item = Arc<Self>> + use<> {
        mem::take(&mut *lock(&self.readers)).into_iter().filter_map(|reader| reader.upgrade())
    }
}

impl Files<'_> {
    /// Returns the value for an absolute `path` without `.` and `..`.
    pub(crate) fn get<T: Derived>(self, path: &Path) -> Arc<T> {
        let value = self.read(TypeId::of::<T>(), Kind::of::<T>(), path);
        let Ok(value) = value.downcast() else { unreachable!("a node has the value of its kind") };
        value
    }

    /// Frees the [temporary](Derived::is_temporary) values of `path`. What depends on them stays valid.
    pub(crate) fn release(self, path: &Path) {
        if !self.frees_units() {
            return;
        }
        for node in self.workspace.cache.nodes_at(path) {
            // A value that is being computed is still needed.
            let Ok(mut value) = node.value.try_lock() else { continue };
            value.take_if(|value| (node.kind.is_temporary)(&**value));
        }
    }

    /// Returns the paths of the values of type `T` that have read something at one of `paths`, also
    /// through other values.
    pub(crate) fn readers<T: Derived>(self, paths: &[&Path]) -> HashSet<PathBuf> {
        let mut left: Vec<Arc<Node>> =
            paths.iter().flat_map(|path| self.workspace.cache.nodes_at(path)).collect();
        let mut seen = HashSet::default();
        let mut found = HashSet::default();
        while let Some(node) = left.pop() {
            if node.is::<T>() {
                found.insert(node.path().to_owned());
            }
            let readers = lock(&node.readers);
            let new = readers.iter().filter(|reader| seen.insert(reader.as_ptr()));
            left.extend(new.filter_map(Weak::upgrade));
        }
        found
    }

    fn read(self, value_type: TypeId, kind: &'static Kind, path: &Path) -> Arc<Value> {
        let node = self.workspace.node(value_type, kind, path);
        if let Some(reader) = self.reader {
            node.add_reader(reader);
        }
        node.value(self.workspace)
    }
}

impl Cache {
    fn shard(&self, path: &Path) -> MutexGuard<'_, Shard> {
        // The map hashes the whole path. Its length and its end are enough to spread the paths, and faster.
        let bytes = path.as_os_str().as_encoded_bytes();
        let end = bytes.last_chunk().map_or(0, |end| u64::from_le_bytes(*end));
        lock(&self.0[(bytes.len() + end as usize % SHARDS) % SHARDS])
    }

    /// Returns the node of a value. `new_key` returns the path for the first node that has it.
    fn node(
        &self,
        value_type: TypeId,
        kind: &'static Kind,
        path: &Path,
        new_key: impl FnOnce() -> SharedPath,
    ) -> Arc<Node> {
        let create = |path| {
            Arc::new(Node {
                value_type,
                kind,
                path,
                value: Mutex::default(),
                readers: Mutex::default(),
            })
        };
        let mut shard = self.shard(path);
        let Some(nodes) = shard.get_mut(path.as_os_str()) else {
            let node = create(new_key());
            shard.entry(node.path.clone()).or_default().push(Arc::clone(&node));
            return node;
        };
        if let Some(position) = nodes.iter().position(|node| node.value_type == value_type) {
            // A directory has dozens of values. Those that are read most move to the front.
            let earlier = position / 2;
            nodes.swap(earlier, position);
            return Arc::clone(&nodes[earlier]);
        }
        let node = create(nodes.first().map_or_else(new_key, |node| node.path.clone()));
        nodes.push(Arc::clone(&node));
        node
    }

    /// Returns the node of a value, if it was computed.
    pub(super) fn find<T: Derived>(&self, path: &Path) -> Option<Arc<Node>> {
        self.nodes_at(path).into_iter().find(|node| node.is::<T>())
    }

    fn nodes_at(&self, path: &Path) -> SmallVec<[Arc<Node>; 4]> {
        self.shard(path).get(path.as_os_str()).cloned().unwrap_or_default()
    }

    /// Returns all nodes that `is_wanted` accepts.
    pub(super) fn filter(&self, is_wanted: impl Fn(&Node) -> bool) -> Vec<Arc<Node>> {
        let mut found = Vec::new();
        for shard in &self.0 {
            found.extend(lock(shard).values().flatten().filter(|node| is_wanted(node)).cloned());
        }
        found
    }

    /// Removes a node, and returns whether it was there.
    fn remove(&self, node: &Arc<Node>) -> bool {
        let mut shard = self.shard(&node.path);
        let Some(nodes) = shard.get_mut(&node.path) else { return false };
        let at = nodes.iter().position(|other| Arc::ptr_eq(other, node));
        at.map(|at| nodes.remove(at)).is_some()
    }
}

impl Workspace {
    fn node(&self, value_type: TypeId, kind: &'static Kind, path: &Path) -> Arc<Node> {
        self.cache.node(value_type, kind, path, || {
            let request = self.requested.get_key_value(path.as_os_str());
            request.map_or_else(|| path.into(), |(requested, _)| requested.clone())
        })
    }

    /// Discards the values that the changes since the last call affect. Returns the paths of those of
    /// type `T`.
    pub(crate) fn apply_changes<T: Derived>(&mut self) -> Vec<SharedPath> {
        let mut outdated = mem::take(&mut self.outdated.0);
        if !self.records_readers && !outdated.is_empty() {
            outdated = self.cache.filter(|_| true);
        }

        let mut discarded = Vec::new();
        let mut unconfirmed = Vec::new();
        while !outdated.is_empty() {
            while let Some(node) = outdated.pop() {
                if !self.cache.remove(&node) {
                    continue;
                }
                if node.is::<T>() {
                    discarded.push(node.path.clone());
                }
                match node.kind.is_same {
                    Some(_) => unconfirmed.push(node),
                    None => outdated.extend(node.take_readers()),
                }
            }
            // A value that is confirmed with an outdated one is discarded again in the next round.
            for old in unconfirmed.drain(..) {
                match old.confirm(self) {
                    Some(new) => lock(&new.readers).append(&mut *lock(&old.readers)),
                    None => outdated.extend(old.take_readers()),
                }
            }
        }
        discarded
    }
}
