//! The evaluation of one declaration. The checks for each kind of block are functions that take a
//! [`BlockEvaluator`].
//!
//! A check reports [problems](TypeProblem), of which there are two kinds:
//!
//! ```hcl
//! size = var           # a *mistake*: Terraform rejects it without evaluating it, even inside of `try`
//! size = tonumber("a") # a *failure*: it only shows if Terraform evaluates the value
//! ```
//!
//! The evaluator turns a problem into a [finding](ValueFinding): it adds the file, and lowers the severity if
//! Terraform may skip the value, as in a `dynamic` block without elements. The [walk](super::walk) decides which
//! code is evaluated, and which problems are kept.

use super::context::{BlockSection, ValueContext};
use super::facts::{ModuleFacts, ModuleValues};
use super::functions::FUNCTIONS;
use super::walk::{ModuleWalk, WalkEvent};
use crate::diagnostic::omission::{OmissionKind, Omissions, SchemaLimit, UncheckedValues};
use crate::diagnostic::{Diagnostic, QuotedCode};
use crate::id::FileId;
use crate::languages::terraform::model::{Declaration, ReferencedAddress, SymbolKind};
use crate::languages::terraform::typing::reporter::ValueFinding;
use crate::messages::wrong_type;
use crate::schema::conversion_helps::FailedConversion;
use crate::semantic::types::{
    Certainty, InferredValue, Type, TypeProblem, convert, infer_attribute,
};
use crate::syntax::document::Node;
use std::path::PathBuf;

/// The evaluation of one declaration, or of one other top-level block.
pub(crate) struct BlockEvaluator<'a> {
    pub(crate) facts: &'a ModuleFacts<'a>,
    pub(crate) values: &'a ModuleValues,
    pub(crate) walk: &'a mut dyn ModuleWalk,
    /// The declaration that is evaluated. Blocks such as `import` are not declarations.
    pub(crate) owner: Option<&'a Declaration>,
    /// See [`Self::enter_file`].
    current_file: FileId,
    pub(crate) context: ValueContext,
    pub(crate) reference_counts: ReferenceCounts,
    /// The data files that the current code has read.
    pub(crate) read_data_files: Vec<PathBuf>,
    report: EvaluationReport,
}

/// The findings of evaluations, and what they could not check.
#[derive(Default)]
pub(crate) struct EvaluationReport {
    pub(crate) findings: Vec<ValueFinding>,
    pub(crate) omissions: Omissions,
}

impl EvaluationReport {
    pub(crate) fn extend(&mut self, others: Self) {
        self.findings.extend(others.findings);
        self.omissions.extend(&others.omissions);
    }
}

/// The numbers of references that were resolved so far. They show what a condition refers to.
#[derive(Clone, Copy, Default)]
pub(crate) struct ReferenceCounts {
    pub(crate) total: usize,
    /// The references to the declaration that contains them, such as `var.a` in a validation of `a`.
    pub(crate) to_owner: usize,
}

impl<'a> BlockEvaluator<'a> {
    /// Runs `check` on a new evaluator, and returns its result with what it has reported.
    pub(crate) fn run<T>(
        facts: &'a ModuleFacts<'a>,
        values: &'a ModuleValues,
        walk: &'a mut dyn ModuleWalk,
        owner: Option<&'a Declaration>,
        check: impl FnOnce(&mut Self) -> T,
    ) -> (T, EvaluationReport) {
        let mut evaluator = Self {
            facts,
            values,
            walk,
            owner,
            current_file: owner.map_or(FileId::FIRST, |owner| owner.file),
            context: ValueContext::default(),
            reference_counts: ReferenceCounts::default(),
            read_data_files: Vec::new(),
            report: EvaluationReport::default(),
        };

        let result = check(&mut evaluator);
        (result, evaluator.report)
    }

