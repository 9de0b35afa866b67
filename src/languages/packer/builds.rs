//! The sources that builds and their steps name.
//!
//! ```hcl
//! build {
//!   sources = ["source.docker.web"]
//!
//!   source "docker.db" {
//!     name = "test" # the source is `docker.test` in this build
//!   }
//!
//!   provisioner "shell" {
//!     only = ["docker.test"]
//!   }
//! }
//! ```

use super::{SOURCE, components};
use crate::diagnostic::{Location, RelatedFile};
use crate::languages::table_checker::{TableChecker, TableItem, WrittenString, unknown_name};
use crate::messages::{
    conflicting_attributes, duplicate_attribute, missing_attribute, unknown_symbol,
};
use crate::text::quoted;
use foldhash::{HashMap, HashSet};
use std::iter::zip;

/// The paths of the steps in a `build` block.
const STEPS: [&str; 4] = [
    "provisioner",
    "error-cleanup-provisioner",
    "post-processor",
    "post-processors.post-processor",
];

/// The paths of the attributes that name a bucket in HCP Packer.
const BUCKET_NAMES: [&str; 2] =
    ["hcp_packer_registry.bucket_name", "build.hcp_packer_registry.bucket_name"];

/// The sources of a build.
enum BuildSources {
    Known(Vec<BuildSource>),
    /// A source is computed or not defined, so the build may have any name.
    Unknown,
}

struct BuildSource {
    /// The name of its definition, such as `docker.db`.
    defined_as: String,
    /// The name that it has in the build, such as `docker.test`.
    name: String,
}

/// The sources that no build uses under their own names, each with the names that they get instead.
type ReplacedNames<'s> = HashMap<&'s str, Vec<&'s str>>;

/// Checks all `build` blocks of a template.
pub(super) fn check<'a>(checker: &mut TableChecker<'a>, builds: &[TableItem<'a>]) {
    let all_sources: Vec<_> = builds.iter().map(|build| check_sources(checker, *build)).collect();
    let replaced_names = replaced_names(&all_sources);

    for (&build, sources) in zip(builds, &all_sources) {
        if matches!(sources, BuildSources::Known(known) if known.is_empty()) {
            let example = "sources = [\"source.TYPE.NAME\"]";
            let diagnostic =
                missing_attribute::missing(build.span(), "sources", Some("build"), example);
            checker.report_structure(build, diagnostic);
        }

        for step in STEPS.iter().flat_map(|path| build.select(path)) {
            check_filters(checker, step, sources, &replaced_names);
            components::check(checker, step);
        }
    }
}

fn replaced_names(all_sources: &[BuildSources]) -> ReplacedNames<'_> {
    let mut sources = Vec::new();
    for of_build in all_sources {
        let BuildSources::Known(known) = of_build else { return ReplacedNames::default() };
        sources.extend(known);
    }

    let used_names: HashSet<&str> = sources.iter().map(|source| &*source.name).collect();
    let mut replaced = ReplacedNames::default();
    for source in sources.iter().filter(|source| !used_names.contains(&*source.defined_as)) {
        replaced.entry(&source.defined_as).or_default().push(&source.name);
    }
    replaced
}

/// Checks the sources of a build, and returns them.
fn check_sources<'a>(checker: &mut TableChecker<'a>, build: TableItem<'a>) -> BuildSources {
    let mut sources = Vec::new();

    if let Some(list) = build.attribute("sources") {
        for address in checker.strings(list) {
            sources.push(check_source(checker, list, address));
        }
    }

    for block in build.select("source") {
        let source = block.labels().first().and_then(|label| {
            let address = WrittenString { text: Some(label.text.to_string()), span: label.span };
            check_source(checker, block, address)
        });
        sources.push(source);
    }

    match sources.into_iter().collect() {
        Some(sources) => BuildSources::Known(sources),
        None => BuildSources::Unknown,
    }
}

/// Checks the address of a source in `item`, and the arguments that it adds.
fn check_source<'a>(
    checker: &mut TableChecker<'a>,
    item: TableItem<'a>,
    address: WrittenString,
) -> Option<BuildSource> {
    let text = address.text?;

    // The first of three parts is ignored: `source.docker.web` is `docker.web`.
    let defined_as = match text.split_once('.') {
        Some((_, rest)) if rest.contains('.') => rest,
        _ => &text,
    };
    if let Some(diagnostic) = checker.add_use(&SOURCE, defined_as, item, address.span) {
        checker.report(item, diagnostic);
        return None;
    }
    if let Some(id) = checker.definition(&SOURCE, defined_as, item.file) {
        check_repeated_arguments(checker, item, checker.defining_item(id));
    }

    // source "docker.db" { name = "test" }
    let name = match item.attribute("name") {
        Some(new_name) => {
            let source_type = defined_as.split('.').next()?;
            format!("{source_type}.{}", checker.type_of(new_name).as_str()?)
        }
        None => defined_as.to_owned(),
    };
    Some(BuildSource { defined_as: defined_as.to_owned(), name })
}

