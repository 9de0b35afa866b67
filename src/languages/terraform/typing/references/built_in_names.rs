//! Resolves the names that Terraform itself defines, such as `self`, `each.key` and `path.module`.

use super::block_references::resolve_resource_instance;
use super::loop_helps::{
    corrected_attribute, instead_of_attribute, instead_of_iterator, only_iterator,
};
use super::resolution::report_invalid;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::languages::terraform::typing::analysis::context::BlockSection;
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::analysis::walk::WalkEvent;
use crate::languages::terraform::typing::file_access::directories::{
    module_path, root_path, working_directory,
};
use crate::messages::invalid_reference::terraform as invalid_reference;
use crate::messages::reference_cycle::SHARE_THROUGH_LOCAL;
use crate::messages::unknown_attribute;
use crate::semantic::types::{Marks, Type, TypeProblem, ValueReference};
use crate::span::Span;

/// Returns the value of an attribute of `each`, `count`, `path`, `terraform` or `tofu`.
pub(super) fn resolve_built_in(
    evaluator: &mut BlockEvaluator<'_>,
    reference: &ValueReference<'_>,
) -> Type {
    let root = reference.root;
    let span = reference.span_to(1);
    let Some(name) = reference.name(0) else {
        let mut diagnostic = invalid_reference::incomplete(reference.span, root, "NAME");
        if evaluator.context.count_index.is_none() || !reference.steps.is_empty() {
            diagnostic.replace_fix_with_help();
        }
        return report_invalid(evaluator, diagnostic);
    };

    match (root, name) {
        ("each", "value") if evaluator.context.section == BlockSection::BeforeDestroy => {
            report_invalid(evaluator, invalid_reference::in_destroy_provisioner(span))
        }
        ("each", "key" | "value") => resolve_each(evaluator, name, reference),
        ("count", "index") => resolve_count_index(evaluator, reference),
        ("path", "module") => module_path(evaluator),
        ("path", "root") => root_path(evaluator),
        ("path", "cwd") => working_directory(evaluator),
        ("terraform" | "tofu", "workspace") => resolve_workspace(evaluator, span),
        ("terraform" | "tofu", "applying") => Type::BOOL.marked(Marks::EPHEMERAL),
        _ => {
            let mut diagnostic = diagnose_unknown_attribute(root, name, reference.steps[0].span);
            if diagnostic.fix.is_none() {
                diagnostic = diagnostic.help_if_any(instead_of_attribute(evaluator, root, name));
                diagnostic = with_correction(
                    diagnostic,
                    reference,
                    corrected_attribute(evaluator, root, name),
                );
            }
            report_invalid(evaluator, diagnostic)
        }
    }
}

/// Returns the value of `self`, or reports that it is not available here.
pub(super) fn resolve_self(
    evaluator: &mut BlockEvaluator<'_>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) -> Type {
    let has_self = matches!(
        evaluator.context.section,
        BlockSection::Postcondition | BlockSection::AfterApply | BlockSection::BeforeDestroy
    );

    if has_self && let Some(resource) = evaluator.owner {
        return resolve_resource_instance(evaluator, resource, reference, 0, problems);
    }

    let diagnostic = invalid_reference::misplaced_self(reference.span);
    let help = match (evaluator.owner, evaluator.context.section) {
        (Some(owner), _) if owner.variable().is_some() => {
            // In `self.value`, the attribute is as foreign as `self`.
            let mut diagnostic = diagnostic.write(reference.span, &owner.symbol.address);
            if reference.name(0) == Some("value") {
                diagnostic.replace_fix_with_help();
            }
            return report_invalid(evaluator, diagnostic);
        }
        (Some(owner), BlockSection::Condition) if owner.resource().is_some() => {
            "write a `postcondition` to check the attributes of this resource".to_owned()
        }
        (Some(owner), _) if owner.resource().is_some() => SHARE_THROUGH_LOCAL.to_owned(),
        _ => "name the resource, as in `TYPE.NAME.id`".to_owned(),
    };
    report_invalid(evaluator, diagnostic.help(help))
}

/// Returns the value of `each.key` or `each.value`, or reports that the block has no `for_each`.
fn resolve_each(
    evaluator: &mut BlockEvaluator<'_>,
    name: &str,
    reference: &ValueReference<'_>,
) -> Type {
    if let Some(each) = &evaluator.context.each
        && let Some(value) = each.field(name)
    {
        return value.clone().marked(each.marks());
    }

    let diagnostic = invalid_reference::not_repeated(reference.span_to(1), "each", "for_each")
        .help_if_any(instead_of_iterator(evaluator, reference, name));
    let diagnostic =
        with_correction(diagnostic, reference, only_iterator(evaluator, reference, name));
    report_invalid(evaluator, diagnostic)
}

/// Adds the fix that writes `code` instead of the first two names of a reference, if only a dot separates them.
fn with_correction(
    diagnostic: Diagnostic,
    reference: &ValueReference<'_>,
    code: Option<String>,
) -> Diagnostic {
    let span = reference.span_to(1);
    let written = format!("{}.{}", reference.root, reference.name(0).unwrap_or_default());
    let fix = |code| {
        Fix::unsafe_edits(
            format!("write `{code}` instead of `{written}`"),
            [Edit::replace(span, code)],
        )
    };
    diagnostic.fix_if_any(code.filter(|_| span.len() == written.len()).map(fix))
}

/// Returns the value of `count.index`, or reports that the block has no `count`.
fn resolve_count_index(evaluator: &mut BlockEvaluator<'_>, reference: &ValueReference<'_>) -> Type {
    if let Some(index) = &evaluator.context.count_index {
        return index.clone();
    }

    let diagnostic = invalid_reference::not_repeated(reference.span_to(1), "count.index", "count")
        .help_if_any(instead_of_iterator(evaluator, reference, "index"));
    report_invalid(evaluator, diagnostic)
}

/// Returns the value of `terraform.workspace`, and records its use.
fn resolve_workspace(evaluator: &mut BlockEvaluator<'_>, span: Span) -> Type {
    if let Some(owner) = evaluator.owner {
        evaluator.walk.on_event(WalkEvent::Workspace {
            owner: owner.id,
            file: evaluator.current_file(),
            span,
        });
    }

    let workspace = evaluator.values.workspace.clone().map_or(Type::STRING, Type::string);
    let reason = || "`terraform.workspace` is not declared; pass `--workspace`".to_owned();
    evaluator.explain(workspace, &reason)
}

/// Returns the diagnostic for an attribute that `each`, `count`, `path` or `terraform` does not have.
fn diagnose_unknown_attribute(root: &str, name: &str, span: Span) -> Diagnostic {
    let attributes: &[&str] = match root {
        "each" => &["key", "value"],
        "count" => &["index"],
        "path" => &["module", "root", "cwd"],
        _ => &["workspace", "applying"],
    };
    let diagnostic = unknown_attribute::missing_in_object(span, name, attributes)
        .given(Assumptions::KNOWN_RELEASE);

    // Newer versions add attributes to `terraform` and `tofu`, so a name that may be new is only a warning.
    let is_typo = diagnostic.fix.is_some();
    let is_removed = name == "env";
    let may_be_new = matches!(root, "terraform" | "tofu") && !is_typo && !is_removed;
    diagnostic.likely_mistake_if(may_be_new)
}
