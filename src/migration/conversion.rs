//! Converts the value of an old attribute to the form that its replacement expects.
//!
//! The `value` of a migration is called its *conversion*. With `value = !old`, the simplest correct form is chosen:
//!
//! | Old value | New value |
//! | --- | --- |
//! | `true` | `false` |
//! | `!var.on` | `var.on` |
//! | `var.on`, which is never `null` | `!var.on` |
//! | `var.on`, which may be `null` | `var.on == null ? null : !var.on` |

use super::error::{MigrationError, MigrationResult, OrUnusualForm};
use super::item::has_comments_in_value;
use super::rewriter::{ItemRewriter, ItemRule};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::ItemProblem;
use crate::languages::lint_files::migrations::{MigrationValue, ReferenceChange, ValueRequirement};
use crate::languages::terraform::origins::ValueOrigin;
use crate::schema::bundle::literal;
use crate::semantic::eval::Number;
use crate::semantic::types::{NoScope, Type, convert, infer, infer_constant};
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::unwrapped;
use hcl_edit::expr::{Expression, UnaryOperator};

impl ItemRewriter<'_> {
    /// Returns the source text of the new value of an attribute.
    pub(super) fn new_value(
        &self,
        attribute: Node<'_>,
        rule: ItemRule<'_>,
    ) -> MigrationResult<String> {
        let change = rule.change;
        if !change.only.is_empty() && !is_one_of(attribute, &change.only) {
            let problem = ItemProblem::NotOneOf { literals: change.only.clone() };
            return Err(MigrationError::for_item(attribute, problem));
        }
        if let Some(need) = change.needs {
            self.check_need(attribute, need)?;
        }

        if let Some(prefix) = &change.strip_prefix {
            return without_prefix(attribute, prefix).ok_or_else(|| {
                let problem = ItemProblem::LacksPrefix { prefix: prefix.clone() };
                MigrationError::for_item(attribute, problem)
            });
        }

        let reference_edits = match &change.reference {
            Some(reference) => self.redirect_references(attribute, reference)?,
            None => Vec::new(),
        };
        let rewriter = self.with_edits(reference_edits);

        match &change.value {
            Some(conversion) => rewriter.convert_value(attribute, conversion, rule),
            None => rewriter.source(attribute.value_span()),
        }
    }

    /// Returns the edits that make a value refer to another attribute, as from `a.b.name` to `a.b.id`.
    fn redirect_references(
        &self,
        attribute: Node<'_>,
        reference: &ReferenceChange,
    ) -> MigrationResult<Vec<Edit>> {
        let Some(spans) = self.old_attribute_names(attribute, reference) else {
            let problem = ItemProblem::NotReference { attribute: reference.from.clone() };
            return Err(MigrationError::for_item(attribute, problem));
        };
        Ok(spans.into_iter().map(|span| Edit::replace(span, &reference.to)).collect())
    }

    /// Returns the spans in a value that select the old attribute of a resource. Returns `None` if the value can
    /// be anything else but `null`.
    fn old_attribute_names(
        &self,
        attribute: Node<'_>,
        reference: &ReferenceChange,
    ) -> Option<Vec<Span>> {
        let context = self.module?;
        let path = &context.module.files[attribute.file].path;

        let mut spans = Vec::new();
        for origin in context.origins(attribute) {
            let name = match &origin {
                ValueOrigin::Null => continue,
                ValueOrigin::Attribute(selected)
                    if reference.is_for_resource(&selected.address) =>
                {
                    selected.whole_selection(&reference.from)?
                }
                _ => return None,
            };

            // Only the value itself is edited, and not a local value or an input that it comes from.
            let is_in_value = !name.is_uneditable
                && *name.file == *path
                && attribute.value_span().covers(name.span);
            if !is_in_value {
                return None;
            }
            spans.push(name.span);
        }

        spans.sort();
        spans.dedup();
        Some(spans)
    }

    /// Applies a `conversion` such as `!old` to the value of an attribute. `null` stays `null`.
    fn convert_value(
        &self,
        attribute: Node<'_>,
        conversion: &MigrationValue,
        rule: ItemRule<'_>,
    ) -> MigrationResult<String> {
        let old_values = self.possible_values(attribute);
        if old_values.iter().any(|old| !old.is_null() && conversion.evaluate(old).is_none()) {
            return Err(MigrationError::for_item(attribute, ItemProblem::NotConvertible));
        }

        let tree = attribute.tree().or_unusual_form(attribute)?;
        let has_comments = has_comments_in_value(attribute);
        if !has_comments && let Some(simplified) = self.simplify(&tree, conversion) {
            return Ok(simplified);
        }

        // Nothing can follow a heredoc in its last line.
        let old = if has_comments { tree.expression() } else { unwrapped(tree.expression()) };
        let old_source = self.source(tree.span_of(old))?;
        if old.is_heredoc_template() || ValueTree::of_text(&old_source).is_none() {
            return Err(MigrationError::unusual_form(attribute));
        }

        let is_never_null = rule.is_required || old_values.iter().all(Type::is_never_null);
        if is_never_null {
            return conversion
                .substitute(old, &old_source, self.line_break)
                .or_unusual_form(attribute);
        }

        // The test for `null` repeats the old value.
        if old_source.contains('\n') {
            return Err(MigrationError::for_item(attribute, ItemProblem::LongTestForNull));
        }
        conversion
            .substitute_unless_null(old, &old_source, self.line_break)
            .or_unusual_form(attribute)
    }

    /// Returns the new value if it can be written without the expression of the conversion.
    fn simplify(&self, tree: &ValueTree<'_>, conversion: &MigrationValue) -> Option<String> {
        match unwrapped(tree.expression()) {
            // `!var.enabled` becomes `var.enabled`.
            Expression::UnaryOp(operation)
                if *operation.operator.value() == UnaryOperator::Not
                    && conversion.is_negation() =>
            {
                self.source(tree.span_of(&operation.expr)).ok()
            }
            // In `var.large ? 60 : 30`, each branch is converted by itself.
            Expression::Conditional(conditional) => {
                let mut edits = Vec::new();
                for branch in [&conditional.true_expr, &conditional.false_expr] {
                    let new_branch = convert_constant(branch, tree, conversion)?;
                    edits.push(Edit::replace(tree.span_of(branch), new_branch));
                }
                self.with_edits(edits).source(tree.span_of(tree.expression())).ok()
            }
            expression => convert_constant(expression, tree, conversion),
        }
    }

    /// Returns all values that an attribute can have. They can be unknown.
    pub(super) fn possible_values(&self, attribute: Node<'_>) -> Vec<Type> {
        let Some(module) = self.module else { return vec![infer_constant(attribute).value] };

        let value = module.value_of(attribute);
        if value.is_constant() {
            return vec![value];
        }

        module
            .possible_values_at(attribute.file, attribute.value_span())
            .unwrap_or_else(|| vec![Type::UNKNOWN])
    }

    /// Refuses unless all possible values of an attribute meet the `need` of a migration.
    pub(super) fn check_need(
        &self,
        attribute: Node<'_>,
        need: ValueRequirement,
    ) -> MigrationResult<()> {
        let values = self.possible_values(attribute);
        let is_met = match need {
            ValueRequirement::NotNull => values.iter().all(Type::is_never_null),
            ValueRequirement::NotEmpty => values.iter().all(counts_as_set),
            // Callers in other repositories often pass `""` for no document.
            ValueRequirement::Document => {
                self.module.is_some_and(|module| module.value_of(attribute).is_never_empty())
                    && values.iter().all(counts_as_set)
            }
        };
        if is_met {
            return Ok(());
        }

        let problem = match need {
            ValueRequirement::NotNull => ItemProblem::MayBeNull,
            ValueRequirement::NotEmpty | ValueRequirement::Document => ItemProblem::MayBeEmpty,
        };
        Err(MigrationError::for_item(attribute, problem))
    }
}

