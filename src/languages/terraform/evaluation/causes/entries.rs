//! Finds the entry of a map or a list from which an instance takes a value, so that a diagnostic can mark it.
//!
//! With `for_each = var.queues` and `days = each.value.days`, the instance `mail` reads this entry:
//!
//! ```hcl
//! queues = {
//!   orders = { days = 7 }
//!   mail   = { days = 100 }
//! #                   ^^^
//! }
//! ```

use crate::schema::evaluate::place;
use crate::schema::types::fit::Step;
use crate::semantic::types::{CollectionKind, PathKey, Type, convert, infer_constant};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::selections::selections;

/// The keys and the attribute names that lead to a part of an input, in any order. In the example above, they are
/// `mail` and `days`.
#[derive(Clone, Default)]
pub(super) struct EntrySteps {
    names: Vec<String>,
}

impl EntrySteps {
    /// Adds the keys of an instance.
    pub(super) fn add_keys(&mut self, keys: &[Type]) {
        for key in keys {
            if let Ok(key) = convert(key, &Type::STRING)
                && let Some(text) = key.as_str()
            {
                self.names.push(text.to_owned());
            }
        }
    }

    /// Adds the names that the part of an attribute at `span` selects, such as `days` in `each.value.days`.
    pub(super) fn add_selected(&mut self, attribute: Node<'_>, span: Span) {
        let Some(tree) = attribute.tree() else { return };
        let selections = selections(&tree);

        // The first step is the name of the variable or the local value, or `value` of an iterator.
        let names =
            selections.iter().flat_map(|selection| selection.steps.iter().skip(1).flatten());

        // In `cidrsubnet(var.nets["b"], 4, 1)`, the mistake is reported at the `4`, which is in no name. All names
        // count in that case.
        let has_name_in_span = names.clone().any(|name| name.span.overlaps(span));
        for name in names {
            if !has_name_in_span || name.span.overlaps(span) {
                self.names.push(name.text.to_string());
            }
        }
    }

    /// Returns the span of the innermost part of the value of an attribute that the steps lead to.
    ///
    /// With a `name`, the steps start at the entry with that name. In `inputs = { queues = … }` of Terragrunt, only the
    /// entry `queues` is the value of the variable.
    pub(super) fn entry_in(&self, attribute: Node<'_>, name: Option<&str>) -> Option<Span> {
        let whole_value = infer_constant(attribute).value;
        let mut value = &whole_value;
        let mut path = Vec::new();
        if let Some(name) = name {
            value = value.field(name)?;
            path.push(PathKey::Name(name.into()));
        }

        let start_depth = path.len();
        while let Some((key, part)) = self.step_into(value) {
            path.push(key);
            value = part;
        }
        if path.len() == start_depth {
            return None;
        }

        // If the entry is computed, its place can be the whole value.
        let span = place(attribute.document().text(), attribute.value()?, &Step::path(&path));
        (span != attribute.value_span()).then_some(span)
    }

    /// Returns the part of a value that one of the steps selects, unless they select several parts.
    fn step_into<'v>(&self, value: &'v Type) -> Option<(PathKey, &'v Type)> {
        let selected_fields = value
            .fields()
            .unwrap_or_default()
            .iter()
            .filter(|field| self.contains(&field.name))
            .map(|field| (PathKey::Name(field.name.clone()), &field.value));

        // The elements of a set have no indexes.
        let is_set = value.kind() == Some(CollectionKind::Set);
        let items = if is_set { &[] } else { value.items().unwrap_or_default() };
        let selected_items = items
            .iter()
            .enumerate()
            .filter(|(index, _)| self.contains(&index.to_string()))
            .map(|(index, item)| (PathKey::Index(index), item));

        let mut candidates = selected_fields.chain(selected_items);
        let first = candidates.next()?;
        if candidates.next().is_some() {
            return None;
        }
        Some(first)
    }

    fn contains(&self, name: &str) -> bool {
        self.names.iter().any(|step| step == name)
    }
}
