//! Finds the references in one expression, and skips the names that `for` or a block binds.

use super::elements::only_argument;
use super::traversal::{NameRef, TraversalStep, is_built_in_root};
use super::{CallUse, FileReferences};
use crate::languages::terraform::model::{
    AddressForm, Reference, ReferenceRoot, Symbol, SymbolKind, Usage,
};
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::catches_failures;
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::visit::{self, Visit};
use hcl_edit::expr::{Expression, ForExpr, FuncCall, ObjectKey, Traversal, TraversalOperator};
use hcl_edit::template::ForDirective;
use hcl_edit::{Decorated, Ident};
use smallvec::SmallVec;
use std::{iter, mem};

/// A name that a `for` or an enclosing block binds, such as `each`.
pub(super) struct BoundName {
    pub(super) name: String,
    /// Whether the element is in its attribute `value`, as in `each.value`.
    pub(super) is_iterator: bool,
    /// The use that the name stands for, if it iterates over a module call, as `m` in `for m in module.app`.
    pub(super) element: Option<CallUse>,
}

impl BoundName {
    /// Creates a binding that has nothing to do with a module call.
    pub(super) fn plain(name: &str) -> Self {
        Self { name: name.to_owned(), is_iterator: false, element: None }
    }

    /// Returns the use of a module call in a traversal that starts with this name, such as `each.value.id`.
    fn element_use<'s>(
        &self,
        root: NameRef<'_>,
        mut steps: impl Iterator<Item = TraversalStep<'s>>,
    ) -> Option<CallUse> {
        let mut element_use = self.element.clone()?;

        // In `each.value.id`, the selectors of the element start after `value`.
        if self.is_iterator {
            let field = steps.next().and_then(TraversalStep::attribute);
            // `each.key` does not use the element.
            if field.is_some_and(|field| field.text == "key") {
                return None;
            }
        }

        element_use.call.span = root.span;
        element_use.selectors.extend(steps.map(TraversalStep::selector));
        Some(element_use)
    }
}

/// A visitor that collects the references in an expression.
pub(super) struct ExpressionVisitor<'a> {
    /// The tree that is visited. It is `None` for [`Self::try_add_plain_traversal`], which reads tokens.
    pub(super) tree: Option<&'a ValueTree<'a>>,
    /// The iterators of the blocks around the expression, followed by the variables of `for` expressions.
    pub(super) bindings: &'a mut Vec<BoundName>,
    pub(super) usage: Usage,
    /// Whether names refer to provider configurations.
    pub(super) refers_to_providers: bool,
    pub(super) is_in_test: bool,
    pub(super) collected: &'a mut FileReferences,
}

impl ExpressionVisitor<'_> {
    /// Returns the innermost binding of a name.
    pub(super) fn binding(&self, name: &str) -> Option<&BoundName> {
        self.bindings.iter().rfind(|binding| binding.name == name)
    }

    /// Records the reference, the use of a module call or the output of a test that a traversal stands for.
    fn add_traversal<'s>(
        &mut self,
        root: NameRef<'s>,
        steps: impl Iterator<Item = TraversalStep<'s>>,
    ) {
        if self.refers_to_providers {
            // `aws.west` is written like the address of a resource.
            let provider =
                ReferenceRoot { kind: SymbolKind::Provider, form: AddressForm::Resource };
            self.add_reference(provider, root, steps);
            return;
        }

        // A bound name is not a reference, but it can stand for an element of a module call.
        if let Some(binding) = self.binding(root.text) {
            if let Some(element_use) = binding.element_use(root, steps) {
                self.collected.call_uses.push(element_use);
            }
            return;
        }

        if is_built_in_root(root.text) {
            self.add_test_output(root.text, steps);
        } else {
            self.add_reference(ReferenceRoot::of(root.text), root, steps);
        }
    }

    /// Adds a reference to the symbol that `root` and the first `steps` name.
    fn add_reference<'s>(
        &mut self,
        ReferenceRoot { kind, form }: ReferenceRoot,
        root: NameRef<'s>,
        mut steps: impl Iterator<Item = TraversalStep<'s>>,
    ) {
        let mut usage = self.usage;
        let mut next_name = || match steps.next()? {
            // `var["size"]` is reported as an error, but shows that the variable is meant to be used.
            TraversalStep::Key(name)
                if matches!(kind, SymbolKind::Variable | SymbolKind::Local | SymbolKind::Data) =>
            {
                usage = Usage::Address;
                Some(name)
            }
            step => step.attribute(),
        };

        let type_name = match form {
            AddressForm::Prefixed => None,
            AddressForm::Resource => Some(root),
            AddressForm::PrefixedResource => next_name(),
        };
        let Some(name) = next_name() else { return };
        let symbol = match type_name {
            Some(type_name) => Symbol::new(kind, &[type_name.text, name.text]),
            None => Symbol::new(kind, &[name.text]),
        };

        let output = match kind {
            SymbolKind::Module => self.add_call(name, &steps.collect::<Vec<_>>()),
            _ => None,
        };
        self.collected.references.push(Reference {
            symbol,
            span: root.span.to(name.span),
            name: name.span,
            output,
            usage,
        });
    }

    /// Adds the reference in a traversal that consists only of names, such as `aws_vpc.main.id`. Returns `false` if
    /// `tokens` have any other form. Many values are of this form, and parsing them takes much longer.
    pub(super) fn try_add_plain_traversal(&mut self, text: &str, tokens: &[Token]) -> bool {
        let Some((root, rest)) = tokens.split_first() else { return true };
        let is_step = |pair: &[Token]| match pair {
            [dot, name] => dot.kind == TokenKind::Dot && name.kind == TokenKind::Identifier,
            _ => false,
        };
        if root.kind != TokenKind::Identifier || !rest.chunks(2).all(is_step) {
            return false;
        }

        let name_ref = |token: &Token| NameRef { text: token.text(text), span: token.span };
        let names = rest.iter().skip(1).step_by(2).map(name_ref);
        self.add_traversal(name_ref(root), names.map(TraversalStep::Attribute));
        true
    }

    /// Returns `text` with the span of `node` in the file.
    fn name_ref<'e>(&self, text: &'e str, node: &impl hcl_edit::Span) -> NameRef<'e> {
        NameRef { text, span: self.tree.map_or_default(|tree| tree.span_of(node)) }
    }

    fn read_step<'e>(&self, operator: &'e TraversalOperator) -> TraversalStep<'e> {
        match operator {
            TraversalOperator::GetAttr(name) => TraversalStep::Attribute(self.name_ref(name, name)),
            TraversalOperator::Index(key) => match unwrapped(key) {
                Expression::String(key) => self.read_string_index(key),
                _ => TraversalStep::Index,
            },
            TraversalOperator::LegacyIndex(_) => TraversalStep::Index,
            TraversalOperator::AttrSplat(_) | TraversalOperator::FullSplat(_) => {
                TraversalStep::Splat
            }
        }
    }

    /// Reads `["name"]`. It is only a [`TraversalStep::Key`] if the text between the quotes is the name itself, so
    /// that the name has a span.
    fn read_string_index<'e>(&self, key: &'e Decorated<String>) -> TraversalStep<'e> {
        let Span { start, end } = self.name_ref(key, key).span;
        let quoted_length = key.len() + 2;
        let has_escapes = (end - start) as usize != quoted_length;
        if key.is_empty() || has_escapes {
            return TraversalStep::Index;
        }
        TraversalStep::Key(NameRef { text: key, span: Span { start: start + 1, end: end - 1 } })
    }

    /// Visits the collection of a `for`, and then its body with the names of the key and the value.
    fn visit_iteration(
        &mut self,
        key: Option<&Ident>,
        value: &Ident,
        collection: &Expression,
        visit_body: impl FnOnce(&mut Self),
    ) {
        let element = self.visit_collection(collection);

        let outer_count = self.bindings.len();
        self.bindings.extend(key.map(|key| BoundName::plain(key)));
        self.bindings.push(BoundName { element, ..BoundName::plain(value) });
        visit_body(self);
        self.bindings.truncate(outer_count);
    }
}

