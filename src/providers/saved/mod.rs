//! The schemas that `rf providers --save` has written to `.rf/providers/[HOST/]NAMESPACE/NAME/VERSION.json`.
//!
//! Each file is a *release*: the schema of one version of a provider. It is loaded in three lazy steps.
//! [`SavedFiles`] only lists the paths, [`LoadedFile`] indexes the lines of a file that is chosen, and
//! [`SavedDefinitions`] converts each *definition*, such as `aws_instance`, when it is first used.
//!
//! Terraform does not export *learned rules*, such as the maximum length of a name. They are copied from the
//! built-in schema for the same version.

mod layout;

pub(crate) use layout::{Descriptions, split_export};

use super::choice::{ReleaseCandidate, choose_built_in};
use super::definition_cache::DefinitionCache;
use super::release::{ReleaseDefinitions, SchemaRelease};
use super::store::StoredRelease;
use super::{
    DefinitionKind, Flags, MemberBody, MemberLeaf, NoSchema, ProviderSchema, SchemaMember,
    VersionFit, builtin,
};
use crate::db::{AllEntries, Derived, EntryKind, Files, parent};
use crate::sync::lock;
use crate::version::{Version, VersionConstraint};
use foldhash::HashMap;
use layout::DefinitionIndex;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

/// The names that lead from the root of a repository to the files.
const DIRECTORY: [&str; 2] = [".rf", "providers"];

/// Maximum number of parts in the address of a provider.
const MAX_ADDRESS_PARTS: usize = 3;

/// Returns the path of a release from the root of the repository, unless a part of it is not a plain name.
pub(crate) fn relative_path(address: &str, version: &Version) -> Option<PathBuf> {
    let file_name = format!("{version}.json");
    let parts: Vec<&str> = address.split('/').chain([&*file_name]).collect();
    if parts.len() > MAX_ADDRESS_PARTS + 1 || !parts.iter().all(|part| is_plain_name(part)) {
        return None;
    }

    Some(DIRECTORY.into_iter().chain(parts).collect())
}

fn is_plain_name(name: &str) -> bool {
    name.starts_with(|c: char| c.is_ascii_alphanumeric())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.'))
}

/// The saved releases of a repository.
#[derive(Default, PartialEq, Eq)]
pub(super) struct SavedFiles {
    pub(super) files: Vec<SavedFile>,
}

/// The file of a saved release. Its address and version are known from its path alone.
#[derive(PartialEq, Eq)]
pub(super) struct SavedFile {
    pub(super) address: String,
    pub(super) version: Version,
    path: PathBuf,
}

impl Derived for SavedFiles {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(repository: &Path, files: Files<'_>) -> Self {
        let mut saved = Self::default();

        // A symlink in the path is not followed.
        let directory = repository.join(PathBuf::from_iter(DIRECTORY));
        if files.directory(repository, &directory).as_ref() == Some(&directory) {
            saved.search(&directory, &[], files);
        }
        saved
    }
}

impl SavedFiles {
    /// Returns the saved and the `built_in` releases of a provider, starting with the oldest. If both have
    /// a version, a built-in export wins, since it knows more than Terraform exports. Otherwise the saved release wins.
    pub(super) fn candidates<'a>(
        &'a self,
        address: &str,
        mut built_in: Vec<ReleaseCandidate<'a>>,
        files: Files<'a>,
    ) -> Vec<ReleaseCandidate<'a>> {
        let is_copy = |file: &SavedFile| {
            !built_in.is_empty() && builtin::is_built_in_release(address, &file.version)
        };
        let mut candidates: Vec<_> = self
            .files
            .iter()
            .filter(|file| file.address == address && !is_copy(file))
            .map(|file| ReleaseCandidate::Saved(file, files))
            .collect();

        // The schema of another provider, or a schema from bindings, is only used for a major version without
        // a saved release.
        built_in.retain(|release| {
            let is_exact = !builtin::is_variant(address) && !release.is_from_bindings();
            let major = release.version().major;
            is_exact || candidates.iter().all(|saved| saved.version().major != major)
        });

        // The sort is stable, so a saved release stays before the built-in release with its version.
        candidates.extend(built_in);
        candidates.sort_by_key(|candidate| candidate.version());
        candidates.dedup_by_key(|candidate| candidate.version());
        candidates
    }

    /// Adds the files at or below the `directory` for these `parts` of an address.
    fn search(&mut self, directory: &Path, parts: &[&str], files: Files<'_>) {
        for (name, kind) in &files.get::<AllEntries>(directory).0 {
            let Some(name) = name.to_str() else { continue };
            let path = directory.join(name);

            if *kind == EntryKind::Directory && parts.len() < MAX_ADDRESS_PARTS {
                self.search(&path, &[parts, &[name]].concat(), files);
            } else if *kind == EntryKind::File
                && let Some(version) = name.strip_suffix(".json").and_then(Version::parse)
            {
                self.files.push(SavedFile { address: parts.join("/"), version, path });
            }
        }
    }
}

