//! The order of the elements of a set.
//!
//! HCL sorts strings, numbers and booleans by their values, and all other elements by the text from which it
//! computes their hashes. So `{ p = 8080 }` comes before `{ p = 80 }`, since `<8080;>` is less than `<80;>`.

use super::constant::compare;
use super::convert::convert;
use super::value::{Collection, Shape, Type};
use crate::sort;

/// Maximum number of digits of a number whose text for the hash is its usual decimal form.
const MAX_DIGITS: usize = 10;

/// Sorts constants of the same type in the order of a set, and removes duplicates. Returns `None`
/// if that order is not known.
pub(super) fn set_elements(mut elements: Vec<Type>) -> Option<Vec<Type>> {
    sort::by(&mut elements, compare);
    elements.dedup_by(|a, b| compare(a, b).is_eq());
    if elements.len() < 2 || elements[0].is_primitive() {
        return Some(elements);
    }

    let mut keyed = Vec::with_capacity(elements.len());
    for element in elements {
        let mut text = String::new();
        write_for_hash(&element, &mut text)?;
        keyed.push((text, element));
    }
    sort::by(&mut keyed, |(a, _), (b, _)| a.cmp(b));
    Some(keyed.into_iter().map(|(_, element)| element).collect())
}

/// Appends the text for the hash of a constant. Returns `None` if Go may write it in another way.
fn write_for_hash(value: &Type, text: &mut String) -> Option<()> {
    let (open, close) = match value.shape() {
        _ if value.is_null() => {
            text.push('~');
            return Some(());
        }
        Shape::Bool(_) => {
            text.push(if value.as_bool()? { 'T' } else { 'F' });
            return Some(());
        }
        Shape::Number(_) => return write_number(value, text),
        Shape::String(_) => return write_quoted(value.as_str()?, text),
        Shape::Tuple(_) | Shape::Object(_) => ('<', '>'),
        Shape::Collection(Collection::List | Collection::Set, _) => ('[', ']'),
        Shape::Collection(Collection::Map, _) => ('{', '}'),
        Shape::Unknown | Shape::Collection(Collection::Sequence | Collection::Mapping, _) => {
            return None;
        }
    };

    text.push(open);
    for (position, part) in value.parts().enumerate() {
        if value.kind() == Some(Collection::Map) {
            write_quoted(&value.fields()?[position].name, text)?;
            text.push(':');
        }
        write_for_hash(part, text)?;
        text.push(';');
    }
    text.push(close);
    Some(())
}

/// Appends a number. Returns `None` if Go may round it or write it with an exponent.
fn write_number(number: &Type, text: &mut String) -> Option<()> {
    let written = convert(number, &Type::STRING).ok()?;
    let written = written.as_str()?;
    let has_exponent = written.trim_start_matches('-').starts_with("0.0000");
    if has_exponent || written.bytes().filter(u8::is_ascii_digit).count() > MAX_DIGITS {
        return None;
    }
    text.push_str(written);
    Some(())
}

/// Appends a string in quotes. Returns `None` if it has a character that Go may escape differently.
fn write_quoted(string: &str, text: &mut String) -> Option<()> {
    text.push('"');
    for character in string.chars() {
        match character {
            '"' | '\\' => text.extend(['\\', character]),
            '\n' => text.push_str("\\n"),
            _ if character.is_alphanumeric() || (' '..='~').contains(&character) => {
                text.push(character);
            }
            _ => return None,
        }
    }
    text.push('"');
    Some(())
}
