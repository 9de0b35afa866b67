//! The order in which resources are created. A migrated setting is applied later than before, and what
//! waits for the old resource does not wait for the new one.

use super::Setting;
use super::obstacles::address_in;
use crate::providers::migrations::{Destination, NeededBy};
use crate::syntax::document::Node;
use crate::syntax::parse::unwrapped;
use crate::terraform::model::{Declaration, SymbolKind, callers};
use crate::terraform::pass::ModuleContext;
use foldhash::HashSet;

/// The declarations of a module that depend on others.
pub(super) struct Dependents<'a> {
    context: &'a ModuleContext<'a>,
    /// For each declaration, those that refer to it, also in `depends_on`.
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

    /// Checks whether anything that is created after the resource of a setting may need the setting.
    pub(super) fn may_need(&self, setting: &Setting<'_>) -> bool {
        if matches!(setting.migration.needed_by, NeededBy::Nothing) {
            return false;
        }
        if has_block(setting.block, "provisioner") {
            return true;
        }

        let mut seen = HashSet::default();
        let mut left = vec![setting.resource.id];
        while let Some(id) = left.pop() {
            for dependent in self.direct[id].iter().filter(|dependent| seen.insert(dependent.id)) {
                if self.needs(dependent, setting) {
                    return true;
                }
                left.push(dependent.id);
            }
        }
        false
    }

    fn needs(&self, dependent: &Declaration, setting: &Setting<'_>) -> bool {
        let module = self.context.module;
        let sources = self.context.sources();
        let files = self.context.files();
        match dependent.symbol.kind {
            SymbolKind::Resource => {}
            SymbolKind::Module => return true,
            // A caller can pass it to any resource.
            SymbolKind::Output => return !callers(&module.directory, files).is_empty(),
            _ => return false,
        }

        let has_any = |names: &[&str]| {
            sources.nodes(dependent).any(|block| names.iter().any(|name| has_block(block, name)))
        };
        let type_name = dependent.symbol.type_name().unwrap_or_default();
        has_any(&["provisioner"])
            || match setting.migration.needed_by {
                NeededBy::Nothing => false,
                NeededBy::Dependents => !self.is_setting_of(dependent, setting),
                NeededBy::Some { types, blocks } => types.contains(&type_name) || has_any(blocks),
            }
    }

    /// Checks whether a resource configures that of `setting`, as `aws_s3_bucket_acl` does a bucket.
    fn is_setting_of(&self, other: &Declaration, setting: &Setting<'_>) -> bool {
        let Destination::Resource(companion) = setting.migration.destination else { return false };
        let type_name = other.symbol.type_name().unwrap_or_default();
        // `aws_s3_bucket_object` is only named like a setting.
        if !type_name.starts_with(setting.migration.resource_type) || type_name.ends_with("_object")
        {
            return false;
        }

        let items = self.context.sources().items(other);
        let link = items.into_iter().find(|item| item.is(companion.link) && !item.is_json());
        let Some(tree) = link.and_then(Node::tree) else { return false };
        let linked = address_in(unwrapped(tree.expression()), self.context.module);
        linked.as_deref() == Some(&setting.resource.symbol.address)
    }
}

/// Checks whether a resource has a block of a type, which can be generated.
fn has_block(resource: Node<'_>, block_type: &str) -> bool {
    resource.items().iter().any(|item| {
        item.is(block_type) || item.dynamic_blocks().any(|dynamic| dynamic.label.text == block_type)
    })
}
