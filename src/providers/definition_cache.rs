//! Keeps the definitions that were looked up, since modules use the same few resource types again and again.

use super::{DefinitionKind, SchemaMember};
use crate::sync;
use foldhash::HashMap;
use smol_str::SmolStr;
use std::sync::{Arc, RwLock};

/// The number of variants of [`DefinitionKind`].
const KIND_COUNT: usize = 8;

/// The definitions of each [`DefinitionKind`], by their names.
#[derive(Default)]
pub(super) struct DefinitionCache([RwLock<HashMap<SmolStr, Arc<SchemaMember>>>; KIND_COUNT]);

impl DefinitionCache {
    /// Returns a definition, and calls `load` if it is not in the cache yet.
    pub(super) fn get_or_load(
        &self,
        kind: DefinitionKind,
        name: &str,
        load: &dyn Fn() -> Option<Arc<SchemaMember>>,
    ) -> Option<Arc<SchemaMember>> {
        let cache = &self.0[kind as usize];
        if let Some(definition) = sync::read(cache).get(name) {
            return Some(Arc::clone(definition));
        }

        let definition = load()?;
        let mut cache = sync::write(cache);
        Some(Arc::clone(cache.entry(definition.name.clone()).or_insert(definition)))
    }
}
