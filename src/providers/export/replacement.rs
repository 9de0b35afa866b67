//! The replacement that the message of a deprecation recommends.
//!
//! Providers only name a replacement in prose. That is read once, here, and only the name is stored.

use super::document::{Item, Schemas};
use regex::Regex;
use std::sync::LazyLock;

static ADVICE: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = r#"(?xi-u)
        (?<negation> not\ |n't\ )?
        \b(?: use | using | favou?r\ of | (?:replaced|superseded)\ (?:by|with)
            | (?:renamed|migrate|switch)\ to )
        \ (?:(?:the|an?|new)\ )* [`'"]? (?<path> (?<name>\w+) (?:\.\w+)* ) [`'"]?"#;
    Regex::new(pattern).expect("a valid pattern")
});

/// Returns the replacement of the item with this name in `parent`: a sibling or a resource type, possibly followed
/// by the names of members. It is empty if there is none. It is only a suggestion, since it may take other values.
pub(super) fn find<'a>(name: &str, item: &'a Item, parent: &Item, all: &Schemas) -> &'a str {
    let message = &item.deprecation_message;
    // The replacement of a parent is not one of the resources that belong to it.
    if message.is_empty() || message.contains("parent resource") {
        return "";
    }

    for advice in ADVICE.captures_iter(message).filter(|advice| advice.name("negation").is_none()) {
        let other = &advice["name"];
        let is_known = parent.attributes.contains_key(other)
            || parent.block_types.contains_key(other)
            || all.types().iter().any(|types| types.contains_key(other));
        if is_known && other != name {
            return advice.name("path").map_or("", |path| path.as_str());
        }
    }
    ""
}
