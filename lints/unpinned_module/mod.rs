//! `unpinned-module`: a Terraform module that can change between two runs.
//!
//! ```hcl
//! module "network" {
//!   source = "example/network/aws" # no `version`
//! }
//!
//! module "server" {
//!   source = "git::https://example.com/server.git?ref=main" # a branch
//! }
//! ```
//!
//! Besides its pass, these modules report it:
//!
//! - `src/project/terraform/tflint/options.rs`

use crate::config::OptionEntry;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::model::{Declaration, ModuleSource, SourceKind, VersionText};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::{TflintLookup, declare_lint};
use crate::version::{Version, VersionOperator};
use regex::Regex;

declare_lint! {
    name: "unpinned-module",
    group: Suspicious,
    severity: Advice,
    summary: "remote module not pinned to a version",
    languages: [Terraform],
    options: [
        OptionEntry::one_of("revisions", &["fixed", "semver", "any"], "how strictly modules from a repository must be pinned"),
        OptionEntry::one_of(
            "versions",
            &["constrained", "exact", "any"],
            "how strictly registry modules must be pinned",
        ),
        OptionEntry::pattern("branches", "a regular expression for branch names, used instead of `main`, `master`, and `develop`"),
    ],
    traits: [SelfContained],
    passes: [ModulePass(check)],
}

/// Names of branches that change all the time.
pub(super) const BRANCHES: [&str; 3] = ["develop", "main", "master"];

fn check(context: &ModuleContext<'_>) {
    let versions = VersionPolicy::from_option(context.options.text("versions"));
    let revisions = RevisionPolicy::from_option(context.options.text("revisions"));
    let branches = context.options.pattern("branches");

    let mut comments = TflintLookup::new(context);

    for block in context.module.call_blocks() {
        if versions == VersionPolicy::Exact
            && let Some(diagnostic) = block.version().and_then(inexact_version)
        {
            context.report(block.file, diagnostic);
        }

        let Some(source) = block.source() else { continue };
        let diagnostic = match source.kind {
            SourceKind::Repository if revisions != RevisionPolicy::Any => {
                unfixed_revision(source, revisions, branches.as_ref())
            }
            SourceKind::Registry
                if versions != VersionPolicy::Any && block.call.version.is_none() =>
            {
                missing_version(block.merged, source, &mut comments)
            }
            _ => None,
        };
        if let Some(diagnostic) = diagnostic {
            context.report(block.file, diagnostic);
        }
    }
}

/// The option `versions`: what a module from a registry needs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum VersionPolicy {
    /// Any constraint, such as `version = "~> 1.2"`.
    Constrained,
    /// One version, such as `version = "1.2.0"`.
    Exact,
    /// Nothing.
    Any,
}

impl VersionPolicy {
    fn from_option(value: &str) -> Self {
        match value {
            "exact" => Self::Exact,
            "any" => Self::Any,
            _ => Self::Constrained,
        }
    }
}

/// The option `revisions`: what a module from a repository needs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RevisionPolicy {
    /// A `ref` that is not known to be a branch.
    Fixed,
    /// A version, such as `ref=v1.2.0`.
    Semver,
    /// Nothing.
    Any,
}

impl RevisionPolicy {
    fn from_option(value: &str) -> Self {
        match value {
            "semver" => Self::Semver,
            "any" => Self::Any,
            _ => Self::Fixed,
        }
    }
}

/// Reports a module from a registry that has no `version`. `merged_call` is the call with all overrides.
fn missing_version(
    merged_call: &Declaration,
    source: &ModuleSource,
    comments: &mut TflintLookup<'_>,
) -> Option<Diagnostic> {
    if merged_call.call().is_some_and(|call| call.version.is_some() || call.is_broken) {
        return None;
    }

    // `tflint` reports the header of the block, so that is where its comments are.
    if comments.would_suppress(NAME, merged_call.file, merged_call.header) {
        return None;
    }

    let message = "this module has no version constraint";
    Some(Diagnostic::new(NAME, source.span, message).help("add a `version`"))
}

/// Reports a module from a repository whose revision can change. `branches` is the option that replaces [`BRANCHES`].
fn unfixed_revision(
    source: &ModuleSource,
    policy: RevisionPolicy,
    branches: Option<&Regex>,
) -> Option<Diagnostic> {
    let Some(revision) = source.revision() else {
        let message = "this module has no fixed revision";
        return Some(
            Diagnostic::new(NAME, source.span, message).help("pin it to a tag with `?ref=`"),
        );
    };

    let is_branch = match branches {
        Some(branches) => branches.is_match(revision),
        None => BRANCHES.contains(&revision) || (revision == "default" && source.is_mercurial()),
    };
    if is_branch {
        let message = format!("this module follows the branch `{revision}`");
        let help = "set `ref` to a tag or commit";
        return Some(Diagnostic::new(NAME, source.span, message).help(help));
    }

    if policy == RevisionPolicy::Semver && !is_version(revision) {
        let message = format!("revision `{revision}` is not a version");
        let help = "use a tag such as `v1.2.0`";
        return Some(Diagnostic::new(NAME, source.span, message).help(help));
    }
    None
}

/// Reports a constraint that is not a single version with three numbers.
fn inexact_version(version: &VersionText) -> Option<Diagnostic> {
    let clauses = version.constraint()?.clauses;
    if let [clause] = &clauses[..]
        && clause.operator == VersionOperator::Equal
        && clause.precision == 3
    {
        return None;
    }

    let message = format!("expected an exact version, found `{}`", version.text.as_ref()?);
    let help = "write one version with three numbers, such as `1.2.0`";
    Some(Diagnostic::new(NAME, version.span, message).help(help))
}

/// Checks whether a revision is a version, and not a commit that begins with a digit.
fn is_version(name: &str) -> bool {
    // Without a suffix such as `-rc1`, only a commit has a prerelease: `1a2b3c` is parsed as `1-a2b3c`.
    let numbers = name.split(['-', '+']).next().and_then(Version::parse);
    numbers.is_some_and(|version| version.prerelease.is_empty())
}
