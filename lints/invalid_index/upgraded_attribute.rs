//! Compares an attribute of a resource before and after an upgrade.

use crate::db::Files;
use crate::languages::terraform::origins::ResourceAttribute;
use crate::languages::terraform::providers::SchemaFit;
use crate::languages::terraform::typing::Typing;
use crate::providers::SchemaMember;
use std::sync::Arc;

/// An attribute of a resource, in the new version of its provider and in the previous major version.
pub(super) struct UpgradedAttribute {
    pub(super) name: String,
    /// The old definition, if it is known.
    old: Option<Arc<SchemaMember>>,
    /// The new definition, or `None` if the new version lacks the attribute.
    new: Option<Arc<SchemaMember>>,
    pub(super) schema_fit: SchemaFit,
}

impl UpgradedAttribute {
    /// Returns `None` unless the resource has a known schema.
    pub(super) fn of(attribute: &ResourceAttribute, files: Files<'_>) -> Option<Self> {
        let typing = files.get::<Typing>(&attribute.directory);
        let resource = typing.interface.module.symbol(&attribute.address)?;
        let schema_fit = typing.schema_fit(resource)?.clone();

        let (outermost, nested) = attribute.path.split_first()?;
        let mut new = typing.resource_schema(resource)?.get(&outermost.name);
        for step in nested {
            new = new.and_then(|parent| parent.get(&step.name));
        }

        let mut path = Vec::from_iter(resource.symbol.type_name());
        path.extend(attribute.path.iter().map(|step| step.name.as_str()));
        let old = schema_fit.former_member(&path);

        Some(Self {
            name: attribute.path.last()?.name.to_string(),
            old,
            new: new.cloned(),
            schema_fit,
        })
    }

    pub(super) fn has_become_object(&self) -> bool {
        // A member without layers is not wrapped in a list, a set or a map.
        let is_object = |member: &SchemaMember| member.layers.is_empty() && member.body().is_some();
        self.new.as_deref().is_some_and(is_object) && !self.old.as_deref().is_some_and(is_object)
    }

    pub(super) fn is_removed(&self) -> bool {
        self.new.is_none() && self.old.is_some() && self.schema_fit.upgrade.is_some()
    }
}
