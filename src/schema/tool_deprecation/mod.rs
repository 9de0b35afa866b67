//! The deprecations in built-in schemas that depend on the tool and its release.
//!
//! ```hcl
//! attribute "force_path_style" {
//!   deprecated       = "use `use_path_style` instead"
//!   deprecated_since = ["Terraform 1.6", "OpenTofu 1.6"]
//!   replaced_by      = "use_path_style"
//! }
//! ```
//!
//! The validator does not know which releases may read a file, so it leaves these items to the language.

mod fix;

use super::{Body, SchemaItemKind};
use crate::diagnostic::Diagnostic;
use crate::messages::{deprecated_attribute, deprecated_block, unknown_attribute};
use crate::syntax::document::{BodyItems, Node};
use crate::version::{Version, VersionConstraint};
use std::fmt;

/// An attribute or a type of block that has `deprecated_since`.
#[derive(Clone, Debug)]
pub(crate) struct ToolDeprecation {
    pub(super) kind: SchemaItemKind,
    pub(super) name: String,
    /// The text of `deprecated`.
    pub(crate) text: String,
    /// For each tool that deprecates the item, the first release that does so. It also has the replacement.
    pub(crate) since: Vec<ToolRelease>,
    /// The attribute that means the same, if there is one.
    pub(crate) replacement: Option<EquivalentAttribute>,
}

/// A release such as `Terraform 1.6`.
#[derive(Clone, Debug)]
pub(crate) struct ToolRelease {
    pub(crate) tool: String,
    pub(crate) version: Version,
}

/// The new place of the value of a deprecated attribute.
#[derive(Clone, Debug)]
pub(crate) struct EquivalentAttribute {
    /// The name of the attribute: `endpoints` for `replaced_by = "endpoints.s3"`.
    pub(super) name: String,
    /// The key, if the attribute is an object: `s3` for `replaced_by = "endpoints.s3"`.
    pub(super) key: Option<String>,
    pub(super) conversion: Option<ValueConversion>,
    /// A deprecated sibling without which the object would be incomplete.
    pub(super) moves_with: Option<String>,
}

/// How a value changes on the way to its new attribute.
#[derive(Clone, Copy, Debug)]
pub(super) enum ValueConversion {
    /// `"a"` becomes `["a"]`.
    List,
    /// `true` becomes `false`.
    Negation,
    /// `900` becomes `"900s"`.
    Seconds,
}

/// The releases that a deprecation applies to, among those that may read a file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum AffectedReleases {
    /// Nothing is reported.
    None,
    /// The item is reported, but a fix would break the older releases.
    Newer,
    All,
}

/// An attribute or a block that has a [`ToolDeprecation`].
#[derive(Clone, Copy)]
pub(crate) struct DeprecatedItem<'a> {
    pub(crate) deprecation: &'a ToolDeprecation,
    pub(crate) node: Node<'a>,
    /// The items of the body around it, and the schema of that body.
    siblings: BodyItems<'a>,
    body: &'a Body,
}

impl Body {
    /// Returns the deprecation of the item with this name, if it depends on the release.
    pub(crate) fn tool_deprecation(&self, name: &str) -> Option<&ToolDeprecation> {
        self.tool_deprecations.iter().find(|deprecation| deprecation.name == name)
    }

    /// Returns the deprecated items among the `items` of a body with this schema.
    pub(crate) fn deprecated_items<'a>(&'a self, items: BodyItems<'a>) -> Vec<DeprecatedItem<'a>> {
        let as_deprecated = |node: Node<'a>| {
            let deprecation = self.tool_deprecation(&node.name())?;
            Some(DeprecatedItem { deprecation, node, siblings: items, body: self })
        };
        items.iter().filter_map(as_deprecated).collect()
    }
}

impl ToolDeprecation {
    /// Compares the deprecation with the `allowed` versions, in a language that has only one tool. Without a lower
    /// bound, the tool is assumed to be recent.
    pub(crate) fn affected_among(&self, allowed: &VersionConstraint) -> AffectedReleases {
        let Some(since) = self.since.first() else { return AffectedReleases::None };

        if allowed.lowest_from(&since.version).is_none() {
            AffectedReleases::None
        } else if allowed.lower_bound().is_some_and(|oldest| *oldest < since.version) {
            AffectedReleases::Newer
        } else {
            AffectedReleases::All
        }
    }
}

impl DeprecatedItem<'_> {
    /// Returns the diagnostic for the item, without a fix.
    pub(crate) fn diagnostic(self) -> Diagnostic {
        let ToolDeprecation { kind, name, text, .. } = self.deprecation;
        let diagnostic = match kind {
            SchemaItemKind::Attribute => {
                deprecated_attribute::attribute(self.node.key().span, name, text)
            }
            SchemaItemKind::Block => deprecated_block::block(self.node.key().span, name, text),
        };
        diagnostic.quoting_no_secret()
    }

    /// Returns the error for an attribute that no allowed release has anymore.
    pub(crate) fn removal(self) -> Diagnostic {
        let ToolDeprecation { name, text, .. } = self.deprecation;
        unknown_attribute::not_allowed(&self.node.key(), "the required version")
            .help(deprecated_attribute::deprecated("attribute", name, text))
    }
}

impl EquivalentAttribute {
    /// Checks whether the old value becomes the only element of a list.
    pub(crate) const fn wraps_in_list(&self) -> bool {
        matches!(self.conversion, Some(ValueConversion::List))
    }
}

impl ToolRelease {
    pub(super) fn parse(text: &str) -> Option<Self> {
        let (tool, version) = text.split_once(' ')?;
        Some(Self { tool: tool.to_owned(), version: Version::parse(version)? })
    }
}

impl fmt::Display for ToolRelease {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let precision = if self.version.patch == 0 { 2 } else { 3 };
        write!(f, "{} {}", self.tool, self.version.with_numbers(precision))
    }
}
