//! Checks references such as `dependency.vpc.outputs.id` against the outputs and the mocks of the dependency, and
//! that the label is unambiguous.

use super::{DEPENDENCY, checked_unit};
use crate::languages::table_checker::{TableChecker, TableItem, failure, named_step};
use crate::languages::terragrunt::model::dependency_outputs::{
    OUTPUT_STEPS, ReferenceVerdict, check_reference, check_section, suggest_outputs,
};
use crate::languages::terragrunt::model::placement::is_run;
use crate::languages::terragrunt::model::unit::UnitDependencies;
use crate::messages::duplicate_definition;
use crate::semantic::types::{Marks, ResolvedSymbol, TypeProblem, ValueReference};
use foldhash::HashMap;

/// Checks a reference such as `dependency.vpc.outputs.id`. Resolves the reference if the type of the
/// output is known.
pub(super) fn check<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) -> Option<ResolvedSymbol> {
    // This call is only needed to record the use of the block, and to report an unknown label.
    checker.resolve(&DEPENDENCY, attribute, reference, problems);

    let (path, files) = (attribute.path(), checker.files);
    let label = named_step(reference, 0)?.name;

    // With a block in the same file, the step after the label can be checked without a unit.
    if let Some(id) = checker.definition(&DEPENDENCY, label, attribute.file) {
        let is_repeated = checker.defining_item(id).node.items().find("expansion").is_some();
        if let Some(diagnostic) = check_section(reference, is_repeated, path, files) {
            let dependencies =
                checked_unit(checker).map(|unit| files.get::<UnitDependencies>(&unit.directory));
            problems.push(failure(match dependencies.as_ref().and_then(|all| all.find(label)) {
                Some(dependency) => suggest_outputs(diagnostic, reference, dependency, files),
                None => diagnostic,
            }));
            return None;
        }
    }

    // The evaluation of each unit checks the outputs in shared files, and lists those that it cannot check.
    let unit = checked_unit(checker)?;
    let dependencies = files.get::<UnitDependencies>(&unit.directory);
    let budget = &mut checker.similar_name_budget;

    // In another directory, `config_path` can lead to a different unit. That is checked last, since it is a search.
    match check_reference(reference, dependencies.find(label)?, path, budget, files) {
        // The state can come from a different version of the module, so mistakes with the type are warnings.
        ReferenceVerdict::Valid(Some(output)) if is_run(&unit, files) => {
            Some(ResolvedSymbol::new(output.marked(Marks::DEFERRED), OUTPUT_STEPS))
        }
        ReferenceVerdict::Mistake(mistake) if is_run(&unit, files) => {
            problems.push(failure(mistake));
            None
        }
        _ => None,
    }
}

/// Warns about `dependency` blocks with the same label in one file. Terragrunt accepts them, and uses either.
pub(super) fn check_labels(checker: &mut TableChecker<'_>) {
    let mut first_spans = HashMap::default();
    for block in checker.unit.select("dependency") {
        let Some(label) = block.labels().first() else { continue };

        let first = *first_spans.entry(&label.text).or_insert(label.span);
        if first != label.span {
            let diagnostic =
                duplicate_definition::duplicate(label.span, "dependency", &label.text, first);
            checker.report(
                block,
                diagnostic.label("Terragrunt uses either of the two").likely_mistake(),
            );
        }
    }
}
