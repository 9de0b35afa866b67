//! Checks the value of an argument against the rules of its provider: allowed values, limits, patterns
//! and formats.
//!
//! Finding the span of a part of a value is slow. The checks therefore return diagnostics with
//! `Span::default()`, and [`RuleChecker::report`] sets the real span.

use super::primitive_rules::{PrimitivePart, as_float};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::facts::InstanceKey;
use crate::languages::terraform::providers::SchemaFit;
use crate::messages::out_of_bounds;
use crate::messages::value_not_permitted::{self, AcceptedValues};
use crate::providers::{
    ChangeableRule, Flags, MemberRules, SchemaMember, StringFormat, VersionFit,
};
use crate::schema::evaluate::place;
use crate::schema::types::fit::Step;
use crate::semantic::types::{Certainty, Marks, PathKey, Type, TypeProblem, TypeShape, convert};
use crate::span::Span;
use crate::suggest::{nearest_names, similar_name};
use crate::syntax::document::Node;
use crate::syntax::json;
use crate::syntax::lexer::lex;
use crate::syntax::literal::bare;
use crate::syntax::token::TokenKind;
use smol_str::SmolStr;

/// Maximum number of allowed values that a message lists.
const MAX_LISTED_VALUES: usize = 12;

/// The parts of a value that break rules.
#[derive(Default)]
pub(crate) struct BrokenRules {
    pub(crate) problems: Vec<TypeProblem>,
    /// Whether a broken rule is not reported, because the provider version in use may not have the rule.
    pub(crate) has_unchecked_rule: bool,
}

/// A function that computes the path of the argument in the schema, such as `["aws_instance", "ami"]`.
type SchemaPath<'a> = &'a dyn Fn() -> Option<Vec<String>>;

/// Checks each part of `value` against its rules. The value must have the right type.
pub(crate) fn find_broken_rules(
    argument: Node<'_>,
    value: &Type,
    member: &SchemaMember,
    schema_fit: &SchemaFit,
    schema_path: SchemaPath<'_>,
) -> BrokenRules {
    let mut checker = RuleChecker {
        argument,
        schema_fit,
        schema_path,
        path: Vec::new(),
        member_names: Vec::new(),
        result: BrokenRules::default(),
    };
    checker.visit(value, member, 0);
    checker.result
}

/// The result of checking a string or a number against its rules.
enum RuleVerdict {
    Accepted,
    Rejected(Box<Diagnostic>),
    /// The value breaks a rule that the provider version in use may not have.
    Uncertain,
}

impl From<Option<Diagnostic>> for RuleVerdict {
    fn from(diagnostic: Option<Diagnostic>) -> Self {
        diagnostic.map(Box::new).map_or(Self::Accepted, Self::Rejected)
    }
}

/// A visitor for the parts of the value of one argument.
struct RuleChecker<'a> {
    argument: Node<'a>,
    schema_fit: &'a SchemaFit,
    schema_path: SchemaPath<'a>,
    /// The keys that lead from the value of the argument to the current part.
    path: Vec<PathKey>,
    /// The keys in `path` that name members in the schema.
    member_names: Vec<SmolStr>,
    result: BrokenRules,
}

