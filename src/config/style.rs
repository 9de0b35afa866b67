//! The table `[fmt]`, and the [`FmtStyle`] that it results in for a file.

use super::Globs;
use super::attribute_order::{AttributeList, AttributeOrder};
use std::ops::RangeInclusive;

pub(super) const DEFAULT_LINE_WIDTH: usize = 100;

/// The values that `line-width` can have. Hardly any attribute fits into less, and no screen shows more.
pub(super) const LINE_WIDTHS: RangeInclusive<usize> = 10..=1000;

/// The values that `style` can have.
pub(super) const STYLE_NAMES: [&str; 2] = ["standard", "full"];

/// The values that `sort-blocks` can contain: the top-level blocks of Terraform that have a name, and whose order has
/// no meaning.
pub(super) const SORTABLE_BLOCKS: [&str; 8] =
    ["check", "data", "ephemeral", "module", "output", "provider", "resource", "variable"];

/// The values that `sort-attributes` can contain: the blocks of Terraform in which the author chooses all names.
pub(super) const SORTABLE_BODIES: [&str; 2] = ["locals", "required_providers"];

/// All settings of the formatter for one file.
#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent settings")]
pub(crate) struct FmtStyle {
    /// Whether a file gets the canonical form, which Rootform has either way. If it's unset, the project decides for each
    /// file, and the formatter itself takes that for `false`.
    pub(crate) canonical: Option<bool>,
    /// Whether the canonical form sorts items.
    pub(crate) order: bool,
    /// Whether the canonical form converts constant strings, and integers in Rootform, to plain literals.
    pub(crate) literals: bool,
    pub(crate) blank_lines: BlankLines,
    /// See [`Self::has_canonical_json`].
    canonical_json: bool,
    /// Whether the items in Terraform blocks follow the style guide.
    pub(crate) terraform_order: bool,
    /// See [`Self::attribute_list`].
    pub(super) attribute_order: AttributeOrder,
    /// The types of the top-level blocks of Terraform that are sorted by name.
    pub(crate) sort_blocks: SortedBlockTypes,
    /// See [`Self::sorted_attributes`].
    pub(super) sort_attributes: SortedBlockTypes,
    /// Whether line breaks, commas and blank lines are formatted too.
    pub(crate) is_full: bool,
    /// The width above which the full style splits a line.
    pub(crate) line_width: usize,
}

impl FmtStyle {
    pub(crate) const fn is_canonical(&self) -> bool {
        matches!(self.canonical, Some(true))
    }

    /// Checks whether Rootform files in JSON get the canonical form, and not only a layout.
    pub(crate) const fn has_canonical_json(&self) -> bool {
        self.canonical_json || self.is_canonical()
    }

    /// Checks whether attributes are sorted in every language.
    pub(crate) const fn has_canonical_order(&self) -> bool {
        self.is_canonical() && self.order
    }

    /// Returns the team's own order for a block type, if it has one and the canonical form sorts items.
    pub(crate) fn attribute_list(&self, block_type: &str) -> Option<&AttributeList> {
        self.attribute_order.get(block_type).filter(|_| self.has_canonical_order())
    }

    /// Returns the types of the Terraform blocks whose attributes are sorted by name.
    pub(crate) fn sorted_attributes(&self) -> SortedBlockTypes {
        if self.attribute_order.is_empty() {
            return self.sort_attributes;
        }

        // Two overrides can still give a type both orders, which would undo each other.
        let names = self.sort_attributes.names();
        let unlisted: Vec<&str> =
            names.filter(|name| self.attribute_list(name).is_none()).collect();
        SortedBlockTypes::new(&unlisted)
    }

    pub(crate) fn with_canonical(self, canonical: bool) -> Self {
        Self { canonical: Some(canonical), ..self }
    }

    pub(crate) fn with_blank_lines(self, blank_lines: BlankLines) -> Self {
        Self { blank_lines, ..self }
    }
}

/// The places in a Rootform file where the formatter sets the blank lines. It keeps all others.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum BlankLines {
    Nowhere,
    /// In each top-level block in which it moves an item, since the old blank lines no longer fit there.
    InSortedBlocks,
    Everywhere,
}

