//! Rules of the functions that encode and decode JSON, YAML, CSV, Base64 and URLs.

use super::rule::{Failure, Outcome, invalid, list};
use super::yaml;
use crate::syntax::json;
use crate::syntax::recent::Recent;
use crate::types::Field;
use crate::types::source::infer_json;
use crate::types::value::Type;
use base64::Engine;
use base64::engine::general_purpose::{GeneralPurpose, PAD};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// The characters that `urlencode` escapes.
const IN_QUERY: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~');

/// Base64 as Go reads it.
const BASE64: GeneralPurpose =
    GeneralPurpose::new(&base64::alphabet::STANDARD, PAD.with_decode_allow_trailing_bits(true));

pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    let text = |at: usize| arguments.get(at).and_then(Type::as_str);
    let charset = || text(1).unwrap_or_default().to_uppercase();

    let result = match (rule, text(0)) {
        ("jsondecode", _) => return decode_json(&arguments[0]),
        ("yamldecode", _) => return decode_yaml(&arguments[0]),
        ("csvdecode", Some(text)) => return decode_csv(text),
        ("jsonencode", _) => encode_json(&arguments[0]),
        ("yamlencode", _) => super::yaml_writer::encode(&arguments[0]),
        ("base64decode", Some(text)) => Some(
            String::from_utf8(decode_base64(text)?)
                .or_else(|_| invalid(0, "the decoded bytes are not UTF-8"))?,
        ),
        ("base64gunzip", Some(text)) => decode_base64(text).map(|_| None)?,
        ("textdecodebase64", Some(text)) => decode_text(decode_base64(text)?, &charset()),
        ("textencodebase64", Some(text)) => {
            encode_text(text, &charset()).map(|bytes| BASE64.encode(bytes))
        }
        ("urlencode", Some(text)) => {
            Some(utf8_percent_encode(text, IN_QUERY).to_string().replace("%20", "+"))
        }
        ("urldecode", Some(text)) => {
            let bytes: Vec<u8> = percent_decode_str(&text.replace('+', " ")).collect();
            if bytes.len() + 2 * text.matches('%').count() != text.len() {
                return invalid(0, "expected two hexadecimal digits after `%`");
            }
            String::from_utf8(bytes).ok()
        }
        _ => None,
    };
    Ok(result.map(Type::string))
}

/// Applies `jsonencode`, which escapes the characters that HTML or JavaScript would misread.
pub(crate) fn encode_json(value: &Type) -> Option<String> {
    let mut bytes = Vec::new();
    write_json(value.is_constant().then_some(value)?, &mut bytes)?;

    let mut text = String::from_utf8(bytes).ok()?;
    for special in ['<', '>', '&', '\u{2028}', '\u{2029}'] {
        if text.contains(special) {
            text = text.replace(special, &format!("\\u{:04x}", u32::from(special)));
        }
    }
    Some(text)
}

fn write_json(value: &Type, out: &mut Vec<u8>) -> Option<()> {
    if let Some(text) = value.as_str() {
        return serde_json::to_writer(out, text).ok();
    }
    if value.is_primitive() || value.is_null() {
        return scalar(value).map(|text| out.extend(text.bytes()));
    }

    let [open, close] = if value.is_keyed() { *b"{}" } else { *b"[]" };
    out.push(open);
    for (at, part) in value.parts().enumerate() {
        out.extend((at > 0).then_some(b','));
        if let Some(fields) = value.fields() {
            serde_json::to_writer(&mut *out, &*fields[at].name).ok()?;
            out.push(b':');
        }
        write_json(part, out)?;
    }
    out.push(close);
    Some(())
}

/// Returns the text of `null`, a boolean or a finite number.
pub(super) fn scalar(value: &Type) -> Option<String> {
    match value.as_number() {
        Some(number) => number.text().filter(|_| !number.is_infinite()),
        None if value.is_null() => Some("null".to_owned()),
        None => Some(value.as_bool()?.to_string()),
    }
}

