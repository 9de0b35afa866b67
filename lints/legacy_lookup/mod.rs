//! `legacy-lookup`: a call of Terraform's `lookup` function without a default value.

use crate::analysis::{UnitContext, UnitPass};
use crate::diagnostic::Diagnostic;
use crate::edit::{Edit, Fix, Safety};
use crate::lint::declare_lint;
use crate::syntax::document::ValueTree;
use crate::syntax::lexer::lex;
use crate::syntax::token::TokenKind;
use crate::types::{Collection, Marks};
use hcl_edit::expr::{Expression, FuncCall, ObjectKey, TraversalOperator};
use hcl_edit::visit::{Visit, visit_func_call, visit_object_key};
use memchr::memmem;
use std::ops::Range;

declare_lint! {
    name: "legacy-lookup",
    group: Deprecated,
    summary: "`lookup` without a default value",
    languages: [Terraform],
    fix: Either,
    is_self_contained: true,
    passes: [UnitPass(check)],
}

fn check(context: &UnitContext<'_>) {
    let name = memmem::Finder::new("lookup");
    context.visit_values(
        |source| name.find(source.as_bytes()).is_some(),
        |file, tree| {
            Lookups { context, file, tree, is_in_try: false, key_start: None }
                .visit_expr(tree.expression());
        },
    );
}

/// Visitor that reports the calls.
struct Lookups<'a, 'u> {
    context: &'a UnitContext<'u>,
    file: usize,
    tree: &'a ValueTree<'a>,
    /// Whether this is in `try` or `can`, which turn errors into values.
    is_in_try: bool,
    /// The offset of the last object key.
    key_start: Option<usize>,
}

impl Visit for Lookups<'_, '_> {
    fn visit_func_call(&mut self, node: &FuncCall) {
        if node.name.namespace.is_empty()
            && node.name.name.as_str() == "lookup"
            && let (Some(map), Some(key), None) =
                (node.args.get(0), node.args.get(1), node.args.get(2))
            && !node.args.expand_final()
            && let Some(diagnostic) = self.diagnostic(node, map, key)
        {
            self.context.report(self.file, diagnostic);
        }
        let outer = self.is_in_try;
        self.is_in_try |= matches!(node.name.name.as_str(), "try" | "can");
        visit_func_call(self, node);
        self.is_in_try = outer;
    }

    fn visit_object_key(&mut self, key: &ObjectKey) {
        self.key_start = self.range(key).map(|range| range.start);
        visit_object_key(self, key);
    }
}

impl Lookups<'_, '_> {
    fn diagnostic(
        &self,
        call: &FuncCall,
        map: &Expression,
        key: &Expression,
    ) -> Option<Diagnostic> {
        // For a map, an index equals `lookup` with any key.
        let of = self.context.type_at(self.file, self.tree.span_of(map));
        let is_map = of.kind() == Some(Collection::Map) && !of.marks().has(Marks::DEFERRED);
        let is_safe =
            !self.is_in_try && (is_map || is_attribute_name(key)) && !may_have_instances(map);
        let safety = if is_safe { Safety::Safe } else { Safety::Unsafe };
        let [call, inner, key] = [self.range(call)?, self.range(map)?, self.range(key)?];
        let message = "`lookup` without a default value";
        let diagnostic = Diagnostic::new(NAME, self.tree.place(call.clone().into()), message);
        let gaps = [call.start..inner.start, inner.end..key.start, key.end..call.end];
        let has_comment = gaps.iter().any(|gap| {
            let gap = &self.tree.source()[gap.clone()];
            ["#", "//", "/*"].iter().any(|comment| gap.contains(comment))
        });
        let written = |range: &Range<usize>| &self.tree.source()[range.clone()];
        // A heredoc must be followed by a line break.
        let has_heredoc =
            |range| lex(written(range)).iter().any(|token| token.kind == TokenKind::OpenHeredoc);
        if has_comment || has_heredoc(&inner) || has_heredoc(&key) {
            return Some(diagnostic.help("write the key in brackets after the map"));
        }
        let is_grouped = !can_be_indexed(map) || written(&inner).contains('\n');
        let (open, close) = if is_grouped { ("(", ")[") } else { ("", "[") };
        // A reference as an object key is an error without parentheses.
        let is_key = !is_grouped && self.key_start == Some(call.start);
        let texts = if is_key { ["(", "[", "])"] } else { [open, close, "]"] };
        let edits = gaps.into_iter().zip(texts);
        let edits: Vec<Edit> =
            edits.map(|(gap, text)| Edit::replace(self.tree.place(gap.into()), text)).collect();
        Some(diagnostic.fix(Fix { message: "write the key in brackets".to_owned(), safety, edits }))
    }

    /// Returns the range of a node without surrounding whitespace.
    fn range(&self, node: &impl hcl_edit::Span) -> Option<Range<usize>> {
        let range = node.span()?;
        let text = self.tree.source().get(range.clone())?;
        let start = range.start + (text.len() - text.trim_start().len());
        Some(start..(range.start + text.trim_end().len()).max(start))
    }
}

/// Checks whether an index after the expression applies to its value. After a splat, it would apply
/// to each element.
fn can_be_indexed(expr: &Expression) -> bool {
    match expr {
        Expression::Variable(_) | Expression::FuncCall(_) | Expression::Parenthesis(_) => true,
        Expression::Traversal(traversal) => traversal.operators.iter().all(|operator| {
            matches!(operator.value(), TraversalOperator::GetAttr(_) | TraversalOperator::Index(_))
        }),
        _ => false,
    }
}

/// Checks whether a key is a literal string that is not a number. A number is a valid index of a
/// list, on which `lookup` fails. Other keys may be sensitive, which the index of an object ignores.
fn is_attribute_name(key: &Expression) -> bool {
    let may_start_number = |c: char| c.is_ascii_digit() || matches!(c, '+' | '-' | '.');
    key.as_str().is_some_and(|key| !key.starts_with(may_start_number))
}

/// Checks whether the expression may be a whole resource or module call. Terraform reads an index
/// after these as the key of an instance.
fn may_have_instances(expr: &Expression) -> bool {
    let Expression::Traversal(traversal) = expr else { return false };
    let names = match traversal.expr.as_variable().map(hcl_edit::Ident::as_str) {
        None | Some("var" | "local" | "each" | "self") => return false,
        Some("data" | "ephemeral" | "resource") => 2,
        Some(_) => 1,
    };
    traversal.operators.len() == names
}
