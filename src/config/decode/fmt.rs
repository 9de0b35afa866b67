//! Decodes the settings of the formatter.

use super::{Decoder, Value};
use crate::config::style::{DEFAULT_LINE_WIDTH, FmtTable, LINE_WIDTHS, STYLE_NAMES};
use toml::de::DeValue;

const KEYS: [&str; 7] = [
    "style",
    "line-width",
    "order",
    "literals",
    "blank-lines",
    "canonical-json",
    "terraform-order",
];

impl Decoder<'_> {
    /// Decodes `[fmt]`, or the `fmt` of an override. `place` names it in errors.
    pub(super) fn fmt(&mut self, value: &Value<'_>, place: &str) -> FmtTable {
        let mut table = FmtTable::default();
        for (key, value) in self.table("fmt", value) {
            let name = key.get_ref().as_ref();
            match name {
                "style" => table.is_full = self.is_full_style(value),
                "line-width" => table.line_width = self.line_width(value),
                "order" => table.order = self.bool(name, value),
                "literals" => table.literals = self.bool(name, value),
                "blank-lines" => table.blank_lines = self.bool(name, value),
                "canonical-json" => table.canonical_json = self.bool(name, value),
                "terraform-order" => table.terraform_order = self.bool(name, value),
                _ => self.unknown(key, place, &KEYS),
            }
        }
        table
    }

    fn is_full_style(&mut self, value: &Value<'_>) -> Option<bool> {
        let name = self.string("style", value)?;
        if STYLE_NAMES.contains(&name.value.as_str()) {
            return Some(name.value == "full");
        }

        self.unknown_word("style", &name.value, name.span, &STYLE_NAMES);
        None
    }

    fn line_width(&mut self, value: &Value<'_>) -> Option<usize> {
        let DeValue::Integer(number) = value.get_ref() else {
            self.mismatch("line-width", "an integer", value);
            return None;
        };
        if let Ok(width) = usize::from_str_radix(number.as_str(), number.radix())
            && LINE_WIDTHS.contains(&width)
        {
            return Some(width);
        }

        let (least, most) = LINE_WIDTHS.into_inner();
        let message = format!("`line-width` must be between {least} and {most}, found {number}");
        self.errors
            .push(self.error(value, message).help(format!("the default is {DEFAULT_LINE_WIDTH}")));
        None
    }
}