fn decode_json(text: &Type) -> Outcome {
    let Some(text) = text.as_str() else { return Ok(None) };
    if text.starts_with('\u{feff}') {
        return invalid(0, "expected JSON without a byte order mark");
    }

    match json::parse(text) {
        Ok(document) => Ok(Some(infer_json(None, text, &document.value).of)),
        Err(_) => invalid(0, "expected valid JSON"),
    }
}

fn decode_yaml(text: &Type) -> Outcome {
    // Many modules and scenarios decode the same file.
    static DECODED: Recent<Type> = Recent::new();

    let Some(text) = text.as_str() else { return Ok(None) };
    if let Some(value) = DECODED.get(text, yaml::decode) {
        return Ok(Some(value));
    }

    match yaml::find_error(text) {
        Some(reason) => invalid(0, &reason),
        None => Ok(None),
    }
}

fn decode_csv(text: &str) -> Outcome {
    // The crate accepts stray quotes and a lone carriage return, and drops a byte order mark. Go does neither.
    let text = text.replace("\r\n", "\n");
    let outside_of_quotes: Vec<_> = text.split('"').step_by(2).collect();
    let is_edge = |c: Option<char>| matches!(c, None | Some(',' | '\n'));
    let has_stray_quote = text.matches('"').count() % 2 == 1
        || outside_of_quotes
            .windows(2)
            .any(|pair| !is_edge(pair[0].chars().last()) || !is_edge(pair[1].chars().next()));
    if text.contains(['\r', '\u{feff}']) || has_stray_quote {
        return Ok(None);
    }

    let reader = csv::ReaderBuilder::new().has_headers(false).from_reader(text.as_bytes());
    let rows: Vec<_> = reader
        .into_records()
        .collect::<Result<_, _>>()
        .or_else(|_| invalid(0, "expected the same number of fields in each line"))?;
    let Some((header, rows)) = rows.split_first() else {
        return invalid(0, "expected a header line");
    };

    let names: Vec<_> = header.iter().map(|name| Field::new(name, Type::STRING)).collect();
    let of = Type::object(names.clone()).erased();
    if of.length() != Some(names.len()) {
        return invalid(0, "the header repeats a name");
    }
    let object = |row| {
        Type::object(
            names.iter().zip(row).map(|(name, text): (_, &str)| name.with(Type::string(text))),
        )
    };
    Ok(Some(list(of, rows.iter().map(object))))
}

fn decode_base64(text: &str) -> Result<Vec<u8>, Failure> {
    BASE64.decode(text.replace(['\r', '\n'], "")).or_else(|_| invalid(0, "expected valid Base64"))
}

fn encode_text(text: &str, charset: &str) -> Option<Vec<u8>> {
    match charset {
        "UTF-8" => Some(text.into()),
        "UTF-16LE" => Some(text.encode_utf16().flat_map(u16::to_le_bytes).collect()),
        "UTF-16BE" => Some(text.encode_utf16().flat_map(u16::to_be_bytes).collect()),
        "ISO-8859-1" => text.chars().map(|c| u8::try_from(c).ok()).collect(),
        _ => None,
    }
}

fn decode_text(bytes: Vec<u8>, charset: &str) -> Option<String> {
    let (pairs, rest) = bytes.as_chunks();
    let utf16 = |unit: fn([u8; 2]) -> u16| {
        char::decode_utf16(pairs.iter().copied().map(unit)).map(Result::ok).collect()
    };
    match (charset, rest) {
        ("UTF-16LE", []) => utf16(u16::from_le_bytes),
        ("UTF-16BE", []) => utf16(u16::from_be_bytes),
        ("ISO-8859-1", _) => Some(bytes.into_iter().map(char::from).collect()),
        ("UTF-8", _) => String::from_utf8(bytes).ok(),
        _ => None,
    }
}
