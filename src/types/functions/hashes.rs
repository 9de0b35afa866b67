//! Rules of the functions that compute hashes.

use super::rule::{Outcome, constant_texts, invalid};
use crate::types::Type;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use md5::Md5;
use sha1::Sha1;
use sha2::{Digest, Sha256, Sha512};

/// The namespace `dns` of RFC 4122. The other names only differ in the first group.
const DNS_NAMESPACE: u128 = 0x6ba7_b810_9dad_11d1_80b4_00c0_4fd4_30c8;

pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    match (rule, constant_texts(arguments).as_deref()) {
        ("uuidv5", Some([namespace, name])) => uuid(namespace, name),
        (_, Some([text])) => Ok(digest(rule, text)),
        _ => Ok(None),
    }
}

/// Applies a function such as `md5` or `base64sha256`. With `base64` alone, as in `filebase64`, nothing is hashed.
pub(super) fn digest(function: &str, text: &str) -> Option<Type> {
    let in_base64 = function.strip_prefix("base64");
    let bytes = match in_base64.unwrap_or(function) {
        "" | "encode" => text.into(),
        "md5" => Md5::digest(text).to_vec(),
        "sha1" => Sha1::digest(text).to_vec(),
        "sha256" => Sha256::digest(text).to_vec(),
        "sha512" => Sha512::digest(text).to_vec(),
        _ => return None,
    };
    let encoded = if in_base64.is_some() { BASE64_STANDARD.encode(bytes) } else { hex(&bytes) };
    Some(Type::string(encoded))
}

fn hex(bytes: &[u8]) -> String {
    let digits = bytes.iter().flat_map(|byte| [byte >> 4, byte & 15]);
    digits.filter_map(|digit| char::from_digit(digit.into(), 16)).collect()
}

fn uuid(namespace: &str, name: &str) -> Outcome {
    let is_grouped = namespace.split('-').map(str::len).eq([8, 4, 4, 4, 12]);
    let namespace = match (namespace, u128::from_str_radix(&namespace.replace('-', ""), 16)) {
        ("dns", _) => DNS_NAMESPACE,
        ("url", _) => DNS_NAMESPACE + (1 << 96),
        ("oid", _) => DNS_NAMESPACE + (2 << 96),
        ("x500", _) => DNS_NAMESPACE + (4 << 96),
        (_, Ok(number)) if is_grouped => number,
        // A UUID has further spellings, such as in braces.
        _ if namespace.len() >= 32 => return Ok(None),
        _ => return invalid(0, "expected a UUID, `dns`, `url`, `oid` or `x500`"),
    };

    // These bits are the version and the variant.
    let mut bytes = Sha1::digest([&namespace.to_be_bytes(), name.as_bytes()].concat());
    bytes[6] = bytes[6] & 0x0f | 0x50;
    bytes[8] = bytes[8] & 0x3f | 0x80;
    let groups = [0..4, 4..6, 6..8, 8..10, 10..16].map(|group| hex(&bytes[group]));
    Ok(Some(Type::string(groups.join("-"))))
}
