//! State of the analysis of a module, and the order in which its values are inferred.

use super::declarations::Declarations;
use super::entry::{Entries, Entry};
use super::query::Query;
use super::{Lookups, Symbol};
use crate::db::Files;
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::omission::{OmissionKind, Omissions};
use crate::span::Span;
use crate::terraform::providers::Bindings;
use crate::terraform::{ModuleFiles, Role, SymbolKind as Kind};
use crate::types::{Certainty, Inferred, Problem, StepBudget, Type};
use std::mem;
use std::rc::Rc;

pub(super) struct Checker<'m> {
    pub(super) entries: Entries<'m>,
    pub(super) declarations: &'m Declarations,
    pub(super) files: Files<'m>,
    pub(super) bindings: Bindings<'m>,
    pub(super) symbols: Vec<Symbol>,
    pub(super) diagnostics: Vec<FileDiagnostic>,
    pub(super) in_root: Vec<FileDiagnostic>,
    pub(super) optional: Vec<(usize, Span)>,
    pub(super) lookups: Lookups,
    pub(super) omissions: Omissions,
    pub(super) budget: Rc<StepBudget>,
    pub(super) context: Context<'m>,
    /// File of the current value.
    pub(super) file: usize,
    /// Local values that the current value needs, and that are not inferred yet.
    pub(super) pending: Vec<usize>,
    /// Numbers of all visited references, and of those to the symbol that contains them.
    pub(super) references: (usize, usize),
    pub(super) query: Option<Query<'m>>,
}

/// Place of a value in a module.
#[derive(Clone, Default)]
pub(super) struct Context<'m> {
    /// The declaration that contains it.
    pub(super) owner: Option<usize>,
    /// The argument of a module call that it is the value of.
    pub(super) argument: Option<Entry>,
    pub(super) section: Section,
    pub(super) evaluation: Evaluation,
    pub(super) each: Option<Type>,
    pub(super) has_count: bool,
    /// Whether it is in an action, which can refer to its `caller`.
    pub(super) is_in_action: bool,
    /// Whether it is in a `provider` block that nothing uses.
    pub(super) is_in_unused_provider: bool,
    /// Iterators of the `dynamic` blocks around it.
    pub(super) iterators: Vec<(&'m str, Type)>,
    /// Number of nested blocks around it.
    pub(super) depth: usize,
}

/// Part of a block with its own rules for references.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Section {
    #[default]
    Arguments,
    /// A list of addresses, such as `depends_on`. They only add dependencies.
    Addresses,
    /// A precondition, a validation or an assertion.
    Condition,
    /// A postcondition, which can use `self`.
    Postcondition,
    /// A provisioner or a connection, which can use `self`.
    AfterApply,
    /// A provisioner with `when = destroy`.
    BeforeDestroy,
    /// A test file, whose names are not resolved.
    Test,
}

/// When Terraform evaluates a value.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Evaluation {
    /// In `validate` and in every plan.
    #[default]
    Always,
    /// In `validate` and in some plans.
    Validated,
    /// In `validate`, and in plans if a test such as `fileexists` allows it.
    Tested,
    /// For some inputs.
    Sometimes,
    /// Never, or if a test allows it.
    Guarded,
}

impl Context<'_> {
    pub(super) fn limit(&mut self, evaluation: Evaluation) {
        self.evaluation = self.evaluation.max(evaluation);
    }
}

impl<'m> Checker<'m> {
    pub(super) fn new(
        module: &'m ModuleFiles,
        declarations: &'m Declarations,
        files: Files<'m>,
    ) -> Self {
        Self {
            entries: Entries(module),
            declarations,
            files,
            bindings: Bindings::new(module, files),
            symbols: declarations.all.iter().map(|_| Symbol::default()).collect(),
            diagnostics: Vec::new(),
            in_root: Vec::new(),
            optional: Vec::new(),
            lookups: Lookups::new(),
            omissions: Omissions::default(),
            budget: Rc::new(StepBudget::for_size(
                module.files.iter().map(|file| file.parsed.text.len()).sum(),
            )),
            context: Context::default(),
            file: 0,
            pending: Vec::new(),
            references: (0, 0),
            query: None,
        }
    }

