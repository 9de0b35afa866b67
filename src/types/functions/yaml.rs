//! Decoding of YAML for `yamldecode`.
//!
//! Terraform reads a mix of YAML 1.1 and 1.2 with a parser of its own. A value that it might read
//! differently is unknown, and so is a text that only the parser here may reject.

use super::dates::{parse_time, timestamp};
use crate::eval::Number;
use crate::types::convert;
use crate::types::value::{Collection, Field, Type};
use foldhash::HashMap;
use saphyr_parser::{Event, Parser, ScalarStyle};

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
/// indentation inside of brackets or quotes, its parser is more lenient. These errors have no kind, only a message.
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
/// anchor.
pub(crate) fn decode(text: &str) -> Option<Type> {
    let mut anchors = HashMap::default();
    let mut open: Vec<OpenCollection> = Vec::new();
    let last_line = text.lines().count();
    let mut documents = Vec::new();
    let mut entries_left = ENTRIES_PER_BYTE * text.len();

    for event in Parser::new_from_str(text.trim_start_matches('\u{feff}')) {
        let (event, span) = event.ok()?;
        let (anchor, value) = match event {
            Event::Scalar(scalar, _, anchor, Some(tag))
                if tag.is_yaml_core_schema() && tag.suffix == "str" =>
            {
                (anchor, Type::string(scalar))
            }
            // The node has another tag, such as `!Ref`.
            Event::Scalar(.., Some(_))
            | Event::SequenceStart(_, Some(_))
            | Event::MappingStart(_, Some(_)) => return None,
            Event::SequenceStart(..) | Event::MappingStart(..) if open.len() == MAX_DEPTH => {
                return Some(Type::TOO_LARGE);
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
                if !text.ends_with('\n') && span.end.line() >= last_line && span.end.col() > 0 =>
            {
                (anchor, Type::STRING)
            }
            Event::Scalar(scalar, _, anchor, _) => (anchor, Type::string(scalar)),
            Event::Alias(anchor) => (NO_ANCHOR, anchors.get(&anchor).cloned()?),
            // The start and end of the stream and of a document carry no value.
            _ => continue,
        };

        if value.exceeds_limits() {
            return Some(Type::TOO_LARGE);
        }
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

    (documents != 1).then(|| format!("expected one YAML document, found {documents}"))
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
    let entries = |pair: &[Type]| match convert(&pair[0], &Type::STRING).ok()?.as_str()? {
        MERGE_KEY => Some(pair[1].fields()?.to_vec()),
        key => Some(vec![Field::new(key, pair[1].clone())]),
    };

    // The last of equal keys wins, also if it is merged.
    match parts.chunks_exact(2).map(entries).collect::<Option<Vec<_>>>() {
        Some(all) => Type::object(all.into_iter().flatten()),
        None => Type::collection(Collection::Mapping, Type::UNKNOWN),
    }
}

/// Returns the value of a scalar without quotes.
fn plain_scalar(text: &str) -> Type {
    match text {
        "" | "~" | "null" | "Null" | "NULL" => Type::NULL,
        "y" | "Y" | "yes" | "Yes" | "YES" | "true" | "True" | "TRUE" | "on" | "On" | "ON" => {
            Type::bool(true)
        }
        "n" | "N" | "no" | "No" | "NO" | "false" | "False" | "FALSE" | "off" | "Off" | "OFF" => {
            Type::bool(false)
        }
        _ if text.starts_with(|first: char| first.is_ascii_digit() || "+-.".contains(first)) => {
            numeric_scalar(text).unwrap_or(Type::UNKNOWN)
        }
        _ => Type::string(text),
    }
}

/// Reads a scalar that starts like a number. Returns `None` for the forms in which releases differ, such as `1_000`.
fn numeric_scalar(text: &str) -> Option<Type> {
    if let Some(time) = parse_time(text).or_else(|| parse_time(&format!("{text}T00:00:00Z"))) {
        return timestamp(time);
    }
    if let Some(digits) = text.strip_prefix("0x").filter(|digits| !digits.starts_with('+')) {
        return Some(Type::number(u64::from_str_radix(digits, 16).ok()?.into()));
    }
    if let Some(number) = Number::parse(&text.replace('_', "")) {
        return (!text.contains(['_', 'p', 'P']) && !number.is_infinite())
            .then(|| Type::number(number));
    }

    let word = text.trim_start_matches(['+', '-']).to_lowercase();
    let has_other_base = ["0b", "0o", "0x"].iter().any(|base| word.starts_with(base))
        && word.bytes().skip(2).all(|byte| byte.is_ascii_digit());
    let may_be_time = text.find('-') == Some(4)
        && text.matches('-').count() >= 2
        && word.chars().all(|c| "0123456789+-.:tz ".contains(c));
    (!has_other_base && !may_be_time && word != ".inf" && word != ".nan")
        .then(|| Type::string(text))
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
            type_of("[on, 'on', -1.5, 10.0.0.0/8, 1.2.3, y, 010, 512Mi, 1_000]"),
            "tuple([bool, string, number, string, string, bool, number, string, any])"
        );
        assert_eq!(type_of("{[1]: a}"), "object");
        assert_eq!(decode("|\n  a"), Some(Type::STRING));
        for text in ["", "a: [", "a: !Ref b", "---\na: 1\n---\nb: 1", "&a [*a]"] {
            assert_eq!(type_of(text), "any", "{text}");
        }
    }

    #[test]
    fn merged_keys_are_attributes() {
        let value = decode("a: &a {x: 1, z: 1}\nb: {<<: *a, z: 2}").unwrap();
        assert_eq!(value.field("b").unwrap().to_string(), "object({ x = number, z = number })");
    }

    #[test]
    fn aliases_and_nesting_are_limited() {
        let doubled = (1..100).map(|level| format!("- &a{level} [*a{0}, *a{0}]\n", level - 1));
        let value = decode(&format!("- &a0 x\n{}", doubled.collect::<String>())).unwrap();
        assert_eq!(value, Type::TOO_LARGE);
        assert_eq!(type_of(&"- ".repeat(100_000)), "any");
    }
}
