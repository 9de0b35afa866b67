//! The rules of a provider for the value of an argument: allowed values, limits, patterns and formats.

use crate::diagnostic::Diagnostic;
use crate::messages::value_not_permitted::{self, Accepted};
use crate::messages::{invalid_value, out_of_bounds, pattern_mismatch};
use crate::providers::{Member, Rules, flag, is_misspelled};
use crate::schema::evaluate::place;
use crate::schema::types::fit::Step;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::Node;
use crate::terraform::policies::USER_DATA;
use crate::terraform::providers::Origin;
use crate::text::spelled;
use crate::types::{Certainty, Key, Marks, Problem, Shape, Type, convert, known_parts, may_equal};
use std::sync::Arc;

/// Maximum number of allowed values that are listed.
const MAX_LISTED: usize = 12;

/// Returns the rules that the value of an argument breaks. It has the right type.
pub(super) fn broken_rules(
    argument: Node<'_>,
    value: &Type,
    member: &Member,
    origin: &Origin,
) -> Vec<Problem> {
    let mut search = Search { argument, origin, path: Vec::new(), problems: Vec::new() };
    search.visit(value, member, 0);
    search.problems
}

struct Search<'a> {
    argument: Node<'a>,
    origin: &'a Origin,
    /// The way from the value of the argument to the current part.
    path: Vec<Key>,
    problems: Vec<Problem>,
}

/// A string or a number, and the member that it is a value or an element of.
struct Subject<'a> {
    name: &'a str,
    rules: &'a Rules,
    /// Its text, which has gaps unless it is constant.
    text: &'a str,
    is_constant: bool,
    is_secret: bool,
}

impl Search<'_> {
    /// Checks a value that is inside of the first `depth` collections of a member.
    fn visit(&mut self, value: &Type, member: &Member, depth: usize) {
        if !value.is_present() || !member.contains(flag::VALUE_RULES) {
            return;
        }
        if value.is_primitive() {
            let found = member.rules().and_then(|rules| self.check_primitive(value, member, rules));
            return self.report(found, value);
        }
        if depth == 0 && !member.layers.is_empty() {
            let found = member.rules().and_then(|rules| check_count(value, member, rules));
            self.report(found, value);
        }
        for (index, part) in value.parts().enumerate() {
            let name = value.fields().map(|fields| &fields[index].name);
            let part = part.clone().marked(value.marks());
            self.path.push(name.map_or(Key::Index(index), |name| Key::Name(Arc::clone(name))));
            if depth < member.layers.len() {
                self.visit(&part, member, depth + 1);
            } else if let Some(field) = name.and_then(|name| member.get(name)) {
                self.visit(&part, field, 0);
            }
            self.path.pop();
        }
    }

    fn span(&self) -> Span {
        let text = self.argument.document().text();
        let part = self.argument.value().map(|whole| place(text, whole, &Step::path(&self.path)));
        part.unwrap_or_else(|| self.argument.name_span())
    }

    /// Records a diagnostic for the current part. Finding its span takes a while, so it has none yet.
    fn report(&mut self, found: Option<Diagnostic>, value: &Type) {
        let Some(diagnostic) = found else { return };
        let diagnostic = self.origin.broken_rule(Diagnostic { span: self.span(), ..diagnostic });
        self.problems.push(if value.is_primitive() && !value.is_constant() {
            // The provider only sees the whole string, and that can be after the apply.
            Problem {
                diagnostic: diagnostic.warning(),
                certainty: Certainty::Evaluated,
                is_static: false,
            }
        } else {
            Problem { diagnostic, certainty: Certainty::of(value), is_static: false }
        });
    }

    fn check_primitive(&self, value: &Type, member: &Member, rules: &Rules) -> Option<Diagnostic> {
        let is_number = member.is_number();
        let converted =
            convert(value, &if is_number { Type::NUMBER } else { Type::STRING }).ok()?;
        let written =
            if is_number { convert(&converted, &Type::STRING).ok()? } else { converted.clone() };
        let subject = Subject {
            name: &member.name,
            rules,
            text: written.text()?,
            is_constant: written.is_constant(),
            is_secret: value.marks().has(Marks::SECRET) || member.is(flag::SENSITIVE),
        };
        if rules.allows_empty && subject.text == if is_number { "0" } else { "" } {
            return None;
        }
        if !rules.values.is_empty() {
            return self.check_allowed(&subject);
        }
        if matches!(converted.shape(), Shape::Number(_)) {
            let limit = rules.range.broken_by(subject.text.parse().ok()?)?;
            return Some(out_of_bounds::out_of_bounds(
                Span::default(),
                subject.name,
                &limit,
                None,
                subject.shown().as_deref(),
            ));
        }
        subject
            .check_length()
            .or_else(|| subject.check_characters())
            .or_else(|| subject.check_format())
            .or_else(|| {
                // Patterns change more often than the other rules.
                self.origin.has_certain_rules().then(|| subject.check_pattern()).flatten()
            })
    }

    fn check_allowed(&self, subject: &Subject<'_>) -> Option<Diagnostic> {
        let Subject { name, rules, text, .. } = *subject;
        if subject.is_constant && rules.values.iter().any(|known| known == text) {
            return None;
        }
        let allowed = rules.allowed();
        let is_same = |known: &String| match (subject.is_constant, rules.any_case) {
            (true, false) => known == text,
            (true, true) => known.eq_ignore_ascii_case(text),
            (false, false) => may_equal(text, known),
            (false, true) => may_equal(&text.to_lowercase(), &known.to_lowercase()),
        };
        if allowed.iter().any(is_same) {
            return None;
        }
        let letters = |text: &str| text.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "");
        let words: Vec<&str> = allowed.iter().map(String::as_str).collect();
        let respelled = words.iter().copied().find(|known| letters(known) == letters(text));
        // Newer versions add values, but rarely one that is so similar and has no number.
        let is_typo = !text.contains(|c: char| c.is_ascii_digit())
            && words.iter().any(|known| is_misspelled(text, known));
        if self.origin.is_uncertain() && !(subject.is_constant && (respelled.is_some() || is_typo))
        {
            return None;
        }
        let Some(shown) = subject.shown() else {
            return Some(value_not_permitted::invalid_secret(Span::default(), name));
        };
        let accepted = match respelled.or_else(|| similar_name(text, &words)) {
            Some(suggestion) => Accepted::Similar(suggestion, self.inside_quotes(text)),
            None if allowed.len() > MAX_LISTED => Accepted::Many,
            None => Accepted::Values(allowed.clone()),
        };
        Some(value_not_permitted::invalid(Span::default(), name, &shown, accepted))
    }

    /// Returns the span of `text` if the current part is written as that in quotes.
    fn inside_quotes(&self, text: &str) -> Option<Span> {
        let span = self.span();
        let is_written = self.argument.text(span).strip_prefix('"')?.strip_suffix('"')? == text;
        is_written.then(|| Span { start: span.start + 1, end: span.end - 1 })
    }
}