    /// Infers all values. Only the types of local values depend on other values of the module.
    pub(super) fn run(&mut self) {
        let declarations = self.declarations;
        for (id, declaration) in declarations.all.iter().enumerate() {
            match declaration.kind {
                Kind::Variable => self.declare_variable(id),
                Kind::Module => self.declare_call(id),
                _ => {}
            }
        }
        self.locals();
        for (id, declaration) in declarations.all.iter().enumerate() {
            self.context = Context { owner: Some(id), ..Context::default() };
            match declaration.kind {
                Kind::Variable => self.validations(&declaration.body),
                Kind::Output => self.output(id),
                Kind::Module => self.call(id),
                Kind::Resource | Kind::Data | Kind::Ephemeral => self.resource(&declaration.body),
                Kind::Local | Kind::Provider => {}
            }
        }
        for block in &declarations.others {
            self.context = Context::default();
            self.other_block(*block);
        }
        for (index, file) in self.entries.0.files.iter().enumerate() {
            self.context = Context::default();
            match file.index.names.role {
                Role::Values => self.values_file(index),
                Role::Test => self.test_file(index),
                _ => {}
            }
        }
        if self.budget.is_exhausted() {
            self.omissions.add(OmissionKind::Values, StepBudget::REASON, None);
        }
    }

    /// Infers the local values without recursion, since chains of them can be very long. A value
    /// that needs others is inferred a second time after them, and is unknown in between.
    fn locals(&mut self) {
        let mut stack = Vec::new();
        for (first, _) in self.declarations.of_kind(Kind::Local) {
            stack.push((first, false));
            while let Some((id, is_resumed)) = stack.pop() {
                if !is_resumed && self.symbols[id].value.is_some() {
                    continue;
                }
                self.symbols[id] = Symbol { value: Some(Type::UNKNOWN), ..Symbol::default() };
                self.context = Context { owner: Some(id), ..Context::default() };
                let Some(&entry) = self.declarations.all[id].body.first() else { continue };
                let reported = self.diagnostics.len();
                let value = self.value(entry);
                let pending = mem::take(&mut self.pending);
                if pending.is_empty() || is_resumed {
                    self.symbols[id].value = Some(value);
                } else {
                    self.diagnostics.truncate(reported);
                    stack.push((id, true));
                    stack.extend(pending.into_iter().map(|id| (id, false)));
                }
            }
        }
    }

    /// Infers the value of an attribute, and reports the mistakes in it.
    pub(super) fn value(&mut self, entry: Entry) -> Type {
        self.parsed_value(entry).unwrap_or(Type::UNKNOWN)
    }

    /// Like [`Self::value`], but returns `None` if the value has no tree.
    pub(super) fn parsed_value(&mut self, entry: Entry) -> Option<Type> {
        self.file = entry.file;
        if let Some(query) = &mut self.query {
            query.enter(entry, &self.context);
        }
        let inferred = self.entries.infer(entry, self)?;
        Some(self.accept(entry, inferred))
    }

    /// Reports the problems in the value of `entry`, and returns its type.
    pub(super) fn accept(&mut self, entry: Entry, inferred: Inferred) -> Type {
        self.file = entry.file;
        for problem in inferred.problems {
            self.problem(problem);
        }
        inferred.of
    }

    /// Reports a failure of the current value, as far as Terraform evaluates it.
    pub(super) fn fail(&mut self, certainty: Certainty, diagnostic: Diagnostic) {
        self.problem(Problem { diagnostic, certainty, is_static: false });
    }

    fn problem(&mut self, problem: Problem) {
        let diagnostic = match self.context.evaluation {
            Evaluation::Tested if !problem.is_static && problem.certainty < Certainty::Always => {
                return;
            }
            Evaluation::Guarded if !problem.is_static => return,
            evaluation => problem.into_diagnostic(evaluation == Evaluation::Always),
        };
        self.report(diagnostic);
    }

    /// Reports a mistake in the file of the current value.
    pub(super) fn report(&mut self, mut diagnostic: Diagnostic) {
        // Terraform does not even resolve the names in a `dynamic` block without elements.
        diagnostic.mild |= self.context.evaluation >= Evaluation::Sometimes;
        if self.context.section != Section::Addresses {
            self.diagnostics.push(FileDiagnostic { file: self.file, diagnostic });
        }
    }

    /// Runs `visit` in a section, and restores the context afterwards.
    pub(super) fn nested(&mut self, section: Section, visit: impl FnOnce(&mut Self)) {
        let outer = self.context.clone();
        self.context.section = section;
        visit(self);
        self.context = outer;
    }
}
