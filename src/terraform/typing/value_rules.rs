//! Checks the value of an argument against the rules of its provider: allowed values, limits, patterns
//! and formats.
//!
//! Finding the span of a part of a value is slow. The checks therefore return diagnostics with
//! `Span::default()`, and [`RuleChecker::report`] sets the real span.

use crate::diagnostic::Diagnostic;
use crate::messages::value_not_permitted::{self, AcceptedValues};
use crate::messages::{invalid_value, out_of_bounds, pattern_mismatch};
use crate::providers::{ChangeableRule, MemberRules, SchemaMember, VersionFit, flag};
use crate::schema::evaluate::place;
use crate::schema::types::fit::Step;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::Node;
use crate::syntax::lexer::lex;
use crate::syntax::literal::bare;
use crate::syntax::token::TokenKind;
use crate::terraform::policies::USER_DATA;
use crate::terraform::providers::SchemaFit;
use crate::text::spelled;
use crate::types::{
    Certainty, Marks, PathKey, Type, TypeProblem, TypeShape, convert, known_parts, may_equal,
};
use smol_str::SmolStr;

/// Maximum number of allowed values that are listed.
const MAX_LISTED: usize = 12;

/// The parts of a value that break rules.
#[derive(Default)]
pub(crate) struct BrokenRules {
    pub(crate) problems: Vec<TypeProblem>,
    /// Whether one of the rules is not reported, because the version in use may not have it.
    pub(crate) has_doubt: bool,
}

/// A function that computes the path of the argument in the schema, such as `["aws_instance", "ami"]`.
type SchemaPath<'a> = &'a dyn Fn() -> Option<Vec<String>>;

/// Checks each part of `value` against its rules. The value must have the right type.
pub(crate) fn broken_rules(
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
        fields: Vec::new(),
        broken: BrokenRules::default(),
    };
    checker.visit(value, member, 0);
    checker.broken
}

/// A visitor for the parts of the value of one argument.
struct RuleChecker<'a> {
    argument: Node<'a>,
    schema_fit: &'a SchemaFit,
    schema_path: SchemaPath<'a>,
    /// The keys that lead from the value of the argument to the current part.
    path: Vec<PathKey>,
    /// The keys in `path` that name members in the schema.
    fields: Vec<SmolStr>,
    broken: BrokenRules,
}

