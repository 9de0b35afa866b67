//! Conditions in the files that `templatefile` reads.
//!
//! A template is not a file of the run, and its text may have secrets. So a diagnostic is at the call, and only names
//! the position of the condition.

use super::places::visit_constant_conditions;
use super::{NAME, useless_tests};
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::pass::ModuleContext;
use crate::semantic::condition::{Observation, review_except_null_guards, visit_conditions};
use crate::semantic::types::TemplateFile;
use crate::span::Span;
use crate::text::PathText;
use foldhash::HashSet;
use std::path::Path;

pub(super) fn check(context: &ModuleContext<'_>) {
    // Several calls can read the same template.
    let mut checked_templates = HashSet::default();

    context.visit_first_arguments("templatefile", &mut |file, span| {
        if let Some(path) = context.template_at(file, span)
            && checked_templates.insert(path)
        {
            for diagnostic in check_template(&context.files().get(path), path, span) {
                context.report(file, diagnostic);
            }
        }
    });
}

/// Returns a diagnostic at `argument` for each constant condition in the template at `path`.
fn check_template(template: &TemplateFile, path: &Path, argument: Span) -> Vec<Diagnostic> {
    let Some(tree) = template.tree() else { return Vec::new() };
    let name = path.file_name().unwrap_or_default().with_slashes();

    let diagnose = |span: Span, value: bool| {
        let position = template.position_of(span);
        let message = format!("the condition at `{name}:{position}` is always {value}");
        Diagnostic::new(NAME, argument, message)
    };

    let mut diagnostics = Vec::new();
    visit_constant_conditions(&tree, &mut |condition| {
        diagnostics.push(diagnose(condition.span, condition.value));
    });
    for test in useless_tests::find(&tree) {
        diagnostics.push(diagnose(test.span, test.value).advice_if(test.is_harmless()));
    }

    // `contradictory-comparisons` does not read templates.
    visit_conditions(&tree, &mut |condition, _| {
        for observation in review_except_null_guards(condition) {
            if let Observation::Never { of: comparisons } = observation
                && let [first, _, ..] = &comparisons[..]
            {
                diagnostics.push(diagnose(first.expr.span, false));
            }
        }
    });
    diagnostics
}
