//! `unpinned-module`: a Terraform module that can change between two runs.

use crate::config::OptionEntry;
use crate::diagnostic::Diagnostic;
use crate::lint::{TflintComments, declare_lint};
use crate::terraform::model::{ModuleSource, SourceKind, VersionText};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::version::{Operator, Version};
use regex::Regex;

declare_lint! {
    name: "unpinned-module",
    group: Suspicious,
    summary: "module from a registry or repository without a fixed version",
    languages: [Terraform],
    options: [
        OptionEntry::one_of("revisions", &["fixed", "semver", "any"], "what a repository needs"),
        OptionEntry::one_of(
            "versions",
            &["constrained", "exact", "any"],
            "what a registry module needs",
        ),
        OptionEntry::pattern("branches", "the revisions that are not fixed"),
    ],
    is_self_contained: true,
    passes: [ModulePass(check)],
}

/// Names of branches that change all the time.
pub(super) const BRANCHES: [&str; 3] = ["develop", "main", "master"];

fn check(context: &ModuleContext<'_>) {
    let versions = context.options.text("versions");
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
        let has_version = || {
            block.call.version.is_some()
                || block.merged.call().is_some_and(|merged| merged.version.is_some())
        };
        let found = match source.kind {
            SourceKind::Repository => {
                unfixed_revision(source, context.options.text("revisions"), branches.as_ref())
            }
            SourceKind::Registry
                if versions != "any"
                    && !has_version()
                    && !comments.suppress(NAME, block.merged.file, block.merged.header) =>
            {
                Some(
                    Diagnostic::new(NAME, source.span, "this module has no version constraint")
                        .help("add a `version`"),
                )
            }
            _ => None,
        };
        if let Some(diagnostic) = found {
            context.report(block.file, diagnostic);
        }
    }
}

/// Reports a repository whose revision is not what the option `revisions` has as `wanted`.
fn unfixed_revision(
    source: &ModuleSource,
    wanted: &str,
    branches: Option<&Regex>,
) -> Option<Diagnostic> {
    let is_branch = |name| match branches {
        Some(branches) => branches.is_match(name),
        None => BRANCHES.contains(&name) || (name == "default" && source.is_mercurial()),
    };
    let (message, help) = match source.revision() {
        _ if wanted == "any" => return None,
        None => ("this module has no fixed revision".to_owned(), "add `?ref=` with a tag"),
        Some(name) if is_branch(name) => {
            (format!("this module follows the branch `{name}`"), "use a tag or a commit as `ref`")
        }
        Some(name) if wanted == "semver" && !is_version(name) => {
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
    let numbers = name.split(['-', '+']).next().and_then(Version::parse);
    numbers.is_some_and(|version| version.prerelease.is_empty())
}