impl RuleChecker<'_> {
    /// Checks a value and its parts. `depth` is the number of collections of `member` around the value:
    /// for a `list(string)`, it is 0 for the list and 1 for its strings.
    fn visit(&mut self, value: &Type, member: &SchemaMember, depth: usize) {
        if !value.is_present() || !member.contains(flag::VALUE_RULES) {
            return;
        }

        if value.is_primitive() {
            if let Some(rules) = member.rules()
                && let Some(diagnostic) = self.check_primitive(value, member, rules)
            {
                self.report(diagnostic, value);
            }
            return;
        }

        // The limits for the number of elements apply to the outermost collection.
        if depth == 0
            && !member.layers.is_empty()
            && let Some(rules) = member.rules()
            && let Some(diagnostic) = check_element_count(value, member, rules)
        {
            self.report(diagnostic, value);
        }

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
                self.fields.push(field.name.clone());
                self.visit(&part, field, 0);
                self.fields.pop();
            }
            self.path.pop();
        }
    }

    /// Returns the span of the current part.
    fn span(&self) -> Span {
        match self.argument.value() {
            Some(whole) => place(self.argument.document().text(), whole, &Step::path(&self.path)),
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
            diagnostic = diagnostic.warning();
            certainty = Certainty::Evaluated;
        }

        self.broken.problems.push(TypeProblem::failure(certainty, diagnostic));
    }

    /// Checks whether a rule that the current part breaks can be expected in the version in use, which differs
    /// from the version of the schema. Records a doubt if it cannot.
    fn is_expected_in_other_versions(&mut self, rule: ChangeableRule) -> bool {
        let is_stable = self.is_stable(rule);
        self.broken.has_doubt |= !is_stable;
        is_stable
    }

    fn is_stable(&self, rule: ChangeableRule) -> bool {
        let Some(argument_path) = (self.schema_path)() else { return false };

        let field_names = self.fields.iter().map(|name| &**name);
        let path: Vec<&str> = argument_path.iter().map(String::as_str).chain(field_names).collect();
        self.schema_fit.provider.is_stable(rule, self.schema_fit.kind, &path)
    }

    /// Returns the diagnostic for the first rule that a string or a number breaks.
    fn check_primitive(
        &mut self,
        value: &Type,
        member: &SchemaMember,
        rules: &MemberRules,
    ) -> Option<Diagnostic> {
        let is_number = member.is_number();
        let target = if is_number { Type::NUMBER } else { Type::STRING };
        let converted = convert(value, &target).ok()?;
        let as_string =
            if is_number { convert(&converted, &Type::STRING).ok()? } else { converted.clone() };
        let primitive = PrimitivePart {
            name: &member.name,
            rules,
            text: as_string.text()?,
            is_constant: as_string.is_constant(),
            is_secret: value.marks().has(Marks::SECRET) || member.is(flag::SENSITIVE),
        };

        let empty = if is_number { "0" } else { "" };
        if rules.allows_empty && primitive.text == empty {
            return None;
        }
        if !rules.values.is_empty() {
            return self.check_allowed(&primitive);
        }
        if matches!(converted.shape(), TypeShape::Number(_)) {
            return primitive.check_range();
        }

        let diagnostic = primitive
            .check_length()
            .or_else(|| primitive.check_characters())
            .or_else(|| primitive.check_format());
        if diagnostic.is_some() {
            return diagnostic;
        }

        // Patterns change between versions more often than the other rules.
        let mismatch = primitive.check_pattern()?;
        let applies = self.schema_fit.has_certain_rules()
            || self.is_expected_in_other_versions(ChangeableRule::Pattern);
        if applies { Some(mismatch) } else { None }
    }

    /// Checks that a value is among the values that the rules list.
    fn check_allowed(&mut self, primitive: &PrimitivePart<'_>) -> Option<Diagnostic> {
        let PrimitivePart { name, rules, text, .. } = *primitive;

        // Fast path: an exact match needs no list of strings.
        if primitive.is_constant && rules.values.iter().any(|value| value == text) {
            return None;
        }
        let allowed = rules.allowed_texts();
        if allowed.iter().any(|value| primitive.may_be(value)) {
            return None;
        }

        // If the version in use may be newer than the schema, it may allow more values.
        let is_near_miss = primitive.is_constant && rules.is_near_miss(text);
        if self.schema_fit.provider.fit_of_rules() == VersionFit::Uncertain
            && !is_near_miss
            && !self.is_expected_in_other_versions(ChangeableRule::Values)
        {
            return None;
        }

        let Some(shown_text) = primitive.display_text() else {
            return Some(value_not_permitted::invalid_secret(Span::default(), name));
        };
        let words: Vec<&str> = allowed.iter().map(String::as_str).collect();
        let respelled = rules.respelled(text);
        let accepted = match respelled.as_deref().or_else(|| similar_name(text, &words)) {
            Some(suggestion) => AcceptedValues::Similar(suggestion, self.inside_quotes(text)),
            None if allowed.len() > MAX_LISTED => AcceptedValues::Many,
            None => AcceptedValues::Values(allowed.clone()),
        };
        Some(value_not_permitted::invalid(Span::default(), name, &shown_text, accepted))
    }

    /// Returns the span between the quotes if the current part is written as the literal `"text"`.
    fn inside_quotes(&self, text: &str) -> Option<Span> {
        let span = self.span();
        let source = self.argument.text(span);
        let tokens = lex(source);

        let [open, content, _close] = bare(&tokens) else { return None };
        let is_literal = open.kind == TokenKind::OpenQuote && content.text(source) == text;
        if is_literal { Some(content.span.shifted(span.start)) } else { None }
    }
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

/// A string or a number in the value of an argument, with the rules that apply to it.
struct PrimitivePart<'a> {
    /// The name of the argument or attribute that contains it.
    name: &'a str,
    rules: &'a MemberRules,
    /// Its text. Unless it is constant, a marker replaces each unknown part, such as `${var.env}` in
    /// `"app-${var.env}"`. [`known_parts`] splits the text at these markers.
    text: &'a str,
    is_constant: bool,
    is_secret: bool,
}

