//! Encoding of JSON for `jsonencode`.

use crate::semantic::types::Type;

/// The characters that HTML or JavaScript would misread, and that `jsonencode` therefore escapes.
const SPECIAL_CHARACTERS: [char; 5] = ['<', '>', '&', '\u{2028}', '\u{2029}'];

/// The error for a value that JSON cannot express, such as infinity.
struct NotJson;

/// Returns the result of `jsonencode`, if it is known.
pub(crate) fn encode_json(value: &Type) -> Option<String> {
    if !value.is_constant() {
        return None;
    }

    let mut bytes = Vec::new();
    write_value(value, &mut bytes).ok()?;

    let mut text = String::from_utf8(bytes).ok()?;
    for special in SPECIAL_CHARACTERS {
        if text.contains(special) {
            text = text.replace(special, &format!("\\u{:04x}", u32::from(special)));
        }
    }
    Some(text)
}

fn write_value(value: &Type, out: &mut Vec<u8>) -> Result<(), NotJson> {
    if let Some(text) = value.as_str() {
        return write_string(text, out);
    }
    if value.is_primitive() || value.is_null() {
        out.extend(scalar_text(value).ok_or(NotJson)?.bytes());
        return Ok(());
    }

    let [open, close] = if value.is_keyed() { *b"{}" } else { *b"[]" };
    out.push(open);
    for (index, part) in value.parts().enumerate() {
        if index > 0 {
            out.push(b',');
        }
        if let Some(fields) = value.fields() {
            write_string(&fields[index].name, out)?;
            out.push(b':');
        }
        write_value(part, out)?;
    }
    out.push(close);
    Ok(())
}

fn write_string(text: &str, out: &mut Vec<u8>) -> Result<(), NotJson> {
    serde_json::to_writer(out, text).map_err(|_| NotJson)
}

/// Returns the text of `null`, a boolean or a finite number, which is the same in JSON and in YAML.
pub(super) fn scalar_text(value: &Type) -> Option<String> {
    match value.as_number() {
        Some(number) if number.is_infinite() => None,
        Some(number) => number.text(),
        None if value.is_null() => Some("null".to_owned()),
        None => Some(value.as_bool()?.to_string()),
    }
}
