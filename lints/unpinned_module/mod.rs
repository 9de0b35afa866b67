//! `unpinned-module`: a Terraform module that can change between two runs.

use crate::config::OptionEntry;
use crate::diagnostic::Diagnostic;
use crate::lint::{TflintComments, declare_lint};
use crate::terraform::model::{Declaration, ModuleSource, SourceKind, VersionText};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::version::{Operator, Version};
use regex::Regex;

declare_lint! {
    name: "unpinned-module",
    group: Suspicious,
    summary: "module from a registry or repository without a fixed version",
    languages: [Terraform],
    options: [
        OptionEntry::one_of("revisions", &["fixed", "semver", "any"], "the `ref` that a module from a repository needs"),
        OptionEntry::one_of(
            "versions",
            &["constrained", "exact", "any"],
            "the `version` that a module from a registry needs",
        ),
        OptionEntry::pattern("branches", "a regular expression for the names of branches, in place of `main`, `master` and `develop`"),
    ],
    is_self_contained: true,
    passes: [ModulePass(check)],
}

/// Names of branches that change all the time.
pub(super) const BRANCHES: [&str; 3] = ["develop", "main", "master"];

fn check(context: &ModuleContext<'_>) {
    let versions = context.options.text("versions");
    let revisions = context.options.text("revisions");
    let branches = context.options.pattern("branches");
    let texts = |file| context.related(file);
    let mut comments = TflintComments::new(&texts);

    for block in context.module.call_blocks() {
        if versions == "exact"
            && let Some(inexact) = block.version().and_then(inexact_version)
        {
            context.report(block.file, inexact);
        }

        let Some(source) = block.source() else { continue };
        let found = match source.kind {
            SourceKind::Repository if revisions != "any" => {
                unfixed_revision(source, revisions, branches.as_ref())
            }
            SourceKind::Registry if versions != "any" && block.call.version.is_none() => {
                missing_version(block.merged, source, &mut comments)
            }
            _ => None,
        };
        if let Some(diagnostic) = found {
            context.report(block.file, diagnostic);
        }
    }
}

/// Reports a module from a registry that has no `version`. `merged` is the call with all overrides.
fn missing_version(
    merged: &Declaration,
    source: &ModuleSource,
    comments: &mut TflintComments<'_>,
) -> Option<Diagnostic> {
    let has_version = merged.call().is_some_and(|call| call.version.is_some());
    // `tflint` reports the header of the block, so that is where its comments are.
    if has_version || comments.suppress(NAME, merged.file, merged.header) {
        return None;
    }

    let message = "this module has no version constraint";
    Some(Diagnostic::new(NAME, source.span, message).help("add a `version`"))
}

/// Reports a module from a repository whose revision can change. `revisions` and `branches` are the
/// options with these names.
fn unfixed_revision(
    source: &ModuleSource,
    revisions: &str,
    branches: Option<&Regex>,
) -> Option<Diagnostic> {
    let is_branch = |name| match branches {
        Some(branches) => branches.is_match(name),
        None => BRANCHES.contains(&name) || (name == "default" && source.is_mercurial()),
    };

    let (message, help) = match source.revision() {
        None => ("this module has no fixed revision".to_owned(), "add `?ref=` with a tag"),
        Some(name) if is_branch(name) => {
            (format!("this module follows the branch `{name}`"), "use a tag or a commit as `ref`")
        }
        Some(name) if revisions == "semver" && !is_version(name) => {
            (format!("revision `{name}` is not a version"), "use a tag such as `v1.2.0`")
        }
        Some(_) => return None,
    };
    Some(Diagnostic::new(NAME, source.span, message).help(help))
}

/// Reports a constraint that is not a single version with three numbers.
fn inexact_version(version: &VersionText) -> Option<Diagnostic> {
    let clauses = version.constraint()?.clauses;
    if matches!(&clauses[..], [only] if only.operator == Operator::Equal && only.precision == 3) {
        return None;
    }

    let message = format!("expected an exact version, found `{}`", version.text.as_ref()?);
    Some(
        Diagnostic::new(NAME, version.span, message)
            .help("write one version with three numbers, such as `1.2.0`"),
    )
}

/// Checks whether a revision is a version, and not a commit that begins with a digit.
fn is_version(name: &str) -> bool {
    // Without a suffix such as `-rc1`, only a commit has a prerelease: `1a2b3c` is parsed as `1-a2b3c`.
    let numbers = name.split(['-', '+']).next().and_then(Version::parse);
    numbers.is_some_and(|version| version.prerelease.is_empty())
}
