//! Loading of `min` and `max`, which limit a number, the length of a string or a number of elements.

use super::SchemaLoader;
use super::settings::SchemaSettings;
use crate::messages::invalid_schema;
use crate::schema::rules::Located;
use crate::schema::types::SchemaType;
use crate::semantic::eval::Number;
use crate::text::counted;

/// The values of `min` and `max`.
#[derive(Default)]
pub(super) struct ValueBounds {
    pub(super) min: Option<Located<Number>>,
    pub(super) max: Option<Located<Number>>,
}

impl SchemaLoader<'_> {
    /// Reads `min` and `max` for an attribute of this type.
    pub(super) fn read_bounds(
        &mut self,
        settings: &SchemaSettings<'_>,
        value_type: &SchemaType,
    ) -> ValueBounds {
        let file = settings.file.index;
        let contents = &settings.contents;
        let Some(first_setting) = contents.attribute("min").or_else(|| contents.attribute("max"))
        else {
            return ValueBounds::default();
        };

        let min = self.read_bound(settings, "min");
        let max = self.read_bound(settings, "max");
        if *value_type == SchemaType::Bool {
            let diagnostic = invalid_schema::not_for_type(
                first_setting.span,
                "`min` and `max`",
                value_type.noun(),
            );
            self.report(file, diagnostic);
            return ValueBounds::default();
        }

        let bounds = ValueBounds { min, max };
        self.check_bounds_against_type(file, &bounds, value_type);
        self.check_order_of_bounds(file, &bounds);
        bounds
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
    fn check_bounds_against_type(
        &mut self,
        file: usize,
        bounds: &ValueBounds,
        value_type: &SchemaType,
    ) {
        let fixed_length = match value_type {
            SchemaType::String | SchemaType::List(_) | SchemaType::Set(_) | SchemaType::Map(_) => {
                None
            }
            SchemaType::Tuple(elements) => Some(elements.len()),
            SchemaType::Object(fields) => Some(fields.len()),
            SchemaType::Any | SchemaType::Number | SchemaType::Bool => return,
        };
        let noun = value_type.noun();
        let unit = if *value_type == SchemaType::String { "character" } else { "element" };

        let shortest = fixed_length.unwrap_or(0);
        if let Some(max) = &bounds.max
            && max.value < Number::from(shortest as u64)
        {
            let reason = format!("{noun} has at least {}", counted(shortest, unit));
            self.report(file, invalid_schema::impossible_limit(max.span(), "max", &reason));
        }

        if let Some(longest) = fixed_length
            && let Some(min) = &bounds.min
            && min.value > Number::from(longest as u64)
        {
            let reason = format!("{noun} has at most {}", counted(longest, unit));
            self.report(file, invalid_schema::impossible_limit(min.span(), "min", &reason));
        }
    }

    fn check_order_of_bounds(&mut self, file: usize, bounds: &ValueBounds) {
        if let (Some(min), Some(max)) = (&bounds.min, &bounds.max)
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