/// Returns the converted value as a literal, if the `old` expression is a constant.
fn convert_constant(
    old: &Expression,
    tree: &ValueTree<'_>,
    conversion: &MigrationValue,
) -> Option<String> {
    let old_value = infer(&mut NoScope, old, tree.source(), &|span| span).value;
    if old_value.is_null() {
        return Some("null".to_owned());
    }
    if !old_value.is_constant() {
        return None;
    }

    let new_value = conversion.evaluate(&old_value)?.to_value()?;
    Some(literal(&new_value))
}

/// Checks whether the value of an attribute is one of `texts`, if it is converted to a string. `0`, `0.0` and
/// `"0"` all are `"0"`. A reference does not count, since the fix would remove it.
fn is_one_of(attribute: Node<'_>, texts: &[String]) -> bool {
    let Ok(value) = convert(&infer_constant(attribute).value, &Type::STRING) else { return false };
    texts.iter().any(|text| value.as_str() == Some(text))
}

/// Checks that a value is none of `null`, `""` and 0. Booleans are rejected too, since the attributes with this
/// need take strings or numbers.
fn counts_as_set(value: &Type) -> bool {
    value.is_never_null()
        && !matches!(value.as_str(), Some("" | "0"))
        && !value.as_number().is_some_and(Number::is_zero)
        && value.as_bool().is_none()
}

/// Returns a quoted string or template without the `prefix` that it starts with.
fn without_prefix(attribute: Node<'_>, prefix: &str) -> Option<String> {
    let tree = attribute.tree()?;
    let string = unwrapped(tree.expression());
    if !matches!(string, Expression::String(_) | Expression::StringTemplate(_)) {
        return None;
    }

    let rest = attribute.text(tree.span_of(string)).strip_prefix('"')?.strip_prefix(prefix)?;
    Some(format!("\"{rest}"))
}
