//! `unpinned-module`: a Terraform module that can change between two runs.

use crate::config::OptionEntry;
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::{TflintComments, declare_lint};
use crate::terraform::{LocalModules, Module, ModuleContext, ModulePass, Role};
use crate::version::{Constraint, Operator, Version};
use foldhash::HashMap;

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
    passes: [ModulePass(check)],
}

/// Names of branches that change all the time.
pub(super) const BRANCHES: [&str; 3] = ["develop", "main", "master"];

fn check(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    context: &ModuleContext<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    let [revisions, versions] =
        ["revisions", "versions"].map(|it| DECLARATION.options_in(context.options).text(it));
    let branches = DECLARATION.options_in(context.options).pattern("branches");
    let mut comments = TflintComments::new(context.texts);
    if versions == "exact" {
        check_exact(module, out);
    }
    for (file, call, merged) in module.merged_calls() {
        let Some(source) = call.source.as_ref().filter(|_| !merged.replaces_source(call)) else {
            continue;
        };
        let (message, help) = if is_repository(&source.name) {
            let is_branch = |name| match &branches {
                Some(branches) => branches.is_match(name),
                None => {
                    BRANCHES.contains(&name)
                        || (name == "default" && source.name.starts_with("hg::"))
                }
            };
            match revision(&source.name) {
                _ if revisions == "any" => continue,
                None => ("this module has no fixed revision".to_owned(), "add `?ref=` with a tag"),
                Some(name) if is_branch(name) => {
                    let message = format!("this module follows the branch `{name}`");
                    (message, "use a tag or a commit as `ref`")
                }
                Some(name) if revisions == "semver" && !is_version(name) => {
                    (format!("revision `{name}` is not a version"), "use a tag such as `v1.2.0`")
                }
                Some(_) => continue,
            }
        } else if is_registry(&source.name)
            && !merged.calls().chain([call]).any(|call| call.has_version)
            && versions != "any"
            && !comments.suppress(NAME, merged.file, merged.first.header)
        {
            ("this module has no version constraint".to_owned(), "add a `version`")
        } else {
            continue;
        };
        let diagnostic = Diagnostic::new(NAME, source.span, message).help(help);
        out.push(FileDiagnostic { file, diagnostic });
    }
}

/// Reports constraints that are not a single version with three numbers.
fn check_exact(module: &Module<'_>, out: &mut Vec<FileDiagnostic>) {
    let mut files: Vec<_> = module.connections.iter().enumerate().collect();
    files.sort_by_key(|(at, _)| module.files[*at].role == Role::Override);
    let last: HashMap<_, _> = files
        .into_iter()
        .flat_map(|(at, file)| file.versions.iter().map(move |(call, it)| (call, (at, it))))
        .collect();
    for (file, version) in last.into_values() {
        if let Ok(Constraint { clauses }) = Constraint::parse(&version.name)
            && !matches!(&clauses[..], [it] if it.operator == Operator::Equal && it.precision == 3)
        {
            let message = format!("expected an exact version, found `{}`", version.name);
            let diagnostic = Diagnostic::new(NAME, version.span, message)
                .help("write one version with three numbers, such as `1.2.0`");
            out.push(FileDiagnostic { file, diagnostic });
        }
    }
}

/// Checks whether a revision is a version, and not a commit that begins with a digit.
fn is_version(name: &str) -> bool {
    let numbers = name.split(['-', '+']).next().and_then(Version::parse);
    numbers.is_some_and(|version| version.prerelease.is_empty())
}

/// Checks whether a source is a Git or Mercurial repository.
pub(super) fn is_repository(source: &str) -> bool {
    ["git::", "git://", "hg::", "git@", "github.com/", "bitbucket.org/"]
        .iter()
        .any(|start| source.starts_with(start))
}

/// Returns the revision in the query of a source.
pub(super) fn revision(source: &str) -> Option<&str> {
    let (_, query) = source.split_once('?')?;
    query
        .split('&')
        .find_map(|part| part.strip_prefix("ref=").or(part.strip_prefix("rev=")))
        .filter(|name| !name.is_empty())
}

/// Checks whether a source is a module in a registry: `NAMESPACE/NAME/PROVIDER`, possibly after a
/// host and before a subdirectory.
fn is_registry(source: &str) -> bool {
    let address = source.split("//").next().unwrap_or_default();
    let parts: Vec<&str> = address.split('/').collect();
    let is_name = |part: &&str| {
        !part.is_empty()
            && part.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-".contains(&byte))
    };
    match &parts[..] {
        [host, names @ ..] if names.len() == 3 => {
            host.contains('.') && !host.starts_with('.') && names.iter().all(is_name)
        }
        names => names.len() == 3 && names.iter().all(is_name),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sources_are_distinguished() {
        for (source, expected) in [
            ("example/network/aws", (false, true)),
            ("example/network/aws//modules/a", (false, true)),
            ("registry.example.com/example/network/aws", (false, true)),
            ("./modules/a", (false, false)),
            ("../../a/b", (false, false)),
            ("../a/b/c", (false, false)),
            ("git::https://example.com/a.git", (true, false)),
            ("github.com/example/a", (true, false)),
            ("git@github.com:example/a.git", (true, false)),
            ("https://example.com/a.zip", (false, false)),
            ("s3::https://s3.amazonaws.com/a/b.zip", (false, false)),
            ("oci://example.com/a/b", (false, false)),
        ] {
            assert_eq!((is_repository(source), is_registry(source)), expected, "{source}");
        }
    }

    #[test]
    fn the_revision_is_in_the_query() {
        assert_eq!(revision("git::https://example.com/a.git?ref=v1.0"), Some("v1.0"));
        assert_eq!(revision("git::https://example.com/a.git//b?depth=1&ref=main"), Some("main"));
        assert_eq!(revision("git::https://example.com/a.git"), None);
    }
}
