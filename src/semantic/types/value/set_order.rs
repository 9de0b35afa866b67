//! The order of the elements of a set.
//!
//! HCL sorts strings, numbers and booleans by their values, and all other elements by the text from which it
//! computes their hashes. So `{ p = 8080 }` comes before `{ p = 80 }`, since `<8080;>` is less than `<80;>`.

use super::constant::compare;
use super::{CollectionKind, Type, TypeShape};
use crate::semantic::types::convert::convert;

/// Maximum number of digits of a number whose text for the hash is its usual decimal form.
const MAX_DIGITS: usize = 10;

/// The error for a value that Go, in which HCL is written, may write in another way than this module.
struct UnknownSpelling;

/// Sorts constants of the same type in the order of a set, and removes duplicates. Returns `None`
/// if that order is not known.
pub(crate) fn set_elements(mut elements: Vec<Type>) -> Option<Vec<Type>> {
    elements.sort_by(compare);
    elements.dedup_by(|a, b| compare(a, b).is_eq());
    if elements.len() < 2 || elements[0].is_primitive() {
        return Some(elements);
    }

    let mut keyed = Vec::with_capacity(elements.len());
    for element in elements {
        let mut text = String::new();
        write_for_hash(&element, &mut text).ok()?;
        keyed.push((text, element));
    }

    keyed.sort_by(|(a, _), (b, _)| a.cmp(b));
    Some(keyed.into_iter().map(|(_, element)| element).collect())
}

/// Appends the text for the hash of a constant.
fn write_for_hash(value: &Type, text: &mut String) -> Result<(), UnknownSpelling> {
    if value.is_null() {
        text.push('~');
        return Ok(());
    }

    match value.shape() {
        TypeShape::Bool(Some(value)) => {
            text.push(if *value { 'T' } else { 'F' });
            Ok(())
        }
        TypeShape::Number(_) => write_number(value, text),
        TypeShape::String(_) => write_quoted(value.as_str().ok_or(UnknownSpelling)?, text),
        TypeShape::Tuple(_) | TypeShape::Object(_) => write_parts(value, ['<', '>'], text),
        TypeShape::Collection(CollectionKind::List | CollectionKind::Set, _) => {
            write_parts(value, ['[', ']'], text)
        }
        TypeShape::Collection(CollectionKind::Map, _) => write_parts(value, ['{', '}'], text),
        TypeShape::Unknown
        | TypeShape::Bool(None)
        | TypeShape::Collection(CollectionKind::Sequence | CollectionKind::Mapping, _) => {
            Err(UnknownSpelling)
        }
    }
}

/// Appends the parts of a value between brackets, as in `[1;2;]`. Only a map has keys, as in `{"a":1;}`.
fn write_parts(
    value: &Type,
    [open, close]: [char; 2],
    text: &mut String,
) -> Result<(), UnknownSpelling> {
    text.push(open);
    for (index, part) in value.parts().enumerate() {
        if value.kind() == Some(CollectionKind::Map)
            && let Some(fields) = value.fields()
        {
            write_quoted(&fields[index].name, text)?;
            text.push(':');
        }
        write_for_hash(part, text)?;
        text.push(';');
    }
    text.push(close);
    Ok(())
}

/// Appends a number. Fails if Go may round it or write it with an exponent.
fn write_number(number: &Type, text: &mut String) -> Result<(), UnknownSpelling> {
    let string = convert(number, &Type::STRING).map_err(|_| UnknownSpelling)?;
    let decimal = string.as_str().ok_or(UnknownSpelling)?;

    let needs_exponent = decimal.trim_start_matches('-').starts_with("0.0000");
    let is_rounded = decimal.bytes().filter(u8::is_ascii_digit).count() > MAX_DIGITS;
    if needs_exponent || is_rounded {
        return Err(UnknownSpelling);
    }

    text.push_str(decimal);
    Ok(())
}

/// Appends a string in quotes. Fails if it has a character that Go may escape differently.
fn write_quoted(string: &str, text: &mut String) -> Result<(), UnknownSpelling> {
    text.push('"');
    for character in string.chars() {
        match character {
            '"' | '\\' => text.extend(['\\', character]),
            '\n' => text.push_str("\\n"),
            _ if character.is_alphanumeric() || (' '..='~').contains(&character) => {
                text.push(character);
            }
            _ => return Err(UnknownSpelling),
        }
    }
    text.push('"');
    Ok(())
}
