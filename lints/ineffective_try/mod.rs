//! `ineffective-try`: an argument of `try` that fails for every input.

use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::lint::declare_lint;
use crate::span::Span;
use crate::suggest::{did_you_mean, similar_name};
use crate::syntax::document::ValueTree;
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_for_template_expr;
use crate::syntax::selections::Selections;
use crate::terraform::model::SymbolKind;
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::types::{Marks, Shape, Type};
use hcl_edit::expr::{Expression, ForIntro, FuncCall, Traversal, TraversalOperator};
use hcl_edit::template::ForTemplateExpr;
use hcl_edit::visit::{Visit, visit_for_intro, visit_func_call};
use hcl_edit::{Decorated, Ident};

declare_lint! {
    name: "ineffective-try",
    group: Suspicious,
    summary: "argument of `try` that always fails",
    languages: [Terraform],
    fix: Unsafe,
    passes: [ModulePass(check)],
}

const LABEL: &str = "this always fails, so `try` never uses it";

fn check(context: &ModuleContext<'_>) {
    if context.module.may_be_overridden() {
        return;
    }

    for (file, _) in context.module.configuration() {
        let Some(document) = context.sources().valid_document(file) else { continue };
        document.visit_trees_with(&["try"], |tree| {
            TryCalls { context, file, tree, loop_variables: Vec::new() }
                .visit_expr(tree.expression());
        });
    }
}

/// A reference such as `var.backup.days`, with the root `var` and the name `backup`.
struct Reference<'e> {
    root: &'e str,
    name: &'e str,
    /// The attributes and indexes after the name.
    steps: &'e [Decorated<TraversalOperator>],
    traversal: &'e Traversal,
}

impl<'e> Reference<'e> {
    fn of(expression: &'e Expression) -> Option<Self> {
        let traversal = unwrapped(expression).as_traversal()?;
        let (first, steps) = traversal.operators.split_first()?;
        let TraversalOperator::GetAttr(name) = first.value() else { return None };
        Some(Self {
            root: traversal.expr.as_variable()?.as_str(),
            name: name.as_str(),
            steps,
            traversal,
        })
    }

    /// Returns whether both name the same attributes with a different number of indexes, as in
    /// `try(module.dns[0].zone, module.dns.zone)`. Such a call is meant to work with and without `count`.
    fn differs_only_in_indexes(&self, other: &Self) -> bool {
        self.root == other.root
            && self.name == other.name
            && self.steps.len() != other.steps.len()
            && self.attributes().eq(other.attributes())
    }

    fn attributes(&self) -> impl Iterator<Item = &str> {
        self.steps.iter().filter_map(|step| match step.value() {
            TraversalOperator::GetAttr(name) => Some(name.as_str()),
            _ => None,
        })
    }
}

/// Checks whether a type has an object with exactly these attributes, at any level.
fn has_object(declared: &Type, attributes: &[&str]) -> bool {
    match declared.shape() {
        Shape::Collection(_, elements) => has_object(&elements.of, attributes),
        Shape::Object(_) if declared.names() == attributes => true,
        _ => declared.parts().any(|part| has_object(part, attributes)),
    }
}

/// Checks whether two names differ by a typo, or one is the plural of the first word of the other.
fn are_related(a: &str, b: &str) -> bool {
    let is_plural = |plural: &str, other: &str| plural.strip_suffix('s') == other.split('_').next();
    is_plural(a, b) || is_plural(b, a) || similar_name(a, &[b]).is_some()
}

/// Visitor that checks the calls of `try` in one value.
struct TryCalls<'a> {
    context: &'a ModuleContext<'a>,
    file: FileId,
    tree: &'a ValueTree<'a>,
    /// The names of the elements in the loops so far.
    loop_variables: Vec<Ident>,
}

