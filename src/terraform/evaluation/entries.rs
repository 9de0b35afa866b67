//! Finds the entry of a map or a list from which an instance takes a value, so that a report can mark it.
//!
//! With `for_each = var.queues` and `days = each.value.days`, the instance `mail` reads this one:
//!
//! ```hcl
//! queues = {
//!   orders = { days = 7 }
//!   mail   = { days = 100 }
//! #            ^^^^
//! }
//! ```

use crate::span::Span;
use crate::syntax::document::{Document, Node, ValueRef};
use crate::syntax::selections::selections;
use crate::types::{Type, convert};

/// The keys and the attribute names that lead to a part of an input, in any order.
#[derive(Clone, Default)]
pub(super) struct Steps(Vec<String>);

impl Steps {
    /// Adds the keys of an instance.
    pub(super) fn add_keys(&mut self, keys: &[Type]) {
        let texts = keys.iter().filter_map(|key| convert(key, &Type::STRING).ok());
        self.0.extend(texts.filter_map(|text| text.as_str().map(str::to_owned)));
    }

    /// Adds the names that the part of an attribute at `span` selects, such as `days` in `each.value.days`.
    pub(super) fn add_selected(&mut self, attribute: Node<'_>, span: Span) {
        let span =
            if span.overlaps(attribute.value_span()) { span } else { attribute.value_span() };
        for selection in attribute.tree().iter().flat_map(selections) {
            // The first step is the name of the variable or the local value, or `value` of an iterator.
            let names =
                selection.steps.iter().skip(1).flatten().filter(|name| name.span.overlaps(span));
            self.0.extend(names.map(|name| name.text.to_string()));
        }
    }

    /// Returns the innermost entry that the steps lead to in the value at a span, if they lead anywhere.
    pub(super) fn entry_in(&self, document: Document<'_>, value_span: Span) -> Option<Span> {
        let mut value = document.attribute_at(value_span)?.value()?;

        // The value can be an entry itself, as in the `inputs` of Terragrunt.
        while value.span() != value_span {
            let entries = document.entries(value)?;
            (_, value) = entries.into_iter().find(|(_, inner)| inner.span().covers(value_span))?;
        }

        let mut entry = None;
        while let Some((span, inner)) = self.step_into(document, value) {
            (entry, value) = (Some(span), inner);
        }
        entry
    }

    /// Returns the only entry of a value that one of the steps selects, with the span to mark.
    fn step_into<'t>(
        &self,
        document: Document<'t>,
        value: ValueRef<'t>,
    ) -> Option<(Span, ValueRef<'t>)> {
        let mut selected = Vec::new();
        for (key, inner) in document.entries(value).unwrap_or_default() {
            selected.extend(self.has(&key.text).then_some((key.span, inner)));
        }
        for (index, inner) in
            value.elements(document.text()).unwrap_or_default().into_iter().enumerate()
        {
            selected.extend(self.has(&index.to_string()).then_some((inner.span(), inner)));
        }
        if let [only] = selected[..] { Some(only) } else { None }
    }

    fn has(&self, name: &str) -> bool {
        self.0.iter().any(|step| step == name)
    }
}
