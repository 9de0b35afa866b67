//! The replacement that the message of a deprecation recommends.
//!
//! Providers only name a replacement in prose. That is read once, here, and only the name is stored.

use super::document::{ItemExport, ProviderExport};
use regex::Regex;
use std::sync::LazyLock;

/// Matches advice such as "use `db_name` instead" and "in favor of aws_s3_object".
static ADVICE: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = r#"(?xi-u)
        (?<negation> not\ |n't\ )?
        \b(?: use | using | favou?r\ of | (?:replaced|superseded)\ (?:by|with)
            | (?:renamed|migrate|switch)\ to )
        \ (?:(?:the|an?|new)\ )* [`'"]? (?<path> (?<name>\w+) (?:\.\w+)* ) [`'"]?"#;
    Regex::new(pattern).expect("a valid pattern")
});

/// Returns the replacement of the item with this name in `parent`: a sibling or a resource type, possibly followed
/// by the names of members. The replacement is only a suggestion, since it may take other values.
pub(super) fn find_replacement<'a>(
    name: &str,
    item: &'a ItemExport,
    parent: &ItemExport,
    provider: &ProviderExport,
) -> Option<&'a str> {
    let message = &item.deprecation_message;

    // A message about a parent resource names the replacement of that parent, and not of this resource.
    if message.is_empty() || message.contains("parent resource") {
        return None;
    }

    for advice in ADVICE.captures_iter(message) {
        let recommended = &advice["name"];
        if advice.name("negation").is_some() || recommended == name {
            continue;
        }

        let exists = parent.attributes.contains_key(recommended)
            || parent.block_types.contains_key(recommended)
            || provider.has_type(recommended);
        if exists {
            return advice.name("path").map(|path| path.as_str());
        }
    }
    None
}
