//! Inference of indexes, such as `var.zones[0]` and `var.ports["http"]`.

use super::Inference;
use super::problems::Reachability;
use crate::diagnostic::Diagnostic;
use crate::messages::invalid_index;
use crate::semantic::types::scope::Certainty;
use crate::semantic::types::value::marks::Marks;
use crate::semantic::types::value::partial::may_equal;
use crate::semantic::types::value::{CollectionKind, Type};
use crate::span::Span;

impl Inference<'_> {
    /// Infers `value[key]`, where `span` covers the index, and `value_span` the value if it is in the source.
    pub(super) fn infer_index(
        &mut self,
        value: &Type,
        value_span: Option<Span>,
        key: &Type,
        span: Span,
    ) -> Type {
        let certainty = certainty_of_index(value, key);

        if value.is_null() || value.is_primitive() {
            let noun = if value.is_null() { "`null`" } else { value.noun() };
            return self.fail(certainty, invalid_index::not_indexable(span, noun));
        }
        if value.kind() == Some(CollectionKind::Set) {
            return self.fail(certainty, invalid_index::index_on_set(span, value_span));
        }
        if value.is_unknown() && !key.is_null() {
            return Type::UNKNOWN;
        }

        // A key of the wrong type is only a warning unless a failure of this index is certain.
        let key_type = if value.is_sequence() { Type::NUMBER } else { Type::STRING };
        let reach = if certainty == Certainty::Always {
            Reachability::Always
        } else {
            Reachability::Sometimes
        };
        let key = self.with_reach(reach, |this| {
            this.require(key, span, &key_type, &"the index", Certainty::Always)
        });
        if key.is_unknown() {
            return Type::UNKNOWN;
        }

        self.look_up_element(value, &key, span, certainty)
    }

    /// Returns the element of `value` for a key of the right type, or reports that there is none.
    fn look_up_element(
        &mut self,
        value: &Type,
        key: &Type,
        span: Span,
        certainty: Certainty,
    ) -> Type {
        // The tool only notices this once it knows the whole key, so it is a warning.
        if matches_no_key(value, key) {
            return self.fail(Certainty::Possible, invalid_index::unknown_key(span, None, &[]));
        }

        let deferred = Marks::DEFERRED.when(certainty != Certainty::Always);
        let length = value.length();
        if let Some(name) = key.as_str()
            && length.is_some()
        {
            if let Some(element) = value.field(name) {
                return element.clone().marked(deferred);
            }
            let diagnostic =
                self.explain_missing_column(missing_key(value, key, span), value, name);
            return self.fail(certainty, diagnostic);
        }

        if let Some(number) = key.as_number() {
            let index = number.as_index();
            if length.is_some() {
                return match index.and_then(|index| value.items()?.get(index)) {
                    Some(element) => element.clone().marked(deferred),
                    None => self.fail(certainty, invalid_index::out_of_range(span, length)),
                };
            }
            // A negative or fractional index is wrong for any length.
            if index.is_none() {
                let certainty = certainty.min(Certainty::Evaluated);
                return self.fail(certainty, invalid_index::out_of_range(span, None));
            }
        }

        // It is unknown which element is selected. Outside of a plan, a list or a map gives its element
        // type, since the tool knows that type without any input.
        if value.has_alternatives() && (self.is_planning || value.kind().is_none()) {
            return value.any_element();
        }
        value.element().marked(deferred)
    }
}

/// Returns how certain a failure of `value[key]` is.
fn certainty_of_index(value: &Type, key: &Type) -> Certainty {
    let certainty = Certainty::of(value).min(Certainty::of(key));

    // With a key of unknown type, a failure is only certain once the tool has all inputs.
    if key.is_unknown() && !key.is_null() {
        return certainty.min(Certainty::Evaluated);
    }
    certainty
}

/// Checks whether `key` is a partly known string that cannot be any of the known keys of `value`.
fn matches_no_key(value: &Type, key: &Type) -> bool {
    let Some(partial) = key.as_partial() else { return false };
    let Some(fields) = value.fields() else { return false };
    fields.iter().all(|field| !may_equal(partial, &field.name))
}

/// Returns the diagnostic for the string `key`, which `value` does not have. It shows no secret names.
fn missing_key(value: &Type, key: &Type, span: Span) -> Diagnostic {
    let is_key_secret =
        key.marks().intersects(Marks::SECRET) || value.marks().intersects(Marks::CONFIDENTIAL);
    let visible_name = if is_key_secret { None } else { key.as_str() };
    let visible_keys =
        if value.marks().intersects(Marks::HIDDEN) { Vec::new() } else { value.names() };
    invalid_index::unknown_key(span, visible_name, &visible_keys)
}
