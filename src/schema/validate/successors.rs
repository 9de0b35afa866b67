//! Finds the item that replaces a deprecated item.
//!
//! The author of the schema names it with `replaced_by`, or in the message:
//!
//! ```hcl
//! attribute "host" { deprecated = "Use `hostname` instead." }
//! attribute "hostname" {}
//! ```

use crate::schema::aliases::MAX_LINKS;
use crate::schema::{Attribute, Block, Body, SchemaItemKind};
use crate::text::is_name_part;
use regex::Regex;
use std::iter;
use std::sync::LazyLock;

/// A sentence that ends by naming a replacement, such as "use `b` instead" or "renamed to b in v2".
/// Its only group is the name.
static REPLACEMENT_STATEMENT: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = r#"(?xi)
        \b(?: use | prefer | now\ called | in\ favou?r\ of
            | (?:replaced?|superseded)\ (?:it\ )?(?:by|with)
            | (?:renamed?|migrate|switch)\ (?:it\ )?to )
        \ (?:(?:the|an?|new|block|attribute|argument)\ )*?
        [`'"]?([\w-]+)[`'"]? (?:\ (?:blocks?|attribute|argument))?
        (?: \ instead(?:\ of\ \S+)? | \ (?:in|since)\ (?:version\ |v)?\d[\d.]* )? [.!]?$"#;
    Regex::new(pattern).expect("a valid pattern")
});

/// Words that negate a statement, or limit it to some cases.
const QUALIFIERS: [&str; 8] = ["not", "never", "cannot", "if", "unless", "when", "for", "or"];

/// Returns the attribute of `parent` that `declared` mentions in its `replaced_by`, or else in its deprecation message.
#[inline]
pub(super) fn mentioned_attribute<'s>(
    declared: &Attribute,
    parent: &'s Body,
) -> Option<&'s Attribute> {
    let message = &declared.deprecation()?.value;
    if declared.replacement().is_some() {
        // The chain may need more than a rename, so its end need not be the current name of an alias.
        let next = |attribute: &Attribute| parent.attribute(&attribute.replacement()?.name);
        let mut chain = iter::successors(next(declared), |it| next(it)).take(MAX_LINKS);
        return chain.find(|successor| successor.deprecation().is_none());
    }

    let name = only_mentioned_sibling(message, SchemaItemKind::Attribute, &declared.name, parent)?;
    parent.attribute(name)
}

/// Like [`mentioned_attribute`], for a block type.
pub(super) fn mentioned_block<'s>(declared: &Block, parent: &'s Body) -> Option<&'s Block> {
    let message = &declared.deprecation()?.value;
    if declared.replacement().is_some() {
        let next = |block: &Block| parent.block(block.replacement()?);
        let mut chain = iter::successors(next(declared), |block| next(block)).take(MAX_LINKS);
        return chain.find(|successor| successor.deprecation().is_none());
    }

    let name =
        only_mentioned_sibling(message, SchemaItemKind::Block, &declared.block_type, parent)?;
    parent.block(name)
}

/// Checks whether a deprecation `message` states that `name` is the replacement, without a negation
/// or a condition.
pub(super) fn states_replacement(message: &str, name: &str) -> bool {
    stated_replacements(message).any(|stated| stated == name)
}

/// Returns the names that a deprecation `message` [states](states_replacement) as replacements.
pub(in crate::schema) fn stated_replacements(message: &str) -> impl Iterator<Item = String> {
    let clauses = message.split(". ").flat_map(|sentence| sentence.split(';'));
    clauses.filter_map(|clause| {
        let words: Vec<&str> = clause.split_whitespace().collect();
        if words.iter().any(|word| is_qualifier(word)) {
            return None;
        }
        Some(REPLACEMENT_STATEMENT.captures(&words.join(" "))?[1].to_owned())
    })
}

fn is_qualifier(word: &str) -> bool {
    let word = word.to_lowercase();
    QUALIFIERS.contains(&word.as_str()) || word.ends_with("n't")
}

/// Returns the name of the sibling that a message mentions, unless it mentions several. The item
/// `own_name` and deprecated siblings do not count.
fn only_mentioned_sibling<'m>(
    message: &'m str,
    kind: SchemaItemKind,
    own_name: &str,
    parent: &Body,
) -> Option<&'m str> {
    let is_current_sibling =
        |word: &str| parent.find(kind, word).is_some_and(|item| !item.is_deprecated());

    let mut mentions = message
        .split(|c| !is_name_part(c))
        .filter(|&word| !word.is_empty() && word != own_name && is_current_sibling(word));

    let sibling = mentions.next()?;
    if mentions.any(|other| other != sibling) {
        return None;
    }
    Some(sibling)
}
