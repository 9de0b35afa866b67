//! The sources that builds and their steps name.

use super::{SOURCE, components};
use crate::messages::{conflicting_attributes, missing_attribute};
use crate::table_checker::{Checker, Item, WrittenString, unknown_name};

const STEPS: [&str; 4] = [
    "provisioner",
    "error-cleanup-provisioner",
    "post-processor",
    "post-processors.post-processor",
];

pub(super) fn check<'a>(checker: &mut Checker<'a>, build: Item<'a>) {
    let sources = check_sources(checker, build);
    if sources.as_ref().is_some_and(Vec::is_empty) {
        let example = "sources = [\"source.TYPE.NAME\"]";
        checker.report_structure(
            build,
            missing_attribute::missing(build.span(), "sources", Some("build"), example),
        );
    }
    for step in STEPS.iter().flat_map(|path| build.select(path)) {
        check_filters(checker, step, sources.as_deref());
        components::check(checker, step);
    }
}

/// Checks the sources of a build. Returns their names in it, if all are known.
fn check_sources<'a>(checker: &mut Checker<'a>, build: Item<'a>) -> Option<Vec<String>> {
    let mut names = Vec::new();
    if let Some(list) = build.attribute("sources") {
        for address in checker.strings(list) {
            names.push(check_source(checker, list, address));
        }
    }
    for block in build.select("source") {
        let span = block.labels().first().map_or(block.span(), |label| label.span);
        let address = WrittenString { text: block.label().map(str::to_owned), span };
        names.push(check_source(checker, block, address));
    }
    names.into_iter().collect()
}

/// Checks the address of a source in `item`. Returns the name of the source in the build.
fn check_source<'a>(
    checker: &mut Checker<'a>,
    item: Item<'a>,
    address: WrittenString,
) -> Option<String> {
    let text = address.text?;
    // The first of three parts is ignored.
    let name = match text.split_once('.') {
        Some((_, rest)) if rest.contains('.') => rest,
        _ => &text,
    };
    if let Some(unknown) = checker.add_use(&SOURCE, name, item, address.span) {
        checker.report(item, unknown);
        return None;
    }
    let Some(new_name) = item.attribute("name") else { return Some(name.to_owned()) };
    Some(format!("{}.{}", name.split('.').next()?, checker.type_of(new_name).as_str()?))
}

/// Checks `only` and `except`, whose entries Packer ignores if they match nothing.
fn check_filters<'a>(checker: &mut Checker<'a>, step: Item<'a>, sources: Option<&[String]>) {
    let mut lists: Vec<_> =
        ["only", "except"].iter().filter_map(|name| step.attribute(name)).collect();
    lists.retain(|list| checker.type_of(*list).items().is_some_and(|items| !items.is_empty()));
    if let [only, except] = lists[..] {
        checker.report_structure(step, conflicting_attributes::conflict(only.key(), except.key()));
    }
    let Some(sources) = sources else { return };
    for list in lists {
        for WrittenString { text, span } in checker.strings(list) {
            let Some(name) = text.filter(|name| !sources.contains(name)) else { continue };
            // Builds often share steps that mention the sources of each other.
            let is_undefined = checker.add_use(&SOURCE, &name, list, span).is_some();
            if is_undefined {
                let mut known = sources.iter().map(String::as_str);
                let similar = checker.searches.similar_name(&name, known.clone());
                let has_same_end =
                    |source: &&str| name.ends_with(source) || source.ends_with(&name);
                let suggestion = similar.or_else(|| known.find(has_same_end));
                checker.report(
                    list,
                    unknown_name(list, span, SOURCE.noun, &name, suggestion).warning(),
                );
            }
        }
    }
}

/// Checks the name of a bucket in HCP Packer.
pub(super) fn check_bucket<'a>(checker: &mut Checker<'a>, attribute: Item<'a>) {
    let is_valid = |name: &str| {
        (3..=36).contains(&name.len())
            && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')
    };
    if checker.type_of(attribute).as_str().is_some_and(|name| !name.is_empty() && !is_valid(name)) {
        checker.report_invalid(attribute, "3 to 36 letters, digits and `-`");
    }
}
