//! Validation of strings: identifiers, versions, providers and version constraints.
//!
//! Each function returns the reason why a string is invalid, as the end of a message.

use crate::text::{MAX_IDENTIFIER, invalid, is_ascii_name_part, listed};

/// Maximum length in bytes of an identifier or an attribute name.
pub(crate) const MAX_NAME: usize = MAX_IDENTIFIER;

/// Maximum length in bytes of a description or a message.
pub(crate) const MAX_TEXT: usize = 1024;

/// Maximum length in bytes of a string in a policy pack, unless a lower limit applies.
pub(crate) const MAX_STRING: usize = 4096;

/// Maximum number of items in `rules` and `dialects`.
pub(crate) const MAX_ITEMS: usize = 1024;

/// Maximum size of a `presentation.json` in bytes.
pub(crate) const MAX_PRESENTATION: usize = 64 * 1024;

/// Maximum length of a label in a `presentation.json` in bytes.
pub(crate) const MAX_LABEL: usize = 256;

/// Operators of version constraints.
const OPERATORS: [&str; 7] = ["=", "!=", ">", ">=", "<", "<=", "~>"];

const REMOVE_SPACES: &str = "remove the spaces around it";

/// Returns why `text` is not an identifier `[a-z][a-z0-9]*(-[a-z0-9]+)*`. Does not check the
/// length.
pub(crate) fn identifier_fault(text: &str) -> Option<&'static str> {
    // A single word needs only one pass.
    if !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_lowercase()) {
        return None;
    }

    if !text.starts_with(|c: char| c.is_ascii_lowercase()) {
        Some("it must start with a lowercase letter")
    } else if !text.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-')) {
        Some("only lowercase letters, digits and hyphens are allowed")
    } else if text.ends_with('-') || text.as_bytes().array_windows().any(|pair| pair == b"--") {
        Some("every hyphen must be between two letters or digits")
    } else {
        None
    }
}

/// Returns why `text` is not an attribute name `[A-Za-z_][A-Za-z0-9_]*`. Does not check the length.
pub(crate) fn attribute_fault(text: &str) -> Option<&'static str> {
    if text.is_empty() {
        Some("a name is missing")
    } else if !text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_') {
        Some("only letters, digits and underscores are allowed")
    } else if text.starts_with(|c: char| c.is_ascii_digit()) {
        Some("it must not start with a digit")
    } else {
        None
    }
}

/// Returns why `text` is not an attribute path: names separated by dots, with indexes in brackets.
pub(crate) fn attribute_path_fault(text: &str) -> Option<String> {
    // Most paths are one name.
    if text.len() <= MAX_NAME && attribute_fault(text).is_none() {
        return None;
    }
    if has_spaces_around(text) {
        return Some(REMOVE_SPACES.to_owned());
    }
    text.split('.').find_map(segment_fault)
}

/// Returns why `segment` is not a name with any number of indexes, such as `metadata[0]`.
fn segment_fault(segment: &str) -> Option<String> {
    let name_end = segment.find('[').unwrap_or(segment.len());
    let (name, mut indexes) = segment.split_at(name_end);

    if let Some(reason) = attribute_fault(name) {
        return Some(reason.to_owned());
    }
    if name.len() > MAX_NAME {
        return Some(format!("a name must have at most {MAX_NAME} bytes"));
    }

    while let Some(rest) = strip_index(indexes) {
        indexes = rest;
    }
    if !indexes.is_empty() {
        return Some(format!("expected an index such as `[0]`, found `{indexes}`"));
    }
    None
}

/// Returns the rest of `text`, if it starts with an index such as `[0]`.
fn strip_index(text: &str) -> Option<&str> {
    let (index, rest) = text.strip_prefix('[')?.split_once(']')?;
    is_number(index).then_some(rest)
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn has_spaces_around(text: &str) -> bool {
    text.trim().len() < text.len()
}

/// Returns why `text` is not a version `MAJOR.MINOR.PATCH`.
pub(crate) fn version_fault(text: &str) -> Option<&'static str> {
    if has_spaces_around(text) {
        return Some(REMOVE_SPACES);
    }

    let parts: Vec<&str> = text.split('.').collect();
    if parts.len() != 3 || !parts.iter().all(|part| is_number(part)) {
        return Some("expected three numbers, such as `0.1.0`");
    }
    if parts.iter().any(|part| part.len() > 1 && part.starts_with('0')) {
        return Some("numbers must not have leading zeros");
    }
    None
}

/// Returns why `text` is not a provider address `namespace/type` or `host/namespace/type`.
pub(crate) fn provider_fault(text: &str) -> Option<String> {
    let parts: Vec<&str> = text.split('/').collect();
    let (host, names) = match parts[..] {
        [namespace, name] => (None, [namespace, name]),
        [host, namespace, name] => (Some(host), [namespace, name]),
        [_] => return Some("missing namespace".to_owned()),
        _ => return Some(format!("expected 2 or 3 parts, found {}", parts.len())),
    };

    for name in names {
        if name.is_empty() {
            return Some("a name is missing".to_owned());
        }
        if !is_registry_name(name) {
            return Some(format!("`{name}` is not a valid name"));
        }
    }

    match host {
        Some(host) if !is_host(host) => Some(format!("`{host}` is not a valid host")),
        _ => None,
    }
}

/// Checks whether `name` can be the namespace or the type in a provider address.
fn is_registry_name(name: &str) -> bool {
    !name.starts_with(['-', '_'])
        && !name.ends_with(['-', '_'])
        && name.bytes().all(is_ascii_name_part)
}

