//! Files outside of a directory's Bake files that can be combined with them.

use crate::db::{Derived, Files, ParsedFile, parent};
use crate::languages::FileType;
use crate::syntax::document::Item;
use crate::syntax::token::TokenKind;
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
    let mut texts =
        COMPOSE_FILES.iter().filter_map(|file| files.text(&files.file(directory, file)?));
    texts.any(|text| {
        let mut keys =
            text.split(':').filter_map(|before| before.rsplit([' ', '\n', '{', ',']).next());
        keys.any(|key| key == "include" || key.trim_matches(['"', '\'']).replace('.', "_") == name)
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
        let is_readable =
            |it: FileType| it == FileType::HCL || it.language.name == crate::bake::BAKE.language;
        for entry in files.tree(root).files().filter(|it| it.file_type.is_some_and(is_readable)) {
            let (path, file) = (Arc::new(entry.path.clone()), files.get::<ParsedFile>(&entry.path));
            let Some(document) = file.document().filter(|_| is_readable(file.file_type)) else {
                continue;
            };
            let add = |names: &mut HashMap<String, Vec<_>>, name: &str| {
                names.entry(name.to_owned()).or_default().push(Arc::clone(&path));
            };
            let (schema, top) = crate::bake::BAKE.schema.root();
            for item in document.items(document.root(), schema, schema.body(top)) {
                let label =
                    if let Item::Block(block) = &item { block.labels.first() } else { None };
                add(&mut others.defined, &label.unwrap_or(item.name()).text);
            }
            let tokens = file.native.iter().flat_map(|it| it.tokens.windows(2));
            for pair in tokens
                .filter(|it| it[0].kind == TokenKind::Identifier && it[1].text(&file.text) != "=")
            {
                add(&mut others.mentioned, pair[0].text(&file.text));
            }
        }
        others
    }
}

impl Others {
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
