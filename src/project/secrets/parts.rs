//! Decides which parts of a secret value are hidden, and which are only code.
//!
//! ```hcl
//! password = length(var.hosts) > 0 ? "${var.user}:hunter2" : file("${path.module}/password.txt")
//! #                                              ^^^^^^^^
//! ```
//!
//! Every literal is hidden unless a rule here shows that it can't be a part of the value.

use super::literals::is_literal;
use crate::semantic::types::READING_FUNCTIONS;
use crate::span::{Span, merged, overlapping};
use crate::syntax::lexer::lex;
use crate::syntax::misquoted::lone_words;
use crate::syntax::parse::{expression, is_call_of, unwrapped};
use crate::syntax::reach::visit_parts;
use crate::syntax::secret_names::is_named_like_secret;
use crate::syntax::token::{Token, TokenKind};
use hcl_edit::expr::FuncCall;
use hcl_edit::expr::{BinaryOp, BinaryOperator, Expression, ObjectKey, TraversalOperator};
use std::cell::OnceCell;

/// The functions whose first argument is a path, besides the [`READING_FUNCTIONS`].
const OTHER_FILE_FUNCTIONS: [&str; 5] =
    ["fileexists", "fileset", "read_terragrunt_config", "read_tfvars_file", "sops_decrypt_file"];

/// Maximum length of a separator like the `://` in `"${var.scheme}://${var.host}"`.
const MAX_SEPARATOR_LENGTH: usize = 3;

/// Returns the parts of a secret value in native syntax that can show anything. In `try(var.a[0], "b")`, that is only
/// the string. `is_secret` tells whether a variable or a similar symbol with the given name has a secret.
pub(super) fn revealing_parts(
    text: &str,
    value: Span,
    is_secret: &dyn Fn(&str) -> bool,
) -> Vec<Span> {
    let code = &text[value.range()];
    let tokens = lex(code);

    // In a constant, the keys and the shape can be secret too. Generated code can have strings in the wrong quotes.
    if !has_reference_or_call(&tokens)
        || tokens.iter().any(|token| token.kind == TokenKind::Unknown)
    {
        return vec![value];
    }

    let mut finder = PartFinder {
        code,
        tokens: &tokens,
        is_secret,
        visible: Vec::new(),
        hidden_keys: Vec::new(),
    };
    if let Some(tree) = expression(code) {
        finder.search(&tree);
    }
    let visible = merged(finder.visible);

    let mut parts = finder.hidden_keys;
    parts.extend(lone_words(&tokens, code).iter().map(|word| word.span));
    for (position, token) in tokens.iter().enumerate() {
        let is_value = is_literal(token)
            && overlapping(&visible, token.span).is_empty()
            && !is_separator(&tokens, position, code);
        if is_value || token.kind.is_comment() {
            parts.push(token.span);
        }
    }
    parts.into_iter().map(|part| part.shifted(value.start)).collect()
}

/// Checks for `name.` or `name(`.
fn has_reference_or_call(tokens: &[Token]) -> bool {
    tokens.array_windows().any(|[name, next]| {
        name.kind == TokenKind::Identifier
            && matches!(next.kind, TokenKind::Dot | TokenKind::OpenParen)
    })
}

/// Checks whether the token at `position` is a little punctuation between two interpolations.
fn is_separator(tokens: &[Token], position: usize, code: &str) -> bool {
    let Some([before, token, after]) = tokens.get(position.wrapping_sub(1)..position + 2) else {
        return false;
    };
    let text = token.text(code);

    before.kind == TokenKind::CloseSequence
        && after.kind == TokenKind::OpenInterpolation
        && text.len() <= MAX_SEPARATOR_LENGTH
        && text.bytes().all(|byte| byte.is_ascii_punctuation() || byte == b' ')
}

/// The search for the exceptions in one value. Its spans are relative to the `code` of the value.
struct PartFinder<'a> {
    code: &'a str,
    tokens: &'a [Token],
    is_secret: &'a dyn Fn(&str) -> bool,
    /// The expressions whose literals are only code.
    visible: Vec<Span>,
    /// The keys without quotes that may be secret.
    hidden_keys: Vec<Span>,
}

