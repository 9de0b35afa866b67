//! The resources whose deprecated attributes a module may read through another value.
//!
//! A resource is *passed* if a reference uses it as a whole, as in `for_each = aws_s3_bucket.all`.

use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::origins::ResourceAttribute;
use crate::languages::terraform::typing::{ModuleInterface, PassedResource};
use crate::providers::{Flags, SchemaMember};
use foldhash::{HashMap, HashSet};
use std::path::Path;

/// The passed resources of a module, and of all modules that it calls directly or indirectly.
#[derive(Default)]
pub(super) struct PassedResources<'a> {
    /// The resources by the directory of their module and their address.
    by_address: HashMap<(&'a Path, &'a str), &'a PassedResource>,
    /// The names of their deprecated members at any depth.
    deprecated_names: HashSet<&'a str>,
}

/// A deprecated attribute or nested block of a passed resource.
pub(super) struct DeprecatedAttribute<'a> {
    pub(super) resource: &'a PassedResource,
    /// The address of the resource in its module.
    pub(super) address: &'a str,
    /// The type of the resource and the names of the members, such as `["aws_s3_bucket", "acl"]`.
    pub(super) path: Vec<&'a str>,
    pub(super) member: &'a SchemaMember,
}

impl<'a> PassedResources<'a> {
    pub(super) fn reachable_from(start: &'a ModuleInterface) -> Self {
        let mut resources = Self::default();
        let mut visited_directories = HashSet::default();
        let mut pending = vec![start];

        while let Some(interface) = pending.pop() {
            for resource in &interface.passed_resources {
                let address = &*interface.module.declarations[resource.id].symbol.address;
                resources.by_address.insert((interface.directory(), address), resource);
                resources.add_deprecated_names(&resource.definition);
            }

            for call in interface.module.symbols(SymbolKind::Module) {
                if let Some(child) = interface.called_interface(call)
                    && visited_directories.insert(child.directory())
                {
                    pending.push(child);
                }
            }
        }
        resources
    }

    fn add_deprecated_names(&mut self, object: &'a SchemaMember) {
        for member in object.members() {
            if member.is(Flags::DEPRECATED) {
                self.deprecated_names.insert(&member.name);
            } else if member.contains(Flags::DEPRECATED) {
                self.add_deprecated_names(member);
            }
        }
    }

    pub(super) fn has_deprecated_members(&self) -> bool {
        !self.deprecated_names.is_empty()
    }

    /// Checks whether any of the resources has a deprecated member with this name.
    pub(super) fn may_deprecate(&self, name: &str) -> bool {
        self.deprecated_names.contains(name)
    }

    /// Looks up an attribute in the schema of its resource, and returns it if it is deprecated.
    pub(super) fn find_deprecated(
        &self,
        attribute: &'a ResourceAttribute,
    ) -> Option<DeprecatedAttribute<'a>> {
        let address = attribute.address.as_str();
        let resource = *self.by_address.get(&(attribute.directory.as_path(), address))?;
        let definition = &*resource.definition;

        // In `local.buckets.logs.acl`, the name `logs` is the key of an instance.
        let names = attribute.path.iter().map(|selected| selected.name.as_str());
        let member_names = names.skip_while(|name| definition.get(name).is_none());

        let mut path = vec![&*definition.name];
        let mut member = definition;
        for name in member_names {
            // The deprecated resource type or block around the attribute has its own diagnostic.
            if member.is(Flags::DEPRECATED) {
                return None;
            }
            member = member.get(name)?;
            path.push(name);
        }

        if !member.is(Flags::DEPRECATED) {
            return None;
        }
        Some(DeprecatedAttribute { resource, address, path, member })
    }
}
