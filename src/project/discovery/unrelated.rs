//! Files that have nothing to do with HCL. The output of `git diff` has them, and a glob such as `deploy/**` matches
//! them.

use super::RunScope;
use super::discover::{FileEntry, selected_type_with};
use crate::db::{Files, ParsedFile, Workspace};
use crate::diagnostic::omission::SkipCause;
use crate::languages::rootform::analyzer::{is_foreign_legacy_file, may_be_json_source};
use crate::project::analyzers;
use crate::schema::find::Subject;
use crate::source::file_types::{self, FileType, Semantics};
use crate::syntax::document::Document;
use crate::syntax::lexer::lex;
use crate::syntax::token::TokenKind;
use std::path::Path;

/// Checks whether a file that was given by name is something other than HCL, such as a script.
pub(crate) fn is_unrelated(entry: &FileEntry, scope: &RunScope, workspace: &Workspace) -> bool {
    let FileEntry { path, config, .. } = entry;

    // A template only counts as unrelated if a program has listed it, and not if the user has named it.
    if file_types::is_template(path) {
        return scope.is_list_of_changes();
    }

    if has_other_format(entry, workspace) {
        return true;
    }
    if FileType::recognize(path).is_some() {
        return false;
    }

    // If neither the user nor the configuration has asked for a file, it has to look like HCL.
    let is_asked_for = !scope.is_list_of_changes()
        || config.takes(config.for_globs(&workspace.finder.absolute(path)));
    !is_asked_for
        && !entry.file_type.is_json
        && !may_be_hcl(&workspace.key(path), workspace.files())
}

/// Returns the reason for skipping a file that [is unrelated](is_unrelated).
pub(crate) fn why_unrelated(entry: &FileEntry) -> SkipCause {
    if entry.file_type == FileType::LEGACY_ROOTFORM {
        SkipCause::NotRootform
    } else {
        SkipCause::Unrelated
    }
}

/// Checks for a file like `app.conf` that only has lines like `PORT=80`. That's valid HCL, but a shell rejects the spaces
/// that formatting adds.
pub(crate) fn is_shell_settings(entry: &FileEntry, workspace: &Workspace) -> bool {
    let FileEntry { path, config, .. } = entry;
    let has_decisive_name = FileType::recognize(path).is_some()
        || has_inner_hcl_extension(path)
        || file_types::is_backend_file(path)
        || file_types::has_unrelated_name(path);
    if has_decisive_name || config.takes(config.for_globs(&workspace.finder.absolute(path))) {
        return false;
    }

    let text = workspace.files().text(&workspace.key(path)).unwrap_or_default();
    file_types::has_only_shell_settings(&text)
        && !file_types::is_script(&text)
        && !has_own_schema(entry, workspace)
}

/// Checks whether a flag or a link gives a file a schema. A broad glob doesn't count, because it matches every format.
fn has_own_schema(entry: &FileEntry, workspace: &Workspace) -> bool {
    let FileEntry { path, file_type, config, .. } = entry;
    let subject = Subject { schemas: &workspace.schemas, path, file_type: *file_type, config };
    let parsed = workspace.files().get::<ParsedFile>(&workspace.key(path));

    let is_in_glob = config.takes(config.for_globs(&workspace.finder.absolute(path)));
    (subject.has_given_schema() && !is_in_glob)
        || parsed.document().is_some_and(|document| subject.schema_link(document).is_some())
}

/// Checks whether a file from a hook that isn't [unrelated](is_unrelated) gives too little evidence of being HCL.
pub(crate) fn is_lookalike(entry: &FileEntry, scope: &RunScope, workspace: &Workspace) -> bool {
    let FileEntry { path, file_type, config, .. } = entry;
    if !scope.options.force_exclude || FileType::recognize(path).is_some() {
        return false;
    }
    // A list of changes has every kind of file, including backups like `main.tf.orig`.
    if scope.changed.is_none() && has_inner_hcl_extension(path) {
        return false;
    }

    let parsed = workspace.files().get::<ParsedFile>(&workspace.key(path));
    let is_in_full_run = config.takes(config.for_globs(&workspace.finder.absolute(path)))
        || selected_type_with(path, config, || Some(parsed.text.to_string())).is_some();
    // JSON is unrelated unless it has a schema or a unit.
    if is_in_full_run || file_type.is_json {
        return false;
    }

    !has_own_schema(entry, workspace) && !has_labeled_block(&parsed)
}

/// Checks for a name like `prod.tfvars.example`.
fn has_inner_hcl_extension(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    name.match_indices('.').any(|(dot, _)| {
        let start = Path::new(&name[..dot]);
        FileType::recognize(start).is_some() || file_types::is_backend_file(start)
    })
}

