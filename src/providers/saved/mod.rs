//! The schemas that `rf providers --save` has written to `.rf/providers/[HOST/]NAMESPACE/NAME/VERSION.json`.

mod layout;

pub(crate) use layout::split_export;

use super::choice::{Candidate, choose_built_in};
use super::export::Writer;
use super::release::{Definitions, Release};
use super::store::Stored;
use super::{Body, Fit, Kind, Leaf, Member, NoSchema, Provider, builtin, flag};
use crate::db::{AllEntries, Derived, EntryKind, Files, parent};
use crate::sort;
use crate::version::{Constraint, Version};
use foldhash::HashMap;
use layout::Index;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

/// The names that lead from the root of a repository to the files.
const DIRECTORY: [&str; 2] = [".rf", "providers"];

/// Maximum number of parts in the address of a provider.
const MAX_PARTS: usize = 3;

/// Returns the path of a release from the root of the repository, unless a part of it is not a plain name.
pub(crate) fn relative_path(address: &str, version: &Version) -> Option<PathBuf> {
    let is_plain = |part: &&str| {
        part.starts_with(|c: char| c.is_ascii_alphanumeric())
            && part.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
    };

    let name = format!("{version}.json");
    let parts: Vec<&str> = address.split('/').chain([&*name]).collect();
    (parts.len() <= MAX_PARTS + 1 && parts.iter().all(is_plain))
        .then(|| DIRECTORY.into_iter().chain(parts).collect())
}

/// The saved releases of a repository.
#[derive(Default, PartialEq, Eq)]
pub(super) struct SavedFiles(pub(super) Vec<SavedFile>);

#[derive(PartialEq, Eq)]
pub(super) struct SavedFile {
    pub(super) address: String,
    pub(super) version: Version,
    path: PathBuf,
}

impl Derived for SavedFiles {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(repository: &Path, files: Files<'_>) -> Self {
        let mut found = Self::default();
        let directory = repository.join(PathBuf::from_iter(DIRECTORY));
        // Through a link, the path would be another one.
        if files.directory(repository, &directory).as_ref() == Some(&directory) {
            found.search(&directory, &[], files);
        }
        found
    }
}

impl SavedFiles {
    /// Returns the releases of a provider, starting with the oldest.
    pub(super) fn candidates<'a>(
        &'a self,
        address: &str,
        has_built_in: bool,
        files: Files<'a>,
    ) -> Vec<Candidate<'a>> {
        let own = self.0.iter().filter(|file| file.address == address);
        let mut all: Vec<_> = own.map(|file| Candidate::Saved(file, files)).collect();

        // The schema of another provider, or one from bindings, is only used for a major without a saved one.
        let mut built_in = if has_built_in { Candidate::built_in(address) } else { Vec::new() };
        built_in.retain(|other| {
            (!builtin::is_variant(address) && !other.is_from_bindings())
                || all.iter().all(|own| own.version().major != other.version().major)
        });

        all.extend(built_in);
        sort::by_key(&mut all, |candidate| candidate.version());
        all.dedup_by_key(|candidate| candidate.version());
        all
    }

    /// Adds the files at or below the `directory` for these `parts` of an address.
    fn search(&mut self, directory: &Path, parts: &[&str], files: Files<'_>) {
        for (name, kind) in &files.get::<AllEntries>(directory).0 {
            let Some(name) = name.to_str() else { continue };
            let path = directory.join(name);

            if *kind == EntryKind::Directory && parts.len() < MAX_PARTS {
                self.search(&path, &[parts, &[name]].concat(), files);
            } else if *kind == EntryKind::File
                && let Some(version) = name.strip_suffix(".json").and_then(Version::parse)
            {
                self.0.push(SavedFile { address: parts.join("/"), version, path });
            }
        }
    }
}