fn check_count(value: &Type, member: &Member, rules: &Rules) -> Option<Diagnostic> {
    // A set has each element once.
    let length = convert(value, &member.constraint()).ok()?.length()?;
    let limit = rules.count.broken_by(f64::from(length as u32))?;
    Some(out_of_bounds::out_of_bounds(
        Span::default(),
        &member.name,
        &limit,
        Some("element"),
        Some(&length.to_string()),
    ))
}

impl Subject<'_> {
    /// Returns it for a message, unless it is a secret.
    fn shown(&self) -> Option<String> {
        let parts: Vec<&str> = known_parts(self.text).collect();
        (!self.is_secret).then(|| {
            if self.text.is_empty() { "\"\"".to_owned() } else { spelled(&parts.join("…")) }
        })
    }

    /// Checks whether the rules that were found by trying names apply.
    fn may_be_name(&self) -> bool {
        !self.rules.is_name || !self.text.contains([':', '/'])
    }

    fn check_length(&self) -> Option<Diagnostic> {
        let bytes: usize = known_parts(self.text).map(str::len).sum();
        let characters: usize = known_parts(self.text).map(|part| part.chars().count()).sum();
        let limits = Some(self.rules.length).filter(|_| self.may_be_name())?;
        // `limit-exceeded` reports this for all versions.
        if self.name == "user_data" && limits.max == Some(f64::from(USER_DATA.max as u32)) {
            return None;
        }
        let length = if self.rules.in_bytes { bytes } else { characters };
        let is_too_long = limits.max.is_some_and(|max| f64::from(length as u32) > max);
        let is_too_short =
            self.is_constant && limits.min.is_some_and(|min| f64::from(bytes as u32) < min);
        let limit =
            limits.broken_by(f64::from(length as u32)).filter(|_| is_too_long || is_too_short)?;
        let found =
            if self.is_constant { length.to_string() } else { format!("at least {length}") };
        let unit = if self.rules.in_bytes && bytes != characters { "byte" } else { "character" };
        Some(out_of_bounds::out_of_bounds(
            Span::default(),
            self.name,
            &limit,
            Some(unit),
            (!self.is_secret).then_some(&*found),
        ))
    }

    fn check_characters(&self) -> Option<Diagnostic> {
        let class = |c: char| if c.is_ascii_uppercase() { 'A' } else { c };
        let forbidden = self
            .text
            .chars()
            .map(class)
            .find(|c| self.rules.forbidden.contains(*c) && self.may_be_name())?;
        let expected = match forbidden {
            _ if self.is_secret => "a name with other characters".to_owned(),
            'A' => "a name without capital letters".to_owned(),
            ' ' => "a name without spaces".to_owned(),
            other => format!("a name without `{other}`"),
        };
        Some(invalid_value::expected(Span::default(), self.name, &expected))
    }

    fn check_format(&self) -> Option<Diagnostic> {
        let format =
            self.rules.format.filter(|format| self.is_constant && !format.accepts(self.text))?;
        Some(invalid_value::expected(Span::default(), self.name, format.noun()))
    }

    fn check_pattern(&self) -> Option<Diagnostic> {
        let pattern = self.rules.pattern.as_ref().filter(|_| self.is_constant)?;
        let is_match = self.rules.regex()?.is_match(self.text);
        (!is_match).then(|| {
            pattern_mismatch::mismatch(Span::default(), self.name, pattern, self.shown().as_deref())
        })
    }
}
