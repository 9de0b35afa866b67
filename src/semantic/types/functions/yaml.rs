//! Decoding of YAML for `yamldecode`.
//!
//! Terraform reads a mix of YAML 1.1 and 1.2 with a parser of its own. A value that it might read
//! differently is unknown, and so is a text that only the parser here may reject.

use super::dates::{parse_time, timestamp};
use super::yaml_mistakes::{YamlMistake, find_control_character, find_misplaced_tab};
use crate::semantic::eval::Number;
use crate::semantic::types::convert;
use crate::semantic::types::value::{CollectionKind, ObjectField, Type};
use foldhash::HashMap;
use saphyr_parser::{Event, Parser, ScalarStyle, Span};

/// Maximum nesting depth of a text that is read.
const MAX_DEPTH: usize = 32;

/// The key whose value is merged into the mapping around it.
const MERGE_KEY: &str = "<<";

/// Maximum number of entries that the mappings of a text can have for each of its bytes. Only merges can
/// exceed it.
const ENTRIES_PER_BYTE: usize = 1;

/// The ID that the parser gives to a node without an anchor.
const NO_ANCHOR: usize = 0;

/// Returns the value of a text with one document and without tags. An alias shares the parts of its anchor.
pub(crate) fn decode(text: &str) -> Result<Type, YamlRefusal> {
    let text = text.trim_start_matches('\u{feff}');
    if let Some(line) = find_misplaced_tab(text) {
        return Err(YamlMistake::Tab { line }.into());
    }
    if let Some(line) = find_control_character(text) {
        return Err(YamlMistake::ControlCharacter { line }.into());
    }

    match YamlDecoder::new(text).decode() {
        Err(YamlRefusal::TooLarge) => Ok(Type::TOO_LARGE),
        result => result,
    }
}

/// Returns the lines of the keys and values without quotes or a tag that `is_wanted` accepts, up to the first syntax error.
pub(crate) fn lines_of_plain_scalars(text: &str, is_wanted: fn(&str) -> bool) -> Vec<usize> {
    Parser::new_from_str(text.trim_start_matches('\u{feff}'))
        .map_while(Result::ok)
        .filter(|(event, _)| matches!(event, Event::Scalar(scalar, ScalarStyle::Plain, _, None) if is_wanted(scalar)))
        .map(|(_, span)| span.start.line())
        .collect()
}

/// The reason why a text is not decoded.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum YamlRefusal {
    /// Terraform certainly rejects the text.
    Invalid(YamlMistake),
    /// Terraform may be able to decode the text, but `rf` is not.
    Unsupported,
    /// The value exceeds the limits of inference.
    TooLarge,
}

impl From<YamlMistake> for YamlRefusal {
    fn from(mistake: YamlMistake) -> Self {
        Self::Invalid(mistake)
    }
}

/// Builds the value of a text from the events of the parser.
struct YamlDecoder<'t> {
    text: &'t str,
    line_count: usize,
    values_by_anchor: HashMap<usize, Type>,
    /// The collections around the current node, starting with the outermost.
    open_collections: Vec<OpenCollection>,
    documents: Vec<Type>,
    /// Number of entries that further mappings can have; see [`ENTRIES_PER_BYTE`].
    remaining_entries: usize,
}

/// A sequence or a mapping whose end has not been read yet.
struct OpenCollection {
    anchor: usize,
    /// The line in which it starts.
    line: usize,
    /// For a mapping, keys and values in turn.
    parts: Vec<Type>,
}

impl<'t> YamlDecoder<'t> {
    fn new(text: &'t str) -> Self {
        Self {
            text,
            line_count: text.lines().count(),
            values_by_anchor: HashMap::default(),
            open_collections: Vec::new(),
            documents: Vec::new(),
            remaining_entries: ENTRIES_PER_BYTE * text.len(),
        }
    }

    fn decode(mut self) -> Result<Type, YamlRefusal> {
        for event in Parser::new_from_str(self.text) {
            let (event, span) = event.map_err(|error| {
                YamlMistake::of_syntax(&error).map_or(YamlRefusal::Unsupported, YamlRefusal::from)
            })?;
            self.read_event(event, span)?;
        }

        if self.documents.len() != 1 {
            return Err(YamlMistake::DocumentCount { count: self.documents.len() }.into());
        }
        Ok(self.documents.swap_remove(0))
    }

    fn read_event(&mut self, event: Event<'_>, span: Span) -> Result<(), YamlRefusal> {
        match event {
            // port: !!str 80
            Event::Scalar(scalar, _, anchor, Some(tag))
                if tag.is_yaml_core_schema() && tag.suffix == "str" =>
            {
                self.add_node(anchor, Type::string(scalar))
            }
            Event::Scalar(.., Some(tag))
            | Event::SequenceStart(_, Some(tag))
            | Event::MappingStart(_, Some(tag)) => {
                // Terraform knows some standard tags such as `!!int`, but no others such as `!Ref`.
                if tag.handle == "!" {
                    return Err(YamlMistake::CustomTag { line: span.start.line() }.into());
                }
                Err(YamlRefusal::Unsupported)
            }

            Event::Scalar(scalar, ScalarStyle::Plain, anchor, _) => {
                self.add_node(anchor, plain_scalar(&scalar))
            }
            // If the document lacks a final line break, parsers differ in whether a block scalar gets a line break.
            Event::Scalar(_, ScalarStyle::Literal | ScalarStyle::Folded, anchor, _)
                if self.ends_in_unterminated_line(span) =>
            {
                self.add_node(anchor, Type::STRING)
            }
            Event::Scalar(scalar, _, anchor, _) => self.add_node(anchor, Type::string(scalar)),

            Event::SequenceStart(anchor, _) | Event::MappingStart(anchor, _) => {
                self.start_collection(anchor, span.start.line())
            }
            Event::SequenceEnd => self.end_sequence(),
            Event::MappingEnd => self.end_mapping(),

            Event::Alias(anchor) => match self.values_by_anchor.get(&anchor) {
                Some(value) => self.add_node(NO_ANCHOR, value.clone()),
                None => Err(YamlRefusal::Unsupported),
            },
            // The start and end of the stream and of a document carry no value.
            _ => Ok(()),
        }
    }

