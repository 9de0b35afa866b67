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
mod named_reads;
mod references;
mod wanted_part;

pub(crate) use named_reads::{CallerSearch, NamedRead, visit_named_reads};

use super::model::{Declaration, ModuleSources};
use crate::db::Files;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use expressions::OriginSearch;
use hcl_edit::Decorated;
use hcl_edit::expr::{Expression, TraversalOperator};
use smol_str::SmolStr;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use wanted_part::WantedPart;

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

/// A name that is selected from a value, such as `id` in `local.group.id`, and the place at which it is written.
#[derive(Clone)]
pub(crate) struct SelectedName {
    pub(crate) name: SmolStr,
    pub(crate) file: Arc<Path>,
    pub(crate) span: Span,
    /// Whether a fix must not replace the span with another name. A value that comes from another module may lack other
    /// attributes of its resource, and the span of the key in `lookup(group, "id")` has quotes.
    pub(crate) is_uneditable: bool,
}

impl ResourceAttribute {
    /// Returns the place that selects the attribute `name`, if the value is that whole attribute.
    pub(crate) fn whole_selection(&self, name: &str) -> Option<&SelectedName> {
        let [selected] = &self.path[..] else { return None };
        if selected.name == name { Some(selected) } else { None }
    }
}

/// Returns the origins of the value of an attribute.
pub(crate) fn origins(
    attribute: Node<'_>,
    sources: &ModuleSources<'_>,
    files: Files<'_>,
) -> Vec<ValueOrigin> {
    let mut search = OriginSearch::new(files);
    search.enter(
        EnteredModule { sources, caller: ModuleCaller::Any },
        attribute,
        &WantedPart::WHOLE,
    );
    search.origins
}

/// Like [`origins`], for a part of the `tree` of the attribute. The part is the expression `start` followed by `steps`,
/// as `local.group` is followed by `.id`.
///
/// The search ends with the first origin that `is_answer` accepts, since a module can have hundreds of callers.
pub(crate) fn origins_of_part(
    (attribute, tree): (Node<'_>, &ValueTree<'_>),
    (start, steps): (&Expression, &[Decorated<TraversalOperator>]),
    is_answer: &dyn Fn(&ValueOrigin) -> bool,
    sources: &ModuleSources<'_>,
    files: Files<'_>,
) -> Vec<ValueOrigin> {
    let value = EnteredValue {
        module: EnteredModule { sources, caller: ModuleCaller::Any },
        attribute,
        tree,
        may_be_in_loop: true,
    };
    let mut search = OriginSearch::until(is_answer, files);
    search.follow(value, start, &WantedPart::WHOLE.with_steps(value, steps));
    search.origins
}

/// A module, with the call through which the search has entered it.
#[derive(Clone, Copy)]
struct EnteredModule<'a> {
    sources: &'a ModuleSources<'a>,
    caller: ModuleCaller<'a>,
}

/// The caller that gives a module its inputs.
#[derive(Clone, Copy)]
enum ModuleCaller<'a> {
    /// The search has started in the module or gone up into it, so any caller may run the module.
    Any,
    /// The search has started in the module, and ends at its variables.
    Ignored,
    /// The search has followed an output of this `call` down from the `parent` module.
    Call { parent: &'a EnteredModule<'a>, call: &'a Declaration },
}

/// The attribute whose value is being searched.
#[derive(Clone, Copy)]
struct EnteredValue<'a> {
    module: EnteredModule<'a>,
    attribute: Node<'a>,
    tree: &'a ValueTree<'a>,
    /// Whether a `for` may be around the current expression. Looking for one takes long in a large value.
    may_be_in_loop: bool,
}

impl EnteredValue<'_> {
    /// Returns the path of its file, in a form that is cheap to clone with each step of a search.
    fn file(self) -> Arc<Path> {
        Arc::from(&*self.module.sources.module.files[self.attribute.file].path)
    }
}