/// A set of types among [`SORTABLE_BLOCKS`] and [`SORTABLE_BODIES`], with a flag for each of them.
#[derive(Clone, Copy, Default)]
pub(crate) struct SortedBlockTypes([bool; SORTABLE_BLOCKS.len() + SORTABLE_BODIES.len()]);

impl SortedBlockTypes {
    /// Returns the set of the sortable types that are among `names`.
    pub(super) fn new(names: &[&str]) -> Self {
        let mut set = Self::default();
        for (block_type, is_sorted) in Self::all_types().zip(&mut set.0) {
            *is_sorted = names.contains(&block_type);
        }
        set
    }

    fn all_types() -> impl Iterator<Item = &'static str> {
        SORTABLE_BLOCKS.into_iter().chain(SORTABLE_BODIES)
    }

    pub(super) fn names(self) -> impl Iterator<Item = &'static str> {
        Self::all_types().zip(self.0).filter_map(|(name, is_sorted)| is_sorted.then_some(name))
    }

    pub(crate) fn is_empty(self) -> bool {
        !self.0.contains(&true)
    }

    pub(crate) fn contains(self, block_type: &str) -> bool {
        self.names().any(|name| name == block_type)
    }
}

impl Default for FmtStyle {
    fn default() -> Self {
        FmtTable::default().style()
    }
}

/// The keys that are set in `[fmt]`, or in the `fmt` of an override.
#[derive(Clone, Default)]
pub(super) struct FmtTable {
    pub(super) canonical: Option<bool>,
    pub(super) is_full: Option<bool>,
    pub(super) line_width: Option<usize>,
    pub(super) order: Option<bool>,
    pub(super) literals: Option<bool>,
    pub(super) blank_lines: Option<bool>,
    pub(super) canonical_json: Option<bool>,
    pub(super) terraform_order: Option<bool>,
    pub(super) attribute_order: AttributeOrder,
    pub(super) sort_blocks: Option<SortedBlockTypes>,
    pub(super) sort_attributes: Option<SortedBlockTypes>,
}

/// The `fmt` of an override.
#[derive(Clone)]
pub(super) struct FmtOverride {
    pub(super) files: Globs,
    pub(super) table: FmtTable,
}

impl FmtTable {
    /// Adds the keys of `base` that this table does not set.
    pub(super) fn or(&self, base: &Self) -> Self {
        Self {
            canonical: self.canonical.or(base.canonical),
            is_full: self.is_full.or(base.is_full),
            line_width: self.line_width.or(base.line_width),
            order: self.order.or(base.order),
            literals: self.literals.or(base.literals),
            blank_lines: self.blank_lines.or(base.blank_lines),
            canonical_json: self.canonical_json.or(base.canonical_json),
            terraform_order: self.terraform_order.or(base.terraform_order),
            attribute_order: self.attribute_order.or(&base.attribute_order),
            sort_blocks: self.sort_blocks.or(base.sort_blocks),
            sort_attributes: self.sort_attributes.or(base.sort_attributes),
        }
    }

    pub(super) fn has_custom_line_width(&self) -> bool {
        self.line_width.is_some_and(|width| width != DEFAULT_LINE_WIDTH)
    }

    /// Returns the style with the defaults for all keys that are not set.
    pub(super) fn style(&self) -> FmtStyle {
        let is_full = self.is_full.unwrap_or(false);
        let blank_lines = match self.blank_lines {
            Some(false) => BlankLines::Nowhere,
            None if !is_full => BlankLines::InSortedBlocks,
            Some(true) | None => BlankLines::Everywhere,
        };

        FmtStyle {
            canonical: self.canonical,
            order: self.order.unwrap_or(true),
            literals: self.literals.unwrap_or(true),
            blank_lines,
            canonical_json: self.canonical_json.unwrap_or(false),
            terraform_order: self.terraform_order.unwrap_or(false),
            attribute_order: self.attribute_order.clone(),
            sort_blocks: self.sort_blocks.unwrap_or_default(),
            sort_attributes: self.sort_attributes.unwrap_or_default(),
            is_full,
            line_width: self.line_width.unwrap_or(DEFAULT_LINE_WIDTH),
        }
    }
}
