//! The mistakes that only show in an instance of a stack, and what the run says about blocks without an instance.

use crate::db::{Derived, Files, parent};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::{OmissionKind, UncheckedCall};
use crate::languages::interface::UnitReport;
use crate::languages::table_checker::TableAnalyzer;
use crate::languages::terraform::deployment::stack_instance::StackInstance;
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::model::evaluation::ConfigFailure;
use crate::languages::terragrunt::model::stacks::{
    ExpansionFault, MAX_INSTANCES, StackExpansion, StackIndex, doubt_about_stack,
};
use crate::languages::terragrunt::model::unit_module::reason_for_unknown_module;
use crate::messages::{limit_exceeded, reference_cycle};
use crate::source::path::relative_path;
use crate::text::PathText;

use std::path::Path;

/// The mistakes of the instance in a directory that the check of its configuration alone does not find.
#[derive(Default)]
pub(super) struct InstanceMistakes {
    /// What the checks of the configuration find in the generated directory.
    pub(super) in_config: Vec<ConfigFailure>,
}

impl Derived for InstanceMistakes {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<TerragruntUnit>(directory);
        let Some(instance) = &unit.instance else { return Self::default() };

        let diagnostics = TableAnalyzer::further_mistakes_in(directory, &instance.config, files);
        let in_config = diagnostics
            .into_iter()
            .map(|diagnostic| ConfigFailure::new(&instance.config, diagnostic));
        Self { in_config: in_config.collect() }
    }
}

/// Adds to the `report` of a stack file why it has no end, and which of its units are not checked.
pub(crate) fn report_expansion(path: &Path, report: &mut UnitReport, files: Files<'_>) {
    let stack = files.get::<StackExpansion>(parent(path));
    let index = StackIndex::around(path, files);
    if let Some(diagnostic) = describe_fault(path, &stack, &index, files) {
        report.add(path, diagnostic);
    }

    let omissions = &mut report.omissions;
    if let Some(reason) = doubt_about_stack(&files.get(path)) {
        omissions.add(OmissionKind::Unit, reason, None);
    }

    // The stack that uses a template lists what is not checked in it.
    if index.is_template(path) {
        if index.instances_of(path).is_empty() {
            let reason = index.why_without_instance(path, UncheckedCall::UnusedTemplate);
            omissions.add(OmissionKind::Unit, reason, None);
        }
        return;
    }

    for block in &stack.unexpanded {
        omissions.add(OmissionKind::Unit, block.reason.clone(), [block.labels.clone()]);
    }
    for instance in stack.units() {
        if let Some(reason) = reason_for_unknown_module(&files.get(&instance.directory), files) {
            omissions.add(OmissionKind::Unit, reason, [instance.labels.clone()]);
        }
    }
}

fn describe_fault(
    path: &Path,
    stack: &StackExpansion,
    index: &StackIndex,
    files: Files<'_>,
) -> Option<Diagnostic> {
    let (fault, header) = stack.fault.as_ref()?;
    match fault {
        ExpansionFault::Cycle(cycle) => {
            // If the cycle also shows in the directories of its stacks, the first of them reports it.
            let first = cycle.iter().min()?;
            if first != path && files.get::<StackExpansion>(parent(first)).fault.is_some() {
                return None;
            }
            let root = files.repository(parent(path));
            let names: Vec<String> =
                cycle.iter().map(|file| relative_path(&root, file).with_slashes()).collect();
            Some(reference_cycle::cycle(*header, &names).label("the stack includes itself"))
        }
        ExpansionFault::TooManyInstances if index.copies(parent(path)) => None,
        ExpansionFault::TooManyInstances => {
            Some(limit_exceeded::too_many_instances(*header, MAX_INSTANCES))
        }
    }
}

/// Checks whether a stack reports that the block of an instance, or a block around it, lacks a value.
pub(super) fn has_reported_values(instance: &StackInstance, files: Files<'_>) -> bool {
    instance.chain().any(|instance| {
        let in_copy =
            instance.parent.as_ref().map(|stack| files.get::<InstanceMistakes>(&stack.directory));
        let mut mistakes_in_copy = in_copy.iter().flat_map(|mistakes| &mistakes.in_config);

        TableAnalyzer::has_mistake_at(&instance.stack_file, instance.extent, files)
            || mistakes_in_copy.any(|mistake| mistake.diagnostic.span.overlaps(instance.extent))
    })
}
