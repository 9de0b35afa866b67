//! Finds resources that a migration could create too early.
//!
//! A setting that moves to a new resource is applied later than before. Resources that wait for the old
//! resource do not wait for the new one, so an object could be uploaded before its bucket is encrypted.

use super::links;
use super::split::Split;
use crate::diagnostic::refusal::MigrationRefusal;
use crate::migration::error::{Attempt, MigrationError};
use crate::migration::setting::Setting;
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

    /// Returns all that depends on a declaration, also indirectly.
    pub(super) fn of(&self, declaration: &Declaration) -> Vec<&'a Declaration> {
        let mut visited = HashSet::default();
        let mut found = Vec::new();
        let mut pending = vec![declaration.id];
        while let Some(id) = pending.pop() {
            for &dependent in
                self.direct[id].iter().filter(|dependent| visited.insert(dependent.id))
            {
                found.push(dependent);
                pending.push(dependent.id);
            }
        }
        found
    }

    /// Refuses if anything that waits for the old resource may need the setting.
    pub(super) fn check_order(&self, split: Split<'_>) -> Attempt<()> {
        let Some(user) = self.first_in_need(split) else { return Ok(()) };
        let reason =
            MigrationRefusal::DependentWouldNotWait { address: user.symbol.address.to_string() };
        Err(MigrationError::at((user.file, user.header), reason))
    }

    fn first_in_need<'s>(&'s self, split: Split<'s>) -> Option<&'s Declaration> {
        let dependents = self.of(split.resource);

        // A data source such as `aws_s3_bucket_policy` would read the setting before it is applied.
        let old_type = split.resource.symbol.type_name().unwrap_or_default();
        let reads_settings = |dependent: &&Declaration| {
            dependent.symbol.kind == SymbolKind::Data
                && dependent.symbol.full_name().starts_with(old_type)
        };
        let reader = dependents.iter().copied().find(reads_settings);
        if reader.is_some() || split.companion.needed_by.is_empty() {
            return reader;
        }

        // A provisioner of the old resource would run before the new resource exists.
        if self.has_block(split.resource, "provisioner") {
            return Some(split.resource);
        }
        dependents.into_iter().find(|dependent| self.needs(dependent, split))
    }

    /// Returns whether `dependent` itself may need the setting when it is created.
    fn needs(&self, dependent: &Declaration, split: Split<'_>) -> bool {
        match dependent.symbol.kind {
            SymbolKind::Resource | SymbolKind::Data => self.resource_needs(dependent, split),
            // A called module can contain any resource.
            SymbolKind::Module => true,
            // A caller can pass the output to any resource.
            SymbolKind::Output => {
                !callers(&self.context.module.directory, self.context.files()).is_empty()
            }
            _ => false,
        }
    }

    fn resource_needs(&self, resource: &Declaration, split: Split<'_>) -> bool {
        let is_listed = |entry: &String| match entry.as_str() {
            "*" => {
                resource.symbol.kind == SymbolKind::Resource && !self.is_companion(resource, split)
            }
            name => resource.symbol.type_name() == Some(name) || self.has_block(resource, name),
        };
        // A provisioner can do anything.
        self.has_block(resource, "provisioner") || split.companion.needed_by.iter().any(is_listed)
    }

    fn has_block(&self, resource: &Declaration, block_type: &str) -> bool {
        let mut blocks = self.context.sources().nodes(resource);
        blocks.any(|block| Setting::of(block, block_type).is_written())
    }

    /// Returns whether `other` configures the old resource, as `aws_s3_bucket_acl` does a bucket.
    fn is_companion(&self, other: &Declaration, split: Split<'_>) -> bool {
        let old_type = split.resource.symbol.type_name().unwrap_or_default();
        let type_name = other.symbol.type_name().unwrap_or_default();
        // `aws_s3_bucket_object` is only named like a companion.
        if !type_name.starts_with(old_type) || type_name.ends_with("_object") {
            return false;
        }

        links::refers_to(other, &split.companion.link, split.resource, self.context)
    }
}
