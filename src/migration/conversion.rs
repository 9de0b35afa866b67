//! Converts the value of an old attribute to the form that its replacement expects.

use super::error::{Attempt, MigrationError, OrRefuse};
use super::rewriter::{Rewriter, Rule};
use super::setting::comments_in;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::ItemProblem;
use crate::eval::Number;
use crate::lint_files::migrations::{Need, NewValue, OtherAttribute};
use crate::schema::bundle::literal;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::terraform::origins::Origin;
use crate::types::{NoScope, Type, convert, infer, infer_constant};
use hcl_edit::expr::{Expression, UnaryOperator};

impl Rewriter<'_> {
    /// Returns the source text of the new value of an attribute.
    pub(super) fn value(&self, attribute: Node<'_>, rule: Rule<'_>) -> Attempt<String> {
        let change = rule.change;
        if !change.only.is_empty() && !is_one_of(attribute, &change.only) {
            return Err(MigrationError::of(
                attribute,
                ItemProblem::NotOneOf { literals: change.only.clone() },
            ));
        }
        if let Some(need) = change.needs {
            self.check_need(attribute, need)?;
        }
        if let Some(prefix) = &change.strip_prefix {
            let refusal = || {
                MigrationError::of(attribute, ItemProblem::LacksPrefix { prefix: prefix.clone() })
            };
            return without_prefix(attribute, prefix).ok_or_else(refusal);
        }

        let mut edits = Vec::new();
        if let Some(other) = &change.reference {
            let spans = self.old_names(attribute, other);
            let refusal = || {
                MigrationError::of(
                    attribute,
                    ItemProblem::NotReference { attribute: other.from.clone() },
                )
            };
            for span in spans.ok_or_else(refusal)? {
                edits.push(Edit::replace(span, &other.to));
            }
        }

        let rewriter = self.with_edits(edits);
        match &change.value {
            Some(new) => rewriter.convert(attribute, new, rule.is_required),
            None => rewriter.source(attribute.value_span()),
        }
    }

    /// Returns the spans in a value that select the old attribute of a resource, if it consists of nothing else.
    fn old_names(&self, attribute: Node<'_>, other: &OtherAttribute) -> Option<Vec<Span>> {
        let context = self.module?;
        let own_file = &context.module.files[attribute.file].path;

        let mut spans = Vec::new();
        for origin in context.origins(attribute) {
            let name = match &origin {
                Origin::Null => continue,
                Origin::Attribute(found) if found.is_of(&other.types) => {
                    found.selected_as(&other.from)?
                }
                _ => return None,
            };
            if name.is_across_modules
                || name.file != *own_file
                || !attribute.value_span().covers(name.span)
            {
                return None;
            }
            spans.push(name.span);
        }

        spans.sort();
        spans.dedup();
        Some(spans)
    }

    fn convert(&self, attribute: Node<'_>, new: &NewValue, is_required: bool) -> Attempt<String> {
        let values = self.possible_values(attribute);
        if values.iter().any(|old| !old.is_null() && new.evaluate(old).is_none()) {
            return Err(MigrationError::of(attribute, ItemProblem::NotConvertible));
        }

        let tree = attribute.tree().or_refuse(attribute)?;
        let has_comments = !comments_in(attribute, attribute.value_span()).is_empty();
        if !has_comments && let Some(simple) = self.simplified(&tree, new) {
            return Ok(simple);
        }

        // Nothing can follow a heredoc in its last line.
        let old = if has_comments { tree.expression() } else { unwrapped(tree.expression()) };
        let written = self.source(tree.span_of(old))?;
        if old.is_heredoc_template() || ValueTree::of_text(&written).is_none() {
            return Err(MigrationError::form_of(attribute));
        }

        if is_required || values.iter().all(Type::is_never_null) {
            new.substitute(old, &written, self.line_break).or_refuse(attribute)
        } else if written.contains('\n') {
            Err(MigrationError::of(attribute, ItemProblem::LongTestForNull))
        } else {
            new.substitute_unless_null(old, &written, self.line_break).or_refuse(attribute)
        }
    }

    /// Returns the new value if it is simpler than the old one inside of the conversion.
    fn simplified(&self, tree: &ValueTree<'_>, new: &NewValue) -> Option<String> {
        match unwrapped(tree.expression()) {
            Expression::UnaryOp(operation)
                if *operation.operator.value() == UnaryOperator::Not && new.is_negation() =>
            {
                self.source(tree.span_of(&operation.expr)).ok()
            }
            Expression::Conditional(choice) => {
                let mut edits = Vec::new();
                for branch in [&choice.true_expr, &choice.false_expr] {
                    edits.push(Edit::replace(tree.span_of(branch), folded(branch, tree, new)?));
                }
                self.with_edits(edits).source(tree.span_of(tree.expression())).ok()
            }
            other => folded(other, tree, new),
        }
    }

    /// Returns all values that an attribute can have. They can be unknown.
    pub(super) fn possible_values(&self, attribute: Node<'_>) -> Vec<Type> {
        let Some(module) = self.module else { return vec![infer_constant(attribute).of] };
        let value = module.value_of(attribute);
        if value.is_constant() {
            return vec![value];
        }
        module
            .possible_values_at(attribute.file, attribute.value_span())
            .unwrap_or_else(|| vec![Type::UNKNOWN])
    }

    pub(super) fn check_need(&self, attribute: Node<'_>, need: Need) -> Attempt<()> {
        let values = self.possible_values(attribute);
        let (is_met, problem) = match need {
            Need::NotNull => (values.iter().all(Type::is_never_null), ItemProblem::MayBeNull),
            Need::NotEmpty => (values.iter().all(is_set), ItemProblem::MayBeEmpty),
            // Callers in other repositories often pass `""` for no document.
            Need::Document => {
                let is_never_empty =
                    self.module.is_some_and(|module| module.value_of(attribute).is_never_empty());
                (is_never_empty && values.iter().all(is_set), ItemProblem::MayBeEmpty)
            }
        };
        if is_met { Ok(()) } else { Err(MigrationError::of(attribute, problem)) }
    }
}