    /// Evaluates code whose problems are reported by another check, and only returns its value.
    pub(crate) fn without_reporting<T>(
        &mut self,
        check: impl FnOnce(&mut BlockEvaluator<'_>) -> T,
    ) -> T {
        let (value, _discarded_report) =
            BlockEvaluator::run(self.facts, self.values, self.walk, self.owner, |inner| {
                inner.enter_file(self.current_file);
                inner.context = self.context.clone();
                check(inner)
            });
        value
    }

    /// Runs `check`, and returns the number of findings that it adds.
    pub(crate) fn count_findings(&mut self, check: impl FnOnce(&mut Self)) -> usize {
        let count_before = self.report.findings.len();
        check(self);
        self.report.findings.len() - count_before
    }

    /// Makes `file` the file in which names are resolved, and in which problems are reported.
    ///
    /// A declaration can be spread over several files, as over `main.tf` and `override.tf`. Inferring an attribute
    /// enters its file, so a check only has to call this for any other code, such as a `type`.
    pub(crate) const fn enter_file(&mut self, file: FileId) {
        self.current_file = file;
    }

    /// Returns the file that was [entered](Self::enter_file) last.
    pub(crate) const fn current_file(&self) -> FileId {
        self.current_file
    }

    /// Like [`Self::declaration`], for the address in a reference.
    pub(crate) fn referenced(&self, address: ReferencedAddress<'_>) -> Option<&'a Declaration> {
        address.with_names(|names| self.declaration(address.kind, names))
    }

    /// Returns the declaration that an address such as `["aws_vpc", "main"]` refers to in the current file.
    /// Returns `None` if the address is ambiguous, or the walk does not [trust](ModuleWalk::trusts_declaration) its target.
    pub(crate) fn declaration(&self, kind: SymbolKind, names: &[&str]) -> Option<&'a Declaration> {
        let declaration = self.facts.resolve(self.current_file, kind, names)?;
        if self.walk.trusts_declaration(declaration, self.facts.module) {
            Some(declaration)
        } else {
            None
        }
    }

    /// Checks whether `declaration` is the declaration that is evaluated.
    pub(crate) fn is_owner(&self, declaration: &Declaration) -> bool {
        self.owner.is_some_and(|owner| owner.id == declaration.id)
    }

    /// See [`ModuleWalk::needs_item`].
    pub(crate) fn needs_item(&self, item: Node<'_>) -> bool {
        self.walk.needs_item(item, &self.context)
    }

    /// Runs `visit` in a section, and restores the context afterwards.
    pub(crate) fn in_section(&mut self, section: BlockSection, visit: impl FnOnce(&mut Self)) {
        self.with_saved_context(|evaluator| {
            evaluator.context.section = section;
            visit(evaluator);
        });
    }

    /// Runs `visit`, and undoes its changes to the context afterwards.
    pub(crate) fn with_saved_context(&mut self, visit: impl FnOnce(&mut Self)) {
        let saved_context = self.context.clone();
        visit(self);
        self.context = saved_context;
    }

    /// Returns the top-level block that contains an argument, and the names that lead from the block to the
    /// argument.
    pub(crate) fn path_to(&self, argument: Node<'_>) -> Option<(Node<'a>, Vec<String>)> {
        let sources = self.facts.sources;
        let has_argument = |block: &Node<'_>| block.extent().covers(argument.extent());

        let block = match self.owner {
            Some(owner) => sources
                .nodes(owner)
                .find(|block| block.file == argument.file && has_argument(block))?,
            // Blocks such as `action` are evaluated without an owner.
            None => sources.top_level(argument.file).find(has_argument)?,
        };
        Some((block, block.path_to(argument)?))
    }
}

/// The inference of attributes.
impl BlockEvaluator<'_> {
    /// Enters the file of an attribute, infers its value, and reports the problems in it. Returns `None` if the
    /// attribute has no value that can be parsed.
    pub(crate) fn try_infer(&mut self, attribute: Node<'_>) -> Option<Type> {
        self.enter_file(attribute.file);
        self.walk.on_event(WalkEvent::Attribute {
            attribute,
            owner: self.owner,
            context: &self.context,
        });

        let inferred = infer_attribute(self, attribute)?;
        if attribute.is_json() {
            // Inference only observes the expressions inside of JSON strings, and not the whole value.
            self.walk.observe(attribute.file, attribute.value_span(), &inferred.value);
        }
        Some(self.finish_inference(attribute, inferred))
    }

    /// Like [`Self::try_infer`], with an unknown value in place of `None`.
    pub(crate) fn infer(&mut self, attribute: Node<'_>) -> Type {
        self.try_infer(attribute).unwrap_or(Type::UNKNOWN)
    }

    /// Like [`Self::infer`], for an attribute whose problems are reported by another check.
    pub(crate) fn infer_without_reporting(&mut self, attribute: Node<'_>) -> Type {
        self.without_reporting(|evaluator| evaluator.infer(attribute))
    }

    /// Like [`Self::infer`], for an attribute that is in no file of the module.
    pub(crate) fn infer_from_outside(&mut self, attribute: Node<'_>) -> Type {
        // The file decides whether names refer to the declarations for Terraform or for OpenTofu.
        let first_file = self.facts.module.configuration_files().next();
        self.enter_file(first_file.map_or(FileId::FIRST, |(file, _)| file));

        let Some(inferred) = infer_attribute(self, attribute) else { return Type::UNKNOWN };
        for problem in inferred.problems {
            self.report_problem(problem);
        }
        inferred.value
    }

    /// Reports the problems in the `inferred` value of an attribute. Returns the value, which is hidden if all values
    /// in its file are secret.
    pub(crate) fn finish_inference(
        &mut self,
        attribute: Node<'_>,
        inferred: InferredValue,
    ) -> Type {
        self.enter_file(attribute.file);
        for problem in inferred.problems {
            self.report_problem(problem);
        }
        if self.facts.confidential_files[attribute.file] {
            inferred.value.hidden()
        } else {
            inferred.value
        }
    }

