//! Recognizes the names of arguments whose values are secret, where no schema says so.

/// The ends of the names of arguments that providers mark as sensitive.
const SECRET_ENDS: [&str; 9] = [
    "access_key",
    "api_key",
    "connection_string",
    "passphrase",
    "password",
    "private_key",
    "secret",
    "secret_key",
    "token",
];

/// The credentials of backends that have none of these ends.
const SECRET_NAMES: [&str; 9] = [
    "client_certificate",
    "client_key",
    "client_private_key_pem",
    "conn_str",
    "credentials",
    "customer_provided_key",
    "encryption_key",
    "http_auth",
    "sse_customer_key",
];

pub(crate) fn is_named_like_secret(name: &str) -> bool {
    if SECRET_NAMES.contains(&name) {
        return true;
    }

    let name = name.strip_suffix("_wo").unwrap_or(name).as_bytes();
    let Some(last) = name.last().map(u8::to_ascii_lowercase) else { return false };

    // The last letter rules out most ends.
    let mut ends =
        SECRET_ENDS.into_iter().map(str::as_bytes).filter(|end| end.last() == Some(&last));
    ends.any(|end| name[name.len().saturating_sub(end.len())..].eq_ignore_ascii_case(end))
}
