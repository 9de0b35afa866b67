//! A `connection` without `host` on a resource with provisioners.
//!
//! ```hcl
//! connection { user = "admin" } # needs `host`, even if each provisioner sets its own
//!
//! provisioner "remote-exec" {
//!   connection { port = 2222 } # only needs `host` if the resource has no `connection`
//! }
//! ```

use super::messages;
use crate::diagnostic::Severity;
use crate::languages::terraform::constructs::provisioners::{
    ProvisionedResource, connections_of, host_example,
};
use crate::languages::terraform::grammar::is_connection_setting;
use crate::languages::terraform::pass::ModuleContext;
use crate::suggest::similar_name;
use crate::syntax::document::Node;

pub(super) fn check(context: &ModuleContext<'_>) {
    for resource in ProvisionedResource::all(context.sources()) {
        let connections: Vec<Node<'_>> = match resource.shared_connection {
            Some(shared) => shared.blocks(0).into_vec(),
            None => resource.provisioners.iter().copied().flat_map(connections_of).collect(),
        };

        for connection in connections {
            // Before Terraform 0.12, the provider supplied the host.
            if may_have_host(connection) || context.is_before_0_12() {
                continue;
            }

            let example = host_example(context.schema(resource.declaration));
            let diagnostic =
                messages::missing(connection.header(), "host", Some("connection"), &example);
            let severity = Severity::likely_mistake_if(context.is_legacy());
            context.report(connection.file, diagnostic.at_most(severity));
        }
    }
}

/// Checks for `host`, or for a misspelling of it, which has a diagnostic of its own.
fn may_have_host(connection: Node<'_>) -> bool {
    connection.items().iter().any(|item| {
        let name = item.name();
        name == "host"
            || (!is_connection_setting(&name) && similar_name(&name, &["host"]).is_some())
    })
}