    /// Attaches a reason to the unknown parts of a value, for `rf eval` to show. Does nothing for lints.
    pub(crate) fn explain(&self, value: Type, reason: &dyn Fn() -> String) -> Type {
        match &self.values.causes {
            Some(causes) => causes.explain(value, reason),
            None => value,
        }
    }
}

/// Reports of problems, and of values that cannot be checked.
impl BlockEvaluator<'_> {
    /// Reports that the current value fails when it is evaluated.
    pub(crate) fn report_failure(&mut self, certainty: Certainty, diagnostic: Diagnostic) {
        self.report_problem(TypeProblem::failure(certainty, diagnostic));
    }

    /// Reports a mistake that Terraform finds without evaluating the current value.
    pub(crate) fn report_mistake(&mut self, diagnostic: Diagnostic) {
        self.report_problem(TypeProblem::mistake(diagnostic));
    }

    /// Reports the `value` of an attribute if it is `null`, or cannot be converted to the primitive type
    /// `target`.
    pub(crate) fn expect_type(&mut self, attribute: Node<'_>, value: &Type, target: &Type) {
        let reason = match convert(value, target) {
            Ok(_) if !value.is_null() => return,
            Ok(_) => value.instead_of(target.noun()),
            Err(mut mismatches) => mismatches.swap_remove(0).reason,
        };

        // A value that is not constant may only fail once Terraform has all inputs.
        let max_certainty =
            if value.is_constant() { Certainty::Always } else { Certainty::Evaluated };
        let diagnostic =
            wrong_type::mismatch(attribute.value_span(), &attribute.name(), &reason, None);
        let diagnostic = with_remedy(diagnostic, &attribute.name(), attribute, (value, target));
        self.report_failure(Certainty::of(value).min(max_certainty), diagnostic);
    }

    /// Reports code that is only a mistake in a root module, such as an ephemeral output.
    pub(crate) fn report_in_root(&mut self, file: FileId, diagnostic: Diagnostic) {
        let finding = ValueFinding { is_only_in_root: true, ..ValueFinding::new(file, diagnostic) };
        self.report.findings.push(finding);
    }

    /// Reports a problem in an argument. The caller has to hide a secret value before it checks the value, so that
    /// the message cannot quote a secret.
    ///
    /// The argument becomes the subject of the diagnostic, unless the problem is only in a part of its value.
    pub(crate) fn report_in_argument(&mut self, argument: Node<'_>, mut problem: TypeProblem) {
        problem.diagnostic.quoted_code = QuotedCode::NoSecret;

        let is_about_whole_argument =
            [argument.name_span(), argument.value_span()].contains(&problem.diagnostic.span);
        if is_about_whole_argument && let Some((block, path)) = self.path_to(argument) {
            problem.diagnostic = problem.diagnostic.about_part((block.file, block.header()), &path);
        }
        self.report_problem(problem);
    }

    /// Reports a problem in the current value.
    pub(crate) fn report_problem(&mut self, problem: TypeProblem) {
        // Lists such as `depends_on` are only inferred to record dependencies.
        if self.context.section == BlockSection::Addresses {
            return;
        }

        let occasions = self.context.occasions;
        if !self.walk.keeps_problem(&problem, occasions) {
            return;
        }

        let Some(mut finding) = ValueFinding::for_problem(self.current_file, problem, occasions)
        else {
            return;
        };
        finding.keys = self.context.known_keys();
        finding.diagnostic.nest_in_instance(&self.context.instance_path());
        self.report.findings.push(finding);
    }

    /// Returns the record of what could not be checked.
    pub(crate) const fn omissions(&mut self) -> &mut Omissions {
        &mut self.report.omissions
    }

    /// Records why the value of an argument is not checked.
    pub(crate) fn omit_argument(&mut self, argument: Node<'_>, reason: SchemaLimit) {
        let path = match self.path_to(argument) {
            Some((_, names)) => names.join("."),
            None => argument.name().into_owned(),
        };
        let address = match self.owner {
            Some(owner) => format!("{}.{path}", owner.symbol.address),
            None => path,
        };
        self.report.omissions.add(OmissionKind::Values, reason, [address]);
    }

    /// Records why some values are not checked.
    pub(crate) fn omit(&mut self, reason: UncheckedValues) {
        self.report.omissions.add(OmissionKind::Values, reason, None);
    }
}

/// Adds the help for an `attribute` whose `value` does not fit the type `target`. `name` selects the remedies.
pub(crate) fn with_remedy(
    diagnostic: Diagnostic,
    name: &str,
    attribute: Node<'_>,
    (value, target): (&Type, &Type),
) -> Diagnostic {
    let syntax = attribute.value().map(|value| (attribute.document().text(), value));
    FailedConversion { name, syntax, value, target, functions: Some(&FUNCTIONS) }
        .explain(diagnostic, &[])
}

/// Returns the first attribute or block called `name`.
pub(crate) fn item_named<'m>(items: &[Node<'m>], name: &str) -> Option<Node<'m>> {
    items.iter().find(|item| item.is(name)).copied()
}
