//! Type constraints, such as `list(object({ port = optional(number, 80) }))`.

use super::convert::{PathKey, convert};
use super::infer::SpanMapper;
use super::scope::NoScope;
use super::source::infer;
use super::value::{CollectionKind, ObjectField, Type};
use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_type, wrong_type};
use crate::semantic::eval::{Constant, evaluate};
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
pub(crate) enum TypeConstructor<'e> {
    /// `string`
    Keyword(Type),
    /// `list(string)`, with the expression for the type of the elements.
    Collection(CollectionKind, &'e Expression),
    /// `tuple([string, number])`
    Tuple(&'e Array),
    /// `object({ name = string })`
    Object(&'e Object),
}

impl<'e> TypeConstructor<'e> {
    /// Reads the expression at `span`, or returns the reason why it is not a type.
    pub(crate) fn of(expr: &'e Expression, span: Span) -> Result<Self, Box<Diagnostic>> {
        let call = match expr {
            Expression::Variable(word) => {
                let keyword = Type::named(word).map(Self::Keyword);
                return keyword.ok_or_else(|| invalid_type::invalid_keyword(span, word).into());
            }
            Expression::FuncCall(call) if !call.name.is_namespaced() => call,
            Expression::String(text) => return Err(invalid_type::quoted(span, text).into()),
            _ => return Err(invalid_type::value_as_type(span, expr).into()),
        };

        let name = call.name.name.as_str();
        let only_argument = if call.args.len() == 1 { call.args.get(0) } else { None };
        match (name, only_argument) {
            ("list", Some(element)) => Ok(Self::Collection(CollectionKind::List, element)),
            ("set", Some(element)) => Ok(Self::Collection(CollectionKind::Set, element)),
            ("map", Some(element)) => Ok(Self::Collection(CollectionKind::Map, element)),
            ("tuple", Some(Expression::Array(items))) => Ok(Self::Tuple(items)),
            ("object", Some(Expression::Object(object))) => Ok(Self::Object(object)),
            _ => {
                let name_span = Span { end: span.end.min(span.start + name.len() as u32), ..span };
                Err(invalid_type::invalid_constructor(name_span, name).into())
            }
        }
    }
}

/// Reads the value of a `type` attribute like [`read_constraint`].
pub(crate) fn declared_type(tree: &ValueTree<'_>, diagnostics: &mut Vec<Diagnostic>) -> Type {
    read_constraint(tree.expression(), tree.source(), &|span| tree.span_in_file(span), diagnostics)
        .bounded()
}

/// Returns the type that `expr` describes, which was parsed from `text`. Invalid parts are added to
/// `diagnostics`, and are unknown.
pub(super) fn read_constraint(
    expr: &Expression,
    text: &str,
    span_in_file: SpanMapper<'_>,
    diagnostics: &mut Vec<Diagnostic>,
) -> Type {
    ConstraintReader { text, span_in_file, diagnostics }.read(expr)
}

/// A reader of type constraints that reports their invalid parts.
struct ConstraintReader<'a> {
    text: &'a str,
    span_in_file: SpanMapper<'a>,
    diagnostics: &'a mut Vec<Diagnostic>,
}

impl ConstraintReader<'_> {
    fn read(&mut self, expr: &Expression) -> Type {
        // In OpenTofu, `symbols::net::port()` is a type from a library.
        let namespace = expr.as_func_call().and_then(|call| call.name.namespace.first());
        if namespace.is_some_and(|name| name.as_str() == "symbols") {
            return Type::UNKNOWN;
        }

        match TypeConstructor::of(expr, self.span(expr)) {
            Ok(TypeConstructor::Keyword(keyword)) => keyword,
            Ok(TypeConstructor::Collection(kind, element)) => {
                Type::collection(kind, self.read(element))
            }
            Ok(TypeConstructor::Tuple(items)) => {
                Type::tuple(items.iter().map(|item| self.read(item))).or_null()
            }
            Ok(TypeConstructor::Object(object)) => self.read_object(object),
            Err(diagnostic) => self.fail(*diagnostic),
        }
    }

    /// Reads the argument of `object(…)`.
    fn read_object(&mut self, object: &Object) -> Type {
        let fields = object.iter().filter_map(|(key, value)| self.read_field(key, value.expr()));
        let object_type = Type::object(fields).or_null();

        // An invalid or repeated name drops an attribute, so the intended type is not known.
        if object_type.length() != Some(object.len()) {
            return Type::UNKNOWN;
        }
        object_type
    }

    /// Reads an attribute of an object type, such as `port = optional(number, 80)`.
    fn read_field(&mut self, key: &ObjectKey, value: &Expression) -> Option<ObjectField> {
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

        let optional = match value.as_func_call() {
            Some(call) if call.name.name.as_str() == "optional" => call,
            _ => return Some(ObjectField::new(name, self.read(value))),
        };

        let field_type = match optional.args.get(0) {
            Some(argument) if optional.args.len() <= 2 => self.read(argument),
            _ => self.fail(invalid_type::optional_arguments(self.span(value))),
        };
        let default = match optional.args.get(1) {
            Some(argument) => self.read_default(name, argument, &field_type),
            None => field_type.null(),
        };
        Some(ObjectField { default: Some(Arc::new(default)), ..ObjectField::new(name, field_type) })
    }

    /// Reads the default of the optional attribute `name`, and converts it to `field_type`.
    fn read_default(&mut self, name: &str, expr: &Expression, field_type: &Type) -> Type {
        let value = infer(&mut NoScope, expr, self.text, self.span_in_file).value;

        // The evaluator has to confirm that the default is not constant, since inference also gives up on
        // some constants, such as very large values.
        if !value.is_constant()
            && let Constant::NotConstant(_) = evaluate(expr, self.text)
        {
            return self.fail(invalid_type::computed_default(self.span(expr)));
        }

        match convert(&value, field_type) {
            Ok(converted) => converted.bounded(),
            Err(mismatches) => {
                let mismatch = &mismatches[0];
                let path = format!("{name}{}", PathKey::format_path(&mismatch.path));
                self.fail(wrong_type::mismatch(self.span(expr), &path, &mismatch.reason, None))
            }
        }
    }

    fn span(&self, node: &impl hcl_edit::Span) -> Span {
        (self.span_in_file)(node.span().map_or_default(Span::from))
    }

    /// Reports an invalid part, and returns the unknown type for it.
    fn fail(&mut self, diagnostic: Diagnostic) -> Type {
        self.diagnostics.push(diagnostic);
        Type::UNKNOWN
    }
}
