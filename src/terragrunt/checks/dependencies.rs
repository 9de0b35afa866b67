//! Dependencies between units: which they are, and their outputs.

use crate::db::{Derived, Files, ParsedFile, parent};
use crate::messages::unknown_attribute;
use crate::span::Span;
use crate::table_checker::{Checker, Node, failure, step, unknown_name};
use crate::terragrunt::Unit;
use crate::terragrunt::checks::DEPENDENCY;
use crate::terragrunt::checks::inputs::Interface;
use crate::terragrunt::checks::paths::text;
use crate::terragrunt::readers::{config_at, own_unit, runs_in_place};
use crate::terragrunt::strings::{attribute, blocks};
use crate::types::{Problem, Reference, Type};
use foldhash::HashSet;
use std::path::{Path, PathBuf};

/// The units that the unit in a directory certainly depends on.
#[derive(PartialEq, Eq)]
pub(crate) struct Dependencies(pub(crate) Vec<Dependency>);

#[derive(PartialEq, Eq)]
pub(crate) struct Dependency {
    pub(crate) directory: PathBuf,
    label: Option<String>,
    /// The header of the block, if it is in the unit's own configuration.
    pub(crate) header: Option<Span>,
}

impl Derived for Dependencies {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(unit: &Path, files: Files<'_>) -> Self {
        let (mut all, mut labels) = (Vec::new(), HashSet::default());
        let configs = &files.get::<Unit>(unit).configs;
        let Some((own, included)) = configs.split_first() else { return Self(all) };
        let merged = included.iter().rev().filter(|_| !files.may_contain(own, "no_merge"));
        for file in [own].into_iter().chain(merged) {
            let parsed = files.get::<ParsedFile>(file);
            let Some(document) = parsed.document() else { continue };
            let found: Vec<_> =
                blocks(document, "dependencies").chain(blocks(document, "dependency")).collect();
            for block in found.iter().rev() {
                let label = block.labels.first().map(|it| it.text.to_string());
                let value = |name| Some(attribute(document, Some(block), name)?.0);
                if !labels.insert(label.clone())
                    || value("enabled").is_some_and(|it| it.as_bool() != Some(true))
                {
                    continue;
                }
                let paths = value("paths")
                    .and_then(|it| it.as_array())
                    .into_iter()
                    .flatten()
                    .chain(value("config_path"));
                let configs = paths
                    .filter_map(|expr| config_at(unit, &text(expr, file, unit, files)?, files));
                all.extend(configs.filter(|it| it.ends_with("terragrunt.hcl")).map(|config| {
                    Dependency {
                        directory: parent(&config).to_owned(),
                        label: label.clone(),
                        header: (file == own).then_some(block.header),
                    }
                }));
            }
        }
        Self(all)
    }
}

/// Returns the outputs of a dependency of the configuration at `path` as an object, if all are known.
pub(crate) fn outputs(path: &Path, label: &str, files: Files<'_>) -> Option<Type> {
    let all = files.get::<Dependencies>(&own_unit(path, files)?.directory);
    let found = all.0.iter().find(|it| it.label.as_deref() == Some(label))?;
    files.get::<Interface>(&found.directory).outputs.clone()
}

/// Checks a reference such as `dependency.vpc.outputs.id`.
pub(crate) fn reference<'a>(
    checker: &mut Checker<'a>,
    at: Node<'a>,
    reference: &Reference<'_>,
    problems: &mut Vec<Problem>,
) {
    checker.resolve(&DEPENDENCY, at, reference, problems);
    let Some(((label, _), (part, span))) = step(reference, 0).zip(step(reference, 1)) else {
        return;
    };
    let Some(block) = checker.definition(&DEPENDENCY, label, 0).map(|id| checker.defining(id))
    else {
        return;
    };
    if !matches!(part, "outputs" | "inputs") && block.select("expansion").is_empty() {
        problems.push(failure(unknown_attribute::of_object(span, part, &["outputs"])));
    }
    let Some((name, span)) = step(reference, 2).filter(|_| part == "outputs") else { return };
    let mocks = block.attribute("mock_outputs").map(|it| checker.type_of(it));
    let may_be_mocked =
        mocks.as_ref().is_some_and(|it| it.fields().is_none() || it.field(name).is_some());
    // Otherwise mocks are only used until the unit has a state.
    let keeps_mocks =
        block.children().any(|it| it.name() == "skip_outputs" || it.name().ends_with("with_state"));
    let only_mocks = block
        .attribute("skip_outputs")
        .is_some_and(|it| checker.type_of(it).as_bool() == Some(true));
    let is_merged = at.document.may_hold("\"deep");
    if (may_be_mocked && keeps_mocks) || is_merged || own_unit(at.path(), checker.files).is_none() {
        return;
    }
    let known = mocks.filter(|_| only_mocks).or_else(|| outputs(at.path(), label, checker.files));
    if let Some(known) =
        known.filter(|it| it.field(name).is_none() && runs_in_place(at.path(), checker.files))
    {
        let meant = checker.budget.similar_name(name, known.names().into_iter());
        let mut found =
            unknown_name(at, span, if only_mocks { "mock output" } else { "output" }, name, meant);
        // The state can still have an output that the module no longer has.
        found.mild = !only_mocks && (may_be_mocked || meant.is_none());
        problems.push(failure(found));
    }
}
