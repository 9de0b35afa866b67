//! The fix that adds the missing blocks to a rule, with the attributes that its links compare.
//!
//! ```hcl
//! as = concept.queue # the blocks are added below this line
//!
//! endpoint {
//!   attributes = ["id"]
//! }
//! ```

use super::LinkedRule;
use crate::diagnostic::edit::Fix;
use crate::languages::rootform::evidence::DialectProviders;
use crate::syntax::document::Document;
use crate::syntax::edit::{NewItems, Spacing};
use crate::text::listed;

/// Returns the fix that adds a block of each type in `missing` after the `as` attribute of a rule in a `document`.
///
/// The fix is unsafe, since the links may not compare all attributes that identify the resource.
pub(super) fn add_blocks(
    linked: &LinkedRule<'_>,
    missing: &[&str],
    document: Document<'_>,
    providers: &DialectProviders,
) -> Option<Fix> {
    let mut attributes: Vec<&str> = linked.compared_attributes.iter().copied().collect();
    attributes.retain(|attribute| !providers.lacks(linked.rule, attribute));

    // If no link has a valid `by`, nothing shows which attributes the blocks need.
    if attributes.is_empty() {
        return None;
    }
    let as_attribute = linked.rule.concept_span?;

    let attribute = document.attribute_code("attributes", &list_of_strings(&attributes));
    let blocks = missing.iter().map(|block_type| document.block_code(block_type, &attribute));
    let edits =
        document.edit(as_attribute).insert_after(NewItems::new(blocks, Spacing::BlankLine))?;

    let title = format!("add {} with {}", listed(missing, "and"), listed(&attributes, "and"));
    Some(Fix::unsafe_edits(title, edits))
}

/// Returns a list such as `["id", "name"]`, which is valid in both syntaxes.
fn list_of_strings(names: &[&str]) -> String {
    let strings: Vec<String> = names.iter().map(|name| format!("\"{name}\"")).collect();
    format!("[{}]", strings.join(", "))
}