/// Returns the new value for a constant, as a literal.
fn folded(old: &Expression, tree: &ValueTree<'_>, new: &NewValue) -> Option<String> {
    let old = infer(&mut NoScope, old, tree.source(), &|span| span).of;
    if old.is_null() {
        return Some("null".to_owned());
    }
    if !old.is_constant() {
        return None;
    }
    Some(literal(&new.evaluate(&old)?.to_value()?))
}

/// Checks whether the value of an attribute is one of `texts`, if it is converted to a string. `0`, `0.0` and
/// `"0"` all are `"0"`. A reference does not count, since the fix would remove it.
fn is_one_of(attribute: Node<'_>, texts: &[String]) -> bool {
    let Ok(value) = convert(&infer_constant(attribute).of, &Type::STRING) else { return false };
    texts.iter().any(|text| value.as_str() == Some(text))
}

/// Checks that a value is none of `null`, `""` and 0. Booleans are rejected too, since the attributes with this
/// need take strings or numbers.
fn is_set(value: &Type) -> bool {
    value.is_never_null()
        && !matches!(value.as_str(), Some("" | "0"))
        && !value.as_number().is_some_and(Number::is_zero)
        && value.as_bool().is_none()
}

/// Returns a quoted string or template without the text that it starts with.
fn without_prefix(attribute: Node<'_>, prefix: &str) -> Option<String> {
    let tree = attribute.tree()?;
    let string = unwrapped(tree.expression());
    if !matches!(string, Expression::String(_) | Expression::StringTemplate(_)) {
        return None;
    }

    let rest = attribute.text(tree.span_of(string)).strip_prefix('"')?.strip_prefix(prefix)?;
    Some(format!("\"{rest}"))
}
