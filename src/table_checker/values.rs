//! The types of attributes and definitions, and their checks against the declared types.

use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_value, invalid_version, unknown_block, wrong_type};
use crate::schema::evaluate::place;
use crate::schema::types::fit::Step;
use crate::span::Span;
use crate::syntax::document::{Document, ValueRef};
use crate::syntax::parse::expression;
use crate::table_checker::scope::InAttribute;
use crate::table_checker::{Checker, Node, has_placeholder};
use crate::types::{
    Collection, Inferred, Key, Marks, Scope, Type, constraint, convert, infer, infer_json,
    infer_tokens,
};
use crate::version::Constraint;

/// Maximum length of a chain of definitions that inference follows at once.
const MAX_DEPTH: usize = 12;

/// Infers a value. Returns `None` if it cannot be parsed.
pub(crate) fn infer_value(
    scope: &mut dyn Scope,
    document: Document<'_>,
    value: ValueRef<'_>,
) -> Option<Inferred> {
    let (text, span) = (document.text(), value.span());
    match value {
        ValueRef::Json(value) => Some(infer_json(Some(scope), text, value)),
        ValueRef::Native(tokens) => infer_tokens(scope, text, tokens).or_else(|| {
            // Parsing long heredocs would take most of the time.
            if value.is_plain_text() {
                return Some(Type::STRING.into());
            }
            Some(infer(scope, document.expression(value)?, &text[span.range()], &|it| {
                it.shifted(span.start)
            }))
        }),
    }
}

