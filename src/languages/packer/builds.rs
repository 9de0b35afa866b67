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
use crate::languages::table_checker::{TableChecker, TableItem, WrittenString, unknown_name};
use crate::messages::{conflicting_attributes, missing_attribute};
use crate::text::quoted;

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
    /// The names that the sources have in the build, such as `docker.web`.
    Known(Vec<String>),
    /// A source is computed or not defined, so the build may have any name.
    Unknown,
}

/// Checks a `build` block.
pub(super) fn check<'a>(checker: &mut TableChecker<'a>, build: TableItem<'a>) {
    let sources = check_sources(checker, build);
    if let BuildSources::Known(names) = &sources
        && names.is_empty()
    {
        let example = "sources = [\"source.TYPE.NAME\"]";
        let diagnostic =
            missing_attribute::missing(build.span(), "sources", Some("build"), example);
        checker.report_structure(build, diagnostic);
    }

    for step in STEPS.iter().flat_map(|path| build.select(path)) {
        check_filters(checker, step, &sources);
        components::check(checker, step);
    }
}

/// Checks the sources of a build. Returns the names that they have in the build.
fn check_sources<'a>(checker: &mut TableChecker<'a>, build: TableItem<'a>) -> BuildSources {
    let mut names = Vec::new();

    if let Some(list) = build.attribute("sources") {
        for address in checker.strings(list) {
            names.push(check_source(checker, list, address));
        }
    }

    for block in build.select("source") {
        let name = block.labels().first().and_then(|label| {
            let address = WrittenString { text: Some(label.text.to_string()), span: label.span };
            check_source(checker, block, address)
        });
        names.push(name);
    }

    match names.into_iter().collect() {
        Some(names) => BuildSources::Known(names),
        None => BuildSources::Unknown,
    }
}

/// Checks the address of a source in `item`. Returns the name of the source in the build.
fn check_source<'a>(
    checker: &mut TableChecker<'a>,
    item: TableItem<'a>,
    address: WrittenString,
) -> Option<String> {
    let text = address.text?;

    // The first of three parts is ignored: `source.docker.web` is `docker.web`.
    let name = match text.split_once('.') {
        Some((_, rest)) if rest.contains('.') => rest,
        _ => &text,
    };
    if let Some(diagnostic) = checker.add_use(&SOURCE, name, item, address.span) {
        checker.report(item, diagnostic);
        return None;
    }

    // source "docker.db" { name = "test" }
    let Some(new_name) = item.attribute("name") else { return Some(name.to_owned()) };
    let source_type = name.split('.').next()?;
    Some(format!("{source_type}.{}", checker.type_of(new_name).as_str()?))
}

/// Checks the attributes `only` and `except` of a step.
fn check_filters<'a>(checker: &mut TableChecker<'a>, step: TableItem<'a>, sources: &BuildSources) {
    let only = non_empty_list(checker, step, "only");
    let except = non_empty_list(checker, step, "except");
    if let Some(only) = only
        && let Some(except) = except
    {
        checker.report_structure(step, conflicting_attributes::conflict(only.key(), except.key()));
    }

    let BuildSources::Known(sources) = sources else { return };
    for filter in [only, except].into_iter().flatten() {
        check_filter_entries(checker, filter, sources);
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
    sources: &[String],
) {
    for WrittenString { text, span } in checker.strings(filter) {
        let Some(name) = text else { continue };
        if sources.contains(&name) {
            continue;
        }

        // Builds often share steps that mention the sources of each other.
        let is_defined = checker.add_use(&SOURCE, &name, filter, span).is_none();
        if is_defined {
            continue;
        }

        // `web` and `source.docker.web` both probably mean `docker.web`.
        let has_same_end = |source: &&str| name.ends_with(source) || source.ends_with(&name);
        let mut candidates = sources.iter().map(String::as_str);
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
        checker.report(filter, diagnostic.warning());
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