/// Reports the arguments in the `source` block of a build that its `definition` sets too. Packer merges the two
/// bodies, so one can't override the other.
fn check_repeated_arguments<'a>(
    checker: &mut TableChecker<'a>,
    block: TableItem<'a>,
    definition: TableItem<'a>,
) {
    // In JSON, a property may be a nested block, which can be repeated.
    if block.node.is_json() || definition.node.is_json() {
        return;
    }

    for argument in block.children().filter(|item| !item.is_block && item.name() != "name") {
        let Some(first) = definition.attribute(argument.name()) else { continue };

        let file =
            (first.file != argument.file).then(|| checker.files.get::<RelatedFile>(first.path()));
        let first = Location { file, span: first.key().span };
        checker.report(argument, duplicate_attribute::set_in_source(argument.key(), first));
    }
}

/// Checks the attributes `only` and `except` of a step.
fn check_filters<'a>(
    checker: &mut TableChecker<'a>,
    step: TableItem<'a>,
    sources: &BuildSources,
    replaced_names: &ReplacedNames<'_>,
) {
    let only = non_empty_list(checker, step, "only");
    let except = non_empty_list(checker, step, "except");
    if let Some(only) = only
        && let Some(except) = except
    {
        checker.report_structure(step, conflicting_attributes::conflict(only.key(), except.key()));
    }

    let BuildSources::Known(sources) = sources else { return };
    for filter in [only, except].into_iter().flatten() {
        let names: Vec<&str> = sources.iter().map(|source| &*source.name).collect();
        check_filter_entries(checker, filter, &names, replaced_names);
    }
}

/// Returns an attribute of a block if its value is certainly a list with elements.
fn non_empty_list<'a>(
    checker: &mut TableChecker<'a>,
    block: TableItem<'a>,
    name: &str,
) -> Option<TableItem<'a>> {
    let attribute = block.attribute(name)?;
    if checker.type_of(attribute).items()?.is_empty() {
        return None;
    }
    Some(attribute)
}

/// Reports the entries of `only` or `except` that name no source. They are warnings, since Packer ignores them.
fn check_filter_entries<'a>(
    checker: &mut TableChecker<'a>,
    filter: TableItem<'a>,
    sources: &[&str],
    replaced_names: &ReplacedNames<'_>,
) {
    for WrittenString { text, span } in checker.strings(filter) {
        let Some(name) = text else { continue };
        if sources.contains(&&*name) {
            continue;
        }

        // Builds often share steps that mention the sources of each other.
        let is_defined = checker.add_use(&SOURCE, &name, filter, span).is_none();
        if is_defined {
            if let Some(new_names) = replaced_names.get(&*name) {
                checker.report(filter, unknown_symbol::renamed_source(span, &name, new_names));
            }
            continue;
        }

        // `web` and `source.docker.web` both probably mean `docker.web`.
        let has_same_end = |source: &&str| name.ends_with(source) || source.ends_with(&name);
        let mut candidates = sources.iter().copied();
        let suggestion = checker
            .similar_name_budget
            .similar_name(&name, candidates.clone())
            .or_else(|| candidates.find(has_same_end));

        let mut diagnostic = unknown_name(filter, span, SOURCE.noun, &name, suggestion);
        if name.contains(['*', '?']) && !sources.is_empty() {
            let help = format!(
                "patterns only work on the command line; list each source by name: {}",
                quoted(sources)
            );
            diagnostic = diagnostic.help_if_any(Some(help));
        }
        checker.report(filter, diagnostic.likely_mistake());
    }
}

/// Checks the names of the buckets in HCP Packer.
pub(super) fn check_bucket_names(checker: &mut TableChecker<'_>) {
    let unit = checker.unit;
    for attribute in BUCKET_NAMES.iter().flat_map(|path| unit.select(path)) {
        if let Some(name) = checker.type_of(attribute).as_str()
            && !name.is_empty()
            && !is_valid_bucket_name(name)
        {
            checker.report_invalid(attribute, "3 to 36 letters, digits and `-`");
        }
    }
}

fn is_valid_bucket_name(name: &str) -> bool {
    (3..=36).contains(&name.len()) && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')
}
