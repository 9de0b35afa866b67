//! Finds the help for the value of an attribute that does not fit its type, such as `["a"]` for `"a"`.

use super::evaluate::place;
use super::types::fit::Step;
use crate::diagnostic::Diagnostic;
use crate::semantic::types::{FailedOperation, FunctionTable, Operand, PathKey, Type};
use crate::syntax::document::ValueRef;

/// The value of an attribute, and the type that it needs.
pub(crate) struct FailedConversion<'a> {
    /// The name of the attribute.
    pub(crate) name: &'a str,
    /// The text of the file and the syntax of the value.
    pub(crate) syntax: Option<(&'a str, ValueRef<'a>)>,
    pub(crate) value: &'a Type,
    pub(crate) target: &'a Type,
    /// The functions that the value can call.
    pub(crate) functions: Option<&'static FunctionTable>,
}

impl FailedConversion<'_> {
    /// Adds a help to the diagnostic about the part at `path`, unless it has a help or a fix.
    pub(crate) fn explain(&self, mut diagnostic: Diagnostic, path: &[PathKey]) -> Diagnostic {
        if diagnostic.help.is_some() || diagnostic.fix.is_some() {
            return diagnostic;
        }

        // The remedies are written in native syntax.
        let Some((text, syntax @ ValueRef::Native(_))) = self.syntax else { return diagnostic };
        let span_at = |path: &[PathKey]| place(text, syntax, &Step::path(path));

        // A part of a computed value, such as an element of `var.subnets`, has no code of its own.
        let mut path = path;
        while let [outer @ .., _] = path
            && span_at(outer) == span_at(path)
        {
            path = outer;
        }

        let name = match path.last() {
            None => format!("{}=", self.name),
            Some(PathKey::Index(_)) => "[]=".to_owned(),
            Some(_) => "=".to_owned(),
        };
        let operands = [
            Operand { value: &part_at(self.value, path), code: &text[span_at(path).range()] },
            Operand { value: &part_at(self.target, path), code: "" },
        ];
        let functions = self.functions;
        let operation = FailedOperation {
            name: &name,
            operands: &operands,
            functions,
            is_too_new: &|_| false,
            shows_literals: false,
        };
        if let Some(remedy) = operation.remedy() {
            remedy.add_to(&mut diagnostic, span_at(path), operands[0].code);
        }
        diagnostic
    }
}

/// Returns the part of a value or a type at `path`.
fn part_at(whole: &Type, path: &[PathKey]) -> Type {
    path.iter().fold(whole.clone(), |value, key| {
        let part = match key {
            PathKey::Index(index) => value.items().and_then(|items| items.get(*index)),
            PathKey::Name(name) => value.field(name),
            PathKey::All => None,
        };
        part.cloned().unwrap_or_else(|| value.element())
    })
}
