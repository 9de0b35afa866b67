//! Values that are computed on demand and kept until something that they have read changes.

use super::cycles::{while_computing, while_waiting};
use super::equal_files::EqualFiles;
use super::{Files, Workspace};
use crate::source::path::SharedPath;
use crate::sync::lock;
use crate::text::PathText;
use foldhash::{HashMap, HashSet};
use smallvec::SmallVec;
use std::any::{Any, TypeId, type_name};
use std::mem;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, TryLockError, Weak};

/// A value that is computed for a path, such as the index of a file or the module in a directory.
///
/// Other threads wait while it is computed. It must therefore not use the thread pool; see [`Files::in_parallel`].
/// If it depends on itself, reading it panics.
pub(crate) trait Derived: Send + Sync + Sized + 'static {
    /// Comparison of an old and a new value. If it is set, a change that leaves the value as it was does
    /// not affect the values that have read it.
    ///
    /// The value is then computed again while other values are still outdated. So it must not use one of
    /// them to choose a value of its own type to read: the outdated value could lead back to this one.
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = None;

    /// Whether the value only depends on the name and the text of a file, so that equal files can share it.
    const IS_SHARED: bool = false;

    /// Checks whether the value is large, and only needed while its unit is checked. [`Files::release`]
    /// frees it, and it is computed again if it is needed after that. Other values must not keep it.
    fn is_temporary(&self) -> bool {
        false
    }

    /// Computes the value for an absolute `path`, or for [`GLOBAL_KEY`]. Everything has to be read through `files`.
    fn derive(path: &Path, files: Files<'_>) -> Self;
}

/// The path under which the cache keeps a value that exists once in a workspace. No file has this path.
pub(crate) const GLOBAL_KEY: &str = "";

/// All that a workspace has computed from its files.
pub(super) struct ComputedValues {
    pub(super) cache: ValueCache,
    pub(super) equal_files: EqualFiles,
    /// The nodes whose inputs have changed since the last call of [`Workspace::apply_changes`].
    pub(super) outdated: Vec<Arc<CacheNode>>,
}

impl ComputedValues {
    pub(super) fn new() -> Self {
        Self { cache: ValueCache::default(), equal_files: EqualFiles::new(), outdated: Vec::new() }
    }
}

/// A [`Derived`] value of any type.
pub(super) type ErasedValue = dyn Any + Send + Sync;

/// An implementation of [`Derived`] without its type, so that the cache is compiled once, and not for each type.
pub(super) struct DerivedVTable {
    pub(super) derive: fn(&Path, Files<'_>) -> Arc<ErasedValue>,
    name: fn() -> &'static str,
    is_shared: bool,
    is_temporary: fn(&ErasedValue) -> bool,
    is_same: Option<fn(&ErasedValue, &ErasedValue) -> bool>,
}

impl DerivedVTable {
    fn of<T: Derived>() -> &'static Self {
        const {
            &Self {
                derive: |path, files| Arc::new(T::derive(path, files)),
                name: type_name::<T>,
                is_shared: T::IS_SHARED,
                is_temporary: |value| value.downcast_ref().is_some_and(T::is_temporary),
                is_same: if T::IS_SAME.is_some() { Some(is_same::<T>) } else { None },
            }
        }
    }
}

/// Applies [`Derived::IS_SAME`] to two values of the type `T`.
fn is_same<T: Derived>(old: &ErasedValue, new: &ErasedValue) -> bool {
    let Some(is_same) = T::IS_SAME else { return false };
    let (Some(old), Some(new)) = (old.downcast_ref(), new.downcast_ref()) else { return false };
    is_same(old, new)
}

/// The value of one type for one path, with the nodes that depend on it.
pub(super) struct CacheNode {
    pub(super) value_type: TypeId,
    pub(super) vtable: &'static DerivedVTable,
    path: SharedPath,
    /// `None` until the value is needed, and after it was released. It is locked while it is computed.
    value: Mutex<Option<Arc<ErasedValue>>>,
    /// The nodes that have read the value while their own values were computed.
    readers: Mutex<SmallVec<[Weak<CacheNode>; 2]>>,
}

impl CacheNode {
    fn new(value_type: TypeId, vtable: &'static DerivedVTable, path: SharedPath) -> Arc<Self> {
        Arc::new(Self {
            value_type,
            vtable,
            path,
            value: Mutex::default(),
            readers: Mutex::default(),
        })
    }

    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    /// Returns its type and its path, like `Listing(/repo)`.
    pub(super) fn describe(&self) -> String {
        let name = (self.vtable.name)().rsplit("::").next().unwrap_or_default();
        format!("{name}({})", self.path().with_slashes())
    }

