//! The names through which a file can refer to secrets.

use crate::db::{Files, ParsedFile};
use crate::project::analyzers;
use crate::syntax::lexer::lex;
use crate::syntax::secret_names::is_named_like_secret;
use crate::syntax::token::TokenKind;
use foldhash::{HashMap, HashSet};
use std::path::{Path, PathBuf};

/// Returns the names of the symbols with secrets in the unit of a file. That includes a local value that only passes on
/// a `var.password`, whose value may not be known.
pub(super) fn names_of_secrets(path: &Path, files: Files<'_>) -> HashSet<String> {
    let Some(analyzer) = analyzers::analyzer_for(path, files) else { return HashSet::default() };
    let mut names: HashSet<String> = analyzer.names_of_secrets(path, files).into_iter().collect();

    let members = analyzer.unit_of(path, files).map(|unit| analyzer.members(&unit, files));
    let mut readers = local_values_by_name_read(&members.unwrap_or_default(), files);

    let is_secret = |name: &&String| names.contains(*name) || is_named_like_secret(name);
    let mut pending: Vec<String> = readers.keys().filter(is_secret).cloned().collect();
    while let Some(name) = pending.pop() {
        for reader in readers.remove(&name).unwrap_or_default() {
            pending.push(reader.clone());
            names.insert(reader);
        }
    }
    names
}

/// Maps each name after a dot to the local values that have it in their code.
fn local_values_by_name_read(paths: &[PathBuf], files: Files<'_>) -> HashMap<String, Vec<String>> {
    let mut readers: HashMap<String, Vec<String>> = HashMap::default();
    for path in paths.iter().filter(|path| files.may_contain(path, "locals")) {
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.document() else { continue };

        for block in document.top_level().blocks("locals", 0) {
            for local in block.items().iter() {
                let code = local.text(local.value_span());
                for [_, name] in
                    lex(code).array_windows().filter(|[dot, _]| dot.kind == TokenKind::Dot)
                {
                    let name = name.text(code).to_owned();
                    readers.entry(name).or_default().push(local.name().into_owned());
                }
            }
        }
    }
    readers
}
