//! Resolves the references in the expressions of a module, such as `var.name` and `each.key`.

use super::block_references::{resolve_block, resolve_resource_instance};
use super::context::Section;
use super::cycles::add_edge;
use super::directories::{absolute_path, path_attribute};
use super::evaluator::Evaluator;
use super::fileset::evaluate_fileset;
use super::read_files::find_file;
use super::test_files::problem_in_test;
use super::walk::Note;
use super::{EXPERIMENTAL_FUNCTIONS, FUNCTIONS};
use crate::diagnostic::omission::UncheckedValues;
use crate::diagnostic::{Assumptions, Diagnostic, Severity};
use crate::messages::invalid_reference::terraform as invalid_reference;
use crate::messages::unknown_attribute;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::fingerprint::Fingerprint;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::providers::Providers;
use crate::terraform::tool::Toolchain;
use crate::terraform::tool::features::{MARKED_CONDITIONALS, MARKED_KNOWN_CONDITIONALS};
use crate::terraform::{identifiers, providers};
use crate::types::{
    Answering, File, FileRequest, Functions, Marks, Problem, Reference, Scope, Step, StepBudget,
    Type,
};
use hcl_edit::expr::{Expression, FuncCall};
use std::rc::Rc;

impl Scope for Evaluator<'_> {
    fn resolve(&mut self, reference: &Reference<'_>, problems: &mut Vec<Problem>) -> (Type, usize) {
        self.reference_counts.total += 1;
        let root = reference.root;

        // The iterator of the innermost `dynamic` block shadows all other names.
        if let Some(iterator) =
            self.context.iterators.iter().rfind(|iterator| *iterator.name == *root)
        {
            return (iterator.of.clone(), 0);
        }

        if self.context.section == Section::Test {
            problems.extend(problem_in_test(self, reference));
            return (Type::UNKNOWN, 0);
        }

        // The address of `var.name` has one step after the root, and that of `data.type.name` has two.
        let (kind, address_steps) = match root {
            "var" => (SymbolKind::Variable, 1),
            "local" => (SymbolKind::Local, 1),
            "module" => (SymbolKind::Module, 1),
            "data" => (SymbolKind::Data, 2),
            "ephemeral" => (SymbolKind::Ephemeral, 2),
            "resource" => (SymbolKind::Resource, 2),
            "caller" | "self" if self.context.is_in_action => return (Type::UNKNOWN, 0),
            "symbols" if reference.name(1).is_some() => return (Type::UNKNOWN, 0),
            // Without such a block, `unknown-symbol` reports the name.
            "provider"
                if reference.name(0).is_some_and(|name| {
                    self.declaration(SymbolKind::Provider, &[name]).is_some()
                }) =>
            {
                return (
                    report_invalid(
                        self,
                        invalid_reference::provider_as_value(reference.span_to(1)),
                    ),
                    0,
                );
            }
            "self" => return (resolve_self(self, reference, problems), 0),
            "each" | "count" | "path" | "terraform" | "tofu" => {
                return (resolve_built_in(self, reference), 1);
            }
            // Any other root is the type of a resource, as in `aws_vpc.main`.
            _ => (SymbolKind::Resource, 1),
        };

        let address = || {
            (0..address_steps)
                .filter_map(|step| reference.name(step))
                .fold(root.to_owned(), |start, name| start + "." + name)
        };
        if !self.values.in_question.is_empty()
            && let Some(value) = self.values.in_question.get(&address())
        {
            return (value.clone(), address_steps);
        }

        match resolve_symbol(self, kind, reference, address_steps, problems) {
            Some(value) => (value, address_steps),
            None => (
                self.explain(Type::UNKNOWN, &|| {
                    format!("`{}` has no single definition in the module", address())
                }),
                0,
            ),
        }
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(&self.values.budget))
    }

    fn functions(&self) -> Option<&'static Functions> {
        Some(if self.facts.sources.has_experiments() {
            &EXPERIMENTAL_FUNCTIONS
        } else {
            &FUNCTIONS
        })
    }

    fn check_unknown_call(
        &mut self,
        call: &FuncCall,
        name: Span,
        arguments: &[(Type, Span)],
        problems: &mut Vec<Problem>,
    ) -> Option<Type> {
        let mut providers = Providers::new(self.facts.module, self.facts.files);
        providers::check_call(&mut providers, call, name, arguments, problems, self.omissions())
    }

    fn evaluate_call(&mut self, call: &FuncCall, arguments: &[Type]) -> Option<Type> {
        match (call.name.name.as_str(), arguments) {
            ("fileset", [directory, pattern]) => evaluate_fileset(self, directory, pattern),
            ("abspath", [path]) => {
                absolute_path(self, path.as_str()?).map(|found| found.marked(path.marks()))
            }
            _ => None,
        }
    }

    fn file(&mut self, path: &Type, request: FileRequest) -> File {
        let file = find_file(self, path, request).unwrap_or(File::Unknown);
        if matches!(&file, File::Template(template, _) if template.is_unread()) {
            self.omit(UncheckedValues::UnreadableTemplate);
        }
        file
    }

    fn record_omission(&mut self, reason: UncheckedValues) {
        self.omit(reason);
    }

    fn is_never_empty(&self, root: &str, steps: &[Step<'_>]) -> bool {
        identifiers::is_always_set(root, steps)
    }

    fn known_string_pattern(&self, expression: &Expression) -> Option<&'static str> {
        identifiers::form_of(expression)
    }

    fn marks_conditionals(&self, is_condition_known: bool) -> bool {
        let since =
            if is_condition_known { MARKED_KNOWN_CONDITIONALS } else { MARKED_CONDITIONALS };
        !Toolchain::of(self.facts.module, self.facts.files).is_before(since)
    }

    fn is_planning(&self) -> bool {
        self.walk.has_inputs()
    }

    fn witness(&self) -> Option<&[(Fingerprint, bool)]> {
        self.values.witness.as_deref()
    }

    fn is_after_apply(&self) -> bool {
        self.values.causes.is_some() || self.values.witness.is_some()
    }

    fn answering(&self) -> Option<Answering> {
        Some(Answering {
            causes: self.values.causes.clone()?,
            place: self
                .owner
                .map_or("the expression".to_owned(), |owner| self.facts.name_of(owner)),
            is_secret: self.owner.is_some_and(|owner| {
                self.facts.is_confidential[owner.file]
                    || self.facts.secrets.contains(&owner.id)
                    || self.walk.is_at_secret()
            }),
        })
    }

    fn observe(&mut self, span: Span, of: &Type) {
        if self.context.section != Section::Addresses {
            self.walk.observe(self.file, span, of);
        }
    }
}