    fn start_collection(&mut self, anchor: usize, line: usize) -> Result<(), YamlRefusal> {
        if self.open_collections.len() == MAX_DEPTH {
            return Err(YamlRefusal::TooLarge);
        }
        self.open_collections.push(OpenCollection { anchor, line, parts: Vec::new() });
        Ok(())
    }

    fn end_sequence(&mut self) -> Result<(), YamlRefusal> {
        let sequence = self.open_collections.pop().ok_or(YamlRefusal::Unsupported)?;
        self.add_node(sequence.anchor, Type::tuple(sequence.parts))
    }

    fn end_mapping(&mut self) -> Result<(), YamlRefusal> {
        let mapping = self.open_collections.pop().ok_or(YamlRefusal::Unsupported)?;

        // `name: {{ placeholder }}` is a mapping whose key is another mapping.
        let mut keys = mapping.parts.iter().step_by(2);
        if keys.any(|key| key.is_null() || key.is_keyed() || key.is_sequence()) {
            return Err(YamlMistake::InvalidKey { line: mapping.line }.into());
        }

        // OpenTofu 1.12 merges each mapping of `<<: [*a, *b]`, while Terraform 1.15 rejects the list.
        let (entries, _) = mapping.parts.as_chunks();
        if entries.iter().any(|[key, value]| key.as_str() == Some(MERGE_KEY) && !value.is_keyed()) {
            return Err(YamlRefusal::Unsupported);
        }

        let entry_count = count_entries(&mapping.parts);
        if entry_count > self.remaining_entries {
            return Err(YamlRefusal::Unsupported);
        }
        self.remaining_entries -= entry_count;

        let value = object_of_mapping(&mapping.parts)
            .unwrap_or_else(|| Type::collection(CollectionKind::Mapping, Type::UNKNOWN));
        self.add_node(mapping.anchor, value)
    }

    /// Adds a complete node to the collection around it, or else as a document.
    fn add_node(&mut self, anchor: usize, value: Type) -> Result<(), YamlRefusal> {
        if value.exceeds_limits() {
            return Err(YamlRefusal::TooLarge);
        }
        if anchor != NO_ANCHOR {
            self.values_by_anchor.insert(anchor, value.clone());
        }

        match self.open_collections.last_mut() {
            Some(parent) => parent.parts.push(value),
            None => self.documents.push(value),
        }
        Ok(())
    }

    /// Checks whether a span ends in the last line of the text, and that line has no line break.
    fn ends_in_unterminated_line(&self, span: Span) -> bool {
        !self.text.ends_with('\n') && span.end.line() >= self.line_count && span.end.col() > 0
    }
}

/// Returns the number of entries of a mapping, including the entries that are merged into it.
fn count_entries(parts: &[Type]) -> usize {
    let count = |pair: &[Type]| match pair {
        [key, merged] if key.as_str() == Some(MERGE_KEY) => merged.length().unwrap_or(0),
        _ => 1,
    };
    parts.chunks(2).map(count).sum()
}

/// Returns the object for a mapping, whose `parts` are keys and values in turn. Returns `None` if a key is not known.
fn object_of_mapping(parts: &[Type]) -> Option<Type> {
    let (pairs, _) = parts.as_chunks();

    let mut fields = Vec::with_capacity(pairs.len());
    for [key, value] in pairs {
        let key = convert(key, &Type::STRING).ok()?;
        match key.as_str()? {
            // <<: *defaults
            MERGE_KEY => fields.extend_from_slice(value.fields()?),
            name => fields.push(ObjectField::new(name, value.clone())),
        }
    }

    // The last of equal keys wins, also if it is merged.
    Some(Type::object(fields))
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
    // A date alone, such as `2030-01-31`, stands for midnight.
    if let Some(time) = parse_time(text).or_else(|| parse_time(&format!("{text}T00:00:00Z"))) {
        return timestamp(time);
    }

    if let Some(digits) = text.strip_prefix("0x")
        && !digits.starts_with('+')
    {
        let number = u64::from_str_radix(digits, 16).ok()?;
        return Some(Type::number(number.into()));
    }

    if let Some(number) = Number::parse(&text.replace('_', "")) {
        if text.contains(['_', 'p', 'P']) || number.is_infinite() {
            return None;
        }
        return Some(Type::number(number));
    }

    if may_be_number_or_time(text) { None } else { Some(Type::string(text)) }
}

/// Checks whether a scalar looks like a form that is not read here, such as `0o17`, `.inf` or `2030-1-31 12:00`.
fn may_be_number_or_time(text: &str) -> bool {
    let unsigned = text.trim_start_matches(['+', '-']).to_lowercase();

    let is_special_float = matches!(unsigned.as_str(), ".inf" | ".nan");
    let has_other_base = ["0b", "0o", "0x"].iter().any(|prefix| unsigned.starts_with(prefix))
        && unsigned.bytes().skip(2).all(|byte| byte.is_ascii_digit());
    let may_be_time = text.find('-') == Some(4)
        && text.matches('-').count() >= 2
        && unsigned.chars().all(|c| "0123456789+-.:tz ".contains(c));

    is_special_float || has_other_base || may_be_time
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
        assert_eq!(type_of("{1_000: a}"), "object");
        assert_eq!(decode("|\n  a"), Ok(Type::STRING));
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
