//! The provisioners of a resource, and the `connection` blocks that they use.
//!
//! ```hcl
//! connection { host = self.public_ip } # shared by all provisioners of the resource
//!
//! provisioner "remote-exec" {
//!   connection { user = "admin" } # merged into the shared block
//! }
//! ```

use crate::languages::terraform::model::{Declaration, ModuleSources, SymbolKind};
use crate::providers::SchemaMember;
use crate::syntax::document::Node;

/// The attributes in which common providers export the address of a machine.
const ADDRESS_ATTRIBUTES: [&str; 5] =
    ["public_ip", "public_ip_address", "ipv4_address", "default_ip_address", "access_ip_v4"];

/// A resource with at least one provisioner, after override files are applied.
pub(crate) struct ProvisionedResource<'a> {
    pub(crate) declaration: &'a Declaration,
    pub(crate) provisioners: Vec<Node<'a>>,
    /// The item `connection` of the resource itself.
    pub(crate) shared_connection: Option<Node<'a>>,
}

impl<'a> ProvisionedResource<'a> {
    /// Returns the resources with provisioners, or none if a missing or unreadable file might override their blocks.
    pub(crate) fn all(sources: &'a ModuleSources<'a>) -> Vec<Self> {
        let module = sources.module;
        if module.may_be_overridden() {
            return Vec::new();
        }

        let has_provisioner = |resource: &&Declaration| {
            sources.nodes(resource).any(|block| block.items().find("provisioner").is_some())
        };
        module
            .symbols(SymbolKind::Resource)
            .filter(has_provisioner)
            .filter(|resource| module.is_reliable(resource))
            .map(|resource| Self::new(resource, &sources.items(resource)))
            .filter(|resource| !resource.provisioners.is_empty())
            .collect()
    }

    pub(crate) fn new(declaration: &'a Declaration, items: &[Node<'a>]) -> Self {
        let provisioners = items.iter().filter(|item| item.is("provisioner"));
        Self {
            declaration,
            provisioners: provisioners.flat_map(|item| item.blocks(1)).collect(),
            shared_connection: items.iter().copied().find(|item| item.is("connection")),
        }
    }

    /// Checks whether an argument of the shared connection reaches any provisioner. Terraform does not evaluate the
    /// argument if each provisioner replaces it.
    pub(crate) fn inherits(&self, name: &str) -> bool {
        self.provisioners.iter().any(|&provisioner| {
            connections_of(provisioner).all(|connection| connection.attribute(name).is_none())
        })
    }
}

/// Returns the `connection` blocks inside a provisioner. Valid code has at most one.
pub(crate) fn connections_of(provisioner: Node<'_>) -> impl Iterator<Item = Node<'_>> {
    provisioner.items().blocks("connection", 0)
}

/// Returns the argument `host` for a help, with the address of the resource if its `schema` has one.
pub(crate) fn host_example(schema: Option<&SchemaMember>) -> String {
    let is_exported = |name: &&str| schema.is_some_and(|schema| schema.get(name).is_some());
    match ADDRESS_ATTRIBUTES.into_iter().find(is_exported) {
        Some(name) => format!("host = self.{name}"),
        None => "host = …".to_owned(),
    }
}
