//! The formats of strings that providers demand. Each is checked loosely, so that no version of a
//! provider accepts what is rejected here.

use crate::semantic::types::IpNetwork;
use serde::Deserialize;

/// A format that a string must have.
#[derive(Clone, Copy, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum StringFormat {
    Arn,
    AccountId,
    Json,
    Cidr,
    /// A CIDR block without host bits.
    NetworkCidr,
    Ip,
    Uuid,
    Url,
    Rfc3339,
    Base64,
    AzureId,
    NotEmpty,
}

impl StringFormat {
    /// Returns what messages call a value of this format, with its article.
    pub(crate) const fn noun(self) -> &'static str {
        match self {
            Self::Arn => "an ARN",
            Self::AccountId => "an account ID of 12 digits",
            Self::Json => "valid JSON",
            Self::Cidr => "a CIDR block such as `10.0.0.0/16`",
            Self::NetworkCidr => "a CIDR block without host bits, such as `10.0.0.0/16`",
            Self::Ip => "an IP address",
            Self::Uuid => "a UUID",
            Self::Url => "a URL",
            Self::Rfc3339 => "a time such as `2030-01-31T12:00:00Z`",
            Self::Base64 => "Base64",
            Self::AzureId => "a resource ID that starts with `/`",
            Self::NotEmpty => "a string that is not empty",
        }
    }

    /// Returns the format that `text` fails to have, if any. That is a more general format if `text` does not even
    /// have that.
    pub(crate) fn violated_by(self, text: &str) -> Option<Self> {
        if self == Self::NetworkCidr && !Self::Cidr.accepts(text) {
            return Some(Self::Cidr);
        }
        if self.accepts(text) { None } else { Some(self) }
    }

    pub(crate) fn accepts(self, text: &str) -> bool {
        match self {
            Self::Arn => text.starts_with("arn:") && text.split(':').count() >= 6,
            Self::AccountId => text.len() == 12 && text.bytes().all(|byte| byte.is_ascii_digit()),
            Self::Json => serde_json::from_str::<serde::de::IgnoredAny>(text).is_ok(),
            Self::Cidr => IpNetwork::parse(text).is_some(),
            Self::NetworkCidr => IpNetwork::parse(text).is_some_and(IpNetwork::is_aligned),
            Self::Ip => IpNetwork::of_address(text).is_some(),
            Self::Uuid => {
                text.len() == 36
                    && text.bytes().all(|byte| byte == b'-' || byte.is_ascii_hexdigit())
            }
            Self::Url => text.contains("://"),
            // Some arguments also take a keyword, such as `Everything`.
            Self::Rfc3339 => text.len() >= 19 || text.starts_with(char::is_alphabetic),
            Self::Base64 => {
                text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+/=\r\n".contains(&byte))
            }
            Self::AzureId => {
                ["/", "subscriptions/", "providers/"].iter().any(|start| text.starts_with(start))
            }
            Self::NotEmpty => !text.is_empty(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lenient_spellings_are_accepted() {
        assert!(StringFormat::Rfc3339.accepts("Everything"));
        assert!(!StringFormat::Rfc3339.accepts("2030-01-31"));

        assert!(StringFormat::AzureId.accepts("subscriptions/a"));
        assert!(!StringFormat::AzureId.accepts("a"));
    }

    #[test]
    fn cidr_blocks_need_a_prefix_that_fits() {
        for (text, is_block, is_network) in [
            ("10.0.0.0/16", true, true),
            ("10.0.0.1/16", true, false),
            ("10.0.0.1/32", true, true),
            ("::/0", true, true),
            ("10.0.0.0/33", false, false),
            ("10.0.0.0", false, false),
        ] {
            assert_eq!(StringFormat::Cidr.accepts(text), is_block, "{text}");
            assert_eq!(StringFormat::NetworkCidr.accepts(text), is_network, "{text}");
        }
    }
}
