//! Decodes the settings of the formatter.

use super::settings::FMT;
use super::{ConfigDecoder, TomlValue};
use crate::config::style::{
    DEFAULT_LINE_WIDTH, FmtTable, LINE_WIDTHS, STYLE_NAMES, SortedBlockTypes,
};
use crate::text::listed;
use toml::de::DeValue;

impl ConfigDecoder<'_> {
    /// Decodes `[fmt]`, or the `fmt` of an override. `place` names the table in errors.
    pub(super) fn fmt(&mut self, value: &TomlValue<'_>, place: &str) -> FmtTable {
        let mut table = FmtTable::default();
        self.settings("fmt", value, place, FMT, &mut table);
        table
    }

    /// Decodes `style`, and returns whether it is `full`.
    pub(super) fn is_full_style(&mut self, value: &TomlValue<'_>) -> Option<bool> {
        let name = self.string("style", value)?;
        if STYLE_NAMES.contains(&name.value.as_str()) {
            return Some(name.value == "full");
        }

        self.report_unknown_word("style", &name.value, name.span, &STYLE_NAMES);
        None
    }

    /// Decodes the list of the types of blocks that the setting `key` sorts.
    pub(super) fn block_types(
        &mut self,
        key: &str,
        value: &TomlValue<'_>,
        sortable: &[&str],
    ) -> SortedBlockTypes {
        let strings = self.strings(key, value);

        let mut names = Vec::new();
        for name in &strings {
            if sortable.contains(&name.value.as_str()) {
                names.push(name.value.as_str());
            } else {
                let message = format!("`{key}` cannot sort `{}` blocks", name.value);
                let help = format!("use {}", listed(sortable, "or"));
                self.report_with_help(name.span, message, help);
            }
        }
        SortedBlockTypes::new(&names)
    }

    pub(super) fn line_width(&mut self, value: &TomlValue<'_>) -> Option<usize> {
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
