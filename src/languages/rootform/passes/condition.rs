//! The conditions of a Rootform source with their suspicious parts, and the edits that fix them.
//! Shared by the lints about conditions.

use super::Source;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Fix, Safety};
use crate::languages::rootform::expression::ParsedExpr;
use crate::languages::rootform::model::{ConditionKind, Field, File};
use crate::languages::rootform::typing::MAX_BYTES;
use crate::semantic::condition::expr::{Binary, Expr, Kind};
use crate::semantic::condition::{ConditionText, Observation, is_independent, review};
use crate::span::Span;
use crate::syntax::edit::Comments;
use smallvec::{SmallVec, smallvec};
use std::cell::OnceCell;

/// The conditions of a source, computed on demand.
#[derive(Default)]
pub(crate) struct Conditions<'a, 't>(OnceCell<Vec<Condition<'a, 't>>>);

/// A condition that is valid at its position. Invalid conditions are not checked further.
pub(crate) struct Condition<'a, 't> {
    /// The attribute.
    pub(crate) kind: ConditionKind,
    /// The span of the attribute, from its name to the end of its value.
    pub(crate) attribute: Span,
    /// The expression.
    pub(crate) parsed: &'a ParsedExpr<'t>,
    /// The suspicious parts.
    pub(crate) observations: Vec<Observation<'a, 't>>,
}

impl<'a, 't> Condition<'a, 't> {
    fn new(kind: ConditionKind, attribute: Span, parsed: &'a ParsedExpr<'t>) -> Self {
        let observations =
            if is_independent(&parsed.expr) { Vec::new() } else { review(&parsed.expr) };
        Self { kind, attribute, parsed, observations }
    }

    /// Checks whether the condition can grow by this number of bytes.
    pub(crate) const fn has_room_for(&self, bytes: usize) -> bool {
        self.parsed.bytes + bytes <= MAX_BYTES
    }

    /// Checks whether `expr` is the whole condition.
    pub(crate) fn is_whole(&self, expr: &Expr) -> bool {
        std::ptr::eq(self.parsed.expr.bare(), expr.bare())
    }

    /// Calls `visit` with every comparison in the condition.
    pub(crate) fn comparisons(&self, mut visit: impl FnMut(&'a Expr<'t>, &'a Binary<'t>)) {
        let mut stack: SmallVec<[_; 8]> = smallvec![&self.parsed.expr];
        while let Some(expr) = stack.pop() {
            let expr = expr.bare();
            match &expr.kind {
                Kind::Not(inner) => stack.push(inner),
                Kind::Binary(binary) => {
                    if !binary.operator.is_logical() {
                        visit(expr, binary);
                    }
                    stack.extend([&binary.right, &binary.left]);
                }
                _ => {}
            }
        }
    }
}

impl<'a, 't> Source<'a, 't> {
    /// Returns the conditions, in the order of rules and policies.
    pub(crate) fn conditions(&self) -> &[Condition<'a, 't>] {
        self.conditions.0.get_or_init(|| valid_conditions(self.file))
    }

    /// Returns the suspicious parts of all conditions.
    pub(crate) fn observations(&self) -> impl Iterator<Item = &Observation<'a, 't>> {
        self.conditions().iter().flat_map(|condition| &condition.observations)
    }

    /// Returns the text of the source, to quote and edit its conditions.
    pub(crate) const fn text(&self) -> ConditionText<'t> {
        ConditionText::new(self.document)
    }

    /// Returns the source of `expr` for a message.
    pub(crate) fn quote(&self, expr: &Expr) -> String {
        self.text().quote(expr)
    }

    /// Adds a fix to `diagnostic` that removes a whole attribute. It is unsafe if comments
    /// around the attribute could end up next to another attribute.
    pub(crate) fn without_attribute(
        &self,
        diagnostic: Diagnostic,
        attribute: Span,
        title: String,
        safety: Safety,
    ) -> Diagnostic {
        let attribute = self.document.edit(attribute);
        if let Some(edit) = attribute.remove(Comments::Refuse) {
            return diagnostic.fix(Fix::new(title, safety, [edit]));
        }

        match attribute.remove(Comments::Keep) {
            Some(edit) => diagnostic.fix(Fix::unsafe_edits(title, [edit])),
            None => diagnostic.help(title),
        }
    }
}

fn valid_conditions<'a, 't>(file: &'a File<'t>) -> Vec<Condition<'a, 't>> {
    let mut conditions = Vec::new();

    for rule in &file.rules {
        let members = rule.composition.iter().flat_map(|composition| &composition.members);
        let member_matches = members.filter_map(|member| member.matching.as_ref());

        for matching in rule.matching.iter().chain(member_matches) {
            if let Some(Field { span, value: predicate, .. }) = &matching.predicate
                && predicate.fits
            {
                conditions.push(Condition::new(ConditionKind::Where, *span, &predicate.parsed));
            }
        }
    }

    for policy in &file.policies {
        if let Some(Field { span, value: (parsed, assertion), .. }) = &policy.assertion
            && assertion.fits
        {
            conditions.push(Condition::new(ConditionKind::Assert, *span, parsed));
        }
    }

    for (kind, Field { span, value: condition, .. }) in &file.bare_conditions {
        if condition.fits {
            conditions.push(Condition::new(*kind, *span, &condition.parsed));
        }
    }
    conditions
}

#[cfg(test)]
mod tests {
    use crate::source::file_types::FileType;
    use crate::tests::helpers::memory::lint_text;

    #[test]
    fn invalid_conditions_have_no_further_diagnostics() {
        for (test, expected) in [
            ("source.a == 1 && (true && !!(source.b == 2))", 2),
            ("source.a == (true && !!(source.b == 2))", 1),
            ("source.a == 1 && (true && !!(source.b == 2)) && source.c", 1),
        ] {
            let text = format!(
                "rule \"r\" {{\n  match {{\n    type  = \"t\"\n    where = {test}\n  }}\n\n  as = rf.concept.subnet\n}}\n"
            );
            let diagnostics = lint_text(&text, FileType::ROOTFORM);
            assert_eq!(diagnostics.len(), expected, "{test}: {diagnostics:?}");
        }
    }
}