/// Returns the value of the symbol whose address ends after `address_steps` steps of a reference.
fn resolve_symbol(
    evaluator: &mut Evaluator<'_>,
    kind: SymbolKind,
    reference: &Reference<'_>,
    address_steps: usize,
    problems: &mut Vec<Problem>,
) -> Option<Type> {
    let declaration = referenced_declaration(evaluator, kind, reference, address_steps)?;
    if evaluator.context.section == Section::BeforeDestroy {
        let address = reference.span_to(address_steps);
        evaluator.report(invalid_reference::in_destroy_provisioner(address));
        return None;
    }

    if evaluator.is_in(declaration) {
        evaluator.reference_counts.to_owner += 1;
    }
    add_edge(evaluator, declaration, reference, address_steps);

    if !matches!(kind, SymbolKind::Variable | SymbolKind::Local) {
        let value = resolve_block(evaluator, declaration, reference, address_steps, problems);
        let name = || evaluator.facts.name_of(declaration);
        return Some(evaluator.explain(value, &|| match (
            kind,
            &evaluator.facts.called[declaration.id],
        ) {
            (SymbolKind::Module, None) => {
                format!("the module of {} is not installed; run `terraform get`", name())
            }
            (SymbolKind::Module, Some(_)) => {
                format!("the module of {} is too large, or cannot be read completely", name())
            }
            _ => format!("the attributes of {} come from its provider", name()),
        }));
    }

    // In a cycle, a local value is not inferred yet.
    let value = evaluator.values.of[declaration.id].clone().unwrap_or(Type::UNKNOWN);
    Some(
        evaluator.explain(value, &|| {
            format!("{} refers to itself", evaluator.facts.name_of(declaration))
        }),
    )
}

/// Returns the declaration that a reference names. Reports an incomplete address, such as `var` alone.
fn referenced_declaration<'a>(
    evaluator: &mut Evaluator<'a>,
    kind: SymbolKind,
    reference: &Reference<'_>,
    address_steps: usize,
) -> Option<&'a Declaration> {
    let root = reference.root;
    // The type of a resource is a step in `data.aws_ami.main`, and the root in `aws_vpc.main`.
    let has_type_step = address_steps == 2;
    let root_is_type = kind == SymbolKind::Resource && !has_type_step;

    match (reference.name(0), reference.name(1)) {
        (Some(type_name), Some(name)) if has_type_step => {
            evaluator.declaration(kind, &[type_name, name])
        }
        (Some(name), _) if root_is_type => evaluator.declaration(kind, &[root, name]),
        (Some(name), _) if !has_type_step => evaluator.declaration(kind, &[name]),
        _ if root_is_type => {
            evaluator.report(bare_name_diagnostic(evaluator, reference));
            None
        }
        _ => {
            evaluator.report(invalid_reference::incomplete(reference.span, root, has_type_step));
            None
        }
    }
}

/// Reports an invalid reference, and returns its type.
pub(super) fn report_invalid(evaluator: &mut Evaluator<'_>, diagnostic: Diagnostic) -> Type {
    evaluator.report(diagnostic);
    Type::UNKNOWN
}

