//! Checks a template with the variables that a call such as `templatefile` gives it.
//!
//! The problems in a template are reported at the call, with their position but without the text of the template.

use super::FunctionTable;
use super::files::{display_name, file_name, unchecked_file};
use crate::diagnostic::Assumptions;
use crate::diagnostic::omission::FileProblem;
use crate::messages::{invalid_template, unknown_function};
use crate::semantic::types::infer::Inference;
use crate::semantic::types::scope::{
    Certainty, FileLookup, FileRequest, InferenceScope, TypeProblem, ValueReference,
};
use crate::semantic::types::template_file::TemplateFile;
use crate::semantic::types::value::Type;
use crate::semantic::types::value::marks::Marks;
use crate::semantic::types::{AnswerSettings, ResolvedSymbol, StepBudget};
use crate::span::Span;
use std::rc::Rc;

/// Maximum number of problems of each kind that are reported for a template.
const MAX_PROBLEMS: usize = 10;

/// The places at which the problems in a template are reported.
#[derive(Clone, Copy)]
pub(crate) struct TemplateSpans {
    /// The expression that names the file.
    pub(crate) path: Span,
    /// The expression with the variables.
    pub(crate) variables: Span,
}

/// Returns the problems in the template at `path`, which something other than `templatefile` renders with
/// `variables`. A missing file is not reported.
pub(crate) fn check_template_file(
    scope: &mut dyn InferenceScope,
    path: &Type,
    variables: &Type,
    spans: TemplateSpans,
) -> Vec<TypeProblem> {
    if file_name(path).is_none() {
        return Vec::new();
    }
    let templates = match scope.file(path, FileRequest::Template) {
        FileLookup::Template(template, _) => vec![template],
        FileLookup::PossibleTemplates(templates) => templates,
        _ => Vec::new(),
    };

    let mut inference = Inference::new(scope, "", &|span| span);
    for template in templates {
        inference.check_template(path, &template, variables, spans);
    }
    inference.problems
}

impl Inference<'_> {
    /// Checks the template at `path` with the object `variables`. Returns the rendered text, if anything is
    /// known of it.
    pub(super) fn check_template(
        &mut self,
        path: &Type,
        template: &TemplateFile,
        variables: &Type,
        spans: TemplateSpans,
    ) -> Option<Type> {
        self.work.burn_fuel(template.source().len());
        let variables = &variables.clone().marked(path.marks());
        let call =
            TemplateCall { path, template, spans, certainty: certainty_of_rendering(variables) };

        let tree = match &template.tree {
            Ok(tree) => tree.as_ref()?,
            Err(error) => {
                let has_directive = template.has_directive_near(*error);
                let diagnostic =
                    invalid_template::syntax(spans.path, &call.position(*error), has_directive);
                return Some(self.fail(call.certainty, diagnostic));
            }
        };

        let mut scope = self.scope_for_template(variables);
        let inferred = template.render(tree, &mut scope);
        self.report_missing_variables(&call, &scope.missing);
        self.report_functions_of_caller(&call, &inferred.problems);
        self.report_template_failures(&call, &inferred.problems);
        if scope.reads_file {
            self.scope.record_omission(unchecked_file(path, FileProblem::ReadsOtherFile));
        }

        // The result of a single interpolation is its value, which need not be a string.
        if template.is_one_interpolation && self.answering.is_none() {
            return None;
        }

        let is_secret = (variables.all_marks() | path.marks()).intersects(Marks::SECRET);
        Some(if is_secret { inferred.value.hidden() } else { inferred.value })
    }

    /// Returns the scope in which a template only sees its `variables`.
    fn scope_for_template<'v>(&self, variables: &'v Type) -> TemplateScope<'v> {
        // A message about the code of a template could quote the file.
        let answering =
            self.answering.clone().map(|outer| AnswerSettings { is_secret: true, ..outer });

        TemplateScope {
            variables,
            functions: self.scope.template_functions(),
            budget: self.work.budget.clone(),
            is_planning: self.is_planning,
            answering,
            missing: Vec::new(),
            reads_file: false,
        }
    }

    fn report_missing_variables(&mut self, call: &TemplateCall<'_>, missing: &[(String, Span)]) {
        for (name, span) in missing {
            let position = call.position(*span);
            let diagnostic =
                invalid_template::missing_variable(call.spans.variables, name, &position);
            self.fail(call.certainty, diagnostic);
        }
    }

    /// Reports the calls of functions that only exist outside of a template, such as `get_env` of Terragrunt.
    fn report_functions_of_caller(&mut self, call: &TemplateCall<'_>, problems: &[TypeProblem]) {
        let Some(functions) = self.scope.functions() else { return };
        let unknown_names = problems.iter().filter(|problem| {
            problem.diagnostic.lint == unknown_function::NAME
                && problem.certainty == Certainty::Possible
        });

        for span in unknown_names.map(|problem| problem.diagnostic.span).take(MAX_PROBLEMS) {
            if let Some(function) = functions.get(call.template.text_at(span)) {
                let diagnostic = invalid_template::foreign_function(
                    call.spans.path,
                    function.name,
                    &call.position(span),
                );
                self.fail(call.certainty, diagnostic);
            }
        }
    }

    /// Reports the `problems` that make the template fail. Only the lint and the position are passed on, since a
    /// message can quote the file.
    fn report_template_failures(&mut self, call: &TemplateCall<'_>, problems: &[TypeProblem]) {
        let failures = problems.iter().filter(|problem| problem.certainty > Certainty::Possible);

        for failure in failures.take(MAX_PROBLEMS) {
            let position = call.position(failure.diagnostic.span);
            let mut diagnostic =
                invalid_template::fails(call.spans.path, &position, failure.diagnostic.lint);
            if failure.diagnostic.assumptions.intersects(Assumptions::TERRAFORM_0_15) {
                diagnostic = diagnostic
                    .help("Terraform 0.15 removed this function")
                    .given(Assumptions::TERRAFORM_0_15);
            }
            self.fail(call.certainty.min(failure.certainty), diagnostic);
        }
    }
}

