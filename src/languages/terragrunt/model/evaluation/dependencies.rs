//! Resolves the references to dependencies for one unit, in whichever of its files they are written.

use super::UnitConfig;
use super::scope::ConfigScope;
use crate::diagnostic::Severity;
use crate::diagnostic::omission::{OmissionReason, UncheckedValues};
use crate::languages::table_checker::{failure, named_step};
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::model::dependency_outputs::{
    OUTPUT_STEPS, ReferenceVerdict, check_reference,
};
use crate::languages::terragrunt::model::merged_blocks::may_define;
use crate::languages::terragrunt::model::unit::UnitDependencies;
use crate::messages::unknown_symbol;
use crate::semantic::types::{ResolvedSymbol, TypeProblem, ValueReference};
use crate::suggest::SuggestionBudget;

impl ConfigScope<'_, '_> {
    /// Checks a reference such as `dependency.vpc.outputs.id`, and resolves it if the type of the output is known.
    pub(super) fn resolve_dependency(
        &mut self,
        reference: &ValueReference<'_>,
        problems: &mut Vec<TypeProblem>,
    ) -> Option<ResolvedSymbol> {
        let UnitConfig { evaluator, files, file, place } = self.config;
        let label = named_step(reference, 0)?;
        let skip = |reason: OmissionReason| {
            let name = format!("dependency.{}", label.name);
            evaluator.unchecked_outputs.borrow_mut().insert(name, reason);
            None
        };

        let unit = files.get::<TerragruntUnit>(place.directory);
        let merged = unit.merged.iter().find(|merged| merged.path == file);
        let (Some(merged), None) = (merged, &self.state.reading_unit) else {
            return skip(UncheckedValues::OutputsInUnmergedFile.into());
        };

        let dependencies = files.get::<UnitDependencies>(place.directory);
        let Some(dependency) = dependencies.find(label.name) else {
            if may_define(&unit, "dependency", label.name, files) {
                return skip(UncheckedValues::UnknownMergeOfDependency.into());
            }
            let diagnostic = unknown_symbol::unknown(label.span, "dependency", label.name, None);
            problems.push(failure(diagnostic));
            return None;
        };
        self.trace.dependencies.extend(dependency.target.clone());

        // Terragrunt evaluates an exposed file a second time, with only its own blocks.
        if merged.may_be_exposed && dependency.file != file {
            skip(UncheckedValues::DependencyOfExposedFile.into());
        }

        match check_reference(reference, dependency, file, &mut SuggestionBudget::default(), files)
        {
            ReferenceVerdict::Valid(output) => Some(ResolvedSymbol::new(output?, OUTPUT_STEPS)),
            ReferenceVerdict::Unchecked(reason) => skip(reason),
            ReferenceVerdict::Mistake(mistake) => {
                self.trace
                    .typos
                    .extend((mistake.severity == Severity::Error).then_some(mistake.span));
                problems.push(failure(mistake));
                None
            }
        }
    }
}