impl PrimitivePart<'_> {
    /// Returns the text for a message, with `…` for its unknown parts, or `None` if it is a secret.
    fn display_text(&self) -> Option<String> {
        if self.is_secret {
            return None;
        }
        if self.text.is_empty() {
            return Some("\"\"".to_owned());
        }

        let parts: Vec<&str> = known_parts(self.text).collect();
        Some(spelled(&parts.join("…")))
    }

    /// Checks whether the value is `allowed`, or can be once its unknown parts are known.
    fn may_be(&self, allowed: &str) -> bool {
        let ignores_case = self.rules.any_case;
        if self.is_constant {
            allowed == self.text || (ignores_case && allowed.eq_ignore_ascii_case(self.text))
        } else if ignores_case {
            may_equal(&self.text.to_lowercase(), &allowed.to_lowercase())
        } else {
            may_equal(self.text, allowed)
        }
    }

    /// Checks whether the rules for the length and the characters apply. Some only hold for names, and
    /// not for ARNs and paths.
    fn name_rules_apply(&self) -> bool {
        !self.rules.is_name || !self.text.contains([':', '/'])
    }

    fn check_range(&self) -> Option<Diagnostic> {
        let limit = self.rules.range.broken_by(self.text.parse().ok()?)?;
        let shown_text = self.display_text();
        Some(out_of_bounds::out_of_bounds(
            Span::default(),
            self.name,
            &limit,
            None,
            shown_text.as_deref(),
        ))
    }

    fn check_length(&self) -> Option<Diagnostic> {
        if !self.name_rules_apply() {
            return None;
        }

        // The lint `limit-exceeded` already checks the size of `user_data`, for all versions of the provider.
        let limits = self.rules.length;
        if self.name == "user_data" && limits.max == Some(as_float(USER_DATA.max)) {
            return None;
        }

        // Some values are whole documents, which take long to count.
        let size = as_float(self.text.len());
        if limits.max.is_none_or(|max| size <= max) && limits.min.is_none_or(|min| size >= min) {
            return None;
        }

        // If the unit is not known, the value has to break the limit both in bytes and in characters.
        // Unknown parts can only make it longer.
        let bytes: usize = known_parts(self.text).map(str::len).sum();
        let characters: usize = known_parts(self.text).map(|part| part.chars().count()).sum();
        let length = if self.rules.in_bytes { bytes } else { characters };
        let is_too_long = limits.max.is_some_and(|max| as_float(length) > max);
        let is_too_short = self.is_constant && limits.min.is_some_and(|min| as_float(bytes) < min);
        if !is_too_long && !is_too_short {
            return None;
        }

        let limit = limits.broken_by(as_float(length))?;
        let length_text =
            if self.is_constant { length.to_string() } else { format!("at least {length}") };
        let shown_length = if self.is_secret { None } else { Some(length_text.as_str()) };
        let unit = if self.rules.in_bytes && bytes != characters { "byte" } else { "character" };
        Some(out_of_bounds::out_of_bounds(
            Span::default(),
            self.name,
            &limit,
            Some(unit),
            shown_length,
        ))
    }

    fn check_characters(&self) -> Option<Diagnostic> {
        if self.rules.forbidden.is_empty() {
            return None;
        }

        // In the rules, `A` stands for all capital letters.
        let class = |c: char| if c.is_ascii_uppercase() { 'A' } else { c };
        let forbidden = self.text.chars().map(class).find(|c| self.rules.forbidden.contains(*c))?;
        if !self.name_rules_apply() {
            return None;
        }

        let expected = match forbidden {
            _ if self.is_secret => "a name with other characters".to_owned(),
            'A' => "a name without capital letters".to_owned(),
            ' ' => "a name without spaces".to_owned(),
            other => format!("a name without `{other}`"),
        };
        Some(invalid_value::expected(Span::default(), self.name, &expected))
    }

    fn check_format(&self) -> Option<Diagnostic> {
        let format = self.rules.format?;
        if !self.is_constant || format.accepts(self.text) {
            return None;
        }
        Some(invalid_value::expected(Span::default(), self.name, format.noun()))
    }

    fn check_pattern(&self) -> Option<Diagnostic> {
        let pattern = self.rules.pattern.as_ref()?;
        if !self.is_constant || self.rules.regex()?.is_match(self.text) {
            return None;
        }

        let shown_text = self.display_text();
        Some(pattern_mismatch::mismatch(Span::default(), self.name, pattern, shown_text.as_deref()))
    }
}

/// Converts a length to the type that the limits in rules have.
fn as_float(length: usize) -> f64 {
    f64::from(length as u32)
}
