//! Finds the resource that a companion, such as `aws_s3_bucket_versioning`, belongs to.
//!
//! The link of a companion is the argument that names that resource: `bucket = aws_s3_bucket.logs.id`.

use super::split::ResourceSplit;
use crate::languages::terraform::model::{Declaration, Module, SymbolKind};
use crate::languages::terraform::pass::ModuleContext;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::unwrapped;
use foldhash::{HashMap, HashSet};
use hcl_edit::expr::{Expression, TraversalOperator};
use std::cell::RefCell;

/// The links of each resource type that has been looked up so far.
#[derive(Default)]
pub(super) struct LinksByType {
    cache: RefCell<HashMap<String, CompanionLinks>>,
}

impl LinksByType {
    /// Checks whether a resource of a type may belong to the old resource of a split.
    pub(super) fn may_include(
        &self,
        resource_type: &str,
        split: ResourceSplit<'_>,
        context: &ModuleContext<'_>,
    ) -> bool {
        let mut cache = self.cache.borrow_mut();
        let links = cache.entry(resource_type.to_owned()).or_insert_with(|| {
            CompanionLinks::collect(resource_type, &split.companion.link, context)
        });
        links.may_include(split)
    }
}

/// The values of the link argument, such as `bucket`, in all resources of one type in a module.
#[derive(Default)]
struct CompanionLinks {
    /// The addresses in values such as `aws_s3_bucket.logs.id`.
    addresses: HashSet<String>,
    /// The literal values, such as `"logs"`.
    names: HashSet<String>,
    /// Whether a value has another form, so that it could name any resource.
    has_unknown: bool,
}

impl CompanionLinks {
    fn collect(resource_type: &str, link: &str, context: &ModuleContext<'_>) -> Self {
        let mut links = Self::default();

        for resource in context.module.symbols(SymbolKind::Resource) {
            if resource.symbol.type_name() != Some(resource_type) {
                continue;
            }

            match link_value(resource, link, context) {
                Some(tree) => links.add(unwrapped(tree.expression()), context.module),
                None => links.has_unknown = true,
            }
        }
        links
    }

    fn add(&mut self, value: &Expression, module: &Module) {
        if let Some(name) = value.as_str() {
            self.names.insert(name.to_owned());
        } else if let Some(address) = address_in(value, module) {
            self.addresses.insert(address);
        } else {
            self.has_unknown = true;
        }
    }

    /// Checks whether any of the links may point to the old resource of a split.
    fn may_include(&self, split: ResourceSplit<'_>) -> bool {
        // The old resource has its own name in an argument that is named like the link: `bucket = "logs"`.
        let has_name = match split.block.attribute(&split.companion.link).and_then(Node::literal) {
            Some(name) => self.names.contains(&*name.text),
            // A name that is not a literal could equal any of them.
            None => !self.names.is_empty(),
        };
        self.has_unknown || has_name || self.addresses.contains(&*split.resource.symbol.address)
    }
}

/// Checks whether the argument `link` of `companion` refers to `target`.
pub(super) fn refers_to(
    companion: &Declaration,
    link: &str,
    target: &Declaration,
    context: &ModuleContext<'_>,
) -> bool {
    let Some(tree) = link_value(companion, link, context) else { return false };
    let address = address_in(unwrapped(tree.expression()), context.module);
    address.as_deref() == Some(&target.symbol.address)
}

/// Returns the value of the argument `link` of a companion, if it is set in native syntax.
fn link_value<'a>(
    companion: &Declaration,
    link: &str,
    context: &ModuleContext<'a>,
) -> Option<ValueTree<'a>> {
    let items = context.sources().items(companion);
    items.into_iter().find(|item| item.is(link) && !item.is_json())?.tree()
}

/// Returns the address of the resource or the module call that `value` starts with, such as
/// `aws_s3_bucket.logs` for `aws_s3_bucket.logs.id`.
fn address_in(value: &Expression, module: &Module) -> Option<String> {
    let traversal = value.as_traversal()?;
    let TraversalOperator::GetAttr(name) = traversal.operators.first()?.value() else {
        return None;
    };

    let address = format!("{}.{}", traversal.expr.as_variable()?.as_str(), name.as_str());
    let kind = module.symbol(&address)?.symbol.kind;
    matches!(kind, SymbolKind::Resource | SymbolKind::Module).then_some(address)
}
