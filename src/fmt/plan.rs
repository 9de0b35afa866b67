//! What the formatter does to a file, depending on its language and the settings.
//!
//! | Form | Always | With settings |
//! | --- | --- | --- |
//! | Rootform | line endings, labels, values, order, blank lines, layout | |
//! | Terraform | labels and values as in `terraform fmt`, layout | order, sorting by name, the full style |
//! | Layout | layout | the full style |

use crate::config::{BlankLines, FmtStyle, SortedBlockTypes};
use crate::source::file_types::Form;

/// The parts of the [pipeline](super::pipeline) that apply to one file.
#[derive(Clone, Copy)]
pub(super) struct FormatPlan {
    /// The form that the language always has.
    pub(super) form: Form,
    /// Whether constant strings become literals.
    pub(super) writes_literals: bool,
    pub(super) order: ItemOrder,
    pub(super) sort_attributes: SortedBlockTypes,
    pub(super) sort_blocks: SortedBlockTypes,
    pub(super) blank_lines: BlankLines,
    /// The line width, if the file gets the full style.
    pub(super) full_style: Option<usize>,
}

/// The order of the items in blocks.
#[derive(Clone, Copy)]
pub(super) enum ItemOrder {
    AsWritten,
    Rootform,
    Terraform,
}

impl FormatPlan {
    pub(super) fn new(form: Form, style: FmtStyle) -> Self {
        let layout = Self {
            form,
            writes_literals: false,
            order: ItemOrder::AsWritten,
            sort_attributes: SortedBlockTypes::default(),
            sort_blocks: SortedBlockTypes::default(),
            blank_lines: BlankLines::Nowhere,
            full_style: style.is_full.then_some(style.line_width),
        };

        match form {
            Form::Layout => layout,
            Form::Terraform => Self {
                order: if style.terraform_order {
                    ItemOrder::Terraform
                } else {
                    ItemOrder::AsWritten
                },
                sort_attributes: style.sort_attributes,
                sort_blocks: style.sort_blocks,
                ..layout
            },
            Form::Rootform => Self {
                writes_literals: style.literals,
                order: if style.order { ItemOrder::Rootform } else { ItemOrder::AsWritten },
                blank_lines: style.blank_lines,
                // Wrapping could push an expression over Rootform's size limit.
                full_style: None,
                ..layout
            },
        }
    }

    /// Checks whether any step or check depends on the result of the layout. If not, that result isn't read again.
    pub(super) fn continues_after_layout(&self) -> bool {
        self.form == Form::Rootform || self.full_style.is_some()
    }
}
