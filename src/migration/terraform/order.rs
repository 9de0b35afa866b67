//! Finds resources that a migration could create too early.
//!
//! A setting that moves to a new resource, its *companion*, is applied later than before. Resources that wait for
//! the old resource do not wait for the companion, so an object could be uploaded before its bucket is encrypted.

use super::links;
use super::split::ResourceSplit;
use crate::diagnostic::refusal::MigrationRefusal;
use crate::languages::terraform::model::{Declaration, SymbolKind, callers};
use crate::languages::terraform::pass::ModuleContext;
use crate::migration::error::{MigrationError, MigrationResult};
use crate::migration::setting::BlockSetting;
use foldhash::HashSet;

/// The dependency graph of a module, from each declaration to the declarations that depend on it.
pub(super) struct DependentsGraph<'a> {
    context: &'a ModuleContext<'a>,
    /// For the ID of each declaration, the declarations that refer to it, including through `depends_on`.
    direct_dependents: Vec<Vec<&'a Declaration>>,
}

impl<'a> DependentsGraph<'a> {
    pub(super) fn new(context: &'a ModuleContext<'a>) -> Self {
        let declarations = &context.module.declarations;
        let mut direct_dependents = vec![Vec::new(); declarations.len()];
        for dependent in declarations {
            for dependency in context.typing().interface.referenced_declarations(dependent) {
                direct_dependents[dependency.id].push(dependent);
            }
        }
        Self { context, direct_dependents }
    }

    pub(super) fn direct_dependents(&self, declaration: &Declaration) -> &[&'a Declaration] {
        &self.direct_dependents[declaration.id]
    }

    /// Returns the declarations that depend on a declaration, directly or indirectly.
    pub(super) fn transitive_dependents(&self, declaration: &Declaration) -> Vec<&'a Declaration> {
        let mut dependents = Vec::new();
        let mut visited = HashSet::default();
        let mut pending = vec![declaration.id];

        while let Some(id) = pending.pop() {
            for &dependent in &self.direct_dependents[id] {
                if visited.insert(dependent.id) {
                    dependents.push(dependent);
                    pending.push(dependent.id);
                }
            }
        }
        dependents
    }

    /// Refuses if anything that waits for the old resource may need the setting.
    pub(super) fn check_order(&self, split: ResourceSplit<'_>) -> MigrationResult<()> {
        let Some(user) = self.first_user_of_setting(split) else { return Ok(()) };

        let address = user.symbol.address.to_string();
        let refusal = MigrationRefusal::DependentWouldNotWait { address };
        Err(MigrationError::at(user.file, user.header, refusal))
    }

    /// Returns the first declaration that may need the setting before the companion is created.
    fn first_user_of_setting<'s>(&'s self, split: ResourceSplit<'s>) -> Option<&'s Declaration> {
        let dependents = self.transitive_dependents(split.resource);

        // A data source such as `aws_s3_bucket_policy` would read the setting before it is applied.
        let old_type = split.resource.symbol.type_name().unwrap_or_default();
        let reads_settings = |dependent: &&Declaration| {
            dependent.symbol.kind == SymbolKind::Data
                && dependent.symbol.full_name().starts_with(old_type)
        };
        if let Some(reader) = dependents.iter().copied().find(reads_settings) {
            return Some(reader);
        }
        if split.companion.needed_by.is_empty() {
            return None;
        }

        // A provisioner of the old resource would run before the new resource exists.
        if self.has_block(split.resource, "provisioner") {
            return Some(split.resource);
        }
        dependents.into_iter().find(|dependent| self.needs_setting(dependent, split))
    }

    /// Checks whether `dependent` itself may need the setting when it is created.
    fn needs_setting(&self, dependent: &Declaration, split: ResourceSplit<'_>) -> bool {
        match dependent.symbol.kind {
            SymbolKind::Resource | SymbolKind::Data => {
                self.resource_needs_setting(dependent, split)
            }
            // A child module can contain any resource.
            SymbolKind::Module => true,
            // A caller can pass the output to any resource.
            SymbolKind::Output => {
                !callers(&self.context.module.directory, self.context.files()).is_empty()
            }
            _ => false,
        }
    }

    fn resource_needs_setting(&self, resource: &Declaration, split: ResourceSplit<'_>) -> bool {
        // A provisioner can do anything.
        if self.has_block(resource, "provisioner") {
            return true;
        }

        split.companion.needed_by.iter().any(|entry| match entry.as_str() {
            // `*` stands for all resources but the other companions.
            "*" => {
                resource.symbol.kind == SymbolKind::Resource && !self.is_companion(resource, split)
            }
            // Any other entry is a type of resource, or a type of nested block.
            name => resource.symbol.type_name() == Some(name) || self.has_block(resource, name),
        })
    }

    fn has_block(&self, resource: &Declaration, block_type: &str) -> bool {
        let mut blocks = self.context.sources().nodes(resource);
        blocks.any(|block| BlockSetting::new(block, block_type).is_written())
    }

    /// Checks whether a `resource` configures the old resource, as `aws_s3_bucket_acl` configures a bucket.
    fn is_companion(&self, resource: &Declaration, split: ResourceSplit<'_>) -> bool {
        let old_type = split.resource.symbol.type_name().unwrap_or_default();
        let type_name = resource.symbol.type_name().unwrap_or_default();

        // `aws_s3_bucket_object` is only named like a companion.
        if !type_name.starts_with(old_type) || type_name.ends_with("_object") {
            return false;
        }

        links::refers_to(resource, &split.companion.link, split.resource, self.context)
    }
}
