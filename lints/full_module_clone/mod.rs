//! `full-module-clone`: pinned Git module that is cloned with its history.
//!
//! ```hcl
//! module "network" {
//!   source = "git::https://example.com/network.git?ref=v1.2.0" # lacks `&depth=1`
//! }
//! ```

use super::unpinned_module::BRANCHES;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::Refusal;
use crate::languages::terraform::model::SourceKind;
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::span::Span;

declare_lint! {
    name: "full-module-clone",
    group: Pedantic,
    summary: "pinned Git module cloned with its full history",
    languages: [Terraform],
    fix: Unsafe,
    no_fix: "`ref` is not the last part of the `source`",
    traits: [ReadsOnlyNames],
    passes: [ModulePass(check)],
}

/// The starts of names that Git can check out, but not clone with `--branch`.
const QUALIFIERS: [&str; 8] = [
    "refs/tags/",
    "refs/heads/",
    "refs/remotes/origin/",
    "refs/",
    "remotes/origin/",
    "origin/",
    "tags/",
    "heads/",
];

fn check(context: &ModuleContext<'_>) {
    for block in context.module.call_blocks() {
        let Some(source) = block.source() else { continue };
        let is_git = source.kind == SourceKind::Repository && !source.is_mercurial();
        if !is_git || source.parameter("depth").is_some() {
            continue;
        }

        let Some(revision) = source.revision() else { continue };
        let prefix = QUALIFIERS.iter().find(|prefix| revision.starts_with(**prefix));
        let name = revision.trim_prefix(prefix.copied().unwrap_or_default());

        // A shallow clone needs the name of a tag or branch, and a branch such as `main` does not pin the module.
        if looks_like_commit(name) || BRANCHES.contains(&name) {
            continue;
        }

        let diagnostic =
            Diagnostic::new(NAME, source.span, "this module is cloned with its history");
        let diagnostic = if let Some(prefix) = prefix {
            let mut diagnostic =
                diagnostic.help(format!("remove `{prefix}` from the `ref`, and add `&depth=1`"));
            diagnostic.refuse_fix(Refusal::QualifiedRevision);
            diagnostic
        } else {
            let edit = add_depth(&context.text(block.file), source.span, revision);
            diagnostic.help("add `&depth=1` to the source").fix_from_help(edit.map(|edit| [edit]))
        };
        context.report(block.file, diagnostic);
    }
}

/// Returns the edit that appends `&depth=1` to the string at `source`, if the string ends with its `revision`.
fn add_depth(text: &str, source: Span, revision: &str) -> Option<Edit> {
    let before_closing_quote = text[source.range()].trim_end_matches('"');
    if !before_closing_quote.ends_with(revision) {
        return None;
    }
    Some(Edit::insert(source.start as usize + before_closing_quote.len(), "&depth=1"))
}

/// Checks whether a revision can be the hash of a commit, or ends with one, like `v1.4.0-3-g1a2b3c4` from `git describe`.
fn looks_like_commit(revision: &str) -> bool {
    let described =
        revision.rsplit_once("-g").filter(|(tag, _)| tag.ends_with(|c: char| c.is_ascii_digit()));
    let hash = described.map_or(revision, |(_, hash)| hash);
    hash.len() >= 4 && hash.bytes().all(|byte| byte.is_ascii_hexdigit())
}