impl PartFinder<'_> {
    fn search(&mut self, value: &Expression) {
        let is_constant = !has_reference(value);
        let loops_over_secret = OnceCell::new();

        visit_parts(value, &mut |part, reach| match part {
            // In a loop over a secret, any name may be an element of it.
            Expression::BinaryOp(_) | Expression::Conditional(_)
                if reach.is_in_loop
                    && has_compared_literal(part)
                    && *loops_over_secret.get_or_init(|| self.loops_over_secret(value)) => {}
            Expression::BinaryOp(operation) => self.show_compared_literal(operation),
            Expression::Conditional(conditional) => self.show_numbers(&conditional.cond_expr),
            Expression::Traversal(traversal) => {
                for step in &traversal.operators {
                    match step.value() {
                        TraversalOperator::Index(key) if is_template_or_number(key) => {
                            self.show(key);
                        }
                        TraversalOperator::LegacyIndex(_) => self.show(step),
                        _ => {}
                    }
                }
            }
            Expression::FuncCall(call) if takes_path(call) => {
                self.visible.extend(call.args.get(0).and_then(span_of));
            }
            // The second argument selects an element, like an index.
            Expression::FuncCall(call)
                if !is_constant && is_call_of(call, &["element", "lookup"]) =>
            {
                let selector = call.args.get(1).filter(|it| is_template_or_number(it));
                self.visible.extend(selector.and_then(span_of));
            }
            Expression::Object(object) => {
                for (key, item) in object {
                    match key {
                        ObjectKey::Ident(_) if is_constant => self.hidden_keys.extend(span_of(key)),
                        ObjectKey::Expression(key) if has_reference(item.expr()) => self.show(key),
                        _ => {}
                    }
                }
            }
            _ => {}
        });
    }

    fn show(&mut self, part: &impl hcl_edit::Span) {
        self.visible.extend(span_of(part));
    }

    /// Shows the numbers in a condition like `count.index % 2 == 0`, unless it's about a secret.
    fn show_numbers(&mut self, condition: &Expression) {
        let mut numbers = Vec::new();
        visit_parts(condition, &mut |part, _| {
            numbers.extend(span_of(part).filter(|_| part.is_number()));
        });
        if !numbers.is_empty() && !self.mentions_secret(condition) {
            self.visible.extend(numbers);
        }
    }

    /// Shows the literal in `length(var.hosts) > 0` or `var.stage == "live"`. A literal that is compared with a
    /// secret stays hidden, since the two may be equal.
    fn show_compared_literal(&mut self, operation: &BinaryOp) {
        use BinaryOperator::{Eq, Greater, GreaterEq, Less, LessEq, NotEq};

        let BinaryOp { lhs_expr: left, rhs_expr: right, .. } = operation;
        for (literal, other) in [(left, right), (right, left)] {
            let is_visible = match (*operation.operator, unwrapped(literal)) {
                (Less | LessEq | Greater | GreaterEq, Expression::Number(_)) => true,
                (Eq | NotEq, Expression::Number(_)) if is_length(other) => true,
                (Eq | NotEq, Expression::Number(_) | Expression::String(_)) => {
                    has_reference(other) && !self.mentions_secret(other)
                }
                _ => false,
            };
            if is_visible {
                self.show(literal);
            }
        }
    }

    /// Checks whether the variable of a loop in `value` may have a secret.
    fn loops_over_secret(&self, value: &Expression) -> bool {
        let has_directive = self.tokens.iter().any(|token| token.kind == TokenKind::OpenDirective);
        let mut is_found = has_directive && self.mentions_secret(value);
        visit_parts(value, &mut |part, _| {
            if let Expression::ForExpr(for_expr) = part {
                is_found = is_found || self.mentions_secret(&for_expr.intro.collection_expr);
            }
        });
        is_found
    }

    /// Checks whether any name in a `part` of the value belongs to a secret, or sounds like one.
    fn mentions_secret(&self, part: &Expression) -> bool {
        let Some(span) = span_of(part) else { return true };

        let first = self.tokens.partition_point(|token| token.span.start < span.start);
        let tokens = self.tokens[first..].iter().take_while(|token| token.span.end <= span.end);
        tokens
            .filter(|token| matches!(token.kind, TokenKind::Identifier | TokenKind::QuotedText))
            .map(|token| token.text(self.code))
            .any(|name| name == "sensitive" || is_named_like_secret(name) || (self.is_secret)(name))
    }
}

fn span_of(part: &impl hcl_edit::Span) -> Option<Span> {
    part.span().map(Span::from)
}

/// Checks whether an expression refers to a symbol or reads a file.
fn has_reference(expression: &Expression) -> bool {
    let mut is_found = false;
    visit_parts(expression, &mut |part, _| {
        is_found |= part.is_variable() || part.as_func_call().is_some_and(takes_path);
    });
    is_found
}

fn is_template_or_number(expression: &Expression) -> bool {
    matches!(
        expression,
        Expression::Number(_) | Expression::String(_) | Expression::StringTemplate(_)
    )
}

/// Checks for a part like `a == "b"`, whose literal may be the value of `a`.
fn has_compared_literal(expression: &Expression) -> bool {
    let mut is_found = false;
    visit_parts(expression, &mut |part, _| {
        let Some(BinaryOp { lhs_expr: left, operator, rhs_expr: right, .. }) = part.as_binary_op()
        else {
            return;
        };
        is_found |= matches!(**operator, BinaryOperator::Eq | BinaryOperator::NotEq)
            && [(left, right), (right, left)].iter().any(|(literal, other)| {
                is_template_or_number(unwrapped(literal)) && !is_length(other)
            });
    });
    is_found
}

fn is_length(expression: &Expression) -> bool {
    unwrapped(expression).as_func_call().is_some_and(|call| is_call_of(call, &["length"]))
}

fn takes_path(call: &FuncCall) -> bool {
    is_call_of(call, &READING_FUNCTIONS) || is_call_of(call, &OTHER_FILE_FUNCTIONS)
}
