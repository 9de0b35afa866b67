//! Decodes the settings of the formatter.

use super::settings::FMT;
use super::values::located;
use super::{ConfigDecoder, TomlValue};
use crate::config::attribute_order::{AttributeList, AttributeOrder, WILDCARD};
use crate::config::style::{
    DEFAULT_LINE_WIDTH, FmtTable, LINE_WIDTHS, SORTABLE_BODIES, STYLE_NAMES, SortedBlockTypes,
};
use crate::config::{Located, Settings};
use crate::text::{is_name_part, listed};
use indexmap::IndexSet;
use std::collections::BTreeMap;
use std::sync::Arc;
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
                let mut help = format!("use {}", listed(sortable, "or"));
                if key == "sort-blocks" && name.value == "locals" {
                    help += "; to sort local values, use `sort-attributes = [\"locals\"]`";
                }
                self.report_with_help(name.span, message, help);
            }
        }
        let types = SortedBlockTypes::new(&names);

        self.ordered_types.extend(strings);
        types
    }

    pub(super) fn attribute_order(&mut self, key: &str, table: &TomlValue<'_>) -> AttributeOrder {
        let mut lists = BTreeMap::new();
        for (block_type, value) in self.table(key, table) {
            let block_type = located(block_type.get_ref().to_string(), block_type);
            if !is_name(&block_type.value) {
                let message = format!("invalid block type `{}` in `{key}`", block_type.value);
                let help = "write the type without labels or wildcards, like `resource`";
                self.report_with_help(block_type.span, message, help);
            }

            let list = self.attribute_list(&format!("{key}.{}", block_type.value), value);
            lists.insert(block_type.value.clone(), Arc::new(list));
            self.ordered_types.push(block_type);
        }
        AttributeOrder::new(lists)
    }

    fn attribute_list(&mut self, key: &str, value: &TomlValue<'_>) -> AttributeList {
        let mut names = IndexSet::new();
        for Located { value: name, span } in self.strings(key, value) {
            if names.contains(&name) {
                self.report(span, format!("`{name}` is already listed in `{key}`"));
            } else if name != WILDCARD && !is_name(&name) {
                let message = format!("invalid attribute name `{name}` in `{key}`");
                let help = format!("write a whole name, or `\"{WILDCARD}\"` for all other items");
                self.report_with_help(span, message, help);
            }
            names.insert(name);
        }
        AttributeList(names)
    }

    /// Reports the block types that would be sorted both by name and by a list, in `[fmt]` or in an override.
    pub(super) fn report_conflicting_orders(&mut self, settings: &Settings) {
        for block_type in SORTABLE_BODIES {
            // A conflict among inherited settings was reported in their own file.
            let mention = self.ordered_types.iter().rfind(|named| named.value == block_type);
            let Some(&Located { span, .. }) = mention else { continue };

            let has_conflict = |table: &FmtTable| {
                table.attribute_order.get(block_type).is_some()
                    && table.sort_attributes.is_some_and(|types| types.contains(block_type))
            };
            let mut overrides =
                settings.fmt_overrides.iter().map(|rule| rule.table.or(&settings.fmt));
            if has_conflict(&settings.fmt) || overrides.any(|table| has_conflict(&table)) {
                let message =
                    format!("`{block_type}` is in both `attribute-order` and `sort-attributes`");
                self.report_with_help(span, message, "remove it from one of them");
            }
        }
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

fn is_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(is_name_part)
}