/// Returns the value of `self`, or reports that it is not available here.
fn resolve_self(
    evaluator: &mut Evaluator<'_>,
    reference: &Reference<'_>,
    problems: &mut Vec<Problem>,
) -> Type {
    let has_self = matches!(
        evaluator.context.section,
        Section::Postcondition | Section::AfterApply | Section::BeforeDestroy
    );
    match evaluator.owner {
        Some(resource) if has_self => {
            resolve_resource_instance(evaluator, resource, reference, 0, problems)
        }
        _ => report_invalid(evaluator, invalid_reference::misplaced_self(reference.span)),
    }
}

/// Returns the value of an attribute of `each`, `count`, `path`, `terraform` or `tofu`.
fn resolve_built_in(evaluator: &mut Evaluator<'_>, reference: &Reference<'_>) -> Type {
    let root = reference.root;
    let span = reference.span_to(1);
    let Some(name) = reference.name(0) else {
        return report_invalid(
            evaluator,
            invalid_reference::incomplete(reference.span, root, false),
        );
    };

    match (root, name) {
        ("each", "value") if evaluator.context.section == Section::BeforeDestroy => {
            report_invalid(evaluator, invalid_reference::in_destroy_provisioner(span))
        }
        ("each", "key" | "value") => {
            if let Some(each) = &evaluator.context.each
                && let Some(value) = each.field(name)
            {
                return value.clone().marked(each.marks());
            }

            let available = match evaluator.context.iterators.last() {
                Some(iterator) => Some(&*iterator.name),
                None if evaluator.context.index.is_some() => Some("count.index"),
                None => None,
            };
            report_invalid(
                evaluator,
                invalid_reference::not_repeated(span, "each", "for_each", available),
            )
        }
        ("count", "index") => {
            if let Some(index) = &evaluator.context.index {
                return index.clone();
            }

            let available = evaluator.context.each.is_some().then_some("each.key");
            report_invalid(
                evaluator,
                invalid_reference::not_repeated(span, "count.index", "count", available),
            )
        }
        ("path", "module" | "root" | "cwd") => path_attribute(evaluator, name),
        ("terraform" | "tofu", "workspace") => {
            if let Some(owner) = evaluator.owner {
                evaluator.walk.note(Note::Workspace {
                    owner: owner.id,
                    file: evaluator.file,
                    span,
                });
            }
            let workspace = evaluator.values.workspace.clone().map_or(Type::STRING, Type::string);
            evaluator.explain(workspace, &|| {
                "`terraform.workspace` is not declared; pass `--workspace`".to_owned()
            })
        }
        ("terraform" | "tofu", "applying") => Type::BOOL.marked(Marks::EPHEMERAL),
        _ => report_invalid(evaluator, unknown_built_in(root, name, reference.steps[0].span)),
    }
}

/// Returns the diagnostic for a single name that is not defined. For `region`, it suggests a
/// declaration such as `var.region`, or else a similar name that is in scope.
fn bare_name_diagnostic(evaluator: &Evaluator<'_>, reference: &Reference<'_>) -> Diagnostic {
    let Reference { root, span, .. } = *reference;
    let kinds = [SymbolKind::Variable, SymbolKind::Local, SymbolKind::Module];
    let mut candidates = kinds.into_iter().filter_map(|kind| evaluator.declaration(kind, &[root]));
    let declared = candidates.find(|declaration| !evaluator.is_in(declaration));

    let loop_variables = reference.bound.iter().map(|(name, _)| *name);
    let iterators = evaluator.context.iterators.iter().map(|iterator| &*iterator.name);
    let names: Vec<&str> =
        loop_variables.chain(iterators).chain(["true", "false", "null"]).collect();
    let suggestion = declared
        .map(|declaration| &*declaration.symbol.address)
        .or_else(|| similar_name(root, &names));

    let before = evaluator.facts.sources.text(evaluator.file).get(..span.start as usize);
    let starts_interpolation = before.is_some_and(|before| before.trim_end().ends_with("${"));
    invalid_reference::bare_name(span, root, suggestion, starts_interpolation)
}

/// Returns the diagnostic for an attribute that `each`, `count`, `path` or `terraform` does not have.
fn unknown_built_in(root: &str, name: &str, span: Span) -> Diagnostic {
    let known: &[&str] = match root {
        "each" => &["key", "value"],
        "count" => &["index"],
        "path" => &["module", "root", "cwd"],
        _ => &["workspace", "applying"],
    };
    let diagnostic =
        unknown_attribute::of_object(span, name, known).given(Assumptions::KNOWN_RELEASE);

    // Newer versions add attributes to `terraform` and `tofu`, so an unknown name is only a warning. It stays
    // an error if it is a typo, which has a fix, or is `env`, which was removed.
    let may_be_new =
        matches!(root, "terraform" | "tofu") && diagnostic.fix.is_none() && name != "env";
    diagnostic.at_most(Severity::warning_if(may_be_new))
}
