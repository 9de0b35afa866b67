//! What the formatter does to a file, depending on its language and the settings.
//!
//! | Form | Always | With `canonical` | With other settings |
//! | --- | --- | --- | --- |
//! | Rootform | line endings, labels, values, order, blank lines, layout | | |
//! | Terraform | labels and values as in `terraform fmt`, layout | values, order | order, sorting by name, full style |
//! | General | layout | labels, values, order | full style |

use super::canonical::order::GeneralOrder;
use super::canonical::unneeded_wrappers::WrapperRules;
use crate::config::{BlankLines, FmtStyle, SortedBlockTypes};
use crate::schema::{BodyId, Schema};
use crate::source::file_types::{FileType, Form};

/// What the formatter knows about a text, apart from the text itself.
#[derive(Clone, Copy)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts")]
pub(crate) struct FormatContext<'s> {
    pub(crate) file_type: FileType,
    pub(crate) style: &'s FmtStyle,
    pub(crate) schema: FileSchema<'s>,
    pub(crate) variable_file: VariableFile,
    /// The version that the file is read as, if something other than the text shows it.
    pub(crate) hcl_version: Option<HclVersion>,
    /// Whether the whole file has a [placeholder](super::WrapperAnalysis::has_bare_name), which an excerpt may lack.
    pub(crate) has_placeholder: bool,
    /// Whether the text only gets the layout, whatever its language and the settings are.
    pub(crate) is_layout_only: bool,
    /// Whether the text is only some of the file's top-level items. They keep their order, because the text may lack
    /// comments that have to move with them.
    pub(crate) is_excerpt: bool,
    /// Whether the caller only asks if the text is formatted. A changed text is then unfinished, and must not be used.
    pub(crate) stops_at_first_change: bool,
}

/// A major version of HCL. In the first, `${…}` is plain text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum HclVersion {
    One,
    Two,
}

/// Whether a text only assigns constants to variables, so that any reference in it is a placeholder.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum VariableFile {
    No,
    /// The text has no name and no blocks. It may also be a part of a module, so only a bare name is a placeholder.
    Guessed,
    ByName,
}

/// The schema of a plain HCL file.
#[derive(Clone, Copy)]
pub(crate) enum FileSchema<'s> {
    None,
    /// The file has a schema, but its order is unknown.
    Unusable,
    /// The schema, and the body that describes the top level.
    Loaded(&'s Schema, BodyId),
}

impl<'s> FormatContext<'s> {
    /// Returns the context of a text that isn't part of a project.
    pub(crate) const fn new(file_type: FileType, style: &'s FmtStyle) -> Self {
        Self {
            file_type,
            style,
            schema: FileSchema::None,
            variable_file: VariableFile::No,
            hcl_version: None,
            has_placeholder: false,
            is_layout_only: false,
            is_excerpt: false,
            stops_at_first_change: false,
        }
    }
}

/// The parts of the [pipeline](super::pipeline) that apply to one file.
#[derive(Clone, Copy)]
pub(super) struct FormatPlan<'s> {
    /// The form that the language always has.
    pub(super) form: Form,
    /// What is known about the program that reads the file.
    pub(super) reader: WrapperRules,
    /// The wrappers to remove, if `canonical` extends that form.
    pub(super) wrappers: Option<WrapperRules>,
    /// Whether constant strings become literals.
    pub(super) writes_literals: bool,
    pub(super) order: ItemOrder<'s>,
    /// Whether blank lines separate the groups of Terraform's style guide.
    pub(super) spaces_groups: bool,
    pub(super) sort_attributes: SortedBlockTypes,
    pub(super) sort_blocks: SortedBlockTypes,
    pub(super) blank_lines: BlankLines,
    /// The line width, if the file gets the full style.
    pub(super) full_style: Option<usize>,
    /// See [`FormatContext::stops_at_first_change`].
    pub(super) stops_at_first_change: bool,
}

/// The order of the items in blocks.
#[derive(Clone, Copy)]
pub(super) enum ItemOrder<'s> {
    AsWritten,
    Rootform,
    General(GeneralOrder<'s>),
}

impl<'s> FormatPlan<'s> {
    pub(super) fn new(context: &FormatContext<'s>) -> Self {
        let FormatContext { file_type, style, .. } = *context;
        let form = file_type.kind.form;
        let reader = WrapperRules::of(context);

        let common = Self {
            form,
            reader,
            wrappers: style.is_canonical().then_some(reader),
            writes_literals: style.literals,
            order: ItemOrder::of(context),
            spaces_groups: form == Form::Terraform && style.terraform_order,
            sort_attributes: SortedBlockTypes::default(),
            sort_blocks: SortedBlockTypes::default(),
            blank_lines: BlankLines::Nowhere,
            stops_at_first_change: context.stops_at_first_change,
            full_style: style.is_full.then_some(style.line_width),
        };

        match form {
            _ if context.is_layout_only => Self {
                form: Form::General,
                wrappers: None,
                order: ItemOrder::AsWritten,
                spaces_groups: false,
                full_style: None,
                ..common
            },
            Form::General => common,
            Form::Terraform if context.is_excerpt => {
                Self { sort_attributes: style.sorted_attributes(), ..common }
            }
            Form::Terraform => Self {
                sort_attributes: style.sorted_attributes(),
                sort_blocks: style.sort_blocks,
                ..common
            },
            Form::Rootform => Self {
                wrappers: None,
                blank_lines: style.blank_lines,
                // Wrapping could push an expression over Rootform's size limit.
                full_style: None,
                ..common
            },
        }
    }

    pub(super) const fn general_order(&self) -> Option<GeneralOrder<'s>> {
        match self.order {
            ItemOrder::General(order) => Some(order),
            ItemOrder::AsWritten | ItemOrder::Rootform => None,
        }
    }

    /// Checks whether any step or check depends on the result of the layout. If not, that result isn't read again.
    pub(super) fn continues_after_layout(&self) -> bool {
        self.form == Form::Rootform
            || self.wrappers.is_some()
            || self.general_order().is_some()
            || self.full_style.is_some()
    }
}

impl<'s> ItemOrder<'s> {
    fn of(context: &FormatContext<'s>) -> Self {
        let style = context.style;

        match context.file_type.kind.form {
            Form::Rootform if style.order => Self::Rootform,
            Form::Terraform if style.has_canonical_order() || style.terraform_order => {
                Self::General(GeneralOrder::of_terraform(style))
            }
            Form::General if style.has_canonical_order() => match context.schema {
                FileSchema::None => Self::General(GeneralOrder::of_other_file(style)),
                FileSchema::Unusable => Self::AsWritten,
                FileSchema::Loaded(schema, body) => {
                    Self::General(GeneralOrder::of_schema(style, schema, body, !context.is_excerpt))
                }
            },
            Form::Rootform | Form::Terraform | Form::General => Self::AsWritten,
        }
    }
}
