//! The calls of `merge`, `concat`, `format`, and `join` that return their argument.

use super::RedundantCall;
use crate::diagnostic::refusal::FixHazard;
use crate::id::FileId;
use crate::languages::interface::UnitContext;
use crate::semantic::types::{Marks, Type, TypeShape, known_parts};
use crate::syntax::document::ValueTree;
use crate::syntax::parse::{builtin_name, span_in_tree, unwrapped};
use hcl_edit::expr::{Expression, FuncCall};

pub(super) const FUNCTIONS: &[&str] = &["concat", "format", "join", "merge"];

/// Checks the calls in one value.
pub(super) struct CallChecker<'a> {
    pub(super) context: &'a UnitContext<'a>,
    pub(super) file: FileId,
    pub(super) tree: &'a ValueTree<'a>,
}

impl CallChecker<'_> {
    pub(super) fn check<'e>(&self, call: &'e FuncCall) -> Option<RedundantCall<'e>> {
        if call.args.expand_final() || call.args.len() > 2 {
            return None;
        }

        let name = builtin_name(call).filter(|name| FUNCTIONS.contains(name))?;
        let mut arguments = call.args.iter();
        let found = match (name, arguments.next()?, arguments.next()) {
            ("merge", map, None) => self.check_merge(map),
            ("concat", list, None) => self.check_concat(list),
            ("format", text, None) => self.check_text(text),
            ("format", format, Some(value)) if unwrapped(format).as_str() == Some("%s") => {
                self.check_string(value, "formatting a string with `%s` has no effect")
            }
            ("join", separator, Some(list)) => self.check_join(separator, list),
            _ => None,
        };
        found.filter(|_| self.context.has_function(name))
    }

    fn check_merge<'e>(&self, map: &'e Expression) -> Option<RedundantCall<'e>> {
        // `merge(null)` is `{}`, which can be the point of the call.
        let expects_null = || self.context.may_expect_null(self.file, self.tree.span_of(map), map);
        (self.type_of(map).is_keyed() && !expects_null())
            .then(|| self.keeping(map, "`merge` has no effect on a single map"))
    }

    fn check_concat<'e>(&self, list: &'e Expression) -> Option<RedundantCall<'e>> {
        let value = Some(self.type_of(list)).filter(Type::is_list_or_tuple)?;
        let mut found = self.keeping(list, "`concat` has no effect on a single list");

        // A safe fix would erase the sign that the lists were meant to be joined.
        if value.element().is_sequence() || value.parts().any(Type::is_sequence) {
            found.hazard = Some(FixHazard::MissingExpansion);
        }
        Some(found)
    }

    /// Checks a format that gets no values.
    fn check_text<'e>(&self, text: &'e Expression) -> Option<RedundantCall<'e>> {
        let source = &self.tree.source()[span_in_tree(unwrapped(text)).range()];
        let value = self.type_of(text);
        let has_verb = source.contains('%')
            || value.text().is_some_and(|text| known_parts(text).any(|part| part.contains('%')));
        if has_verb || !is_written_string(unwrapped(text)) {
            return None;
        }

        let mut found =
            self.check_string(text, "`format` has no effect without a `%` in its text")?;
        if source.contains("${") {
            found.hazard = Some(FixHazard::InterpolatedVerb);
        }
        Some(found)
    }

    fn check_join<'e>(
        &self,
        separator: &Expression,
        list: &'e Expression,
    ) -> Option<RedundantCall<'e>> {
        let element = unwrapped(list).as_array().filter(|list| list.len() == 1)?.get(0)?;
        let mut found = self.check_string(element, "`join` has no effect on a single string")?;

        // The result is sensitive or unknown if the separator is.
        if !unwrapped(separator).is_str() {
            found.hazard.get_or_insert(FixHazard::NeedsDependencies);
        }
        Some(found)
    }

    /// Checks a `value` that the call would convert if it weren't a string.
    fn check_string<'e>(
        &self,
        value: &'e Expression,
        message: &'static str,
    ) -> Option<RedundantCall<'e>> {
        let is_string = is_written_string(unwrapped(value))
            || matches!(self.type_of(value).shape(), TypeShape::String(_));
        is_string.then(|| self.keeping(value, message))
    }

    /// Returns the call that can be replaced by its argument `kept`, if that is never `null`. Terraform must know that
    /// too while the value is unknown, as it does for the result of the call.
    fn keeping<'e>(&self, kept: &'e Expression, message: &'static str) -> RedundantCall<'e> {
        let (code, value) = (unwrapped(kept), self.type_of(kept));
        let is_literal =
            is_written_string(code) || code.is_array() || code.is_object() || code.is_for_expr();

        let hazard =
            if is_literal || (value.is_present() && !value.marks().intersects(Marks::DEFERRED)) {
                None
            } else if value.is_never_null() {
                Some(FixHazard::UnknownNullTest)
            } else {
                Some(FixHazard::Null)
            };
        RedundantCall { message, kept, hazard }
    }

    fn type_of(&self, expression: &Expression) -> Type {
        self.context.type_at(self.file, self.tree.span_of(expression))
    }
}

fn is_written_string(expression: &Expression) -> bool {
    expression.is_str() || expression.is_string_template() || expression.is_heredoc_template()
}
