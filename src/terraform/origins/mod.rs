//! Follows a value back to the places at which it is written: through local values, loops, and the inputs and outputs
//! of modules.
//!
//! The evaluator says what a value is, but an ID is only known after an apply. This module says which code a value comes
//! from, so that a migration can change that code.
//!
//! ```hcl
//! locals {
//!   owners = [data.azuread_group.admins.id] # the origin of `owners` below
//! }
//!
//! resource "azuread_application" "app" {
//!   owners = local.owners
//! }
//! ```

mod expressions;
mod iterators;
mod references;

use super::model::{Declaration, ModuleSources};
use crate::db::Files;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use expressions::OriginSearch;
use hcl_edit::Decorated;
use hcl_edit::expr::{Expression, TraversalOperator};
use std::path::PathBuf;

/// A source of a value, or of one of its elements.
pub(crate) enum ValueOrigin {
    /// A written `null` that becomes the whole value.
    Null,
    /// An attribute of a resource or a data source.
    Attribute(ResourceAttribute),
    /// Anything else, such as a literal, a computed value, or code that the search cannot follow.
    Other,
}

/// An attribute of a resource or a data source, such as `data.azuread_group.admins.id`.
pub(crate) struct ResourceAttribute {
    /// The directory of the module with the resource.
    pub(crate) directory: PathBuf,
    /// The address of the resource, such as `data.azuread_group.admins`.
    pub(crate) address: String,
    /// The names after the address. Indexes are left out.
    pub(crate) path: Vec<SelectedName>,
}

/// A name that is selected from a value, and the place at which that is written.
#[derive(Clone)]
pub(crate) struct SelectedName {
    pub(crate) name: String,
    pub(crate) file: PathBuf,
    pub(crate) span: Span,
    /// Whether the value comes from another module. It may then lack other attributes of its resource.
    pub(crate) is_across_modules: bool,
}

impl ResourceAttribute {
    /// Checks whether its resource has one of these types, such as `data.azuread_group`.
    pub(crate) fn has_resource_type(&self, types: &[String]) -> bool {
        let (resource_type, _) = self.address.rsplit_once('.').unwrap_or_default();
        types.iter().any(|name| name == resource_type)
    }

    /// Returns the place that selects the attribute `name`, if the value is that whole attribute.
    pub(crate) fn selected_as(&self, name: &str) -> Option<&SelectedName> {
        let [selected] = &self.path[..] else { return None };
        (selected.name == name).then_some(selected)
    }
}

/// Returns the origins of the value of an attribute.
pub(crate) fn origins(
    attribute: Node<'_>,
    sources: &ModuleSources<'_>,
    files: Files<'_>,
) -> Vec<ValueOrigin> {
    let mut search = OriginSearch::new(files);
    search.enter(EnteredModule { sources, call: None }, attribute, &WantedPart::WHOLE);
    search.origins
}

/// Like [`origins`], for an expression in the `tree` of the attribute, followed by some `steps`.
pub(crate) fn origins_of_part(
    (attribute, tree): (Node<'_>, &ValueTree<'_>),
    (start, steps): (&Expression, &[Decorated<TraversalOperator>]),
    sources: &ModuleSources<'_>,
    files: Files<'_>,
) -> Vec<ValueOrigin> {
    let value = EnteredValue { module: EnteredModule { sources, call: None }, attribute, tree };
    let mut search = OriginSearch::new(files);
    search.follow(value, start, &WantedPart::WHOLE.after(value, steps));
    search.origins
}

/// A module, with the call through which the search has entered it.
#[derive(Clone, Copy)]
struct EnteredModule<'a> {
    sources: &'a ModuleSources<'a>,
    /// The calling module and its `module` block. `None` if any caller may run the module.
    call: Option<(&'a EnteredModule<'a>, &'a Declaration)>,
}

/// The attribute in which the search is.
#[derive(Clone, Copy)]
struct EnteredValue<'a> {
    module: EnteredModule<'a>,
    attribute: Node<'a>,
    tree: &'a ValueTree<'a>,
}

/// The part of an expression that is searched for.
#[derive(Clone)]
struct WantedPart {
    /// The names that are still to be selected.
    path: Vec<SelectedName>,
    /// Whether a `null` in that part becomes the whole result.
    keeps_null: bool,
}

impl WantedPart {
    /// The whole value.
    const WHOLE: Self = Self { path: Vec::new(), keeps_null: true };

    /// Returns what is wanted of the value from which `steps` select.
    fn after(&self, value: EnteredValue<'_>, steps: &[Decorated<TraversalOperator>]) -> Self {
        let file = &value.module.sources.module.files[value.attribute.file].path;

        let mut path = Vec::new();
        for step in steps {
            if let TraversalOperator::GetAttr(name) = step.value() {
                path.push(SelectedName {
                    name: name.as_str().to_owned(),
                    file: file.clone(),
                    span: value.tree.span_of(name),
                    is_across_modules: false,
                });
            }
        }

        path.extend_from_slice(&self.path);
        Self { path, ..*self }
    }

    /// Returns the name at an index of the path, or an empty string after its end.
    fn name(&self, index: usize) -> &str {
        self.path.get(index).map_or("", |selected| &selected.name)
    }

    /// Returns what is wanted after the first `count` names have been selected.
    fn skipping(&self, count: usize) -> Self {
        Self { path: self.path.iter().skip(count).cloned().collect(), ..*self }
    }

    fn without_null(&self) -> Self {
        Self { keeps_null: false, ..self.clone() }
    }

    /// Returns what is wanted of each element of a collection.
    fn in_element(&self) -> Self {
        if self.path.is_empty() { self.without_null() } else { self.clone() }
    }

    fn in_other_module(mut self) -> Self {
        for selected in &mut self.path {
            selected.is_across_modules = true;
        }
        self
    }
}
