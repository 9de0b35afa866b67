//! Decoding of YAML for `yamldecode`.
//!
//! Terraform reads a mix of YAML 1.1 and 1.2 with a parser of its own. A value that it might read
//! differently is unknown, and so is a text that only the parser here may reject.

use crate::eval::Number;
use crate::types::value::{Collection, Field, Type};
use foldhash::HashMap;
use saphyr_parser::{Event, Parser, ScalarStyle};
use std::collections::BTreeMap;

/// Maximum nesting depth of a text that is read.
const MAX_DEPTH: usize = 32;

/// The key whose value is merged into the mapping around it.
const MERGE_KEY: &str = "<<";

/// Maximum number of entries that the mappings of a text can have for each of its bytes. Only merges can
/// exceed it.
const ENTRIES_PER_BYTE: usize = 1;

/// The ID that the parser gives to a node without an anchor.
const NO_ANCHOR: usize = 0;

/// The errors of the parser for which Terraform rejects the text too. For most others, such as a wrong
/// indentation inside of brackets or quotes, its parser is more lenient.
const CERTAIN_ERRORS: [&str; 8] = [
    "block sequence entries are not allowed in this context",
    "mapping values are not allowed in this context",
    "simple key expect ':'",
    "simple key expected",
    "while parsing a block collection, did not find expected '-' indicator",
    "while parsing a block mapping, did not find expected key",
    "while parsing node, found unknown anchor",
    "while scanning a quoted scalar, found unexpected end of stream",
];

/// A sequence or a mapping whose end has not been read yet.
struct OpenCollection {
    anchor: usize,
    /// For a mapping, keys and values in turn.
    parts: Vec<Type>,
}

/// Returns the value of a text with one document and without tags. An alias shares the parts of its
/// anchor, and a value that exceeds the limits of inference is unknown.
pub(crate) fn decode(text: &str) -> Option<Type> {
    let mut anchors = HashMap::default();
    let mut open: Vec<OpenCollection> = Vec::new();
    let mut documents = Vec::new();
    let mut entries_left = ENTRIES_PER_BYTE * text.len();

    for event in Parser::new_from_str(text.trim_start_matches('\u{feff}')) {
        let (event, _) = event.ok()?;
        let (anchor, value) = match event {
            // The node has a tag, such as `!Ref`.
            Event::Scalar(.., Some(_))
            | Event::SequenceStart(_, Some(_))
            | Event::MappingStart(_, Some(_)) => return None,
            Event::SequenceStart(..) | Event::MappingStart(..) if open.len() == MAX_DEPTH => {
                return None;
            }
            Event::SequenceStart(anchor, _) | Event::MappingStart(anchor, _) => {
                open.push(OpenCollection { anchor, parts: Vec::new() });
                continue;
            }
            Event::SequenceEnd => open.pop().map(|list| (list.anchor, Type::tuple(list.parts)))?,
            Event::MappingEnd => {
                let OpenCollection { anchor, parts } = open.pop()?;
                entries_left = entries_left.checked_sub(entry_count(&parts))?;
                (anchor, mapping(&parts))
            }
            Event::Scalar(scalar, ScalarStyle::Plain, anchor, _) => (anchor, plain_scalar(&scalar)),
            // If the document lacks a final line break, parsers differ in whether a block scalar gets one.
            Event::Scalar(_, ScalarStyle::Literal | ScalarStyle::Folded, anchor, _)
                if !text.ends_with('\n') =>
            {
                (anchor, Type::STRING)
            }
            Event::Scalar(scalar, _, anchor, _) => (anchor, Type::string(scalar)),
            Event::Alias(anchor) => (NO_ANCHOR, anchors.get(&anchor).cloned()?),
            // The start and end of the stream and of a document carry no value.
            _ => continue,
        };

        let value = value.bounded();
        if anchor != NO_ANCHOR {
            anchors.insert(anchor, value.clone());
        }
        match open.last_mut() {
            Some(parent) => parent.parts.push(value),
            None => documents.push(value),
        }
    }

    if documents.len() == 1 { documents.pop() } else { None }
}

/// Returns the reason why Terraform certainly cannot decode a text. It does not quote the text.
pub(super) fn find_error(text: &str) -> Option<String> {
    let mut documents = 0;
    for event in Parser::new_from_str(text.trim_start_matches('\u{feff}')) {
        match event {
            Ok((Event::DocumentStart(_), _)) => documents += 1,
            Ok(_) => {}
            Err(error) if CERTAIN_ERRORS.contains(&error.info()) => {
                let line = error.marker().line();
                return Some(format!("expected valid YAML, found a syntax error in line {line}"));
            }
            Err(_) => return None,
        }
    }

    (documents > 1).then(|| format!("expected one YAML document, found {documents}"))
}

