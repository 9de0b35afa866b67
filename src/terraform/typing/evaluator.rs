//! The evaluation of one declaration. The checks for each kind of block are functions that take a
//! [`BlockEvaluator`].

use super::context::{BlockSection, ValueContext};
use super::facts::{ModuleFacts, ModuleValues};
use super::walk::{ModuleWalk, WalkEvent};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::omission::{OmissionKind, Omissions, SchemaLimit, UncheckedValues};
use crate::id::FileId;
use crate::messages::wrong_type;
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::reporter::ValueFinding;
use crate::types::{Certainty, InferredValue, Type, TypeProblem, convert, infer_attribute};

/// The evaluation of one declaration, or of one other top-level block.
pub(crate) struct BlockEvaluator<'a> {
    pub(super) facts: &'a ModuleFacts<'a>,
    pub(super) values: &'a ModuleValues,
    pub(super) walk: &'a mut dyn ModuleWalk,
    /// The declaration that is evaluated. Blocks such as `import` are not declarations.
    pub(super) owner: Option<&'a Declaration>,
    /// The file of the current value.
    pub(super) file: FileId,
    pub(crate) context: ValueContext,
    pub(super) reference_counts: ReferenceCounts,
    problems: EvaluationProblems,
}

/// The mistakes that evaluations have found, and what they could not check.
#[derive(Default)]
pub(crate) struct EvaluationProblems {
    pub(crate) findings: Vec<ValueFinding>,
    pub(crate) omissions: Omissions,
}

impl EvaluationProblems {
    pub(crate) fn extend(&mut self, others: Self) {
        self.findings.extend(others.findings);
        self.omissions.extend(&others.omissions);
    }
}

/// The numbers of references that were resolved so far. They show what a condition refers to.
#[derive(Clone, Copy, Default)]
pub(super) struct ReferenceCounts {
    pub(super) total: usize,
    /// The references to the declaration that contains them, such as `var.a` in a validation of `a`.
    pub(super) to_owner: usize,
}

impl<'a> BlockEvaluator<'a> {
    /// Runs `check` on a new evaluator, and returns its result with the problems.
    pub(crate) fn run<T>(
        facts: &'a ModuleFacts<'a>,
        values: &'a ModuleValues,
        walk: &'a mut dyn ModuleWalk,
        owner: Option<&'a Declaration>,
        check: impl FnOnce(&mut Self) -> T,
    ) -> (T, EvaluationProblems) {
        let mut evaluator = Self {
            facts,
            values,
            walk,
            owner,
            file: owner.map_or(FileId::FIRST, |owner| owner.file),
            context: ValueContext::default(),
            reference_counts: ReferenceCounts::default(),
            problems: EvaluationProblems::default(),
        };

        let result = check(&mut evaluator);
        (result, evaluator.problems)
    }