/// Checks whether a file is valid HCL with a block like `listener "tcp" { … }`, at any depth.
fn has_labeled_block(file: &ParsedFile) -> bool {
    let Some(Document::Native { outline, .. }) = file.valid_document() else { return false };
    (0..outline.len())
        .map(|index| outline.item(index))
        .any(|item| item.is_block() && !item.labels().is_empty())
}

/// Checks whether the name or the content of a file clearly shows another format than HCL.
pub(crate) fn has_other_format(entry: &FileEntry, workspace: &Workspace) -> bool {
    let FileEntry { path, config, .. } = entry;
    let files = workspace.files();
    if let Some(file_type) = FileType::recognize(path) {
        return file_type == FileType::LEGACY_ROOTFORM
            && is_foreign_legacy_file(&workspace.key(path), files);
    }
    if config.takes_by_name(config.for_globs(&workspace.finder.absolute(path))) {
        return false;
    }

    let parsed = || files.get::<ParsedFile>(&workspace.key(path));
    if file_types::is_template(path) || file_types::has_unrelated_name(path) {
        return !entry.file_type.is_json || !is_json_for_hcl(entry, &parsed(), workspace);
    }

    // The name does not show whether the file is HCL, so the content decides.
    let text = &files.text(&workspace.key(path)).unwrap_or_default();
    file_types::is_script(text)
        || file_types::is_ini(text)
        || (!file_types::has_hcl_name(path)
            && file_types::is_environment(text)
            && !has_own_schema(entry, workspace))
}

/// Checks for a `*.rf.json` file of another program, unless the user has named it.
pub(crate) fn is_foreign_json(entry: &FileEntry, scope: &RunScope, workspace: &Workspace) -> bool {
    entry.file_type.is_json
        && entry.file_type.semantics() == Semantics::Rootform
        && (!entry.named || scope.is_list_of_changes())
        && !may_be_json_source(&workspace.key(&entry.path), workspace.files())
}

/// Checks whether a file that is only named `*.json` has a schema or belongs to a unit.
fn is_json_for_hcl(entry: &FileEntry, parsed: &ParsedFile, workspace: &Workspace) -> bool {
    let FileEntry { path, file_type, config, .. } = entry;
    let subject = Subject { schemas: &workspace.schemas, path, file_type: *file_type, config };

    // `$schema` usually refers to a JSON Schema, so it only counts if its target is named like HCL.
    let link = parsed.document().and_then(|document| subject.schema_link(document));
    let links_hcl_schema = link.is_some_and(|(_, schema)| FileType::recognize(&schema).is_some());

    subject.has_given_schema()
        || links_hcl_schema
        || analyzers::analyzer_for(&workspace.key(path), workspace.files()).is_some()
}

/// Like [`is_unrelated`], for a changed file at the absolute `path` that need not be part of the run.
pub(crate) fn is_unrelated_change(path: &Path, files: Files<'_>) -> bool {
    if FileType::of(path) != FileType::HCL || FileType::recognize(path).is_some() {
        return false;
    }

    let config = files.config(path);
    !config.takes(config.for_globs(path))
        && (file_types::is_template(path)
            || file_types::has_unrelated_name(path)
            || !may_be_hcl(path, files))
}

/// Checks whether a file is valid HCL with some code, or starts like HCL and is not in the style of nginx.
fn may_be_hcl(path: &Path, files: Files<'_>) -> bool {
    let first_line = first_line_of_code(&files.text(path).unwrap_or_default());

    // Finding all syntax errors in a large file of another format takes long, and its first line settles the question.
    let may_start_item = first_line.first() == Some(&TokenKind::Identifier)
        && first_line.iter().any(|kind| matches!(kind, TokenKind::Equal | TokenKind::OpenBrace));
    if !may_start_item {
        return false;
    }

    let file = files.get::<ParsedFile>(path);
    file.valid_document().is_some() || (starts_like_hcl(&first_line) && !is_like_nginx(&file.text))
}

fn first_line_of_code(text: &str) -> Vec<TokenKind> {
    let kinds = lex(text).into_iter().map(|token| token.kind);
    kinds
        .filter(|kind| !kind.is_comment())
        .skip_while(|kind| *kind == TokenKind::Newline)
        .take_while(|kind| *kind != TokenKind::Newline)
        .collect()
}

/// Checks whether the first line with code is like `name = …` or `name "label" {`.
fn starts_like_hcl(first_line: &[TokenKind]) -> bool {
    matches!(
        first_line,
        [TokenKind::Identifier, TokenKind::Equal, ..]
            | [TokenKind::Identifier, .., TokenKind::OpenBrace]
    )
}

/// Checks whether several lines end like `listen 80;`. A configuration of nginx has blocks as HCL does.
fn is_like_nginx(text: &str) -> bool {
    text.lines().filter(|line| line.trim_end().ends_with(';')).count() > 1
}