/// Reports the parts of a value of the type `of` that do not fit `target`.
pub(crate) fn mismatches(
    text: &str,
    (name, value): (&str, ValueRef<'_>),
    of: &Type,
    target: &Type,
) -> Vec<Diagnostic> {
    let all = convert(of, target).err().unwrap_or_default().into_iter();
    all.map(|mismatch| {
        let span = place(text, value, &Step::path(&mismatch.path));
        let name = format!("{name}{}", Key::written(&mismatch.path));
        Diagnostic {
            mild: !mismatch.is_certain,
            ..wrong_type::mismatch(span, &name, &mismatch.reason, None)
        }
    })
    .collect()
}

/// Checks whether Go reads `text` as a duration.
fn is_duration(text: &str) -> bool {
    let text = text.strip_prefix(['+', '-']).unwrap_or(text);
    let is_numeric = |c: char| c.is_ascii_digit() || c == '.';
    let mut units = text.split(is_numeric).filter(|unit| !unit.is_empty());
    let mut numbers = text.split(|c| !is_numeric(c)).filter(|number| !number.is_empty());
    text == "0"
        || (text.starts_with(is_numeric)
            && !text.ends_with(is_numeric)
            && numbers.all(|number| number.parse::<f64>().is_ok())
            && units.all(|unit| ["ns", "us", "µs", "μs", "ms", "s", "m", "h"].contains(&unit)))
}

impl<'a> Checker<'a> {
    /// Returns the type of an attribute. The first call reports the mistakes in its value.
    pub(crate) fn type_of(&mut self, at: Node<'a>) -> Type {
        if let Some(known) = &self.types[at.id] {
            return known.clone();
        }
        let Some(value) = at.value().filter(|_| self.depth < MAX_DEPTH) else {
            return Type::UNKNOWN;
        };
        self.types[at.id] = Some(Type::UNKNOWN);
        self.depth += 1;
        let of = match (at.parent().map(Node::name), at.name()) {
            (Some("variable"), "type") if at.rules.is_some() => self.constraint(at),
            (Some("dynamic"), "iterator")
            | (Some("function"), "params" | "variadic_params" | "variadic_param") => None,
            _ => self.infer(at, value),
        };
        self.depth -= 1;
        self.types[at.id].insert(of.unwrap_or(Type::UNKNOWN)).clone()
    }

    fn infer(&mut self, at: Node<'a>, value: ValueRef<'a>) -> Option<Type> {
        let Some(Inferred { of, problems }) =
            infer_value(&mut InAttribute { checker: self, at }, at.document, value)
        else {
            self.names
                .computed
                .extend(self.tool.kinds.iter().map(|kind| (kind.noun, at.file, at.span())));
            return None;
        };
        // An unknown item is reported as a whole.
        let schema = self.tool.schema.root().0;
        let is_unknown = at.ancestors().any(|it| {
            let is_closed = it.parent().map_or(it.block().is_some(), |outer| {
                outer.body.is_some_and(|id| !schema.body(id).open)
            });
            is_closed && it.rules.is_none() && it.body.is_none()
        });
        let mut collections = at.ancestors().filter_map(|it| it.generator()?.attribute("for_each"));
        let is_optional = collections.any(|it| self.type_of(it).length() < Some(1));
        for problem in problems.into_iter().filter(|_| !is_unknown) {
            let found = problem.into_diagnostic(true);
            self.report(at, if is_optional { found.mild() } else { found });
        }
        Some(of)
    }

    fn constraint(&mut self, at: Node<'a>) -> Option<Type> {
        let (span, out) = (at.span(), &mut self.found[at.file]);
        if at.document.is_json() {
            let source = at.value()?.string(at.document.text())?.text;
            return Some(constraint(&expression(&source)?, &source, &|_| span, out).bounded());
        }
        Some(
            constraint(at.expression()?, at.text(span), &|it| it.shifted(span.start), out)
                .bounded(),
        )
    }

    pub(crate) fn type_of_definition(&mut self, id: usize) -> Type {
        let node = self.defining(id);
        let default = match (node.top().name(), node.value()) {
            ("locals", Some(_)) => return self.type_of(node),
            (_, Some(_)) => Some(node),
            ("local", _) => {
                return node.attribute("expression").map_or(Type::UNKNOWN, |it| self.type_of(it));
            }
            ("variable", _) => match node.attribute("type") {
                Some(declared) => return self.type_of(declared).without_defaults(),
                None => node.attribute("default"),
            },
            _ => None,
        };
        // Another value can replace a default, but has to be of the same kind.
        match default.map(|it| self.type_of(it)) {
            Some(of) if of.is_primitive() => of.erased(),
            Some(of) if of.is_keyed() => Type::collection(Collection::Mapping, Type::UNKNOWN),
            Some(of) if of.is_sequence() => Type::collection(Collection::Sequence, Type::UNKNOWN),
            _ => Type::UNKNOWN,
        }
    }

    /// Reports the parts of an attribute that do not fit `target`.
    pub(crate) fn expect(&mut self, at: Node<'a>, target: &Type) {
        let (of, Some(value)) = (self.type_of(at), at.value()) else { return };
        if !self.has_schema[at.file] {
            self.found[at.file].extend(mismatches(
                at.document.text(),
                (at.name(), value),
                &of,
                target,
            ));
        }
    }

    /// Reports an attribute whose type is known and fails `test`. `noun` describes the expected type.
    pub(crate) fn expect_kind(&mut self, at: Node<'a>, test: fn(&Type) -> bool, noun: &str) {
        let of = self.type_of(at);
        if !of.is_unknown() && !of.is_null() && !test(&of) {
            self.report_structure(
                at,
                wrong_type::mismatch(at.span(), at.name(), &of.instead_of(noun), None),
            );
        }
    }

    pub(crate) fn expect_versions(&mut self, at: Node<'a>) -> Option<Constraint> {
        let of = self.type_of(at);
        let parsed =
            Constraint::parse(of.as_str().filter(|it| !it.is_empty() && !has_placeholder(it))?);
        parsed.map_err(|clause| self.report(at, invalid_version::invalid(at.span(), clause))).ok()
    }

    /// Returns the string of an attribute, or the strings in its list or map, each with its span. Those
    /// that are not known are `None`.
    pub(crate) fn strings(&mut self, at: Node<'a>) -> Vec<(Option<String>, Span)> {
        let (of, Some(value)) = (self.type_of(at), at.value()) else { return Vec::new() };
        let text = |of: &Type| of.as_str().filter(|it| !has_placeholder(it)).map(str::to_owned);
        if let Some(items) = of.items() {
            let written = value
                .elements(at.document.text())
                .filter(|it| it.len() == items.len())
                .unwrap_or_default();
            return items
                .iter()
                .enumerate()
                .map(|(n, of)| (text(of), written.get(n).unwrap_or(&value).span()))
                .collect();
        }
        match at.document.entries(value).filter(|it| !it.is_empty()) {
            Some(entries) => entries
                .iter()
                .map(|(key, value)| (of.field(&key.text).and_then(text), value.span()))
                .collect(),
            None => vec![(text(&of), at.span())],
        }
    }

    pub(crate) fn check_value(&mut self, at: Node<'a>) {
        let (of, parent) = (self.type_of(at), at.parent());
        let in_values =
            |it: Node<'_>| it.body.is_some() && matches!(it.name(), "locals" | "variables");
        if at.block().is_some() && parent.is_some_and(in_values) {
            self.report_structure(at, unknown_block::not_an_attribute(at.key()));
        }
        let Some(rules) = at.rules else { return };
        let declared =
            parent.filter(|_| at.name() == "default").and_then(|it| it.attribute("type"));
        let target = declared.map_or_else(|| rules.of.constraint(), |it| self.type_of(it));
        self.expect(at, &target);
        match at.name() {
            "default" => self.validate_default(at, &target),
            "for_each" => self.expect_kind(at, |of| !of.is_primitive(), "a list or a map"),
            _ if target.is_sequence()
                && of.items().is_some_and(|all| {
                    all.iter().any(|it| it.is_null() && it.marks() == Marks::NONE)
                }) =>
            {
                self.report_structure(
                    at,
                    invalid_value::expected(at.span(), at.name(), "a list without `null`"),
                );
            }
            _ => {}
        }
        let is_integer = matches!(rules.of, crate::schema::types::Type::Number);
        if !is_integer
            && self.tool.durations.contains(&at.name())
            && of
                .as_str()
                .is_some_and(|it| !it.is_empty() && !has_placeholder(it) && !is_duration(it))
        {
            self.report_structure(
                at,
                invalid_value::expected(
                    at.span(),
                    at.name(),
                    "a duration such as `90s` or `1h30m`",
                ),
            );
        } else if is_integer
            && at.name() != "weight"
            && of.as_number().is_some_and(|it| !it.is_whole())
        {
            self.report_structure(
                at,
                invalid_value::expected(at.span(), at.name(), "a whole number"),
            );
        }
    }
}

/// Checks whether an attribute is the default of a variable.
pub(crate) fn is_default(at: Node<'_>) -> bool {
    let top = at.top().name();
    top == "variables" || (top == "variable" && at.name() == "default")
}
