//! Decodes the settings of the formatter.

use super::{ConfigDecoder, TomlValue};
use crate::config::style::{
    DEFAULT_LINE_WIDTH, FmtTable, LINE_WIDTHS, SORTABLE_BLOCKS, STYLE_NAMES, SortedBlockTypes,
};
use toml::de::DeValue;

const KEYS: [&str; 8] = [
    "style",
    "line-width",
    "order",
    "literals",
    "blank-lines",
    "canonical-json",
    "terraform-order",
    "sort-blocks",
];

impl ConfigDecoder<'_> {
    /// Decodes `[fmt]`, or the `fmt` of an override. `place` names the table in errors.
    pub(super) fn fmt(&mut self, value: &TomlValue<'_>, place: &str) -> FmtTable {
        let mut table = FmtTable::default();
        for (key, value) in self.table("fmt", value) {
            let name = key.get_ref().as_ref();
            match name {
                "style" => table.is_full = self.is_full_style(value),
                "line-width" => table.line_width = self.line_width(value),
                "order" => table.order = self.boolean(name, value),
                "literals" => table.literals = self.boolean(name, value),
                "blank-lines" => table.blank_lines = self.boolean(name, value),
                "canonical-json" => table.canonical_json = self.boolean(name, value),
                "terraform-order" => table.terraform_order = self.boolean(name, value),
                "sort-blocks" => table.sort_blocks = Some(self.sorted_block_types(value)),
                _ => self.report_unknown_key(key, place, &KEYS),
            }
        }
        table
    }

    /// Decodes `style`, and returns whether it is `full`.
    fn is_full_style(&mut self, value: &TomlValue<'_>) -> Option<bool> {
        let name = self.string("style", value)?;
        if STYLE_NAMES.contains(&name.value.as_str()) {
            return Some(name.value == "full");
        }

        self.report_unknown_word("style", &name.value, name.span, &STYLE_NAMES);
        None
    }

    fn sorted_block_types(&mut self, value: &TomlValue<'_>) -> SortedBlockTypes {
        let strings = self.strings("sort-blocks", value);

        let mut names = Vec::new();
        for name in &strings {
            if SORTABLE_BLOCKS.contains(&name.value.as_str()) {
                names.push(name.value.as_str());
            } else {
                let message = format!("`sort-blocks` cannot sort `{}` blocks", name.value);
                let help = format!(
                    "use blocks of Terraform that have a name and can be in any order: `{}`",
                    SORTABLE_BLOCKS.join("`, `")
                );
                self.report_with_help(name.span, message, help);
            }
        }
        SortedBlockTypes::new(&names)
    }

    fn line_width(&mut self, value: &TomlValue<'_>) -> Option<usize> {
        let DeValue::Integer(number) = value.get_ref() else {
            self.report_wrong_type("line-width", "an integer", value);
            return None;
        };
        if let Ok(width) = usize::from_str_radix(number.as_str(), number.radix())
            && LINE_WIDTHS.contains(&width)
        {
            return Some(width);
        }

        let (minimum, maximum) = LINE_WIDTHS.into_inner();
        let message =
            format!("`line-width` must be between {minimum} and {maximum}, found {number}");
        let help = format!("the default is {DEFAULT_LINE_WIDTH}");
        self.report_with_help(value.span().into(), message, help);
        None
    }
}
