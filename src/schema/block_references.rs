//! Finds the references that renaming a block type would leave behind.
//!
//! ```hcl
//! legacy_listener "https" {}
//! default = legacy_listener.https
//! ```
//!
//! A schema doesn't say what a reference means, so they are never renamed with the block.

use super::validate::OWN_ATTRIBUTES;
use crate::span::{Name, Span};
use crate::syntax::document::json::string_values;
use crate::syntax::document::{Document, Node, PlainText, ValueTree};
use crate::syntax::selections::{SelectionChain, selections};

/// The names in a document that may be addresses of blocks.
pub(crate) struct BlockReferences {
    chains: Vec<SelectionChain>,
}

impl BlockReferences {
    pub(crate) fn of(document: Document<'_>) -> Self {
        let mut chains = Vec::new();
        let expressions = document.expressions(PlainText::None);
        expressions.visit_trees(|_| true, |tree| chains.extend(selections(tree)));

        // JSON also spells an address without `${…}`, as in `"depends_on": ["listener.https"]`.
        if let Document::Json { text, value } = document {
            let links = schema_links(document);
            let trees = string_values(text, value)
                .filter(|string| !links.iter().any(|link| link.covers(string.span)))
                .filter_map(|string| ValueTree::of_json_string(text, string));
            let addresses = trees.flat_map(|tree| selections(&tree));
            chains.extend(addresses.filter(|chain| !chain.steps.is_empty()));
        }
        Self { chains }
    }

    /// Returns the first name of each reference.
    pub(crate) fn roots(&self) -> impl Iterator<Item = &Name<'static>> {
        self.chains.iter().filter_map(|chain| chain.root.as_ref())
    }

    /// Returns the span of a reference to `block_type`. If that is nested in a `parent` type, a reference can also
    /// reach it from there, as in `service.web.listener` and `self.listener`.
    pub(crate) fn find(&self, block_type: &str, parent: Option<&str>) -> Option<Span> {
        let name = self.chains.iter().find_map(|chain| {
            chain.root_named(block_type).or_else(|| {
                let parent = parent?;
                let mut names = chain.root.iter().chain(chain.steps.iter().flatten());
                names.find(|name| name.text == parent || name.text == "self")?;
                names.find(|name| name.text == block_type)
            })
        })?;
        Some(name.span)
    }
}

/// Returns the extents of the attributes that link a schema. A path like `server.schema.hcl` looks like an address.
pub(crate) fn schema_links(document: Document<'_>) -> Vec<Span> {
    let items = document.top_level().iter();
    items.filter(|item| OWN_ATTRIBUTES.contains(&&*item.name())).map(Node::extent).collect()
}
