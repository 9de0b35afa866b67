//! Files outside of a directory's Bake files that can be combined with them.

use super::BAKE;
use crate::db::{Derived, Files, ParsedFile, SMALL_FILE, parent};
use crate::semantic::types::decode_yaml;
use crate::source::file_types::{FileType, Language};
use crate::syntax::document::Document;
use crate::syntax::token::TokenKind;
use foldhash::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The Compose files that Bake reads without `-f`.
const COMPOSE_FILES: [&str; 4] =
    ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];

/// Checks whether Bake reads the file without `-f`.
pub(super) fn is_default_file(path: &Path) -> bool {
    path.file_stem().is_some_and(|stem| stem == "docker-bake" || stem == "docker-bake.override")
}

/// Checks whether two files have the default names and are in unrelated directories.
pub(super) fn are_separate(a: &Path, b: &Path) -> bool {
    is_default_file(a)
        && is_default_file(b)
        && !a.starts_with(parent(b))
        && !b.starts_with(parent(a))
}

/// Checks whether a Compose file in `directory` may have a service that becomes this target.
pub(super) fn is_compose_service(directory: &Path, target: &str, files: Files<'_>) -> bool {
    COMPOSE_FILES
        .iter()
        .filter_map(|name| files.file(directory, name))
        .filter_map(|path| files.text_up_to(&path, SMALL_FILE))
        .any(|text| may_have_service(&text, target))
}

/// Checks whether the Compose file with this text may have a service that becomes this target.
fn may_have_service(text: &str, target: &str) -> bool {
    // Included files can add services, and so can a part that is not understood.
    let Ok(compose) = decode_yaml(text) else { return true };
    if compose.is_unknown() || compose.field("include").is_some() {
        return true;
    }

    let Some(services) = compose.field("services") else { return false };
    match services.fields() {
        // The service `web.api` becomes the target `web_api`.
        Some(fields) => fields.iter().any(|service| service.name.replace('.', "_") == target),
        None => services.is_unknown(),
    }
}

/// The names in the files of a repository that Bake could read.
#[derive(Default)]
pub(super) struct RepositoryNames {
    defined: FilesByName,
    used: FilesByName,
}

impl Derived for RepositoryNames {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut names = Self::default();
        for entry in files.tree(root).files() {
            if !entry.file_type.is_some_and(can_be_bake_file) {
                continue;
            }

            // The content can show that the file has another language.
            let file = files.get::<ParsedFile>(&entry.path);
            if can_be_bake_file(file.file_type)
                && let Some(document) = file.document()
            {
                let path = Arc::new(entry.path.clone());
                names.add_definitions(&path, document);
                names.add_uses(&path, document);
            }
        }
        names
    }
}

impl RepositoryNames {
    /// Returns the names in the repository of the file at `path`.
    pub(super) fn around(path: &Path, files: Files<'_>) -> Arc<Self> {
        files.get(&files.repository(parent(path)))
    }

    /// Checks whether a file that may be combined with the file at `path` defines `name`.
    pub(super) fn is_defined_for(&self, path: &Path, name: &str) -> bool {
        self.defined.has_companion(path, name)
    }

    /// Checks whether a file that may be combined with the file at `path` uses `name`.
    pub(super) fn is_used_with(&self, path: &Path, name: &str) -> bool {
        self.used.has_companion(path, name)
    }

    /// Adds the names of the attributes and the labels of the blocks at the top level.
    fn add_definitions(&mut self, path: &Arc<PathBuf>, document: Document<'_>) {
        for item in document.top_level().iter() {
            let is_block = if item.is_json() {
                BAKE.top_level().block(&item.name()).is_some()
            } else {
                item.is_block()
            };

            if is_block {
                for block in item.blocks(1) {
                    self.defined.add(&block.label().unwrap_or(block.key()).text, path);
                }
            } else {
                self.defined.add(&item.name(), path);
            }
        }
    }

    /// Adds each identifier that is not the name of an attribute.
    fn add_uses(&mut self, path: &Arc<PathBuf>, document: Document<'_>) {
        let Document::Native { text, tokens, .. } = document else { return };

        for [name, next] in tokens.array_windows() {
            if name.kind == TokenKind::Identifier && next.kind != TokenKind::Equal {
                self.used.add(name.text(text), path);
            }
        }
    }
}

fn can_be_bake_file(file_type: FileType) -> bool {
    file_type == FileType::HCL || file_type.language() == Language::Bake
}

/// The files in which each name occurs.
#[derive(Default)]
struct FilesByName(HashMap<String, Vec<Arc<PathBuf>>>);

impl FilesByName {
    fn add(&mut self, name: &str, path: &Arc<PathBuf>) {
        self.0.entry(name.to_owned()).or_default().push(Arc::clone(path));
    }

    /// Checks whether `name` occurs in another file that may be combined with the file at `path`.
    fn has_companion(&self, path: &Path, name: &str) -> bool {
        let Some(others) = self.0.get(name) else { return false };
        others.iter().any(|other| **other != path && !are_separate(path, other))
    }
}
