//! Checks attributes whose values are keywords, such as `when = destroy`.

use super::GrammarRules;
use super::address_forms::QuotedAddress;
use crate::languages::terraform::constructs::address::ObjectAddress;
use crate::messages::value_not_permitted::{self, AcceptedValues};
use crate::messages::{invalid_address, invalid_value};
use crate::source::file_types::Role;
use crate::syntax::document::{Attribute, ValueRef};
use crate::text::shorten;
use foldhash::HashMap;

/// The keywords in the `events` of an `action_trigger`.
const EVENTS: [&str; 6] = [
    "before_create",
    "after_create",
    "before_update",
    "after_update",
    "before_destroy",
    "after_destroy",
];

/// Returns the keywords that an attribute accepts, if it only accepts keywords.
pub(crate) fn keywords(block_type: &str, attribute: &str) -> Option<&'static [&'static str]> {
    Some(match (block_type, attribute) {
        ("provisioner", "when") => &["create", "destroy"],
        ("provisioner", "on_failure") => &["continue", "fail"],
        ("run", "command") | (_, "override_during") => &["plan", "apply"],
        ("plan_options", "mode") => &["normal", "refresh-only"],
        _ => return None,
    })
}

impl<'t> GrammarRules<'_, 't> {
    /// Reports a value that is not one of `accepted_keywords`, or that is in quotes.
    pub(super) fn check_keyword(&mut self, attribute: &Attribute<'t>, accepted_keywords: &[&str]) {
        let value = attribute.value;
        let string = value.string(self.document.text());
        let word = match &string {
            Some(string) => &string.text,
            None => self.source_text(value),
        };

        if !accepted_keywords.contains(&word) {
            let name = &attribute.name.text;
            let accepted =
                AcceptedValues::Values(accepted_keywords.iter().map(ToString::to_string).collect());
            let diagnostic =
                value_not_permitted::invalid(value.span(), name, &shorten(word), accepted);
            self.report(diagnostic);
            return;
        }

        let quotes = if self.role == Role::Test {
            QuotedAddress::Rejected
        } else {
            QuotedAddress::Deprecated
        };
        self.check_quotes(value, quotes);
    }

    /// Checks a list such as `events = [before_create, after_update]` in an `action_trigger`.
    pub(super) fn check_events(&mut self, attribute: &Attribute<'t>) {
        let mut earlier_spans = HashMap::default();
        for value in self.expect_nonempty_list(attribute) {
            let word = self.source_text(value);
            if let Some(earlier_span) = earlier_spans.insert(word, value.span()) {
                self.report(invalid_value::duplicate_item(value.span(), word, earlier_span, None));
            } else if self.native_string(value).is_some() {
                self.reject_quoted_keyword(value);
            } else {
                self.check_keyword(&Attribute { value, ..attribute.clone() }, &EVENTS);
            }
        }
    }

    /// Reports a string in place of a keyword. If the string holds a name, only the quotes are wrong.
    fn reject_quoted_keyword(&mut self, value: ValueRef<'t>) {
        if ObjectAddress::of(self.document.text(), value).is_some() {
            self.check_quotes(value, QuotedAddress::Rejected);
        } else {
            self.report(invalid_address::expected(value.span(), "a keyword"));
        }
    }
}
