//! The type checker of a module: its state, and the order in which it infers values. The other files of
//! this directory add the checks for each kind of block.

use super::Typing;
use super::context::{Context, Section};
use super::cycles::Graph;
use super::input::Input;
use super::inputs::Given;
use super::interface::Interface;
use super::query::Query;
use super::scenarios::Focus;
use super::secrets::{Secrets, confidential_files};
use super::variables::DefaultValue;
use crate::db::Files;
use crate::diagnostic::{Diagnostic, FileDiagnostic, Severity};
use crate::omission::{OmissionKind, Omissions};
use crate::span::{Areas, Span};
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, Flavor, Module, Role, Sources, SymbolKind};
use crate::terraform::providers::Bindings;
use crate::types::constant_bool;
use crate::types::{Inferred, StepBudget, Type, TypeTable, infer_attribute};
use foldhash::{HashMap, HashSet};
use std::borrow::Cow;
use std::mem;
use std::path::PathBuf;
use std::rc::Rc;
use std::sync::Arc;

/// The state of type inference for one module, with or without a scenario.
pub(super) struct Checker<'m> {
    pub(super) module: &'m Module,
    pub(super) sources: &'m Sources<'m>,
    pub(super) files: Files<'m>,
    pub(super) bindings: Bindings<'m>,
    pub(super) budget: Rc<StepBudget>,
    /// The position that an editor asks about.
    pub(super) query: Option<Query<'m>>,
    /// The part of the module that is evaluated again in a scenario. It is `None` outside of scenarios.
    pub(super) focus: Option<Focus>,

    /// For each declaration, the type of its value once that is inferred.
    pub(super) declaration_values: Vec<Option<Type>>,
    /// For each declaration of a variable, the requirements for its value.
    pub(super) inputs: Cow<'m, [Option<Box<Input>>]>,
    pub(super) given: GivenValues,
    /// The outputs that have a sensitive value, but no `sensitive = true`.
    pub(super) unmarked_sensitive_outputs: Vec<usize>,
    /// The declarations whose `count` or `for_each` is known.
    pub(super) with_known_instances: HashSet<usize>,
    pub(super) graph: Cow<'m, Graph>,
    pub(super) types: TypeTable,
    pub(super) findings: Vec<Finding>,
    pub(super) omissions: Omissions,
    pub(super) secrets: Secrets,
    /// For each file, whether all its values are secret.
    is_confidential: Vec<bool>,
    /// See [`Typing::read_files`].
    pub(super) read_files: Vec<(usize, PathBuf)>,
    /// For each file, the values that Terraform may never look at.
    pub(super) optional: Vec<Vec<Span>>,
    /// For each file, the contents of the `dynamic` blocks that may never produce a block.
    pub(super) guarded: Vec<Vec<Span>>,

    /// The file of the current value.
    pub(super) file: usize,
    pub(super) context: Context<'m>,
    /// Local values that the current value needs, and that are not inferred yet.
    pub(super) pending: Vec<usize>,
    pub(super) reference_counts: ReferenceCounts,
}

/// The values for variables that are written in the module, converted to the types of the variables.
#[derive(Default)]
pub(super) struct GivenValues {
    /// By the id of the variable.
    pub(super) defaults: HashMap<usize, DefaultValue>,
    /// By the id of the call.
    pub(super) arguments: HashMap<usize, Vec<Given>>,
    /// By the index of the `*.tfvars` file.
    pub(super) files: HashMap<usize, Vec<Given>>,
}

/// A mistake in a value.
pub(super) struct Finding {
    pub(super) file: usize,
    pub(super) diagnostic: Diagnostic,
    /// Whether it is only a mistake in a root module.
    pub(super) only_in_root: bool,
}

impl Finding {
    pub(super) fn overlaps(&self, file: usize, span: Span) -> bool {
        self.file == file && self.diagnostic.span.overlaps(span)
    }
}

/// The numbers of references that were resolved so far. They show what a condition refers to.
#[derive(Clone, Copy, Default)]
pub(super) struct ReferenceCounts {
    pub(super) total: usize,
    /// The references to the declaration that contains them, such as `var.a` in a validation of `a`.
    pub(super) to_owner: usize,
}

/// A local value that has to be inferred.
struct Task {
    id: usize,
    /// Whether it was tried before, and had to wait for the local values that it refers to.
    is_resumed: bool,
}

/// Returns the item with a name.
pub(super) fn find<'m>(items: &[Node<'m>], name: &str) -> Option<Node<'m>> {
    items.iter().find(|item| item.is(name)).copied()
}