    /// Evaluates code whose mistakes are reported by another check, and only returns its value.
    pub(super) fn without_reporting<T>(
        &mut self,
        check: impl FnOnce(&mut BlockEvaluator<'_>) -> T,
    ) -> T {
        let (value, _problems) =
            BlockEvaluator::run(self.facts, self.values, self.walk, self.owner, |inner| {
                inner.file = self.file;
                inner.context = self.context.clone();
                check(inner)
            });
        value
    }

    /// Runs a check, and returns the number of its mistakes without reporting them.
    pub(super) fn count_unreported_mistakes(
        &mut self,
        check: impl FnOnce(&mut BlockEvaluator<'_>),
    ) -> usize {
        self.without_reporting(|inner| {
            check(inner);
            inner.problems.findings.len()
        })
    }

    /// Returns the number of mistakes that this evaluator has reported.
    pub(super) const fn mistake_count(&self) -> usize {
        self.problems.findings.len()
    }

    /// Returns the declaration that an address such as `["aws_vpc", "main"]` refers to in the current file.
    /// Returns `None` if the address is ambiguous, or the walk does not [trust](ModuleWalk::trusts_declaration) its target.
    pub(super) fn declaration(&self, kind: SymbolKind, names: &[&str]) -> Option<&'a Declaration> {
        let declaration = self.facts.resolve(self.file, kind, names)?;
        if self.walk.trusts_declaration(declaration, self.facts.module) {
            Some(declaration)
        } else {
            None
        }
    }

    /// Checks whether `declaration` is the declaration that is evaluated.
    pub(super) fn is_owner(&self, declaration: &Declaration) -> bool {
        self.owner.is_some_and(|owner| owner.id == declaration.id)
    }

    /// See [`ModuleWalk::needs_item`].
    pub(crate) fn needs_item(&self, item: Node<'_>) -> bool {
        self.walk.needs_item(item, &self.context)
    }

    /// Infers the value of an attribute, and reports the mistakes in it.
    pub(crate) fn infer(&mut self, attribute: Node<'_>) -> Type {
        self.try_infer(attribute).unwrap_or(Type::UNKNOWN)
    }

    /// Like [`Self::infer`], for an attribute whose mistakes are reported by another check.
    pub(crate) fn infer_without_reporting(&mut self, attribute: Node<'_>) -> Type {
        self.without_reporting(|evaluator| evaluator.infer(attribute))
    }

    /// Like [`Self::infer`], for an attribute that is in no file of the module.
    pub(crate) fn infer_from_outside(&mut self, attribute: Node<'_>) -> Type {
        // The file decides whether names refer to the declarations for Terraform or for OpenTofu.
        self.file = match self.facts.module.configuration_files().next() {
            Some((first_file, _)) => first_file,
            None => FileId::FIRST,
        };

        let Some(inferred) = infer_attribute(self, attribute) else { return Type::UNKNOWN };
        for problem in inferred.problems {
            self.report_problem(problem);
        }
        inferred.value
    }

    /// Like [`Self::try_infer`], but skips a value that the walk [does not need](ModuleWalk::needs_value).
    pub(super) fn infer_unless_literal(&mut self, attribute: Node<'_>) -> Option<Type> {
        if self.walk.needs_value(attribute) { self.try_infer(attribute) } else { None }
    }

    /// Like [`Self::infer`], but returns `None` if the attribute has no value that can be parsed.
    pub(crate) fn try_infer(&mut self, attribute: Node<'_>) -> Option<Type> {
        self.file = attribute.file;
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

    /// Reports the problems in the value of an attribute, and returns its type.
    pub(super) fn finish_inference(
        &mut self,
        attribute: Node<'_>,
        inferred: InferredValue,
    ) -> Type {
        self.file = attribute.file;
        for problem in inferred.problems {
            self.report_problem(problem);
        }
        if self.facts.confidential_files[attribute.file] {
            inferred.value.hidden()
        } else {
            inferred.value
        }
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
        self.fail(Certainty::of(value).min(max_certainty), diagnostic);
    }

    /// Runs `visit` in a section, and restores the context afterwards.
    pub(super) fn in_section(&mut self, section: BlockSection, visit: impl FnOnce(&mut Self)) {
        self.with_saved_context(|evaluator| {
            evaluator.context.section = section;
            visit(evaluator);
        });
    }

    /// Runs `visit`, and undoes its changes to the context afterwards.
    pub(super) fn with_saved_context(&mut self, visit: impl FnOnce(&mut Self)) {
        let saved_context = self.context.clone();
        visit(self);
        self.context = saved_context;
    }

    /// Reports that the current value fails when it is evaluated.
    pub(crate) fn fail(&mut self, certainty: Certainty, diagnostic: impl Into<FullDiagnostic>) {
        self.report_problem(TypeProblem::failure(certainty, diagnostic));
    }

    /// Reports a mistake that Terraform finds without evaluating the current value.
    pub(super) fn report(&mut self, diagnostic: impl Into<FullDiagnostic>) {
        self.report_problem(TypeProblem::mistake(diagnostic));
    }

    /// Reports code that is only a mistake in a root module, such as an ephemeral output.
    pub(super) fn report_in_root(&mut self, file: FileId, diagnostic: Diagnostic) {
        let finding = ValueFinding { is_only_in_root: true, ..ValueFinding::new(file, diagnostic) };
        self.problems.findings.push(finding);
    }

    /// Reports a problem in an argument. The caller has to hide a secret value before it checks the value, so that
    /// the message cannot quote a secret.
    ///
    /// The argument becomes the subject of the diagnostic, unless the problem is only in a part of its value.
    pub(super) fn report_in_argument(&mut self, argument: Node<'_>, mut problem: TypeProblem) {
        problem.diagnostic.text_mut().mark_as_quoting_no_secret();

        let is_about_whole_argument =
            [argument.name_span(), argument.value_span()].contains(&problem.diagnostic.span);
        if is_about_whole_argument && let Some((block, path)) = self.path_to(argument) {
            problem.diagnostic =
                problem.diagnostic.with_subject((block.file, block.header()), &path);
        }
        self.report_problem(problem);
    }

    /// Returns the top-level block that contains an argument, and the names that lead from the block to the
    /// argument.
    pub(super) fn path_to(&self, argument: Node<'_>) -> Option<(Node<'a>, Vec<String>)> {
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

    /// Reports a problem in the current value.
    pub(super) fn report_problem(&mut self, problem: TypeProblem) {
        // Lists such as `depends_on` are only inferred to record dependencies.
        if self.context.section == BlockSection::Addresses {
            return;
        }

        let occasions = self.context.occasions;
        if !self.walk.keeps_problem(&problem, occasions) {
            return;
        }

        if let Some(finding) = ValueFinding::for_problem(self.file, problem, occasions) {
            self.problems
                .findings
                .push(ValueFinding { keys: self.context.known_keys(), ..finding });
        }
    }

    /// Returns the record of what could not be checked.
    pub(super) const fn omissions(&mut self) -> &mut Omissions {
        &mut self.problems.omissions
    }

    /// Records why the value of an argument is not checked.
    pub(super) fn omit_argument(&mut self, argument: Node<'_>, reason: SchemaLimit) {
        let path = match self.path_to(argument) {
            Some((_, names)) => names.join("."),
            None => argument.name().into_owned(),
        };
        let address = match self.owner {
            Some(owner) => format!("{}.{path}", owner.symbol.address),
            None => path,
        };
        self.problems.omissions.add(OmissionKind::Values, reason, [address]);
    }

    /// Attaches a reason to the unknown parts of a value, for `rf eval` to show. Does nothing for lints.
    pub(super) fn explain(&self, value: Type, reason: &dyn Fn() -> String) -> Type {
        match &self.values.causes {
            Some(causes) => causes.explain(value, reason),
            None => value,
        }
    }

    /// Records why some values are not checked.
    pub(crate) fn omit(&mut self, reason: UncheckedValues) {
        self.problems.omissions.add(OmissionKind::Values, reason, None);
    }
}

/// Returns the first attribute or block called `name`.
pub(crate) fn item_named<'m>(items: &[Node<'m>], name: &str) -> Option<Node<'m>> {
    items.iter().find(|item| item.is(name)).copied()
}
