//! Rules of the functions that compute hashes.

use super::rule::{Rule, RuleResult, RuleTable, invalid_value};
use crate::semantic::types::Type;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use md5::Md5;
use sha1::Sha1;
use sha2::{Digest, Sha256, Sha512};

/// The namespace `dns` of RFC 4122. The other predefined namespaces only differ in the first group.
const DNS_NAMESPACE: u128 = 0x6ba7_b810_9dad_11d1_80b4_00c0_4fd4_30c8;

/// The rules of the hash functions.
pub(super) const RULES: &RuleTable = &[
    ("uuidv5", Rule::TwoTexts(apply_uuid_v5)),
    ("md5", Rule::Text(|text| Ok(digest("md5", text)))),
    ("sha1", Rule::Text(|text| Ok(digest("sha1", text)))),
    ("sha256", Rule::Text(|text| Ok(digest("sha256", text)))),
    ("sha512", Rule::Text(|text| Ok(digest("sha512", text)))),
    ("base64encode", Rule::Text(|text| Ok(digest("base64encode", text)))),
    ("base64sha256", Rule::Text(|text| Ok(digest("base64sha256", text)))),
    ("base64sha512", Rule::Text(|text| Ok(digest("base64sha512", text)))),
];

/// Applies a function such as `md5` or `base64sha256`. `base64encode` and `base64`, as in `filebase64`,
/// encode the text itself.
pub(super) fn digest(function: &str, text: &str) -> Option<Type> {
    let after_base64 = function.strip_prefix("base64");
    let algorithm = after_base64.unwrap_or(function);

    let bytes = match algorithm {
        "" | "encode" => text.into(),
        "md5" => Md5::digest(text).to_vec(),
        "sha1" => Sha1::digest(text).to_vec(),
        "sha256" => Sha256::digest(text).to_vec(),
        "sha512" => Sha512::digest(text).to_vec(),
        _ => return None,
    };

    let encoded = if after_base64.is_some() { BASE64_STANDARD.encode(bytes) } else { hex(&bytes) };
    Some(Type::string(encoded))
}

fn apply_uuid_v5(namespace: &str, name: &str) -> RuleResult {
    let namespace = match namespace {
        "dns" => DNS_NAMESPACE,
        "url" => DNS_NAMESPACE + (1 << 96),
        "oid" => DNS_NAMESPACE + (2 << 96),
        "x500" => DNS_NAMESPACE + (4 << 96),
        text => match parse_uuid(text) {
            Some(uuid) => uuid,
            // A UUID has further spellings, such as in braces.
            None if text.len() >= 32 => return Ok(None),
            None => return invalid_value(0, "expected a UUID, `dns`, `url`, `oid` or `x500`"),
        },
    };
    let mut bytes = Sha1::digest([&namespace.to_be_bytes(), name.as_bytes()].concat());

    // These bits are the version and the variant.
    bytes[6] = bytes[6] & 0x0f | 0x50;
    bytes[8] = bytes[8] & 0x3f | 0x80;

    let groups = [0..4, 4..6, 6..8, 8..10, 10..16].map(|group| hex(&bytes[group]));
    Ok(Some(Type::string(groups.join("-"))))
}

/// Parses a UUID in its usual form, such as `6ba7b810-9dad-11d1-80b4-00c04fd430c8`.
fn parse_uuid(text: &str) -> Option<u128> {
    let group_lengths = text.split('-').map(str::len);
    if !group_lengths.eq([8, 4, 4, 4, 12]) {
        return None;
    }
    u128::from_str_radix(&text.replace('-', ""), 16).ok()
}

fn hex(bytes: &[u8]) -> String {
    let digits = bytes.iter().flat_map(|byte| [byte >> 4, byte & 0x0f]);
    digits.filter_map(|digit| char::from_digit(digit.into(), 16)).collect()
}