/// Returns the value of a boolean attribute, `default` if it is not set, or `None` if the value is not
/// constant.
pub(super) fn flag(items: &[Node<'_>], name: &str, default: bool) -> Option<bool> {
    match find(items, name) {
        Some(attribute) => constant_bool(attribute),
        None => Some(default),
    }
}

impl<'m> Checker<'m> {
    pub(super) fn new(sources: &'m Sources<'m>, files: Files<'m>) -> Self {
        let module = sources.module;
        let budget = StepBudget::for_size(sources.size());
        Self {
            declaration_values: vec![None; module.declarations.len()],
            inputs: module.declarations.iter().map(|_| None).collect(),
            graph: Cow::Owned(Graph::new(module.declarations.len())),
            is_confidential: confidential_files(module, files),
            ..Self::empty(sources, Bindings::new(sources, files), budget, files)
        }
    }

    /// Returns a checker that starts with the inferred types of a module, to evaluate it in scenarios.
    pub(super) fn resume(typing: &'m Typing, sources: &'m Sources<'m>, files: Files<'m>) -> Self {
        let bindings = Bindings::with(Cow::Borrowed(&typing.matches), sources.module, files);
        Self {
            focus: Some(Focus::default()),
            declaration_values: typing.declaration_values.clone(),
            inputs: Cow::Borrowed(&typing.interface.inputs),
            graph: Cow::Borrowed(&typing.interface.graph),
            is_confidential: typing.is_confidential.clone(),
            ..Self::empty(sources, bindings, StepBudget::with_steps(typing.steps_left), files)
        }
    }

    fn empty(
        sources: &'m Sources<'m>,
        bindings: Bindings<'m>,
        budget: StepBudget,
        files: Files<'m>,
    ) -> Self {
        let module = sources.module;
        Self {
            module,
            sources,
            files,
            bindings,
            budget: Rc::new(budget),
            query: None,
            focus: None,
            declaration_values: Vec::new(),
            inputs: Cow::default(),
            given: GivenValues::default(),
            unmarked_sensitive_outputs: Vec::new(),
            with_known_instances: HashSet::default(),
            graph: Cow::Owned(Graph::new(0)),
            types: TypeTable::default(),
            findings: Vec::new(),
            omissions: Omissions::default(),
            secrets: Secrets::default(),
            is_confidential: Vec::new(),
            read_files: Vec::new(),
            optional: vec![Vec::new(); module.files.len()],
            guarded: vec![Vec::new(); module.files.len()],
            file: 0,
            context: Context::default(),
            pending: Vec::new(),
            reference_counts: ReferenceCounts::default(),
        }
    }

    /// Infers all values. Only the types of local values depend on other values of the module.
    pub(super) fn run(&mut self) {
        let module = self.module;
        // A block in an override file is incomplete without the block that it overrides.
        let declarations =
            || module.declarations.iter().filter(|declaration| !module.lacks_base(declaration));

        // Any value can refer to variables and to the outputs of calls, so they come first.
        for declaration in declarations() {
            match declaration.symbol.kind {
                SymbolKind::Variable => self.declare_variable(declaration),
                SymbolKind::Module => self.declare_call(declaration),
                _ => {}
            }
        }

        for declaration in declarations() {
            if declaration.symbol.kind == SymbolKind::Local {
                self.infer_local(declaration);
            }
        }

        for declaration in declarations() {
            self.check_declared_block(declaration);
        }

        for (index, file) in module.files.iter().enumerate() {
            self.context = Context::default();
            match file.role {
                Role::Values => self.check_values_file(index),
                Role::Test => self.check_test_file(index),
                Role::Terraform | Role::OpenTofu | Role::Override => self.check_other_blocks(index),
            }
        }

        self.add_secrets_of_tests();

        if self.budget.is_exhausted() {
            self.omissions.add(OmissionKind::Values, StepBudget::REASON, None);
        }
    }

    /// Returns the results, which do not borrow the syntax. `module` is the one that was checked.
    pub(super) fn finish(self, module: &Arc<Module>) -> Typing {
        let Self {
            bindings,
            budget,
            declaration_values,
            inputs,
            given,
            unmarked_sensitive_outputs,
            with_known_instances,
            graph,
            types,
            mut findings,
            mut omissions,
            optional,
            guarded,
            secrets,
            is_confidential,
            read_files,
            ..
        } = self;

        let schema = |declaration: &Declaration| {
            Some(Arc::clone(bindings.matches.of_resource(declaration)?.member))
        };
        let schemas = module.declarations.iter().map(schema).collect();
        omissions.extend(&bindings.omissions);

        // Schema errors are only warnings in a `dynamic` block that may never produce a block.
        let guarded: Vec<Areas> = guarded.into_iter().map(Areas::of).collect();
        for FileDiagnostic { file, diagnostic } in bindings.found {
            let is_guarded = guarded[file].around(diagnostic.span).is_some();
            let diagnostic = diagnostic.at_most(Severity::warning_if(is_guarded));
            findings.push(Finding { file, diagnostic, only_in_root: false });
        }
        for FileDiagnostic { file, diagnostic } in graph.cycle_diagnostics(module) {
            findings.push(Finding { file, diagnostic, only_in_root: false });
        }

        let mut secret_spans = bindings.misspelled_secrets;
        for (file, span) in secrets.spans {
            secret_spans[file].push(span);
        }

        Typing {
            interface: Arc::new(Interface::new(
                Arc::clone(module),
                inputs.into_owned(),
                &declaration_values,
                unmarked_sensitive_outputs,
                graph.into_owned(),
                secrets.declarations,
            )),
            types,
            schemas,
            secrets: secret_spans,
            read_files,
            is_confidential,
            declaration_values,
            given,
            with_known_instances,
            matches: bindings.matches.into_owned(),
            steps_left: budget.left(),
            omissions,
            findings,
            optional: optional.into_iter().map(Areas::of).collect(),
        }
    }

    /// Returns the declaration that names refer to in the current file, if that is certain.
    pub(super) fn declaration(&self, kind: SymbolKind, names: &[&str]) -> Option<&'m Declaration> {
        let module = self.module;
        let declaration =
            module.resolve(module.named(kind, names)?, Flavor::of(&module.files[self.file]))?;

        // Declarations in files with syntax errors are not reliable enough for diagnostics. An editor still
        // uses them, since it needs types most while the text is incomplete.
        let is_usable = if self.query.is_some() {
            !module.lacks_base(declaration)
        } else {
            module.is_reliable(declaration)
        };
        is_usable.then_some(declaration)
    }

    /// Infers a local value and the local values that it refers to. It uses a stack and not recursion, since
    /// chains of local values can be very long. If a value refers to values that are not inferred yet, it is
    /// inferred a second time after them. In between it is unknown, which ends cycles.
    fn infer_local(&mut self, local: &Declaration) {
        let mut stack = vec![Task { id: local.id, is_resumed: false }];
        while let Some(Task { id, is_resumed }) = stack.pop() {
            if !is_resumed && self.declaration_values[id].is_some() {
                continue;
            }

            let declaration = &self.module.declarations[id];
            self.declaration_values[id] = Some(Type::UNKNOWN);
            self.context = Context::of(declaration);
            let Some(attribute) = self.sources.nodes(declaration).last() else { continue };

            let first_finding = self.findings.len();
            let first_type = self.types.position(attribute.file);
            let value = self.infer(attribute);

            let pending = mem::take(&mut self.pending);
            if pending.is_empty() || is_resumed {
                self.declaration_values[id] = Some(value);
                continue;
            }

            // Discard the results of this attempt, and try again after the values that it needs.
            self.findings.truncate(first_finding);
            self.types.forget_since(attribute.file, first_type);
            self.graph.to_mut().forget_edges(id);
            stack.push(Task { id, is_resumed: true });
            stack.extend(pending.into_iter().map(|id| Task { id, is_resumed: false }));
        }
    }

    /// Infers the value of an attribute, and reports the mistakes in it.
    pub(super) fn infer(&mut self, attribute: Node<'m>) -> Type {
        self.try_infer(attribute).unwrap_or(Type::UNKNOWN)
    }

    /// Like [`Self::infer`], but discards the mistakes. They are reported when the attribute itself is checked.
    pub(super) fn infer_without_reporting(&mut self, attribute: Node<'m>) -> Type {
        let first_finding = self.findings.len();
        let value = self.infer(attribute);
        self.findings.truncate(first_finding);
        value
    }

    /// Like [`Self::infer`], but returns `None` if the value has no tree.
    pub(super) fn try_infer(&mut self, attribute: Node<'m>) -> Option<Type> {
        self.file = attribute.file;
        if let Some(query) = &mut self.query {
            query.enter(attribute, &self.context);
        }

        let inferred = infer_attribute(self, attribute)?;
        if attribute.is_json() {
            // Inference only records the expressions inside of its strings.
            self.types.record(attribute.file, attribute.value_span(), &inferred.of);
        }
        Some(self.finish_inference(attribute, inferred))
    }

    /// Reports the problems in the value of an attribute, and returns its type.
    pub(super) fn finish_inference(&mut self, attribute: Node<'_>, inferred: Inferred) -> Type {
        self.file = attribute.file;
        for problem in inferred.problems {
            self.report_problem(problem);
        }
        if self.is_confidential[attribute.file] { inferred.of.hidden() } else { inferred.of }
    }

    /// Runs `visit` in a section, and restores the context afterwards.
    pub(super) fn in_section(&mut self, section: Section, visit: impl FnOnce(&mut Self)) {
        self.with_saved_context(|checker| {
            checker.context.section = section;
            visit(checker);
        });
    }

    /// Runs `visit`, and undoes its changes to the context afterwards.
    pub(super) fn with_saved_context(&mut self, visit: impl FnOnce(&mut Self)) {
        let outer = self.context.clone();
        visit(self);
        self.context = outer;
    }
}
