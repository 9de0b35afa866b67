//! `ineffective-try`: an argument of `try` that fails for every input, or a fallback that is meant for `null`.
//!
//! ```hcl
//! variable "backup" {
//!   type = object({ retention = optional(number) })
//! }
//!
//! locals {
//!   days = try(var.backup.retentoin, 7)    # the type has no such attribute
//!   zone = try(module.dns[0].zone, "none") # the call has no `count`
//! }
//! ```

mod inferred;

use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::pass::{IdleTry, ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::providers::Flags;
use crate::semantic::types::TypeShape;
use crate::span::Span;
use crate::suggest::{did_you_mean, similar_name};
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::{is_call_of, unwrapped};
use crate::syntax::reach::{ExpressionReach, visit_parts};
use crate::syntax::visit::{Visit, visit_for_directive, visit_for_intro, visit_func_call};
use hcl_edit::expr::{Expression, ForIntro, FuncCall, Traversal, TraversalOperator};
use hcl_edit::template::ForDirective;
use hcl_edit::{Decorated, Ident};
use std::ptr;

declare_lint! {
    name: "ineffective-try",
    group: Suspicious,
    summary: "`try` argument that always fails, or fallback that is meant for `null`",
    languages: [Terraform],
    fix: Unsafe,
    passes: [ModulePass(check)],
}

const LABEL: &str = "this always fails, so `try` never uses it";

fn check(context: &ModuleContext<'_>) {
    // An override that cannot be read may change the type of a variable, or add `count` to a call.
    if context.module.may_be_overridden() {
        return;
    }

    for (file, _) in context.module.configuration_files() {
        let Some(expressions) = context.sources().expressions(file) else { continue };
        expressions.visit_trees_with(&["try"], |tree| {
            let mut checker = TryChecker { context, file, tree, loop_variables: Vec::new() };
            checker.visit_expr(tree.expression());
            visit_parts(tree.expression(), &mut |part, reach| {
                if let Some(call) = part.as_func_call()
                    && is_call_of(call, &["try"])
                {
                    checker.check_fallback(call, reach);
                }
            });
        });
    }
}

/// An argument of `try` that is a reference. `var.backup.days` has the root `var` and the name `backup`.
struct TryArgument<'e> {
    root: &'e str,
    name: &'e str,
    /// The attributes and indexes after the name.
    steps: &'e [Decorated<TraversalOperator>],
    traversal: &'e Traversal,
}

impl<'e> TryArgument<'e> {
    fn of(expression: &'e Expression) -> Option<Self> {
        let traversal = unwrapped(expression).as_traversal()?;
        let root = traversal.expr.as_variable()?.as_str();
        let (first, steps) = traversal.operators.split_first()?;
        let TraversalOperator::GetAttr(name) = first.value() else { return None };
        Some(Self { root, name: name.as_str(), steps, traversal })
    }

    /// Returns whether both arguments name the same attributes with a different number of indexes, as in
    /// `try(module.dns[0].zone, module.dns.zone)`. Such a call is meant to work with and without `count`.
    fn differs_only_in_indexes(&self, other: &Self) -> bool {
        self.root == other.root
            && self.name == other.name
            && self.steps.len() != other.steps.len()
            && self.attributes().eq(other.attributes())
    }

    /// Returns the names in the steps, without the indexes.
    fn attributes(&self) -> impl Iterator<Item = &str> {
        self.steps.iter().filter_map(|step| match step.value() {
            TraversalOperator::GetAttr(name) => Some(name.as_str()),
            _ => None,
        })
    }
}

/// Visitor that checks the calls of `try` in one value.
struct TryChecker<'a> {
    context: &'a ModuleContext<'a>,
    file: FileId,
    tree: &'a ValueTree<'a>,
    /// The value variables of the `for` expressions and directives so far: `v` in `for k, v in …`.
    loop_variables: Vec<Ident>,
}

