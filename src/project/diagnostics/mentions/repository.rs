//! The mentions that reach other files. Many programs read several files together, but most mentions mean something nearby:
//!
//! - A mention belongs to its own file if that has the item, under either name.
//! - Otherwise, if it spells the path from the top level, it reaches the other files in its directory.
//! - If none of those has the item either, it reaches the whole repository.
//!
//! A reference that omits a label, like `backend[var.name]`, always reaches its directory. So does code that can't be parsed.

use super::address::{Address, AddressIndex};
use super::file::{FileMentions, SchemaView};
use super::mention::{Mention, MentionForm, WrittenItem};
use crate::db::{Derived, Files, parent};
use crate::project::schema_users::is_checked_by_default;
use foldhash::HashMap;
use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The mentions in a repository that reach beyond their own files.
///
/// Its key is a pattern like `ROOT/*.conf`. A file with that extension can link a schema although no search finds it.
#[derive(Default)]
pub(super) struct RepositoryMentions {
    by_directory: HashMap<PathBuf, AddressIndex<OutgoingMention>>,
    everywhere: AddressIndex<OutgoingMention>,
}

struct OutgoingMention {
    path: Arc<Path>,
    view: Arc<SchemaView>,
    /// The position among the mentions of `view`.
    position: usize,
}

/// The files in one directory that have the same schema.
type FileGroup = Vec<(Arc<Path>, Arc<SchemaView>)>;

impl Derived for RepositoryMentions {
    fn derive(pattern: &Path, files: Files<'_>) -> Self {
        let is_read = |path: &PathBuf| {
            pattern.ends_with(name_pattern(path)) || is_checked_by_default(path, files)
        };
        let found = files.entries_below(parent(pattern)).into_iter().map(|(path, _)| path);
        let mut paths: BTreeSet<PathBuf> = found.filter(is_read).collect();
        paths.extend(files.requested().0.iter().map(|path| path.to_path_buf()));

        let mut groups = BTreeMap::<_, FileGroup>::new();
        for path in &paths {
            for view in &files.get::<FileMentions>(path).0 {
                let group = groups.entry((parent(path), view.documents.clone())).or_default();
                group.push((Arc::from(path.as_path()), Arc::clone(view)));
            }
        }

        let mut mentions = Self::default();
        for ((directory, _), group) in &groups {
            mentions.add_group(directory, group);
        }
        mentions
    }
}

impl RepositoryMentions {
    /// Returns the mentions that can matter to the file at `path`.
    pub(super) fn for_file(path: &Path, files: Files<'_>) -> Arc<Self> {
        files.get(&files.repository(parent(path)).join(name_pattern(path)))
    }

    /// Returns the mentions in other files that concern an `item` in the file at `path`, each with its file.
    pub(super) fn reaching(
        &self,
        item: &WrittenItem,
        path: &Path,
    ) -> impl Iterator<Item = (&Mention, &Path)> {
        let indexes = self.by_directory.get(parent(path)).into_iter().chain([&self.everywhere]);
        indexes
            .flat_map(|index| index.ends_of(item.name(), &item.address))
            .filter(move |it| *it.path != *path && it.view.documents.contains(&item.declared_in))
            .map(|it| (&it.view.mentions[it.position], &*it.path))
            .filter(|(mention, _)| {
                mention.address.as_ref().is_none_or(|address| item.address.matches(address))
                    && mention.concerns(item)
            })
    }

    fn add_group(&mut self, directory: &Path, group: &FileGroup) {
        let nearby = LazyCell::new(|| {
            let mut addresses = AddressIndex::<Address>::default();
            for address in group.iter().flat_map(|(_, view)| view.all_addresses()) {
                addresses.add(address);
            }
            addresses
        });

        for (path, view) in group {
            let mentions = view.mentions.iter().enumerate();
            for (position, mention) in mentions.filter(|(_, it)| leaves_file(it, view)) {
                let address = mention.address.as_ref();
                let index = if address.is_none_or(|address| nearby.contains(address)) {
                    self.by_directory.entry(directory.to_owned()).or_default()
                } else {
                    &mut self.everywhere
                };

                let (path, view) = (Arc::clone(path), Arc::clone(view));
                index.insert(mention.name(), address, OutgoingMention { path, view, position });
            }
        }
    }
}

fn leaves_file(mention: &Mention, view: &SchemaView) -> bool {
    let Some(address) = &mention.address else { return mention.form == MentionForm::Unparsed };
    let omits_label = mention.form == MentionForm::Reference && address.labels().is_none();
    omits_label || !view.addresses.contains(address)
}

/// Returns `*.conf` for `app.conf`, and the whole name for a file without an extension.
fn name_pattern(path: &Path) -> OsString {
    match path.extension() {
        Some(extension) => Path::new("*").with_extension(extension).into(),
        None => path.file_name().unwrap_or_default().to_owned(),
    }
}
