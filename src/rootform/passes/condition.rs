//! The conditions of a Rootform source with their suspicious parts, and the edits that fix them.
//! Shared by the lints about conditions.

use super::{Source, removal};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix, Safety};
use crate::rootform::condition::{Observation, Part, Term, is_independent, review};
use crate::rootform::expression::{Binary, Expr, Kind, ParsedExpr};
use crate::rootform::model::Field;
use crate::rootform::typing::MAX_BYTES;
use crate::schema::removal::removal as without_item;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::json::JsonString;
use crate::text::shorten;
use smallvec::{SmallVec, smallvec};
use std::cell::OnceCell;

/// The conditions of a source, computed on demand.
#[derive(Default)]
pub struct Conditions<'a, 't>(OnceCell<Vec<Condition<'a, 't>>>);

/// Attribute whose value is a condition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ConditionKind {
    /// `where` of a rule or a member.
    Where,
    /// `assert` of a policy.
    Assert,
}

/// A condition that is valid at its position. Invalid ones are not checked further.
pub struct Condition<'a, 't> {
    /// The attribute.
    pub kind: ConditionKind,
    /// The span of the attribute, from its name to the end of its value.
    pub attribute: Span,
    /// The expression.
    pub parsed: &'a ParsedExpr<'t>,
    /// The suspicious parts.
    pub observations: Vec<Observation<'a, 't>>,
}

/// Returns the source at `span` for a message: on one line, shortened, and without the escapes of a
/// JSON string.
pub fn quote(document: Document<'_>, span: Span) -> String {
    let text = document.text();
    let source = text.get(span.range()).unwrap_or_default();
    if document.is_json() && source.contains('\\') && span.start > 0 {
        let string = Span { start: span.start - 1, end: span.end + 1 };
        return shorten(&JsonString { span: string, escaped: true }.value(text));
    }
    shorten(source)
}

impl<'a, 't> Condition<'a, 't> {
    fn new(kind: ConditionKind, attribute: Span, parsed: &'a ParsedExpr<'t>) -> Self {
        let observations =
            if is_independent(&parsed.expr) { Vec::new() } else { review(&parsed.expr) };
        Self { kind, attribute, parsed, observations }
    }

    /// Checks whether the condition can grow by this number of bytes.
    pub const fn has_room_for(&self, bytes: usize) -> bool {
        self.parsed.bytes + bytes <= MAX_BYTES
    }

    /// Checks whether `expr` is the whole condition.
    pub fn is_whole(&self, expr: &Expr) -> bool {
        std::ptr::eq(self.parsed.expr.bare(), expr.bare())
    }

    /// Calls `look` with every comparison in the condition.
    pub fn comparisons(&self, mut look: impl FnMut(&'a Expr<'t>, &'a Binary<'t>)) {
        let mut left: SmallVec<[_; 8]> = smallvec![&self.parsed.expr];
        while let Some(expr) = left.pop() {
            let expr = expr.bare();
            match &expr.kind {
                Kind::Not(inner) => left.push(inner),
                Kind::Binary(binary) => {
                    if !binary.operator.is_logical() {
                        look(expr, binary);
                    }
                    left.extend([&binary.right, &binary.left]);
                }
                _ => {}
            }
        }
    }
}

impl<'a, 't> Source<'a, 't> {
    /// Returns the conditions, in the order of rules and policies.
    pub fn conditions(&self) -> &[Condition<'a, 't>] {
        self.conditions.0.get_or_init(|| {
            let mut conditions = Vec::new();
            for rule in &self.file.rules {
                let members = rule.composition.iter().flat_map(|composition| &composition.members);
                let matches =
                    rule.matching.iter().chain(members.filter_map(|m| m.matching.as_ref()));
                for Field { span, value, .. } in matches.filter_map(|m| m.predicate.as_ref()) {
                    if value.fits {
                        conditions.push(Condition::new(ConditionKind::Where, *span, &value.parsed));
                    }
                }
            }

            for policy in &self.file.policies {
                if let Some(Field { span, value: (parsed, assertion), .. }) = &policy.assertion
                    && assertion.fits
                {
                    conditions.push(Condition::new(ConditionKind::Assert, *span, parsed));
                }
            }
            conditions
        })
    }

    /// Returns the source of `expr` for a message.
    pub fn quote(&self, expr: &Expr) -> String {
        quote(self.document, expr.span)
    }

    /// Returns a part of a condition for a message, with the negation that applies to it.
    pub fn said(&self, said: &Term) -> String {
        let text = self.quote(said.expr);
        match said.expr.kind {
            _ if !said.negated => text,
            Kind::Binary(_) => format!("!({text})"),
            _ => format!("!{text}"),
        }
    }

    /// Adds a fix to `diagnostic` that removes a part of its condition, with this `title`. It
    /// is unsafe if the part contains comments, which are preserved. If they cannot be, the title
    /// becomes the help.
    pub fn without(
        &self,
        diagnostic: Diagnostic,
        part: &Part,
        title: String,
        safety: Safety,
    ) -> Diagnostic {
        self.replaced(diagnostic, part.removal, "", title, safety)
    }

    /// Like [`Source::without`], but replaces the source at `span` with `text`.
    pub fn replaced(
        &self,
        diagnostic: Diagnostic,
        span: Span,
        text: &str,
        title: String,
        safety: Safety,
    ) -> Diagnostic {
        with_fix(diagnostic, removal::keeping_comments(self.document, span, text), title, safety)
    }

    /// Like [`Source::without`], but removes a whole attribute. It is also unsafe if comments
    /// around the attribute could end up next to another one.
    pub fn without_attribute(
        &self,
        diagnostic: Diagnostic,
        attribute: Span,
        title: String,
        safety: Safety,
    ) -> Diagnostic {
        let alone = without_item(self.document, attribute).map(|edit| (edit, false));
        let edit = alone.or_else(|| Some((removal::attribute(self.document, attribute)?, true)));
        with_fix(diagnostic, edit, title, safety)
    }
}

/// Adds a fix to `diagnostic`, which is unsafe if the edit may move comments.
fn with_fix(
    diagnostic: Diagnostic,
    edit: Option<(Edit, bool)>,
    title: String,
    safety: Safety,
) -> Diagnostic {
    let Some((edit, comments)) = edit else { return diagnostic.help(title) };
    let safety = if comments { Safety::Unsafe } else { safety };
    diagnostic.fix(Fix { message: title, safety, edits: vec![edit] })
}

#[cfg(test)]
mod tests {
    #![expect(deprecated)]

    use crate::languages::FileType;
    use crate::lint::Linter;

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
            let found = Linter::default().lint(&text, FileType::ROOTFORM).diagnostics;
            assert_eq!(found.len(), expected, "{test}: {found:?}");
        }
    }
}