impl TryCalls<'_> {
    fn check_try(&self, call: &FuncCall) {
        let references: Vec<_> = call.args.iter().filter_map(Reference::of).collect();
        for reference in &references {
            let diagnostic = match reference.root {
                "var" => self.check_variable(reference),
                "module" => self.check_module_call(reference),
                _ => self.check_iterator(reference).or_else(|| self.check_inferred(reference)),
            };

            if let Some(diagnostic) = diagnostic
                && !references.iter().any(|other| reference.differs_only_in_indexes(other))
            {
                self.context.report(self.file, diagnostic.label(LABEL));
            }
        }
    }

    /// Follows a reference through the type of its variable, and reports the first attribute that it lacks.
    fn check_variable(&self, reference: &Reference<'_>) -> Option<Diagnostic> {
        let mut current = self.context.interface().variable_type(reference.name)?;
        for step in reference.steps {
            current = match (current.shape(), step.value()) {
                (Shape::Object(_), TraversalOperator::GetAttr(name)) => {
                    let Some(field) = current.field(name) else {
                        return Some(self.unknown_attribute(
                            reference.name,
                            name,
                            &current.names(),
                        ));
                    };
                    field
                }
                (Shape::Collection(_, elements), TraversalOperator::Index(_)) => &elements.of,
                (Shape::Collection(kind, elements), TraversalOperator::GetAttr(_))
                    if kind.is_keyed() =>
                {
                    &elements.of
                }
                // The type after any other step is not followed.
                _ => return None,
            };
        }
        None
    }

    fn unknown_attribute(
        &self,
        variable: &str,
        name: &Decorated<Ident>,
        known: &[&str],
    ) -> Diagnostic {
        let span = self.tree.span_of(name);
        let name = name.as_str();

        let message = format!("the type of `var.{variable}` has no attribute `{name}` here");
        let diagnostic = Diagnostic::new(NAME, span, message);
        match similar_name(name, known) {
            Some(suggestion) => diagnostic.suggest(span, suggestion),
            None => diagnostic.help("add it to the type with `optional`, or remove this argument"),
        }
    }

    /// Reports `rule.port` for `rule.value.port`, where `rule` is the iterator of a `dynamic` block.
    fn check_iterator(&self, reference: &Reference<'_>) -> Option<Diagnostic> {
        let Reference { root, name, traversal, .. } = *reference;
        let iterator = self.context.type_at(self.file, self.tree.span_of(&traversal.expr));
        let is_iterator = iterator.names() == ["key", "value"]
            && self.loop_variables.iter().all(|other| other.as_str() != root);
        if !is_iterator || iterator.field(name).is_some() {
            return None;
        }

        let message = format!("the iterator `{root}` only has `key` and `value`");
        Some(
            Diagnostic::new(NAME, self.tree.span_of(traversal), message)
                .help(did_you_mean(&format!("{root}.value.{name}"))),
        )
    }

    /// Reports the first attribute that an inferred object lacks, as in `each.value.retry` or `rule.port`.
    fn check_inferred(&self, reference: &Reference<'_>) -> Option<Diagnostic> {
        let mut prefix = self.tree.span_of(&reference.traversal.expr);
        for step in &reference.traversal.operators {
            let TraversalOperator::GetAttr(name) = step.value() else {
                prefix = prefix.to(self.tree.span_of(step));
                continue;
            };

            let object = self.context.type_at(self.file, prefix);
            if matches!(object.shape(), Shape::Object(_)) && object.field(name).is_none() {
                return self.check_missing_attribute(reference, &object, name);
            }
            prefix = prefix.to(self.tree.span_of(name));
        }
        None
    }

    /// Reports an attribute that an object lacks, if there is evidence for a mistake.
    ///
    /// An object may gain the attribute: a literal with the next edit, and a resource with the next version of
    /// its provider. There, `try` is how an optional attribute is read.
    fn check_missing_attribute(
        &self,
        reference: &Reference<'_>,
        object: &Type,
        name: &Decorated<Ident>,
    ) -> Option<Diagnostic> {
        if object.marks().has(Marks::ORIGIN) {
            return None;
        }

        let known = object.names();
        let Some(variable) = self.variable_with_type(object, self.tree.span_of(name)) else {
            // The attributes of a resource are not written in the module, so most of them are never read.
            let is_written = reference.root == "local";
            return if is_written { self.check_unread_attribute(&known, name) } else { None };
        };

        // The variable is only recognized by the names of its attributes, which is no proof for a fix.
        let mut diagnostic = self.unknown_attribute(variable, name, &known);
        diagnostic.fix_in_words();
        Some(diagnostic)
    }

    /// Returns a variable that the declaration around `span` uses, and in whose type `object` occurs.
    fn variable_with_type(&self, object: &Type, span: Span) -> Option<&str> {
        if object.is_present() {
            return None;
        }

        let user = self.context.declaration_at(self.file, span)?;
        let interface = self.context.interface();
        let variables = interface.variables_at(user, self.file, user.span);
        variables.into_iter().map(|variable| variable.symbol.name()).find(|variable| {
            let declared = interface.variable_type(variable);
            declared.is_some_and(|declared| has_object(declared, &object.names()))
        })
    }

    /// Reports an attribute that is read and never set, if a related one among those that are `known` is set
    /// and never read. Both are then probably meant to be the same, as `ports` and `port_numbers` are.
    fn check_unread_attribute(
        &self,
        known: &[&str],
        name: &Decorated<Ident>,
    ) -> Option<Diagnostic> {
        let intended =
            known.iter().find(|other| are_related(name, other) && !self.may_be_read(other))?;

        let message = format!("this object never has an attribute `{}`", name.as_str());
        let help = format!("did you mean `{intended}`, which is never read?");
        Some(Diagnostic::new(NAME, self.tree.span_of(name), message).help(help))
    }

    /// Checks whether any expression of the module may select an attribute with this name.
    fn may_be_read(&self, name: &str) -> bool {
        self.context.module.configuration().any(|(file, _)| {
            self.context.sources().valid_document(file).is_none_or(|document| {
                Selections::with_name(document, name).may_have(|selection| selection.selects(name))
            })
        })
    }

    /// Reports a numeric index on a module call that has neither `count` nor `for_each`.
    fn check_module_call(&self, reference: &Reference<'_>) -> Option<Diagnostic> {
        let module = self.context.module;
        let call = module.named(SymbolKind::Module, &[reference.name])?;
        let index = reference.steps.first()?;
        let is_number = match index.value() {
            TraversalOperator::Index(key) => unwrapped(key).is_number(),
            step => matches!(step, TraversalOperator::LegacyIndex(_)),
        };
        if !is_number || call.repetition.is_some() || !module.is_reliable(call) {
            return None;
        }

        let message = format!("`{}` has no `count`", call.symbol.address);
        Some(Diagnostic::new(NAME, self.tree.span_of(index), message).help("remove the index"))
    }
}

impl Visit for TryCalls<'_> {
    fn visit_for_intro(&mut self, node: &ForIntro) {
        self.loop_variables.push(node.value_var.value().clone());
        visit_for_intro(self, node);
    }

    fn visit_for_template_expr(&mut self, node: &ForTemplateExpr) {
        self.loop_variables.push(node.value_var.value().clone());
        visit_for_template_expr(self, node);
    }

    fn visit_func_call(&mut self, node: &FuncCall) {
        if node.name.namespace.is_empty() && node.name.name.as_str() == "try" {
            self.check_try(node);
        }
        visit_func_call(self, node);
    }
}