    pub(super) fn is<T: Derived>(&self) -> bool {
        self.value_type == TypeId::of::<T>()
    }

    /// Returns the value, and computes it if that has not been done yet.
    fn value(self: &Arc<Self>, workspace: &Workspace) -> Arc<ErasedValue> {
        let reader = if workspace.tuning.records_readers { Some(self) } else { None };
        let files = Files { workspace, reader };

        let derive = || {
            if self.vtable.is_shared {
                files.derive_shared(self)
            } else {
                (self.vtable.derive)(self.path(), files)
            }
        };

        let mut value = match self.value.try_lock() {
            Ok(value) => value,
            Err(TryLockError::Poisoned(error)) => error.into_inner(),
            Err(TryLockError::WouldBlock) => while_waiting(self, || lock(&self.value)),
        };
        Arc::clone(value.get_or_insert_with(|| while_computing(self, derive)))
    }

    /// Computes the value of a removed node again, and returns the new node if the value is the same.
    fn confirm(&self, workspace: &Workspace) -> Option<Arc<Self>> {
        let old_value = lock(&self.value).clone()?;
        let new_node = workspace.node(self.value_type, self.vtable, self.path());

        // A panic happens again, and is reported, when a reader needs the value.
        let new_value = catch_unwind(AssertUnwindSafe(|| new_node.value(workspace))).ok()?;

        let is_same = self.vtable.is_same?;
        if is_same(&*old_value, &*new_value) { Some(new_node) } else { None }
    }

    fn add_reader(&self, reader: &Arc<Self>) {
        let mut readers = lock(&self.readers);
        if readers.last().is_some_and(|last| last.as_ptr() == Arc::as_ptr(reader)) {
            return;
        }

        // Before the list grows, make room by dropping the readers that were discarded.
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
        let value = self.get_erased(TypeId::of::<T>(), DerivedVTable::of::<T>(), path);
        let Ok(value) = value.downcast() else { unreachable!("a node has the value of its kind") };
        value
    }

    /// Computes a value ahead of its use. Since it isn't read, a change of it doesn't outdate the caller.
    pub(crate) fn prefetch<T: Derived>(self, path: &Path) {
        self.workspace.files().get::<T>(path);
    }

    /// Returns a value that exists once in a workspace, and not for each path.
    pub(crate) fn get_global<T: Derived>(self) -> Arc<T> {
        self.get(Path::new(GLOBAL_KEY))
    }

    /// The part of [`Self::get`] that does not depend on the type.
    fn get_erased(
        self,
        value_type: TypeId,
        vtable: &'static DerivedVTable,
        path: &Path,
    ) -> Arc<ErasedValue> {
        let node = self.workspace.node(value_type, vtable, path);
        if let Some(reader) = self.reader {
            node.add_reader(reader);
        }
        node.value(self.workspace)
    }

    /// Frees the [temporary](Derived::is_temporary) values of `path`. The values that depend on them stay valid.
    pub(crate) fn release(self, path: &Path) {
        if !self.frees_units() {
            return;
        }

        for node in self.workspace.computed.cache.nodes_at(path) {
            // A value that is being computed is still needed.
            let Ok(mut value) = node.value.try_lock() else { continue };
            value.take_if(|value| (node.vtable.is_temporary)(&**value));
        }
    }

    /// Returns the paths of the values of type `T` that have read something at one of `paths`, directly or
    /// through other values.
    pub(crate) fn readers<T: Derived>(self, paths: &[&Path]) -> HashSet<PathBuf> {
        let mut pending: Vec<Arc<CacheNode>> =
            paths.iter().flat_map(|path| self.workspace.computed.cache.nodes_at(path)).collect();
        let mut visited = HashSet::default();
        let mut reader_paths = HashSet::default();

        while let Some(node) = pending.pop() {
            if node.is::<T>() {
                reader_paths.insert(node.path().to_owned());
            }

            for reader in lock(&node.readers).iter() {
                if visited.insert(reader.as_ptr()) {
                    pending.extend(reader.upgrade());
                }
            }
        }
        reader_paths
    }
}

/// Number of separately locked parts of the cache. It is a prime, so that a remainder depends on all bytes.
const SHARD_COUNT: usize = 31;

/// A part of the cache, with the nodes of each of its paths.
type CacheShard = HashMap<SharedPath, SmallVec<[Arc<CacheNode>; 4]>>;

/// All derived values of a workspace.
#[derive(Default)]
pub(super) struct ValueCache([Mutex<CacheShard>; SHARD_COUNT]);

