//! Files outside of a directory's Bake files that can be combined with them.

use super::BAKE;
use crate::db::{Derived, Files, ParsedFile, SMALL_FILE, parent};
use crate::languages::FileType;
use crate::syntax::token::TokenKind;
use crate::types::{Type, decode_yaml};
use foldhash::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

const COMPOSE_FILES: [&str; 4] =
    ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];

/// Checks whether Bake reads the file without `-f`.
pub(crate) fn is_default_file(path: &Path) -> bool {
    path.file_stem().is_some_and(|stem| stem == "docker-bake" || stem == "docker-bake.override")
}

/// Checks whether a Compose file in `directory` may have a service that becomes this target.
pub(crate) fn is_service(directory: &Path, name: &str, files: Files<'_>) -> bool {
    let mut texts = COMPOSE_FILES
        .iter()
        .filter_map(|file| files.text_up_to(&files.file(directory, file)?, SMALL_FILE));
    texts.any(|text| {
        // Other files can add services, and so can a part that is not understood.
        let Some(compose) = decode_yaml(&text) else { return true };
        let may_have_service = |services: &Type| match services.fields() {
            Some(fields) => fields.iter().any(|service| service.name.replace('.', "_") == name),
            None => services.is_unknown(),
        };
        compose.is_unknown()
            || compose.field("include").is_some()
            || compose.field("services").is_some_and(may_have_service)
    })
}

/// The names in the files of a repository that Bake could read.
#[derive(Default)]
pub(crate) struct Others {
    defined: HashMap<String, Vec<Arc<PathBuf>>>,
    mentioned: HashMap<String, Vec<Arc<PathBuf>>>,
}

impl Derived for Others {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut others = Self::default();
        let is_readable = |file_type: FileType| {
            file_type == FileType::HCL || file_type.language.name == BAKE.language
        };
        for entry in
            files.tree(root).files().filter(|entry| entry.file_type.is_some_and(is_readable))
        {
            let file = files.get::<ParsedFile>(&entry.path);
            if is_readable(file.file_type) {
                others.add(&Arc::new(entry.path.clone()), &file);
            }
        }
        others
    }
}

impl Others {
    fn add(&mut self, path: &Arc<PathBuf>, file: &ParsedFile) {
        let Some(document) = file.document() else { return };
        let add = |names: &mut HashMap<String, Vec<_>>, name: &str| {
            names.entry(name.to_owned()).or_default().push(Arc::clone(path));
        };
        for item in document.top_level().iter() {
            let is_block = if item.is_json() {
                BAKE.top_level().block(&item.name()).is_some()
            } else {
                item.is_block()
            };
            if !is_block {
                add(&mut self.defined, &item.name());
                continue;
            }
            for block in item.blocks(1) {
                add(&mut self.defined, &block.label().unwrap_or(block.key()).text);
            }
        }
        for pair in file.native.iter().flat_map(|reader| reader.tokens.windows(2)) {
            if let [name, next] = pair
                && name.kind == TokenKind::Identifier
                && next.kind != TokenKind::Equal
            {
                add(&mut self.mentioned, name.text(&file.text));
            }
        }
    }

    pub(crate) fn around(path: &Path, files: Files<'_>) -> Arc<Self> {
        files.get(&files.repository(parent(path)))
    }

    /// Checks whether a file that may be combined with the one at `path` defines `name`.
    pub(crate) fn define(&self, path: &Path, name: &str) -> bool {
        may_combine(path, self.defined.get(name))
    }

    /// Checks whether a file that may be combined with the one at `path` uses `name`.
    pub(crate) fn mention(&self, path: &Path, name: &str) -> bool {
        may_combine(path, self.mentioned.get(name))
    }
}

fn may_combine(path: &Path, others: Option<&Vec<Arc<PathBuf>>>) -> bool {
    others.into_iter().flatten().any(|other| **other != path && !are_separate(path, other))
}

/// Checks whether two files have the default names and are in unrelated directories.
pub(crate) fn are_separate(a: &Path, b: &Path) -> bool {
    is_default_file(a)
        && is_default_file(b)
        && !a.starts_with(parent(b))
        && !b.starts_with(parent(a))
}
