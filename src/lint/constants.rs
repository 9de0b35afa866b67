//! Finds the values in plain HCL that no program can evaluate, whatever names and functions it defines.
//!
//! ```hcl
//! name = "shop" + "-eu"
//! zone = ["a", "b"][2]
//! ```

use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_index, unknown_attribute, wrong_type};
use crate::semantic::types::{
    InferenceScope, ResolvedSymbol, StepBudget, TypeProblem, ValueReference, infer_tree,
};
use crate::span::Span;
use crate::syntax::document::{Document, ValueRef, ValueTree};
use crate::syntax::literal::span_of;
use crate::syntax::reach::{catches_failures, visit_parts};
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::{hcl1, tags};
use hcl_edit::expr::Expression;
use std::cell::LazyCell;
use std::rc::Rc;

const LINTS: [&str; 3] = [invalid_index::NAME, unknown_attribute::NAME, wrong_type::NAME];

/// A scope without names or functions, in which all values of a file share a budget.
struct FileScope(Rc<StepBudget>);

impl InferenceScope for FileScope {
    fn resolve(&mut self, _: &ValueReference<'_>, _: &mut Vec<TypeProblem>) -> ResolvedSymbol {
        ResolvedSymbol::UNKNOWN
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(&self.0))
    }
}

/// Checks a file without a known language. `has_schema` shows that it's read as HCL 2.
pub(super) fn check(document: Document<'_>, has_schema: bool) -> Vec<Diagnostic> {
    let Document::Native { text, tokens, outline } = document else { return Vec::new() };
    let mut scope = FileScope(StepBudget::for_size(text.len()).into());
    let may_be_hcl1 = LazyCell::new(|| !has_schema && hcl1::is_valid(text));

    let mut diagnostics = Vec::new();
    for attribute in (0..outline.len()).map(|index| outline.item(index)) {
        if attribute.is_block() {
            continue;
        }

        // A template engine may turn `"{{ .Port }}" + 1` into anything.
        let value = &tokens[attribute.inside(tokens)];
        if !may_fail(text, value) || tags::has_tag(&text[span_of(value).range()]) {
            continue;
        }
        let Some(tree) = document.tree(ValueRef::Native(value)) else { continue };

        let mut problems = infer_tree(&mut scope, &tree).problems;
        problems.retain(|problem| LINTS.contains(&problem.diagnostic.lint));
        if problems.is_empty() {
            continue;
        }

        let unevaluated = unevaluated_parts(&tree);
        problems.retain(|it| !unevaluated.iter().any(|part| part.covers(it.diagnostic.span)));
        for diagnostic in problems.into_iter().map(|problem| problem.into_diagnostic(true)) {
            // HCL 1 doesn't evaluate what is in a string.
            diagnostics.push(if *may_be_hcl1 { diagnostic.caution() } else { diagnostic });
        }
    }

    if !diagnostics.is_empty() && hcl1::is_for_known_program(text) {
        diagnostics.clear();
    }
    diagnostics
}

/// Checks whether a value is more than literals, references, and collections of them. Few values are, and parsing
/// all of them would take longer than all other checks of the file.
fn may_fail(text: &str, value: &[Token]) -> bool {
    use TokenKind as T;

    let is_name = |token: &Token| {
        token.kind == T::Identifier
            && !matches!(token.text(text), "true" | "false" | "null" | "for")
    };
    value.array_windows().any(|[first, second]| match (first.kind, second.kind) {
        (T::OpenInterpolation | T::OpenParen, _) => !is_name(second),
        (T::OpenDirective | T::Question | T::Bang, _) => true,
        (T::Identifier, _) if first.text(text) == "for" => true,
        (T::OpenBracket | T::Comma | T::Equal | T::Colon | T::Newline, T::OpenBracket) => false,
        (_, T::Dot | T::OpenBracket) => !is_name(first),
        (kind, _) => kind.is_binary_operator(),
    })
}

/// Returns the calls to `try` and `can`, and the addresses that start with a keyword, like `null.backup`.
fn unevaluated_parts(tree: &ValueTree<'_>) -> Vec<Span> {
    let mut spans = Vec::new();
    visit_parts(tree.expression(), &mut |part, _| {
        let is_unevaluated = match part {
            Expression::FuncCall(call) => catches_failures(call),
            Expression::Traversal(traversal) => {
                traversal.expr.is_null() || traversal.expr.is_bool()
            }
            _ => false,
        };
        if is_unevaluated {
            spans.push(tree.span_of(part));
        }
    });
    spans
}
