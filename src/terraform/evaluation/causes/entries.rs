//! Finds the entry of a map or a list from which an instance takes a value, so that a report can mark it.
//!
//! With `for_each = var.queues` and `days = each.value.days`, the instance `mail` reads this one:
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
use crate::span::{Name, Span};
use crate::syntax::document::Node;
use crate::syntax::selections::selections;
use crate::types::{Collection, Key, Type, convert, infer_constant};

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
        let all: Vec<_> = attribute.tree().iter().flat_map(selections).collect();
        // The first step is the name of the variable or the local value, or `value` of an iterator.
        let names = || all.iter().flat_map(|selection| selection.steps.iter().skip(1).flatten());

        // In `cidrsubnet(var.nets["b"], 4, 1)`, the mistake is reported at the `4`.
        let is_near = |name: &&Name<'_>| name.span.overlaps(span);
        let takes_all = !names().any(|name| is_near(&name));
        self.0.extend(
            names().filter(|name| takes_all || is_near(name)).map(|name| name.text.to_string()),
        );
    }

    /// Returns the innermost part of the value of an attribute that the steps lead to, if they lead anywhere. If only
    /// the entry `name` of that value is meant, as in the `inputs` of Terragrunt, they start there.
    pub(super) fn entry_in(&self, attribute: Node<'_>, name: Option<&str>) -> Option<Span> {
        let whole = infer_constant(attribute).of;
        let mut path = Vec::from_iter(name.map(|name| Key::Name(name.into())));
        let mut value = name.map_or(Some(&whole), |name| whole.field(name))?;

        let depth = path.len();
        while let Some((key, inner)) = self.step_into(value) {
            path.push(key);
            value = inner;
        }

        let span = place(attribute.document().text(), attribute.value()?, &Step::path(&path));
        (path.len() > depth && span != attribute.value_span()).then_some(span)
    }

    /// Returns the only part of a value that one of the steps selects.
    fn step_into<'v>(&self, value: &'v Type) -> Option<(Key, &'v Type)> {
        let fields =
            value.fields().unwrap_or_default().iter().filter(|field| self.has(&field.name));
        let items =
            value.items().filter(|_| value.kind() != Some(Collection::Set)).unwrap_or_default();
        let items = items.iter().enumerate().filter(|(index, _)| self.has(&index.to_string()));

        let named = fields.map(|field| (Key::Name(field.name.clone()), &field.of));
        let mut selected = named.chain(items.map(|(index, item)| (Key::Index(index), item)));
        selected.next().filter(|_| selected.next().is_none())
    }

    fn has(&self, name: &str) -> bool {
        self.0.iter().any(|step| step == name)
    }
}
