//! Type constraints, such as `list(object({ port = optional(number, 80) }))`.

use super::convert::{Key, convert};
use super::infer::Place;
use super::scope::NoScope;
use super::source::infer;
use super::value::{Collection, Field, Type};
use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_type, wrong_type};
use crate::span::Span;
use crate::syntax::document::ValueTree;
use hcl_edit::expr::{Array, Expression, Object, ObjectKey};
use std::sync::Arc;

impl Type {
    /// Returns the type for a keyword such as `string` or `any`.
    pub(crate) fn named(word: &str) -> Option<Self> {
        match word {
            "string" => Some(Self::STRING),
            "number" => Some(Self::NUMBER),
            "bool" => Some(Self::BOOL),
            "any" => Some(Self::UNKNOWN),
            _ => None,
        }
    }
}

/// The outermost level of a type expression, in any language and in schemas.
pub(crate) enum Constructor<'e> {
    Keyword(Type),
    Collection(Collection, &'e Expression),
    Tuple(&'e Array),
    Object(&'e Object),
}

impl<'e> Constructor<'e> {
    /// Reads the expression at `span`, or returns the reason why it is not a type.
    pub(crate) fn of(expr: &'e Expression, span: Span) -> Result<Self, Box<Diagnostic>> {
        let call = match expr {
            Expression::Variable(word) => {
                let keyword = Type::named(word).map(Self::Keyword);
                return keyword.ok_or_else(|| invalid_type::word(span, word, false).into());
            }
            Expression::FuncCall(call) if !call.name.is_namespaced() => call,
            Expression::String(text) => return Err(invalid_type::quoted(span, text).into()),
            _ => return Err(invalid_type::not_a_type(span).into()),
        };

        let name = call.name.name.as_str();
        match (name, call.args.get(0).filter(|_| call.args.len() == 1)) {
            ("list", Some(of)) => Ok(Self::Collection(Collection::List, of)),
            ("set", Some(of)) => Ok(Self::Collection(Collection::Set, of)),
            ("map", Some(of)) => Ok(Self::Collection(Collection::Map, of)),
            ("tuple", Some(Expression::Array(items))) => Ok(Self::Tuple(items)),
            ("object", Some(Expression::Object(object))) => Ok(Self::Object(object)),
            _ => {
                let name_span = Span { end: span.end.min(span.start + name.len() as u32), ..span };
                Err(invalid_type::word(name_span, name, true).into())
            }
        }
    }
}

/// Returns the type that `expr` describes, which was parsed from `text`. Invalid parts are reported
/// to `out`, and are unknown.
pub(super) fn constraint(
    expr: &Expression,
    text: &str,
    place: Place<'_>,
    out: &mut Vec<Diagnostic>,
) -> Type {
    ConstraintReader { text, place, out }.read(expr)
}

/// Reads the value of a `type` attribute like [`constraint`].
pub(crate) fn declared_type(tree: &ValueTree<'_>, out: &mut Vec<Diagnostic>) -> Type {
    constraint(tree.expression(), tree.source(), &|span| tree.place(span), out).bounded()
}

/// A reader of type constraints that reports their invalid parts to `out`.
struct ConstraintReader<'a> {
    text: &'a str,
    place: Place<'a>,
    out: &'a mut Vec<Diagnostic>,
}

impl ConstraintReader<'_> {
    fn span(&self, node: &impl hcl_edit::Span) -> Span {
        (self.place)(node.span().map(Span::from).unwrap_or_default())
    }

    fn fail(&mut self, diagnostic: Diagnostic) -> Type {
        self.out.push(diagnostic);
        Type::UNKNOWN
    }

    fn read(&mut self, expr: &Expression) -> Type {
        // In OpenTofu, `symbols::net::port()` is a type from a library.
        let namespace = expr.as_func_call().and_then(|call| call.name.namespace.first());
        if namespace.is_some_and(|name| name.as_str() == "symbols") {
            return Type::UNKNOWN;
        }

        match Constructor::of(expr, self.span(expr)) {
            Ok(Constructor::Keyword(of)) => of,
            Ok(Constructor::Collection(kind, of)) => Type::collection(kind, self.read(of)),
            Ok(Constructor::Tuple(items)) => {
                Type::tuple(items.iter().map(|item| self.read(item))).or_null()
            }
            Ok(Constructor::Object(object)) => {
                let fields = object.iter().filter_map(|(key, of)| self.field(key, of.expr()));
                let whole = Type::object(fields).or_null();
                // An invalid or repeated name drops an attribute, so the intended type is not known.
                if whole.length() == Some(object.len()) { whole } else { Type::UNKNOWN }
            }
            Err(diagnostic) => self.fail(*diagnostic),
        }
    }

    /// Reads an attribute of an object type, such as `port = optional(number, 80)`.
    fn field(&mut self, key: &ObjectKey, value: &Expression) -> Option<Field> {
        let name = match key {
            ObjectKey::Ident(name) => name.as_str(),
            // The parser reads the names `null`, `true` and `false` as literals.
            ObjectKey::Expression(word @ (Expression::Null(_) | Expression::Bool(_))) => {
                self.text.get(hcl_edit::Span::span(word)?)?
            }
            // Only the stand-in for a repeated key has no place in the source.
            ObjectKey::Expression(repeated) if hcl_edit::Span::span(repeated).is_none() => {
                self.fail(invalid_type::repeated_attribute(self.span(value)));
                return None;
            }
            ObjectKey::Expression(other) => {
                self.fail(invalid_type::attribute_name(self.span(other)));
                return None;
            }
        };

        let call = match value.as_func_call() {
            Some(call) if call.name.name.as_str() == "optional" => call,
            _ => return Some(Field::new(name, self.read(value))),
        };

        let of = match call.args.get(0) {
            Some(of) if call.args.len() <= 2 => self.read(of),
            _ => self.fail(invalid_type::optional_arguments(self.span(value))),
        };
        let default = match call.args.get(1) {
            Some(written) => self.default_value(name, written, &of),
            None => of.null(),
        };
        Some(Field { default: Some(Arc::new(default)), ..Field::new(name, of) })
    }

    /// Reads the default of the optional attribute `name`, and converts it to the type `of`.
    fn default_value(&mut self, name: &str, expr: &Expression, of: &Type) -> Type {
        let value = infer(&mut NoScope, expr, self.text, self.place).of;
        // The evaluator has to confirm that the default is not constant, since inference also gives up on
        // some constants, such as very large ones.
        if !value.is_constant()
            && let crate::eval::Constant::NotConstant(_) = crate::eval::evaluate(expr, self.text)
        {
            return self.fail(invalid_type::computed_default(self.span(expr)));
        }

        match convert(&value, of) {
            Ok(converted) => converted.bounded(),
            Err(mismatches) => {
                let first = &mismatches[0];
                let path = format!("{name}{}", Key::written(&first.path));
                self.fail(wrong_type::mismatch(self.span(expr), &path, &first.reason, None))
            }
        }
    }
}