/// Returns the number of entries of a mapping, including those that are merged into it.
fn entry_count(parts: &[Type]) -> usize {
    let count = |pair: &[Type]| match pair {
        [key, merged] if key.as_str() == Some(MERGE_KEY) => merged.length().unwrap_or(0),
        _ => 1,
    };
    parts.chunks(2).map(count).sum()
}

/// Returns the value of a mapping, whose `parts` are keys and values in turn.
fn mapping(parts: &[Type]) -> Type {
    match entries(parts) {
        Some(entries) => {
            Type::object(entries.into_iter().map(|(key, of)| Field::new(key, of.clone())))
        }
        None => Type::collection(Collection::Mapping, Type::UNKNOWN),
    }
}

/// Returns the entries of a mapping, if all its keys are known. The value of a repeated key is
/// unknown, since parsers differ in which one they take.
fn entries(parts: &[Type]) -> Option<BTreeMap<&str, &Type>> {
    static UNKNOWN: Type = Type::UNKNOWN;
    let mut entries = BTreeMap::new();
    let mut add = |key, value| {
        entries.entry(key).and_modify(|earlier| *earlier = &UNKNOWN).or_insert(value);
    };

    for pair in parts.chunks(2) {
        let [key, value] = pair else { return None };
        match key.as_str()? {
            MERGE_KEY => value.fields()?.iter().for_each(|field| add(&*field.name, &field.of)),
            key => add(key, value),
        }
    }
    Some(entries)
}

/// Returns the value of a scalar without quotes.
fn plain_scalar(text: &str) -> Type {
    let is_any_of = |words: &[&str]| words.iter().any(|word| word.eq_ignore_ascii_case(text));
    // Octal numbers, times and dates start like numbers. Addresses and versions are strings.
    let may_be_number = text
        .starts_with(|first: char| first.is_ascii_digit() || "+-.".contains(first))
        && !text.contains('/')
        && text.matches('.').count() < 2;

    match text {
        "" | "~" | "null" => Type::NULL,
        "true" | "yes" | "on" => Type::bool(true),
        "false" | "no" | "off" => Type::bool(false),
        // Parsers differ in how they read other spellings, such as `Yes` or `n`.
        _ if is_any_of(&["null", "true", "yes", "on", "y", "false", "no", "off", "n"]) => {
            Type::UNKNOWN
        }
        _ if may_be_number => decimal(text).map_or(Type::UNKNOWN, Type::number),
        _ => Type::string(text),
    }
}

/// Parses a number that every version of YAML reads in the same way.
fn decimal(text: &str) -> Option<Number> {
    let digits = text.strip_prefix('-').unwrap_or(text);
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, "0"));
    let are_digits =
        |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    let is_octal = whole.len() > 1 && whole.starts_with('0');
    if !are_digits(whole) || !are_digits(fraction) || is_octal {
        return None;
    }

    let size = Number::parse(digits)?;
    Some(if text.starts_with('-') { size.negated() } else { size })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn type_of(text: &str) -> String {
        decode(text).unwrap_or(Type::UNKNOWN).to_string()
    }

    #[test]
    fn scalars_that_parsers_read_differently_are_unknown() {
        assert_eq!(
            type_of("[on, 'on', -1.5, 10.0.0.0/8, 1.2.3, y, 010, 1e3, 2030-01-01]"),
            "tuple([bool, string, number, string, string, any, any, any, any])"
        );
        assert_eq!(type_of("{1: a}"), "object");
        assert_eq!(decode("|\n  a"), Some(Type::STRING));
        for text in ["", "a: [", "a: !Ref b", "---\na: 1\n---\nb: 1", "&a [*a]"] {
            assert_eq!(type_of(text), "any", "{text}");
        }
    }

    #[test]
    fn merged_keys_are_attributes() {
        let value = decode("a: &a {x: 1, z: 1}\nb: {<<: *a, z: 2}").unwrap();
        assert_eq!(value.field("b").unwrap().to_string(), "object({ x = number, z = any })");
    }

    #[test]
    fn aliases_and_nesting_are_limited() {
        let doubled = (1..100).map(|level| format!("- &a{level} [*a{0}, *a{0}]\n", level - 1));
        let value = decode(&format!("- &a0 x\n{}", doubled.collect::<String>())).unwrap();
        assert!(value.weight() <= 5_000);
        assert_eq!(type_of(&"- ".repeat(100_000)), "any");
    }
}