impl RuleChecker<'_> {
    /// Checks a value and its parts. `depth` is the number of collections of `member` around the value:
    /// for a `list(string)`, it is 0 for the list and 1 for its strings.
    fn visit(&mut self, value: &Type, member: &SchemaMember, depth: usize) {
        if !value.is_present() || !member.contains(Flags::VALUE_RULES) {
            return;
        }

        if value.is_primitive() {
            match self.check_primitive(value, member) {
                RuleVerdict::Accepted => {}
                RuleVerdict::Rejected(diagnostic) if !self.is_accepted_later(value) => {
                    self.report(*diagnostic, value);
                }
                RuleVerdict::Rejected(_) | RuleVerdict::Uncertain => {
                    self.result.has_unchecked_rule = true;
                }
            }
            return;
        }

        // The limits for the number of elements apply to the outermost collection.
        if depth == 0
            && !member.layers.is_empty()
            && let Some(rules) = member.rules()
            && let Some(diagnostic) = check_element_count(value, member, rules)
        {
            if self.is_accepted_later(value) {
                self.result.has_unchecked_rule = true;
            } else {
                self.report(diagnostic, value);
            }
        }

        self.visit_parts(value, member, depth);
    }

    /// Checks the elements of a collection, or the attributes of an object.
    fn visit_parts(&mut self, value: &Type, member: &SchemaMember, depth: usize) {
        for (index, part) in value.parts().enumerate() {
            let name = value.fields().map(|fields| &fields[index].name);
            let key = match name {
                Some(name) => PathKey::Name(name.clone()),
                None => PathKey::Index(index),
            };
            let part = part.clone().marked(value.marks());

            self.path.push(key);
            if depth < member.layers.len() {
                self.visit(&part, member, depth + 1);
            } else if let Some(field) = name.and_then(|name| member.get(name)) {
                self.member_names.push(field.name.clone());
                self.visit(&part, field, 0);
                self.member_names.pop();
            }
            self.path.pop();
        }
    }

    /// Returns the span of the current part.
    fn span(&self) -> Span {
        match self.argument.value() {
            Some(syntax) => place(self.argument.document().text(), syntax, &Step::path(&self.path)),
            None => self.argument.name_span(),
        }
    }

    /// Records a diagnostic at the current part, whose value is `value`.
    fn report(&mut self, diagnostic: Diagnostic, value: &Type) {
        let mut diagnostic =
            self.schema_fit.adjust_rule_violation(Diagnostic { span: self.span(), ..diagnostic });
        let mut certainty = Certainty::of(value);

        // The provider only checks a string once all of it is known, which can be after the plan. So a
        // partly unknown string only gets a warning.
        if value.is_primitive() && !value.is_constant() {
            diagnostic = diagnostic.likely_mistake();
            certainty = Certainty::Evaluated;
        }

        // The elements of `cidr_blocks = var.offices` share a span, so a baseline has to count them.
        if !self.path.is_empty() {
            diagnostic.nest_in_instance(&[InstanceKey::Unnamed(self.result.problems.len())]);
        }
        self.result.problems.push(TypeProblem::failure(certainty, diagnostic));
    }

    /// Checks whether a rule for the current part is stable across provider versions. A stable rule can be expected
    /// in the version in use, even if the schema is from a different version.
    fn is_stable(&self, rule: ChangeableRule) -> bool {
        let SchemaFit { provider, kind, .. } = self.schema_fit;
        self.with_member_path(|path| provider.is_stable(rule, *kind, path)).unwrap_or(false)
    }

    /// Checks whether a later release accepts the current part, and the version in use might have its rules.
    fn is_accepted_later(&self, value: &Type) -> bool {
        let SchemaFit { provider, kind, .. } = self.schema_fit;
        let later = self.with_member_path(|path| provider.members_with_later_rules(*kind, path));

        later.iter().flatten().any(|member| {
            if value.is_primitive() {
                matches!(self.check_primitive(value, member), RuleVerdict::Accepted)
            } else {
                member
                    .rules()
                    .is_some_and(|rules| check_element_count(value, member, rules).is_none())
            }
        })
    }

    /// Calls `look_up` with the path of the current part in the schema, if that path is known.
    fn with_member_path<T>(&self, look_up: impl FnOnce(&[&str]) -> T) -> Option<T> {
        let argument_path = (self.schema_path)()?;

        let field_names = self.member_names.iter().map(|name| &**name);
        let path: Vec<&str> = argument_path.iter().map(String::as_str).chain(field_names).collect();
        Some(look_up(&path))
    }

    /// Checks a string or a number against the rules of `member`, up to the first rule that it breaks.
    fn check_primitive(&self, value: &Type, member: &SchemaMember) -> RuleVerdict {
        let Some(rules) = member.rules() else { return RuleVerdict::Accepted };

        // The rules apply to the value that the provider gets: `"01"` is `1` in an argument for a number.
        let is_number = member.is_number();
        let target = if is_number { Type::NUMBER } else { Type::STRING };
        let Ok(converted) = convert(value, &target) else { return RuleVerdict::Accepted };
        let as_string =
            if is_number { convert(&converted, &Type::STRING) } else { Ok(converted.clone()) };
        let Ok(as_string) = as_string else { return RuleVerdict::Accepted };
        let Some(text) = as_string.text() else { return RuleVerdict::Accepted };

        let primitive = PrimitivePart {
            name: &member.name,
            rules,
            text,
            is_constant: as_string.is_constant(),
            is_secret: value.marks().intersects(Marks::SECRET) || member.is(Flags::SENSITIVE),
        };

        let empty_text = if is_number { "0" } else { "" };
        let is_exception = (rules.allows_empty && primitive.text == empty_text)
            || rules.exceptions.iter().any(|exception| primitive.may_be(exception));
        if is_exception {
            RuleVerdict::Accepted
        } else if !rules.values.is_empty() {
            self.check_allowed_values(&primitive)
        } else if matches!(converted.shape(), TypeShape::Number(_)) {
            primitive.check_range().into()
        } else {
            self.check_string(&primitive)
        }
    }

    /// Checks the length, the characters, the format and the pattern of a string.
    fn check_string(&self, string: &PrimitivePart<'_>) -> RuleVerdict {
        let diagnostic = string
            .check_length()
            .or_else(|| string.check_characters())
            .or_else(|| self.check_format(string));
        if let Some(diagnostic) = diagnostic {
            return RuleVerdict::Rejected(diagnostic.into());
        }

        let Some(mismatch) = string.check_pattern() else { return RuleVerdict::Accepted };

        // Patterns change between versions more often than the other rules.
        if self.schema_fit.has_certain_rules() || self.is_stable(ChangeableRule::Pattern) {
            RuleVerdict::Rejected(mismatch.into())
        } else {
            RuleVerdict::Uncertain
        }
    }

    /// Checks the format of a string, and shows where invalid JSON has its first error.
    fn check_format(&self, string: &PrimitivePart<'_>) -> Option<Diagnostic> {
        let diagnostic = string.check_format()?;
        if string.rules.format != Some(StringFormat::Json) {
            return Some(diagnostic);
        }

        let span = self.span();
        Some(json::point_to_error(diagnostic, string.text, self.argument.text(span), span))
    }

    /// Checks that a value is among the values that the rules list.
    fn check_allowed_values(&self, primitive: &PrimitivePart<'_>) -> RuleVerdict {
        let PrimitivePart { rules, text, .. } = *primitive;

        // Fast path: an exact match needs no list of strings.
        if primitive.is_constant && rules.values.iter().any(|value| value == text) {
            return RuleVerdict::Accepted;
        }
        let allowed_values = rules.allowed_texts();
        if allowed_values.iter().any(|value| primitive.may_be(value)) {
            return RuleVerdict::Accepted;
        }

        // If the version in use may be newer than the schema, it may allow more values. A near miss of an allowed
        // value is reported anyway, since it is probably a typo.
        let is_near_miss = primitive.is_constant && rules.is_near_miss(text);
        if self.schema_fit.provider.fit_of_rules() == VersionFit::Uncertain
            && !is_near_miss
            && !self.is_stable(ChangeableRule::Values)
        {
            return RuleVerdict::Uncertain;
        }

        RuleVerdict::Rejected(self.diagnose_unlisted_value(primitive, &allowed_values).into())
    }

    /// Returns the diagnostic for a value that is not one of the `allowed_values`.
    fn diagnose_unlisted_value(
        &self,
        primitive: &PrimitivePart<'_>,
        allowed_values: &[String],
    ) -> Diagnostic {
        let PrimitivePart { name, rules, text, .. } = *primitive;
        let Some(shown_text) = primitive.display_text() else {
            return value_not_permitted::invalid_secret(Span::default(), name);
        };

        let SchemaFit { provider, kind, .. } = self.schema_fit;
        let later_release = |path: &[&str]| provider.later_release_allowing(text, *kind, path);
        if let Some(version) = self.with_member_path(later_release).flatten() {
            let accepted = AcceptedValues::InLaterRelease(provider.address(), version.to_string());
            return value_not_permitted::invalid(Span::default(), name, &shown_text, accepted);
        }

        let words: Vec<&str> = allowed_values.iter().map(String::as_str).collect();
        let respelled = rules.respelled(text);
        // `python3.14` is another version than `python3.10`, and no typo of it.
        let typo_of = || similar_name(text, &words).filter(|word| !is_other_number(text, word));
        let accepted = match respelled.as_deref().or_else(typo_of) {
            Some(suggestion) => AcceptedValues::Similar(suggestion, self.span_inside_quotes(text)),
            None if allowed_values.len() > MAX_LISTED_VALUES => {
                AcceptedValues::Nearest(nearest_names(text, &words), words.len())
            }
            None => AcceptedValues::Values(allowed_values.to_vec()),
        };
        value_not_permitted::invalid(Span::default(), name, &shown_text, accepted)
    }

    /// Returns the span between the quotes if the current part is written as the literal `"text"`.
    fn span_inside_quotes(&self, text: &str) -> Option<Span> {
        let span = self.span();
        let source = self.argument.text(span);
        let tokens = lex(source);

        let [open, content, _close] = bare(&tokens) else { return None };
        let is_literal = open.kind == TokenKind::OpenQuote && content.text(source) == text;
        if is_literal { Some(content.span.shifted(span.start)) } else { None }
    }
}

/// Checks whether two values only differ in their digits.
fn is_other_number(first: &str, second: &str) -> bool {
    let without_digits = |text: &str| text.replace(|c: char| c.is_ascii_digit(), "");
    without_digits(first) == without_digits(second)
}

/// Checks the number of elements of a collection.
fn check_element_count(
    value: &Type,
    member: &SchemaMember,
    rules: &MemberRules,
) -> Option<Diagnostic> {
    // The conversion to a set removes duplicates.
    let length = convert(value, &member.constraint()).ok()?.length()?;
    let limit = rules.count.broken_by(as_float(length))?;
    Some(out_of_bounds::out_of_bounds(
        Span::default(),
        &member.name,
        &limit,
        Some("element"),
        Some(&length.to_string()),
    ))
}