/// Checks whether `text` is a host name with a dot, `localhost`, or any host name with a port.
fn is_host(text: &str) -> bool {
    match text.split_once(':') {
        Some((name, port)) => is_host_name(name) && port.parse::<u16>().is_ok(),
        None => is_host_name(text) && (text.contains('.') || text == "localhost"),
    }
}

fn is_host_name(name: &str) -> bool {
    name.split('.').all(|label| {
        !label.is_empty()
            && !label.starts_with('-')
            && !label.ends_with('-')
            && label.chars().all(|c| c.is_alphanumeric() || c == '-')
    })
}

/// Returns why `text` is not a version constraint: operators and versions, separated by commas.
pub(crate) fn constraint_fault(text: &str) -> Option<String> {
    if text.trim().is_empty() {
        return Some("the version constraint must not be empty".to_owned());
    }
    text.split(',').map(str::trim).find_map(clause_fault)
}

/// Returns why `clause` is not one operator with a version, such as `>= 1.0.0`.
fn clause_fault(clause: &str) -> Option<String> {
    if clause.is_empty() {
        return Some("missing constraint next to `,`".to_owned());
    }

    let version = clause.trim_start_matches(['=', '!', '<', '>', '~', '^']);
    let operator = &clause[..clause.len() - version.len()];
    if operator.is_empty() {
        return Some(format!("missing operator before `{clause}`"));
    }
    if !OPERATORS.contains(&operator) {
        let operators = listed(&OPERATORS, "or");
        return Some(format!("unknown operator `{operator}`, expected {operators}"));
    }

    // > 1.0.0 < 2.0.0
    if version.contains(['=', '<', '>', '~']) {
        return Some(format!("missing `,` in `{clause}`"));
    }

    let version = version.trim();
    version_fault(version).map(|reason| invalid("version", version, reason))
}

/// Checks whether the source of a JSON string is a reference or a path without `${…}`, as early versions of the
/// language wrote them.
pub(crate) fn is_plain_reference(source: &str) -> bool {
    let Some(text) = source.strip_circumfix('"', '"') else {
        return false;
    };
    text.contains('.') && attribute_path_fault(&text.replace('-', "_")).is_none()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn identifiers_are_kebab_case() {
        for good in ["a", "s3-bucket", "a1-2b", "x-1"] {
            assert_eq!(identifier_fault(good), None, "{good}");
        }
        for bad in ["", "1a", "-a", "a-", "a--b", "A", "a_b", "a b", "é", "a.b"] {
            assert!(identifier_fault(bad).is_some(), "{bad}");
        }
    }

    #[test]
    fn attribute_paths_are_names_and_indexes() {
        for good in ["id", "metadata[0].name", "a.b_c.D1", "a[0][12].b"] {
            assert_eq!(attribute_path_fault(good), None, "{good}");
        }
        for bad in ["", ".", "a.", "a..b", "a[]", "a[x]", "a[0", "a[0]b", "a-b", "0", "[0]", "a b"]
        {
            assert!(attribute_path_fault(bad).is_some(), "{bad}");
        }
    }

    #[test]
    fn versions_are_three_numbers() {
        for good in ["0.1.0", "10.20.30"] {
            assert_eq!(version_fault(good), None);
        }
        for (bad, reason) in [
            ("01.0.0", "numbers must not have leading zeros"),
            ("1.2.3\n", "remove the spaces around it"),
        ] {
            assert_eq!(version_fault(bad), Some(reason), "{bad}");
        }
        for bad in ["1.0", "v1.0.0", "1.0.0-rc1", "1.x.0", "1..3", ""] {
            assert_eq!(
                version_fault(bad),
                Some("expected three numbers, such as `0.1.0`"),
                "{bad}"
            );
        }
    }

    #[test]
    fn providers_have_two_or_three_parts() {
        for good in
            ["hashicorp/aws", "registry.tidewater.example/platform/tidewater", "localhost:8080/a/b"]
        {
            assert_eq!(provider_fault(good), None, "{good}");
        }
        for bad in ["aws", "a/b/c/d", "/aws", "a/", "a/b c", "host/a/b", "", "x.example:y/a/b"] {
            assert!(provider_fault(bad).is_some(), "{bad}");
        }
    }

    #[test]
    fn constraints_are_clauses() {
        for good in ["= 1.4.0", ">= 1.0.0, < 2.0.0", "~>2.12.0", ">= 4.0.0, != 4.1.0"] {
            assert_eq!(constraint_fault(good), None, "{good}");
        }
        for (bad, reason) in [
            ("1.4.0", "missing operator before `1.4.0`"),
            (">= 1.0", "invalid version `1.0`: expected three numbers, such as `0.1.0`"),
            (">= 1.0.0,", "missing constraint next to `,`"),
            ("^1.0.0", "unknown operator `^`, expected `=`, `!=`, `>`, `>=`, `<`, `<=` or `~>`"),
            ("> 1.0.0 < 2.0.0", "missing `,` in `> 1.0.0 < 2.0.0`"),
            ("latest", "missing operator before `latest`"),
            (">=", "the version must not be empty"),
            (">= é", "invalid version `é`: expected three numbers, such as `0.1.0`"),
            (" ", "the version constraint must not be empty"),
        ] {
            assert_eq!(constraint_fault(bad).as_deref(), Some(reason), "{bad}");
        }
    }
}
