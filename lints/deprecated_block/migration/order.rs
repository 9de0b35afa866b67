//! Finds resources that a migration could create too early.
//!
//! A setting that moves to a new resource is applied later than before. Resources that wait for the old
//! resource do not wait for the new one, so an object could be uploaded before its bucket is encrypted.

use super::{Setting, links};
use crate::providers::migrations::{Destination, NeededBy};
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, SymbolKind, callers};
use crate::terraform::pass::ModuleContext;
use foldhash::HashSet;

/// The dependency graph of a module, from each declaration to those that depend on it.
pub(super) struct Dependents<'a> {
    context: &'a ModuleContext<'a>,
    /// For the ID of each declaration, the declarations that refer to it, including through `depends_on`.
    direct: Vec<Vec<&'a Declaration>>,
}

impl<'a> Dependents<'a> {
    pub(super) fn new(context: &'a ModuleContext<'a>) -> Self {
        let declarations = &context.module.declarations;
        let mut direct = vec![Vec::new(); declarations.len()];
        for user in declarations {
            for used in context.typing().interface.referenced_by(user) {
                direct[used.id].push(user);
            }
        }
        Self { context, direct }
    }

    /// Returns whether anything that depends on the resource, also indirectly, may need the setting.
    pub(super) fn may_need(&self, setting: &Setting<'_>) -> bool {
        if matches!(setting.migration.needed_by, NeededBy::Nothing) {
            return false;
        }

        // A provisioner of the old resource would run before the new resource exists.
        if has_block(setting.block, "provisioner") {
            return true;
        }

        let mut visited = HashSet::default();
        let mut pending = vec![setting.resource.id];
        while let Some(id) = pending.pop() {
            for dependent in &self.direct[id] {
                if !visited.insert(dependent.id) {
                    continue;
                }
                if self.needs(dependent, setting) {
                    return true;
                }
                pending.push(dependent.id);
            }
        }
        false
    }

    /// Returns whether `dependent` itself may need the setting when it is created.
    fn needs(&self, dependent: &Declaration, setting: &Setting<'_>) -> bool {
        match dependent.symbol.kind {
            SymbolKind::Resource => self.resource_needs(dependent, setting),
            // A called module can contain any resource.
            SymbolKind::Module => true,
            // A caller can pass the output to any resource.
            SymbolKind::Output => {
                !callers(&self.context.module.directory, self.context.files()).is_empty()
            }
            _ => false,
        }
    }

    fn resource_needs(&self, resource: &Declaration, setting: &Setting<'_>) -> bool {
        let has_any_block = |block_types: &[&str]| {
            let mut nodes = self.context.sources().nodes(resource);
            nodes.any(|node| block_types.iter().any(|block_type| has_block(node, block_type)))
        };

        // A provisioner can do anything.
        if has_any_block(&["provisioner"]) {
            return true;
        }

        match setting.migration.needed_by {
            NeededBy::Nothing => false,
            NeededBy::Dependents => !self.is_companion(resource, setting),
            NeededBy::Some { types, blocks } => {
                let type_name = resource.symbol.type_name().unwrap_or_default();
                types.contains(&type_name) || has_any_block(blocks)
            }
        }
    }

    /// Returns whether `other` configures the resource of `setting`, as `aws_s3_bucket_acl` does a bucket.
    fn is_companion(&self, other: &Declaration, setting: &Setting<'_>) -> bool {
        let Destination::Resource(companion) = setting.migration.destination else { return false };

        let type_name = other.symbol.type_name().unwrap_or_default();
        // `aws_s3_bucket_object` is only named like a companion.
        if !type_name.starts_with(setting.migration.resource_type) || type_name.ends_with("_object")
        {
            return false;
        }

        links::refers_to(other, companion.link, setting.resource, self.context)
    }
}

/// Returns whether a resource has a block of a type, or a `dynamic` block that generates one.
fn has_block(resource: Node<'_>, block_type: &str) -> bool {
    resource.items().iter().any(|item| {
        item.is(block_type) || item.dynamic_blocks().any(|dynamic| dynamic.label.text == block_type)
    })
}
