//! Checks for deprecated attributes and blocks, and fixes that rename them if the deprecation
//! message names a replacement.

use super::{BodyPosition, Walk};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::messages::{deprecated_attribute, deprecated_block};
use crate::schema::match_body::{BodyContents, Fault};
use crate::schema::{Attribute as DeclaredAttribute, Block as Declared, Body, Item};
use crate::span::Span;
use crate::syntax::document::{Attribute, Block};
use foldhash::HashSet;
use regex::Regex;
use std::sync::LazyLock;

impl<'t, 's> Walk<'t, 's> {
    pub(super) fn deprecated_attribute(
        &mut self,
        declared: &'s DeclaredAttribute,
        attribute: &Attribute<'t>,
        found: &BodyContents<'t, 's>,
        out: &mut Vec<Diagnostic>,
    ) {
        let rules = declared.rules.as_ref();
        let Some(advice) = rules.and_then(|rules| rules.deprecated.as_ref()) else { return };
        let name = &declared.name;
        let span = attribute.name.span;
        let mut diagnostic = deprecated_attribute::attribute(span, name, &advice.value);

        // Renaming one of two duplicates would hide the error.
        let is_duplicate = |fault: &Fault| match fault {
            Fault::DuplicateAttribute { again, .. } => again.name.text == *name,
            _ => false,
        };
        if let Some(successor) = renamed(declared, found.declared)
            && is_replacement(&advice.value, &successor.name)
            && !found.mentions(&successor.name)
            && !found.faults.iter().any(is_duplicate)
        {
            let mut faults = Vec::new();
            let from = self.notes.undecided.len();
            self.attribute(successor, attribute, &mut faults);
            self.notes.undecided.truncate(from);
            if faults.is_empty() {
                diagnostic = diagnostic.fix(self.rename(span, &successor.name));
            }
        }

        out.push(self.schema.pointed(diagnostic, advice.origin, "deprecated here"));
    }

    pub(super) fn deprecated_block(
        &mut self,
        declared: &'s Declared,
        block: &Block<'t>,
        found: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
        out: &mut Vec<Diagnostic>,
    ) {
        let rules = declared.rules.as_ref();
        let Some(advice) = rules.and_then(|rules| rules.deprecated.as_ref()) else { return };
        let mut diagnostic =
            deprecated_block::block(block.header, &declared.block_type, &advice.value);

        let successor =
            mentioned_sibling(&advice.value, found.declared, true, &declared.block_type);
        if let Some(successor) = successor.and_then(|successor| found.declared.block(successor))
            && self.can_rename(successor, block, found, position)
            // Checked last, since `can_rename` also finds sensitive values.
            && is_replacement(&advice.value, &successor.block_type)
        {
            diagnostic = diagnostic.fix(self.rename(block.block_type.span, &successor.block_type));
        }

        out.push(self.schema.pointed(diagnostic, advice.origin, "deprecated here"));
    }

    /// Checks whether `block` would be valid as a block of type `successor` in the same body.
    fn is_valid_as(
        &mut self,
        successor: &'s Declared,
        block: &Block<'t>,
        found: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
    ) -> bool {
        let name = &successor.block_type;
        let mut faults = Vec::new();
        self.labels(successor, block, &mut faults);
        let inside = BodyPosition::in_block(name, block, position.depth + 1);
        let from = self.notes.undecided.len();
        // Sensitive values found here stay hidden, because the block is probably meant to be of
        // this type.
        faults.extend(self.body(block.body, successor.body, inside).iter().cloned());
        self.notes.undecided.truncate(from);

        let has_valid_labels = successor.labels.accepts(block.labels.len());
        // All blocks of the old type are renamed, so they are counted together.
        let others = found.blocks(name).count();
        let same = found.blocks(&block.block_type.text).count();
        if !has_valid_labels || successor.max.is_some_and(|max| others + same > max) {
            return false;
        }

        let same = |other: &Block<'t>| labels_of(other).eq(labels_of(block));
        if has_unique_labels(successor) && found.blocks(name).any(same) {
            return false;
        }
        faults.is_empty()
    }

