//! Rules of the functions that encode and decode JSON, YAML, CSV, Base64 and URLs.

use super::rule::{CallFailure, CallFailureKind, Rule, RuleResult, RuleTable, invalid_value};
use super::yaml::YamlRefusal;
use super::{csv, encode_json, yaml, yaml_writer};
use crate::messages::nesting_too_deep;
use crate::semantic::types::json::{ConflictingKey, decode_json_value};
use crate::semantic::types::value::Type;
use crate::syntax::json;
use crate::syntax::recent::RecentCache;
use base64::Engine;
use base64::engine::general_purpose::{GeneralPurpose, PAD};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// The characters that `urlencode` escapes.
const ESCAPED_IN_QUERY: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~');

/// Base64 as Go reads it.
const BASE64: GeneralPurpose =
    GeneralPurpose::new(&base64::alphabet::STANDARD, PAD.with_decode_allow_trailing_bits(true));

/// The rules of the functions that encode and decode.
pub(super) const RULES: &RuleTable = &[
    ("jsonencode", Rule::Unary(|value| Ok(encode_json(value).map(Type::string)))),
    ("yamlencode", Rule::Unary(|value| Ok(yaml_writer::encode(value).map(Type::string)))),
    ("jsondecode", Rule::Text(decode_json)),
    ("yamldecode", Rule::Text(decode_yaml)),
    ("csvdecode", Rule::Text(csv::decode)),
    ("urlencode", Rule::Text(|text| Ok(Some(encode_url(text))))),
    ("urldecode", Rule::Text(decode_url)),
    ("base64decode", Rule::Text(apply_base64_decode)),
    // The argument is only checked, and not decompressed.
    ("base64gunzip", Rule::Text(|text| decode_base64(text).map(|_| None))),
    ("textdecodebase64", Rule::Binary(apply_text_decode)),
    ("textencodebase64", Rule::Binary(|text, encoding| Ok(encode_as_base64(text, encoding)))),
];

fn apply_base64_decode(text: &str) -> RuleResult {
    match String::from_utf8(decode_base64(text)?) {
        Ok(decoded) => Ok(Some(Type::string(decoded))),
        Err(_) => invalid_value(0, "the decoded bytes are not UTF-8"),
    }
}

fn apply_text_decode(text: &Type, encoding: &Type) -> RuleResult {
    let Some(text) = text.as_str() else { return Ok(None) };
    Ok(decode_text(decode_base64(text)?, &charset(encoding)).map(Type::string))
}

fn encode_as_base64(text: &Type, encoding: &Type) -> Option<Type> {
    let bytes = encode_text(text.as_str()?, &charset(encoding))?;
    Some(Type::string(BASE64.encode(bytes)))
}

/// Returns the result of `decode` for a `text`. Many modules and scenarios decode the same file.
fn decode_once(
    text: &str,
    cache: &RecentCache<RuleResult>,
    decode: fn(&str) -> RuleResult,
) -> RuleResult {
    cache.get(text, |text| Some(decode(text))).unwrap_or(Ok(None))
}

fn decode_json(text: &str) -> RuleResult {
    static DECODED: RecentCache<RuleResult> = RecentCache::for_files();
    decode_once(text, &DECODED, parse_json)
}

fn decode_yaml(text: &str) -> RuleResult {
    static DECODED: RecentCache<RuleResult> = RecentCache::for_files();
    decode_once(text, &DECODED, parse_yaml)
}

fn parse_json(text: &str) -> RuleResult {
    if text.starts_with('\u{feff}') {
        return invalid_value(0, "expected JSON without a byte order mark");
    }

    let line_of = |offset: u32| text[..offset as usize].matches('\n').count() + 1;
    let document = match json::parse(text) {
        Ok(document) => document,
        // Terraform reads JSON that is too deep for `rf`.
        Err(errors) if errors.iter().any(|error| error.lint == nesting_too_deep::NAME) => {
            return Ok(None);
        }
        Err(errors) => {
            let line = errors.first().map_or(1, |error| line_of(error.span.start));
            return invalid_value(
                0,
                &format!("expected valid JSON, found a syntax error in line {line}"),
            );
        }
    };

    match decode_json_value(text, &document.value) {
        Ok(value) => Ok(Some(value)),
        Err(ConflictingKey(key)) => {
            let line = line_of(key.start);
            let reason = format!(
                "the key in line {line} repeats an earlier key whose value has another type"
            );
            Err(CallFailure { kind: CallFailureKind::ConflictingKey, argument: 0, reason })
        }
    }
}

fn parse_yaml(text: &str) -> RuleResult {
    match yaml::decode(text) {
        Ok(value) => Ok(Some(value)),
        Err(YamlRefusal::Invalid(mistake)) => invalid_value(0, &mistake.to_string()),
        Err(_) => Ok(None),
    }
}

fn encode_url(text: &str) -> Type {
    let escaped = utf8_percent_encode(text, ESCAPED_IN_QUERY).to_string();
    Type::string(escaped.replace("%20", "+"))
}

fn decode_url(text: &str) -> RuleResult {
    let bytes: Vec<u8> = percent_decode_str(&text.replace('+', " ")).collect();

    // The crate keeps an invalid escape as it is. A valid escape, such as `%20`, is two bytes shorter when decoded.
    let escape_count = text.matches('%').count();
    if bytes.len() + 2 * escape_count != text.len() {
        return invalid_value(0, "expected two hexadecimal digits after `%`");
    }
    Ok(String::from_utf8(bytes).ok().map(Type::string))
}

/// Decodes the first argument of a call, in which line breaks are ignored.
fn decode_base64(text: &str) -> Result<Vec<u8>, CallFailure> {
    match BASE64.decode(text.replace(['\r', '\n'], "")) {
        Ok(bytes) => Ok(bytes),
        Err(_) => invalid_value(0, "expected valid Base64"),
    }
}

/// Returns the name of the character set in an argument, in upper case. It is empty if it is not known.
fn charset(argument: &Type) -> String {
    argument.as_str().unwrap_or_default().to_uppercase()
}

/// Returns the bytes of a text, or `None` if the character set is not supported or lacks a character.
fn encode_text(text: &str, charset: &str) -> Option<Vec<u8>> {
    match charset {
        "UTF-8" => Some(text.into()),
        "UTF-16LE" => Some(text.encode_utf16().flat_map(u16::to_le_bytes).collect()),
        "UTF-16BE" => Some(text.encode_utf16().flat_map(u16::to_be_bytes).collect()),
        "ISO-8859-1" => text.chars().map(|c| u8::try_from(c).ok()).collect(),
        _ => None,
    }
}

/// Returns the text of bytes, or `None` if the character set is not supported or the bytes are invalid in it.
fn decode_text(bytes: Vec<u8>, charset: &str) -> Option<String> {
    match charset {
        "UTF-8" => String::from_utf8(bytes).ok(),
        "UTF-16LE" => decode_utf16(&bytes, u16::from_le_bytes),
        "UTF-16BE" => decode_utf16(&bytes, u16::from_be_bytes),
        "ISO-8859-1" => Some(bytes.into_iter().map(char::from).collect()),
        _ => None,
    }
}

fn decode_utf16(bytes: &[u8], to_code_unit: fn([u8; 2]) -> u16) -> Option<String> {
    let (pairs, remainder) = bytes.as_chunks();
    if !remainder.is_empty() {
        return None;
    }

    let code_units = pairs.iter().copied().map(to_code_unit);
    char::decode_utf16(code_units).map(Result::ok).collect()
}
