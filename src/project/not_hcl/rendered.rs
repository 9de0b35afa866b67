//! Files that Terraform, Terragrunt or Packer render as templates.
//!
//! The paths in calls such as `templatefile("${path.module}/${var.name}.hcl", {})` are turned into globs, and
//! a file that matches one of the globs is a template.

use crate::db::{Derived, Files, Listing, parent};
use crate::source::absolute;
use crate::source::file_types::FileType;
use crate::syntax::lexer::lex;
use crate::syntax::literal::{group, is_trivia};
use crate::syntax::token::{Token, TokenKind};
use crate::text::PathText;
use globset::{GlobBuilder, GlobSet};
use std::path::Path;
use std::sync::Arc;

/// Expressions that are assumed to be the directory of the calling file when they start a path.
const OWN_DIRECTORY: [&str; 4] = ["path.module", "path.root", "path.cwd", "get_terragrunt_dir()"];

/// Checks whether a file of the repository renders the file at `path`. Searches the repository.
pub(in crate::project) fn is_rendered(path: &Path, files: Files<'_>) -> bool {
    let Some(extension) = path.extension() else { return false };
    let pattern = files.repository(parent(path)).join("*").with_extension(extension);
    files.get::<RepositoryTemplates>(&pattern).matcher.is_match(path)
}

/// The templates with one extension that the files of a repository render. Its key is a path such as `ROOT/*.tf`.
///
/// Hardly any file names a `*.tf` file, so a search for the extension rules out most files without reading their tokens.
struct RepositoryTemplates {
    /// The patterns in `matcher`, which are kept because a `GlobSet` cannot be compared.
    globs: Vec<String>,
    matcher: GlobSet,
}

impl Derived for RepositoryTemplates {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(|old, new| old.globs == new.globs);

    fn derive(pattern: &Path, files: Files<'_>) -> Self {
        let name = pattern.file_name().unwrap_or_default();
        let tree = files.tree(parent(pattern));
        let by_directory = files.in_parallel(&tree.directories, |(directory, _)| {
            files.get::<DirectoryTemplates>(&directory.join(name))
        });

        let mut globs: Vec<String> =
            by_directory.iter().flat_map(|templates| templates.globs.clone()).collect();
        globs.sort();
        globs.dedup();

        let parsed =
            globs.iter().flat_map(|glob| GlobBuilder::new(glob).literal_separator(true).build());
        Self { matcher: GlobSet::new(parsed).unwrap_or_default(), globs }
    }
}

/// Like [`RepositoryTemplates`], for the templates that the files in one directory render.
#[derive(PartialEq, Eq)]
struct DirectoryTemplates {
    globs: Vec<String>,
}

impl Derived for DirectoryTemplates {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(pattern: &Path, files: Files<'_>) -> Self {
        let directory = parent(pattern);
        let path_end = format!(".{}\"", pattern.extension().unwrap_or_default().with_slashes());

        // The searches of the texts only avoid reading the tokens of files that cannot render such a path.
        let texts = texts_with_known_language(directory, files);
        let mut candidate_texts = texts.clone();
        candidate_texts.retain(|text| text.contains(&path_end));
        if candidate_texts.is_empty() || !texts.iter().any(|text| text.contains("template")) {
            return Self { globs: Vec::new() };
        }

        // `template_file` and `templatestring` take the text of a template, which often passes through a
        // local value. So any call of `file` may read a template.
        let functions: &[&str] = if texts.iter().any(|text| uses_text_renderer(text)) {
            &["templatefile", "file"]
        } else {
            &["templatefile"]
        };
        candidate_texts.retain(|text| functions.iter().any(|name| text.contains(name)));

        Self { globs: globs_of_calls(directory, &candidate_texts, functions) }
    }
}

/// Returns the texts of the files in `directory` that are more than plain HCL, such as Terraform files.
fn texts_with_known_language(directory: &Path, files: Files<'_>) -> Vec<Arc<str>> {
    let mut texts = Vec::new();
    for entry in &files.get::<Listing>(directory).entries {
        if entry.file_type.is_some_and(|file_type| file_type != FileType::HCL) {
            texts.extend(files.text(&entry.path));
        }
    }
    texts
}

