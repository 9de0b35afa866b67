//! Loading of `min` and `max`, which limit a number, the length of a string or a number of elements.

use super::SchemaLoader;
use super::settings::SchemaSettings;
use crate::eval::Number;
use crate::messages::invalid_schema;
use crate::schema::rules::{AttributeRules, Located};
use crate::schema::types::Type;
use crate::text::counted;

impl SchemaLoader<'_> {
    /// Reads `min` and `max` into `rules`, which already have the type of the attribute.
    pub(super) fn read_bounds(
        &mut self,
        settings: &SchemaSettings<'_>,
        rules: &mut AttributeRules,
    ) {
        let file = settings.file.index;
        let contents = &settings.contents;
        let Some(first_setting) = contents.attribute("min").or_else(|| contents.attribute("max"))
        else {
            return;
        };

        let min = self.read_bound(settings, "min");
        let max = self.read_bound(settings, "max");
        if rules.of == Type::Bool {
            let diagnostic = invalid_schema::not_for_type(
                first_setting.span,
                "`min` and `max`",
                rules.of.noun(),
            );
            self.report(file, diagnostic);
            return;
        }

        rules.min = min;
        rules.max = max;
        self.check_bounds_against_type(file, rules);
        self.check_order_of_bounds(file, rules);
    }

    /// Returns the value of `min` or `max`. It must be a finite number that can be shown in
    /// messages.
    fn read_bound(&mut self, settings: &SchemaSettings<'_>, name: &str) -> Option<Located<Number>> {
        let bound = settings.number(name)?;
        if bound.value.is_infinite() || !bound.value.has_text() {
            self.report(settings.file.index, invalid_schema::infinite_limit(bound.span(), name));
            return None;
        }
        Some(bound)
    }

    /// Reports bounds that no value of the type can satisfy, such as `max = -1` for a list, or
    /// `min = 3` for a tuple with two elements.
    fn check_bounds_against_type(&mut self, file: usize, rules: &AttributeRules) {
        let fixed_length = match &rules.of {
            Type::String | Type::List(_) | Type::Set(_) | Type::Map(_) => None,
            Type::Tuple(elements) => Some(elements.len()),
            Type::Object(fields) => Some(fields.len()),
            Type::Any | Type::Number | Type::Bool => return,
        };
        let noun = rules.of.noun();
        let unit = if rules.of == Type::String { "character" } else { "element" };

        let shortest = fixed_length.unwrap_or(0);
        if let Some(max) = &rules.max
            && max.value < Number::from(shortest as u64)
        {
            let reason = format!("{noun} has at least {}", counted(shortest, unit));
            self.report(file, invalid_schema::impossible_limit(max.span(), "max", &reason));
        }

        if let Some(longest) = fixed_length
            && let Some(min) = &rules.min
            && min.value > Number::from(longest as u64)
        {
            let reason = format!("{noun} has at most {}", counted(longest, unit));
            self.report(file, invalid_schema::impossible_limit(min.span(), "min", &reason));
        }
    }

    fn check_order_of_bounds(&mut self, file: usize, rules: &AttributeRules) {
        if let (Some(min), Some(max)) = (&rules.min, &rules.max)
            && min.value > max.value
        {
            let diagnostic = invalid_schema::reversed_limits(
                ("min", &min.value.text().unwrap_or_default(), min.span()),
                ("max", &max.value.text().unwrap_or_default(), max.span()),
            );
            self.report(file, diagnostic);
        }
    }
}
