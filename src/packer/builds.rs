//! The sources that builds and their steps name.

use crate::messages::{
    conflicting_attributes, duplicate_definition, invalid_label, missing_attribute,
};
use crate::packer::SOURCE;
use crate::table_checker::{Checker, Node, unknown_name};

const STEPS: [&str; 4] = [
    "provisioner",
    "error-cleanup-provisioner",
    "post-processor",
    "post-processors.post-processor",
];

pub(crate) fn check(checker: &mut Checker<'_>) {
    for build in checker.tree.select("build").into_iter().filter(|it| it.block().is_some()) {
        let sources = sources(checker, build);
        if sources.as_ref().is_some_and(Vec::is_empty) {
            let example = "sources = [\"source.TYPE.NAME\"]";
            checker.report_structure(
                build,
                missing_attribute::missing(build.span(), "sources", Some("build"), example),
            );
        }
        for step in STEPS.iter().flat_map(|path| build.select(path)) {
            filters(checker, step, sources.as_deref());
        }
    }
    // Packer does not look into a source that no build uses.
    let used = checker.names.used();
    let all = checker
        .names
        .definitions
        .iter()
        .enumerate()
        .filter(|(_, it)| it.at.kind.noun == SOURCE.noun);
    let unused = all.filter(|(_, it)| !used.contains(&(SOURCE.noun, it.at.name.clone())));
    let unused: Vec<_> = unused.map(|(id, _)| checker.defining(id)).collect();
    checker.soften(&unused, |it| {
        ![duplicate_definition::NAME, invalid_label::NAME].contains(&it.lint)
    });
}

/// Checks the sources of a build. Returns their names in it, if all are known.
fn sources<'a>(checker: &mut Checker<'a>, build: Node<'a>) -> Option<Vec<String>> {
    let mut written = Vec::new();
    if let Some(list) = build.attribute("sources") {
        written.extend(checker.strings(list).into_iter().map(|(text, span)| (list, text, span)));
    }
    for block in build.select("source") {
        let span = block.labels().first().map_or(block.span(), |it| it.span);
        written.push((block, block.label().map(str::to_owned), span));
    }
    let names = written.iter().filter_map(|(at, text, span)| {
        let text = text.as_deref()?;
        // The first of three parts is ignored.
        let name =
            text.split_once('.').map(|it| it.1).filter(|rest| rest.contains('.')).unwrap_or(text);
        if let Some(found) = checker.refer(&SOURCE, name, *at, *span) {
            checker.report(*at, found);
            return None;
        }
        match at.attribute("name") {
            Some(new) => {
                Some(format!("{}.{}", name.split('.').next()?, checker.type_of(new).as_str()?))
            }
            None => Some(name.to_owned()),
        }
    });
    Some(names.collect::<Vec<_>>()).filter(|names| names.len() == written.len())
}

/// Checks `only` and `except`, whose entries Packer ignores if they match nothing.
fn filters<'a>(checker: &mut Checker<'a>, step: Node<'a>, sources: Option<&[String]>) {
    let mut lists: Vec<_> =
        ["only", "except"].iter().filter_map(|name| step.attribute(name)).collect();
    lists.retain(|it| checker.type_of(*it).items().is_some_and(|items| !items.is_empty()));
    if let [only, except] = lists[..] {
        checker.report_structure(step, conflicting_attributes::conflict(only.key(), except.key()));
    }
    let Some(sources) = sources else { return };
    for list in lists {
        for (name, span) in checker.strings(list) {
            let Some(name) = name.filter(|name| !sources.contains(name)) else { continue };
            // Builds often share steps that mention the sources of each other.
            if checker.refer(&SOURCE, &name, list, span).is_some() {
                let mut known = sources.iter().map(String::as_str);
                let meant = checker.budget.similar_name(&name, known.clone());
                let meant =
                    meant.or_else(|| known.find(|it| name.ends_with(it) || it.ends_with(&name)));
                checker.report(list, unknown_name(list, span, SOURCE.noun, &name, meant).mild());
            }
        }
    }
}