impl SavedFile {
    pub(super) fn load(&self, files: Files<'_>) -> Result<Arc<Release>, NoSchema> {
        let release = files.get::<Loaded>(&self.path).0.clone();
        release.ok_or_else(|| NoSchema::BrokenFile { path: files.shown(&self.path).to_owned() })
    }

    fn read(&self, files: Files<'_>) -> Option<Release> {
        let saved = Saved {
            index: Index::read(&self.path, &self.address, files)?,
            built_in: choose_built_in(&self.address, Constraint::exactly(&self.version)).ok(),
            converted: Mutex::default(),
        };
        Some(Release {
            address: self.address.clone(),
            version: self.version.clone(),
            definitions: Definitions::Saved(saved),
        })
    }
}

/// The release in a file, unless that is broken.
struct Loaded(Option<Arc<Release>>);

impl Derived for Loaded {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let all = files.get::<SavedFiles>(&files.repository(parent(path)));
        let file = all.0.iter().find(|file| file.path == path);
        Self(file.and_then(|file| file.read(files)).map(Arc::new))
    }
}

/// The definitions in a saved file. Each is converted when it is first used.
pub(super) struct Saved {
    index: Index,
    /// The schema that the version would have without the file, for its learned rules.
    built_in: Option<Arc<Provider>>,
    converted: Mutex<HashMap<(Kind, String), Arc<Member>>>,
}

impl Saved {
    /// Returns how well the learned rules describe its version.
    pub(super) fn fit_of_rules(&self) -> Fit {
        self.built_in.as_ref().map_or(Fit::Exact, |built_in| built_in.fit_of_rules())
    }

    pub(super) fn names(&self, kind: Kind) -> impl Iterator<Item = &str> {
        self.index.names(kind)
    }

    pub(super) fn get(&self, kind: Kind, name: &str) -> Option<Arc<Member>> {
        if !self.index.contains(kind, name) {
            return None;
        }

        // A damaged definition exists, but nothing is known about it.
        let convert =
            || self.convert(kind, name).unwrap_or_else(|| Arc::new(Member::unknown(name)));
        let mut converted = self.converted.lock().unwrap_or_else(PoisonError::into_inner);
        Some(Arc::clone(converted.entry((kind, name.to_owned())).or_insert_with(convert)))
    }

    fn convert(&self, kind: Kind, name: &str) -> Option<Arc<Member>> {
        let mut writer = Writer::new();
        writer.add(&self.index.export_of(kind, name)?, "", None).ok()?;
        let definition = Stored::all(writer.finish().ok()?.into()).first()?.get(kind, name)?;

        let known = self.built_in.as_ref().and_then(|built_in| built_in.get(kind, name));
        Some(with_learned_rules(&definition, known.as_ref()))
    }
}

/// Returns a member with the rules and the replacements that its `built_in` version has.
fn with_learned_rules(member: &Arc<Member>, built_in: Option<&Arc<Member>>) -> Arc<Member> {
    const RULES: u32 = flag::VALUE_RULES | flag::BODY_RULES;
    const ID: u32 = flag::READ_ONLY | flag::ADDED_BY_SDK;
    let is_useful = |known: &&Arc<Member>| {
        known.layers == member.layers && known.contains(RULES | flag::DEPRECATED | flag::READ_ONLY)
    };
    let Some(built_in) = built_in.filter(is_useful) else { return Arc::clone(member) };

    let mut result = Member::clone(member);
    // A schema calls each `id` optional, although providers reject it.
    result.flags |= built_in.flags & if &*member.name == "id" { ID } else { RULES };
    result.rules.clone_from(&built_in.rules);
    result.replacement = member.replacement.clone().or_else(|| built_in.replacement.clone());

    if let Some(body) = member.body() {
        let parts =
            body.members.iter().map(|part| with_learned_rules(part, built_in.get(&part.name)));
        result.leaf = Leaf::Object(Arc::new(Body::new(parts.collect())));
    }
    Arc::new(result)
}