impl TryChecker<'_> {
    fn check_try(&self, call: &FuncCall) {
        let arguments: Vec<_> = call.args.iter().filter_map(TryArgument::of).collect();
        for argument in &arguments {
            let diagnostic = match argument.root {
                "var" => self.check_variable(argument),
                "module" => self.check_module_call(argument),
                _ => self.check_iterator(argument).or_else(|| self.check_inferred(argument)),
            };

            if let Some(diagnostic) = diagnostic
                && !arguments.iter().any(|other| argument.differs_only_in_indexes(other))
            {
                self.context.report(self.file, diagnostic.label(LABEL));
            }
        }
    }

    /// Reports `try(var.zone, "a")` for a variable that can be `null`. There's no fix, since `coalesce` also skips `""`.
    fn check_fallback(&self, call: &FuncCall, reach: ExpressionReach<'_>) {
        if self.context.idle_try(self.file, self.tree, call, reach) == Some(IdleTry::MissesNull)
            && let Some(value) = call.args.get(0)
        {
            let message = "`try` returns this value even if it is `null`, and never its fallback";
            let diagnostic = Diagnostic::new(NAME, self.tree.span_of(value), message).help(
                "`try` only catches errors, not `null`; compare the value with `null` instead",
            );
            self.context.report(self.file, diagnostic.advice_if(self.works_without_fallback(call)));
        }
    }

    /// Checks for `tags = try(var.tags, {})`. There, `null` omits the argument, which usually means the same.
    fn works_without_fallback(&self, call: &FuncCall) -> bool {
        let is_whole_value =
            unwrapped(self.tree.expression()).as_func_call().is_some_and(|it| ptr::eq(it, call));
        if !is_whole_value || !call.args.iter().skip(1).all(is_zero_value) {
            return false;
        }

        let span = self.tree.span_of(self.tree.expression());
        self.argument_at(span).is_some_and(|argument| {
            let schema = self.context.schema_of_argument(argument);
            !argument.is("count")
                && !argument.is("for_each")
                && !schema.is_some_and(|member| member.is(Flags::REQUIRED))
        })
    }

    /// Returns the argument of a resource, a data source, or a module call whose value is at `span`.
    fn argument_at(&self, span: Span) -> Option<Node<'_>> {
        use SymbolKind::{Data, Ephemeral, Module, Resource};

        let owner = self.context.declaration_at(self.file, span)?;
        if !matches!(owner.symbol.kind, Resource | Data | Ephemeral | Module) {
            return None;
        }

        // A condition in `lifecycle` rejects `null`.
        let mut items = self.context.sources().items(owner).into_iter();
        let item = items.find(|item| item.file == self.file && item.extent().covers(span))?;
        if item.is("lifecycle") {
            return None;
        }

        // In JSON, each element of a list has its own tree.
        let argument = if item.is_block() { item.items().attribute_around(span)?.0 } else { item };
        argument.elements().is_none().then_some(argument)
    }

    /// Follows `var.NAME.…` through the type of the variable, and reports the first attribute that the type lacks.
    fn check_variable(&self, argument: &TryArgument<'_>) -> Option<Diagnostic> {
        let mut current_type = self.context.interface().variable_type(argument.name)?;
        for step in argument.steps {
            current_type = match (current_type.shape(), step.value()) {
                (TypeShape::Object(_), TraversalOperator::GetAttr(name)) => {
                    let Some(field) = current_type.field(name) else {
                        let attributes = current_type.names();
                        return Some(self.unknown_attribute(argument.name, name, &attributes));
                    };
                    field
                }
                (TypeShape::Collection(_, elements), TraversalOperator::Index(_)) => {
                    &elements.element_type
                }
                (TypeShape::Collection(kind, elements), TraversalOperator::GetAttr(_))
                    if kind.is_keyed() =>
                {
                    &elements.element_type
                }
                // The type after any other step is not followed.
                _ => return None,
            };
        }
        None
    }

    /// Reports a `name` that is not among the `attributes` of an object in the type of a `variable`.
    fn unknown_attribute(
        &self,
        variable: &str,
        name: &Decorated<Ident>,
        attributes: &[&str],
    ) -> Diagnostic {
        let span = self.tree.span_of(name);
        let name = name.as_str();

        let message = format!("the type of `var.{variable}` has no attribute `{name}` here");
        let diagnostic = Diagnostic::new(NAME, span, message);
        match similar_name(name, attributes) {
            Some(suggestion) => diagnostic.suggest(span, suggestion),
            None => diagnostic.help("add it to the type with `optional`, or remove this argument"),
        }
    }

    /// Reports `rule.port` for `rule.value.port`, where `rule` is the iterator of a `dynamic` block.
    fn check_iterator(&self, argument: &TryArgument<'_>) -> Option<Diagnostic> {
        let TryArgument { root, name, traversal, .. } = *argument;
        let iterator = self.context.type_at(self.file, self.tree.span_of(&traversal.expr));
        if iterator.names() != ["key", "value"] || iterator.field(name).is_some() {
            return None;
        }
        // The element of a `for` loop can have these two attributes too.
        if self.loop_variables.iter().any(|variable| variable.as_str() == root) {
            return None;
        }

        let message = format!("the iterator `{root}` only has `key` and `value`");
        let help = did_you_mean(&format!("{root}.value.{name}"));
        Some(Diagnostic::new(NAME, self.tree.span_of(traversal), message).help(help))
    }

    /// Reports a numeric index on a module call that has neither `count` nor `for_each`.
    fn check_module_call(&self, argument: &TryArgument<'_>) -> Option<Diagnostic> {
        let module = self.context.module;
        let call = module.find_by_names(SymbolKind::Module, &[argument.name])?;
        let index = argument.steps.first()?;
        let is_number = match index.value() {
            TraversalOperator::Index(key) => unwrapped(key).is_number(),
            step => matches!(step, TraversalOperator::LegacyIndex(_)),
        };
        if !is_number {
            return None;
        }

        let may_have_instances = call.repetition.is_some() || !module.is_reliable(call);
        if may_have_instances {
            return None;
        }

        let message = format!("`{}` has no `count`", call.symbol.address);
        Some(Diagnostic::new(NAME, self.tree.span_of(index), message).help("remove the index"))
    }
}

/// Checks for `{}`, `[]`, `""`, `0`, or `false`.
fn is_zero_value(expression: &Expression) -> bool {
    match unwrapped(expression) {
        Expression::Object(object) => object.is_empty(),
        Expression::Array(array) => array.is_empty(),
        Expression::String(string) => string.is_empty(),
        Expression::Number(number) => number.as_u64() == Some(0),
        other => other.as_bool() == Some(false),
    }
}

impl Visit for TryChecker<'_> {
    fn visit_for_intro(&mut self, node: &ForIntro) {
        self.loop_variables.push(node.value_var.value().clone());
        visit_for_intro(self, node);
    }

    fn visit_for_directive(&mut self, node: &ForDirective) {
        self.loop_variables.push(node.for_expr.value_var.value().clone());
        visit_for_directive(self, node);
    }

    fn visit_func_call(&mut self, node: &FuncCall) {
        if is_call_of(node, &["try"]) {
            self.check_try(node);
        }
        visit_func_call(self, node);
    }
}