    /// Checks whether `block` can be renamed to the type `successor`. In JSON, renaming a property
    /// affects all blocks in it.
    fn can_rename(
        &mut self,
        successor: &'s Declared,
        block: &Block<'t>,
        found: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
    ) -> bool {
        if !self.document.is_json() {
            return self.is_valid_as(successor, block, found, position);
        }

        let key = (block.block_type.span, std::ptr::from_ref(successor).addr());
        if let Some(known) = self.renames.get(&key) {
            return *known;
        }

        let shares = |other: &&Block<'t>| other.block_type.span == block.block_type.span;
        let same: Vec<&Block<'t>> = found.blocks(&block.block_type.text).filter(shares).collect();
        let unique = has_unique_labels(successor);
        let mut labels = HashSet::default();
        let mut distinct = |block| labels.insert(labels_of(block).collect::<Vec<_>>());

        // Check all blocks even after a failure, to find their sensitive values.
        let mut is_valid = found.blocks(&successor.block_type).next().is_none();
        for block in same {
            is_valid &=
                self.is_valid_as(successor, block, found, position) && (!unique || distinct(block));
        }
        self.renames.insert(key, is_valid);
        is_valid
    }

    fn rename(&self, span: Span, successor: &str) -> Fix {
        let text =
            if self.document.is_json() { format!("\"{successor}\"") } else { successor.to_owned() };
        deprecated_attribute::replacement(successor, Edit::replace(span, text))
    }
}

fn has_unique_labels(declared: &Declared) -> bool {
    declared.rules.as_ref().is_some_and(|rules| rules.unique_labels.is_some())
}

/// Returns the decoded labels of a block.
fn labels_of<'b>(block: &'b Block<'_>) -> impl Iterator<Item = &'b str> {
    block.labels.iter().map(|label| &*label.text)
}

/// Returns the attribute of `body` that the deprecation message of `declared` mentions.
pub(super) fn renamed<'s>(
    declared: &DeclaredAttribute,
    body: &'s Body,
) -> Option<&'s DeclaredAttribute> {
    let advice = declared.rules.as_ref()?.deprecated.as_ref()?;
    body.attribute(mentioned_sibling(&advice.value, body, false, &declared.name)?)
}

/// Checks whether a deprecation `message` states that `name` is the replacement, without a negation
/// or a condition. The author of the schema has written the message, which is the only place that says so.
fn is_replacement(message: &str, name: &str) -> bool {
    static STATEMENT: LazyLock<Regex> = LazyLock::new(|| {
        let pattern = r#"(?xi)
            \b(?: use | prefer | now\ called | in\ favou?r\ of
                | (?:replaced?|superseded)\ (?:it\ )?(?:by|with)
                | (?:renamed?|migrate|switch)\ (?:it\ )?to )
            \ (?:(?:the|an?|new|block|attribute|argument)\ )*?
            [`'"]?([\w-]+)[`'"]? (?:\ (?:blocks?|attribute|argument))?
            (?: \ instead(?:\ of\ \S+)? | \ (?:in|since)\ (?:version\ |v)?\d[\d.]* )? [.!]?$"#;
        Regex::new(pattern).expect("a valid pattern")
    });
    let restricts = |word: &&str| {
        let word = word.to_lowercase();
        ["not", "never", "cannot", "if", "unless", "when", "for", "or"].contains(&&*word)
            || word.ends_with("n't")
    };

    message.split(". ").flat_map(|sentence| sentence.split(';')).any(|sentence| {
        let words: Vec<&str> = sentence.split_whitespace().collect();
        !words.iter().any(restricts)
            && STATEMENT.captures(&words.join(" ")).is_some_and(|found| &found[1] == name)
    })
}

/// Returns the only sibling that `words` mentions, ignoring `own` and deprecated siblings.
fn mentioned_sibling<'s>(words: &str, body: &'s Body, block: bool, own: &str) -> Option<&'s str> {
    let of_name = |c: char| c.is_alphanumeric() || c == '_' || c == '-';
    let mut found = None;
    for word in words.split(|c| !of_name(c)).filter(|word| !word.is_empty() && *word != own) {
        let sibling = body.items.iter().find_map(|item| match item {
            Item::Block(declared) if block && declared.block_type == word => {
                let old = declared.rules.as_ref().is_some_and(|r| r.deprecated.is_some());
                (!old).then_some(declared.block_type.as_ref())
            }
            Item::Attribute(declared) if !block && declared.name == word => {
                let old = declared.rules.as_ref().is_some_and(|r| r.deprecated.is_some());
                (!old).then_some(declared.name.as_ref())
            }
            _ => None,
        });
        match (sibling, found) {
            (Some(sibling), Some(other)) if sibling != other => return None,
            (Some(sibling), _) => found = Some(sibling),
            (None, _) => {}
        }
    }
    found
}