impl Visit for ExpressionVisitor<'_> {
    fn visit_traversal(&mut self, node: &Traversal) {
        let steps: SmallVec<[TraversalStep<'_>; 4]> =
            node.operators.iter().map(|operator| self.read_step(operator)).collect();
        match &node.expr {
            Expression::Variable(root) => {
                self.add_traversal(self.name_ref(root, root), steps.into_iter());
            }
            // In `provider = null.a`, `null` is the name of a provider, but is parsed as a literal.
            Expression::Null(null) if self.refers_to_providers => {
                self.add_traversal(self.name_ref("null", null), steps.into_iter());
            }
            start => self.visit_traversal_start(start, &steps),
        }

        // An index is an ordinary expression, even in `provider = aws.regions[var.region]`.
        let refers_to_providers = mem::take(&mut self.refers_to_providers);
        for operator in &node.operators {
            if let TraversalOperator::Index(key) = operator.value() {
                self.visit_expr(key);
            }
        }
        self.refers_to_providers = refers_to_providers;
    }

    fn visit_string(&mut self, node: &Decorated<String>) {
        // A string is only a reference if it is a quoted provider configuration, such as `"aws.west"`.
        if !self.refers_to_providers {
            return;
        }
        let Some((provider, alias)) = node.split_once('.') else { return };

        let after_quote = self.name_ref(node, node).span.start + 1;
        let provider_span = Span::new(0, provider.len()).shifted(after_quote);
        let alias_span = Span::new(provider.len() + 1, node.len()).shifted(after_quote);

        let root = NameRef { text: provider, span: provider_span };
        let step = TraversalStep::Attribute(NameRef { text: alias, span: alias_span });
        self.add_traversal(root, iter::once(step));
    }

    fn visit_object_key(&mut self, node: &ObjectKey) {
        // The keys of `providers` are names in the called module.
        if !self.refers_to_providers {
            visit::visit_object_key(self, node);
        }
    }

    fn visit_func_call(&mut self, node: &FuncCall) {
        let outer_usage = self.usage;
        if catches_failures(node) {
            self.usage = Usage::Fallback;
        }

        // `keys(module.app)` and `length(module.app)` do not use the outputs of the instances.
        if let Some(collection) = only_argument(node, &["keys", "length"]) {
            self.visit_keys(collection);
        } else {
            visit::visit_func_call(self, node);
        }

        self.usage = outer_usage;
    }

    fn visit_for_expr(&mut self, node: &ForExpr) {
        let visit_body = |visitor: &mut Self| visit::visit_loop_body(visitor, node);
        let intro = &node.intro;
        self.visit_iteration(
            intro.key_var.as_deref(),
            &intro.value_var,
            &intro.collection_expr,
            visit_body,
        );
    }

    fn visit_for_directive(&mut self, directive: &ForDirective) {
        let node = &directive.for_expr;
        let visit_body = |visitor: &mut Self| {
            visitor.visit_template(&node.template);
        };
        self.visit_iteration(
            node.key_var.as_deref(),
            &node.value_var,
            &node.collection_expr,
            visit_body,
        );
    }

    fn visit_expr(&mut self, node: &Expression) {
        match node {
            Expression::Variable(name) => {
                self.add_traversal(self.name_ref(name, name), iter::empty());
            }
            _ => visit::visit_expr(self, node),
        }
    }
}