impl ValueCache {
    /// Locks the shard that contains the nodes of `path`.
    fn shard(&self, path: &Path) -> MutexGuard<'_, CacheShard> {
        // The map hashes the whole path. Its length and its end are enough to spread the paths, and faster.
        let bytes = path.as_os_str().as_encoded_bytes();
        let last_bytes = bytes.last_chunk().map_or(0, |chunk| u64::from_le_bytes(*chunk));
        let index = (bytes.len() ^ last_bytes as usize) % SHARD_COUNT;
        lock(&self.0[index])
    }

    /// Returns the node of a value, and creates it if there is none. All nodes of a path share one copy of the
    /// path, which `shared_path` provides for the first node.
    fn node(
        &self,
        value_type: TypeId,
        vtable: &'static DerivedVTable,
        path: &Path,
        shared_path: impl FnOnce() -> SharedPath,
    ) -> Arc<CacheNode> {
        let mut shard = self.shard(path);
        let Some(nodes) = shard.get_mut(path.as_os_str()) else {
            let node = CacheNode::new(value_type, vtable, shared_path());
            shard.entry(node.path.clone()).or_default().push(Arc::clone(&node));
            return node;
        };

        if let Some(position) = nodes.iter().position(|node| node.value_type == value_type) {
            // A directory has dozens of values. The values that are read most move to the front.
            let new_position = position / 2;
            nodes.swap(new_position, position);
            return Arc::clone(&nodes[new_position]);
        }

        let path = match nodes.first() {
            Some(first) => first.path.clone(),
            None => shared_path(),
        };
        let node = CacheNode::new(value_type, vtable, path);
        nodes.push(Arc::clone(&node));
        node
    }

    /// Returns the node of a value, if it was computed.
    pub(super) fn find<T: Derived>(&self, path: &Path) -> Option<Arc<CacheNode>> {
        self.nodes_at(path).into_iter().find(|node| node.is::<T>())
    }

    fn nodes_at(&self, path: &Path) -> SmallVec<[Arc<CacheNode>; 4]> {
        self.shard(path).get(path.as_os_str()).cloned().unwrap_or_default()
    }

    pub(super) fn all_nodes(&self) -> Vec<Arc<CacheNode>> {
        self.nodes_matching(|_| true)
    }

    /// Returns all nodes that `is_wanted` accepts.
    pub(super) fn nodes_matching(
        &self,
        is_wanted: impl Fn(&CacheNode) -> bool,
    ) -> Vec<Arc<CacheNode>> {
        let mut nodes = Vec::new();
        for shard in &self.0 {
            nodes.extend(lock(shard).values().flatten().filter(|node| is_wanted(node)).cloned());
        }
        nodes
    }

    /// Removes a node, and returns whether it was in the cache.
    fn remove(&self, node: &Arc<CacheNode>) -> bool {
        let mut shard = self.shard(&node.path);
        let Some(nodes) = shard.get_mut(&node.path) else { return false };
        let Some(position) = nodes.iter().position(|other| Arc::ptr_eq(other, node)) else {
            return false;
        };

        nodes.remove(position);
        true
    }
}

impl Workspace {
    /// Returns the node of a value. The nodes of a requested file share their path with its request.
    fn node(
        &self,
        value_type: TypeId,
        vtable: &'static DerivedVTable,
        path: &Path,
    ) -> Arc<CacheNode> {
        let shared_path = || match self.requested.get_key_value(path.as_os_str()) {
            Some((requested_path, _)) => requested_path.clone(),
            None => path.into(),
        };
        self.computed.cache.node(value_type, vtable, path, shared_path)
    }

    /// Discards the values that the changes since the last call affect. Returns the paths of the discarded
    /// values of type `T`.
    pub(crate) fn apply_changes<T: Derived>(&mut self) -> Vec<SharedPath> {
        let mut outdated = mem::take(&mut self.computed.outdated);

        // If the readers are not known, any value can depend on a change.
        if !self.tuning.records_readers && !outdated.is_empty() {
            outdated = self.computed.cache.all_nodes();
        }

        let mut discarded = Vec::new();
        let mut unconfirmed = Vec::new();
        while !outdated.is_empty() {
            while let Some(node) = outdated.pop() {
                if !self.computed.cache.remove(&node) {
                    continue;
                }
                if node.is::<T>() {
                    discarded.push(node.path.clone());
                }

                // The readers of a value that can be compared are only outdated if the value differs.
                if node.vtable.is_same.is_some() {
                    unconfirmed.push(node);
                } else {
                    outdated.extend(node.take_readers());
                }
            }

            // A value that reads an outdated value while it is confirmed is discarded again in the next round.
            for old_node in unconfirmed.drain(..) {
                match old_node.confirm(self) {
                    Some(new_node) => lock(&new_node.readers).append(&mut *lock(&old_node.readers)),
                    None => outdated.extend(old_node.take_readers()),
                }
            }
        }
        discarded
    }
}