/// One use of a template, at which its problems are reported.
struct TemplateCall<'a> {
    path: &'a Type,
    template: &'a TemplateFile,
    spans: TemplateSpans,
    /// The highest certainty that a problem in the template can have.
    certainty: Certainty,
}

impl TemplateCall<'_> {
    /// Returns `FILE:LINE:COLUMN` for a span in the template.
    fn position(&self, span: Span) -> String {
        format!("{}:{}", display_name(self.path), self.template.line_and_column(span))
    }
}

/// Returns how certainly the tool renders a template. It only does so once it knows the object with the variables.
fn certainty_of_rendering(variables: &Type) -> Certainty {
    let certainty = Certainty::of(variables);
    if variables.is_present() { certainty } else { certainty.min(Certainty::Evaluated) }
}

/// Scope of a template: the attributes of an object.
struct TemplateScope<'a> {
    variables: &'a Type,
    functions: Option<&'static FunctionTable>,
    budget: Option<Rc<StepBudget>>,
    is_planning: bool,
    answering: Option<AnswerSettings>,
    /// First use of each name that is not defined.
    missing: Vec<(String, Span)>,
    /// Whether the template reads another file, which is not looked for.
    reads_file: bool,
}

impl TemplateScope<'_> {
    fn record_missing(&mut self, reference: &ValueReference<'_>) {
        // If the names of the variables are unknown, any name can be among them.
        if self.variables.fields().is_none() {
            return;
        }

        let is_recorded = self.missing.iter().any(|(name, _)| name == reference.root);
        if !is_recorded && self.missing.len() < MAX_PROBLEMS {
            self.missing.push((reference.root.to_owned(), reference.span));
        }
    }
}

impl InferenceScope for TemplateScope<'_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        _: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        let value = if let Some(value) = self.variables.field(reference.root) {
            value.clone()
        } else {
            self.record_missing(reference);
            Type::UNKNOWN
        };
        ResolvedSymbol::root(value.due_to(self.variables.cause))
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        self.budget.clone()
    }

    fn functions(&self) -> Option<&'static FunctionTable> {
        self.functions
    }

    fn file(&mut self, _: &Type, _: FileRequest) -> FileLookup {
        self.reads_file = true;
        FileLookup::Unknown
    }

    fn is_planning(&self) -> bool {
        self.is_planning
    }

    fn answering(&self) -> Option<AnswerSettings> {
        self.answering.clone()
    }
}