impl SavedFile {
    pub(super) fn load(&self, files: Files<'_>) -> Result<Arc<SchemaRelease>, NoSchema> {
        let release = files.get::<LoadedFile>(&self.path).release.clone();
        release.ok_or_else(|| NoSchema::BrokenFile { path: files.shown(&self.path).to_owned() })
    }

    fn read(&self, files: Files<'_>) -> Option<SchemaRelease> {
        let saved = SavedDefinitions {
            index: DefinitionIndex::read(&self.path, &self.address, files)?,
            built_in: choose_built_in(&self.address, VersionConstraint::exactly(&self.version))
                .ok(),
            converted: Mutex::default(),
        };
        Some(SchemaRelease {
            cache: DefinitionCache::default(),
            address: self.address.clone(),
            version: self.version.clone(),
            definitions: ReleaseDefinitions::Saved(saved),
        })
    }
}

/// The content of a saved file.
struct LoadedFile {
    /// The release, unless the file is broken.
    release: Option<Arc<SchemaRelease>>,
}

impl Derived for LoadedFile {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let saved = files.get::<SavedFiles>(&files.repository(parent(path)));
        let file = saved.files.iter().find(|file| file.path == path);
        Self { release: file.and_then(|file| file.read(files)).map(Arc::new) }
    }
}

/// The definitions in a saved file. Each is converted when it is first used.
pub(super) struct SavedDefinitions {
    index: DefinitionIndex,
    /// The schema that the version would have without the file, for its learned rules.
    built_in: Option<Arc<ProviderSchema>>,
    converted: Mutex<HashMap<(DefinitionKind, String), Arc<SchemaMember>>>,
}

impl SavedDefinitions {
    /// Returns how well the learned rules describe its version.
    pub(super) fn fit_of_rules(&self) -> VersionFit {
        self.built_in.as_ref().map_or(VersionFit::Exact, |built_in| built_in.fit_of_rules())
    }

    /// Returns the newest built-in release whose learned rules it copies.
    pub(super) fn source_of_rules(&self) -> Option<&SchemaRelease> {
        Some(self.built_in.as_ref()?.newest())
    }

    pub(super) fn names(&self, kind: DefinitionKind) -> impl Iterator<Item = &str> {
        self.index.names(kind)
    }

    pub(super) fn get(&self, kind: DefinitionKind, name: &str) -> Option<Arc<SchemaMember>> {
        if !self.index.contains(kind, name) {
            return None;
        }

        let mut converted = lock(&self.converted);
        let definition = converted.entry((kind, name.to_owned())).or_insert_with(|| {
            // A damaged definition exists, but nothing is known about it.
            self.convert(kind, name).unwrap_or_else(|| Arc::new(SchemaMember::unknown(name)))
        });
        Some(Arc::clone(definition))
    }

    /// See [`DefinitionIndex::descriptions`].
    pub(super) fn descriptions(&self, kind: DefinitionKind, path: &[&str]) -> Option<Descriptions> {
        let (name, member_names) = path.split_first()?;
        self.index.descriptions(kind, name, member_names)
    }

    fn convert(&self, kind: DefinitionKind, name: &str) -> Option<Arc<SchemaMember>> {
        let releases = StoredRelease::from_export(&self.index.export_of(kind, name)?).ok()?;
        let definition = releases.first()?.get(kind, name)?;

        let built_in = self.built_in.as_ref().and_then(|provider| provider.get(kind, name));
        Some(with_learned_rules(&definition, built_in.as_ref()))
    }
}

/// Returns a member with the rules and the replacements that its `built_in` version has.
fn with_learned_rules(
    member: &Arc<SchemaMember>,
    built_in: Option<&Arc<SchemaMember>>,
) -> Arc<SchemaMember> {
    const RULE_FLAGS: Flags = Flags::VALUE_RULES.union(Flags::BODY_RULES);
    const ID_FLAGS: Flags = Flags::READ_ONLY.union(Flags::ADDED_BY_SDK);

    let Some(built_in) = built_in else { return Arc::clone(member) };
    let has_learned_facts = built_in.contains(RULE_FLAGS | Flags::DEPRECATED | Flags::READ_ONLY);
    if built_in.layers != member.layers || !has_learned_facts {
        return Arc::clone(member);
    }

    // An export calls each `id` optional, although providers reject it.
    let learned_flags = if &*member.name == "id" { ID_FLAGS } else { RULE_FLAGS };

    let mut completed = SchemaMember::clone(member);
    completed.flags |= built_in.flags & learned_flags;
    completed.rules.clone_from(&built_in.rules);
    if completed.replacement.is_none() {
        completed.replacement.clone_from(&built_in.replacement);
    }

    if let Some(body) = member.body() {
        let members = body
            .members
            .iter()
            .map(|child| with_learned_rules(child, built_in.get(&child.name)))
            .collect();
        completed.leaf = MemberLeaf::Object(Arc::new(MemberBody::new(members)));
    }
    Arc::new(completed)
}