/// Checks whether `text` has a data source `template_file`, or calls `templatestring`.
fn uses_text_renderer(text: &str) -> bool {
    // This only avoids reading the tokens of most files.
    if !text.contains("template_file") && !text.contains("templatestring") {
        return false;
    }

    let mut tokens = lex(text);
    tokens.retain(|token| !is_trivia(token.kind) && token.kind != TokenKind::OpenQuote);
    tokens.windows(2).any(|pair| {
        matches!(
            [pair[0].text(text), pair[1].text(text)],
            ["data", "template_file"] | ["templatestring", "("]
        )
    })
}

/// Returns globs for the paths that the files in `directory`, with these `texts`, pass to `functions`.
fn globs_of_calls(directory: &Path, texts: &[Arc<str>], functions: &[&str]) -> Vec<String> {
    let mut globs = Vec::new();
    for text in texts {
        let mut tokens = lex(text);
        tokens.retain(|token| !is_trivia(token.kind));
        for start in 0..tokens.len() {
            if let Some(path) = quoted_argument(text, &tokens[start..], functions) {
                globs.extend(absolute_glob(directory, text, path));
            }
        }
    }
    globs
}

/// Returns the tokens in the quotes of the first argument, if `tokens` start with a call of one of
/// `functions`.
fn quoted_argument<'t>(text: &str, tokens: &'t [Token], functions: &[&str]) -> Option<&'t [Token]> {
    let (name, rest) = tokens.split_first()?;

    // The argument can be in further parentheses, as in `file(("a.hcl"))`.
    let parentheses = rest.iter().take_while(|token| token.kind == TokenKind::OpenParen).count();
    let argument = &rest[parentheses..];

    let is_call = parentheses > 0 && argument.first()?.kind == TokenKind::OpenQuote;
    if !is_call || !functions.contains(&name.text(text)) {
        return None;
    }

    let closing_quote = group(argument)? - 1;
    argument.get(1..closing_quote)
}

/// Returns a glob for the absolute paths that the string with the tokens `parts` can evaluate to.
/// Returns `None` if the string does not end in a literal extension.
fn absolute_glob(directory: &Path, text: &str, parts: &[Token]) -> Option<String> {
    let last = parts.last()?;
    if last.kind != TokenKind::QuotedText || !last.text(text).contains('.') {
        return None;
    }
    let pattern = relative_glob(text, parts)?;

    // `${var.directory}/app.hcl` can be in any directory, and becomes `**/app.hcl`. This requires the rest of
    // the path to be literal; otherwise the glob would match unrelated files.
    if let Some(rest) = pattern.strip_prefix("*/")
        && !rest.contains('*')
    {
        return Some(format!("**/{rest}"));
    }

    let directory = globset::escape(&directory.with_slashes());
    let glob = absolute(directory.as_ref(), pattern.as_ref());
    Some(glob.with_slashes())
}

/// Turns the tokens of a string into a glob: `${path.module}/${var.name}.hcl` becomes `./*.hcl`.
fn relative_glob(text: &str, mut parts: &[Token]) -> Option<String> {
    let mut pattern = String::new();
    while let Some(first) = parts.first() {
        let is_literal = first.kind == TokenKind::QuotedText;
        let length = if is_literal { 1 } else { group(parts)? };
        let (part, rest) = parts.split_at(length);
        parts = rest;

        let source: String = part.iter().map(|token| token.text(text)).collect();
        if is_literal {
            pattern.push_str(&globset::escape(&source));
        } else if pattern.is_empty() && is_own_directory(&source) {
            pattern.push('.');
        } else if !pattern.ends_with('*') {
            pattern.push('*');
        }
    }
    Some(pattern)
}

/// Checks whether the tokens of an interpolation, joined without spaces, are one of [`OWN_DIRECTORY`].
fn is_own_directory(interpolation: &str) -> bool {
    OWN_DIRECTORY.contains(&interpolation.trim_matches(['$', '{', '}', '(', ')']))
}
