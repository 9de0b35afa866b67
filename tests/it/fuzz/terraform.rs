//! Terraform modules with several files: the spans of all names are valid, and so are the
//! diagnostics.

#![expect(deprecated, reason = "also tests the released functions for single texts")]

use super::FILE_SEPARATOR;
use super::sound::diagnostics_are_sound;
use rf_lint::diagnostic::{FileDiagnostic, RelatedFile};
use rf_lint::lint::{Context, LintSet, Options, check_module};
use rf_lint::project::{Overrides, Project};
use rf_lint::syntax::document::Document;
use rf_lint::syntax::json;
use rf_lint::syntax::native::Reader;
use rf_lint::terraform::{FileIndex, Module, occurrences};
use std::path::Path;
use std::sync::Arc;

/// Checks all of these properties for `text`. The files in it are one module, which calls itself.
pub fn assert_modules_are_checked(text: &str) {
    let files: Vec<&str> = text.split(FILE_SEPARATOR).take(8).collect();
    let indexes: Vec<FileIndex> = files.iter().map(|text| index(text)).collect();
    for (text, index) in files.iter().zip(&indexes) {
        for occurrence in occurrences(index) {
            assert!(text.get(occurrence.name.range()).is_some(), "{occurrence:?}");
        }
    }
    check_project(&files);
    let module = Module::new(&indexes);
    let texts = |file: usize| Arc::new(RelatedFile::new(format!("{file}.tf"), files[file]));
    let context = Context { texts: &texts, options: &Options::default() };
    let found = check_module(&module, &|_| Some(&module), &context, LintSet::ALL);
    for FileDiagnostic { file, diagnostic } in found {
        diagnostics_are_sound(files[file], &[diagnostic]);
    }
}

/// The names of the files that are not configuration, by the text that they start with.
const OTHER_FILES: [(&str, &str); 4] = [
    ("#auto", "terraform.tfvars"),
    ("#env", "env/live.tfvars"),
    ("#unit", "live/terragrunt.hcl"),
    ("---", "data.yaml"),
];

/// Checks the files as a project, which also infers their types and evaluates their scenarios. The
/// second file is the module `./m`.
fn check_project(files: &[&str]) {
    let path = |at: usize| {
        let is_first =
            |start: &str| files.iter().position(|text| text.starts_with(start)) == Some(at);
        if let Some((_, name)) = OTHER_FILES.iter().find(|(start, _)| is_first(start)) {
            return Path::new("/memory").join(name);
        }
        let directory = if at == 1 { "/memory/m" } else { "/memory" };
        let end = if files[at].trim_start().starts_with('{') { ".json" } else { "" };
        Path::new(directory).join(format!("{at}.tf{end}"))
    };
    let texts = files.iter().enumerate().map(|(at, text)| (path(at), (*text).to_owned()));
    let Ok(mut project) = Project::in_memory(texts, Overrides::default()) else {
        panic!("there is no configuration")
    };
    project.check();
    for file in project.diagnostics() {
        let at = (0..files.len()).find(|at| path(*at) == file.path).expect("one of the files");
        for (_, diagnostic) in file.diagnostics {
            assert_ne!(diagnostic.lint, "unchecked-file", "{}", diagnostic.message);
            diagnostics_are_sound(files[at], &[diagnostic]);
        }
    }
}

fn index(text: &str) -> FileIndex {
    if text.trim_start().starts_with('{') {
        let Ok(document) = json::parse(text) else { return FileIndex::unread() };
        let document = Document::Json { text, value: &document.value };
        return FileIndex::of(document, Path::new("a.tf.json"), false);
    }
    let mut reader = Reader::default();
    let has_errors = !reader.read(text).is_empty();
    let Reader { tokens, outline } = &reader;
    FileIndex::of(Document::Native { text, tokens, outline }, Path::new("a.tf"), has_errors)
}
