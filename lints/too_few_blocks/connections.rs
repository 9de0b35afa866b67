//! A provisioner that has to connect to a machine, but has no `connection`.
//!
//! ```hcl
//! resource "aws_instance" "web" {
//!   provisioner "remote-exec" {
//!     inline = ["uptime"]
//!   }
//! }
//! ```

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::constructs::provisioners::{ProvisionedResource, host_example};
use crate::languages::terraform::pass::ModuleContext;
use crate::syntax::document::Node;

const REMOTE_PROVISIONERS: [&str; 2] = ["file", "remote-exec"];

pub(super) fn check(context: &ModuleContext<'_>) {
    for resource in ProvisionedResource::all(context.sources()) {
        if resource.shared_connection.is_some() {
            continue;
        }

        // One `connection` in the resource serves all provisioners, so only the first is reported.
        let mut provisioners = resource.provisioners.iter().copied();
        let Some(provisioner) = provisioners.find(|&provisioner| fails_to_connect(provisioner))
        else {
            continue;
        };

        // Before Terraform 0.12, the provider supplied the connection.
        if context.is_disabled(resource.declaration) || context.is_before_0_12() {
            continue;
        }

        let host = host_example(context.schema(resource.declaration));
        let address = &resource.declaration.symbol.address;
        let message = "missing `connection` block for this provisioner";
        let diagnostic = Diagnostic::new(NAME, provisioner.header(), message)
            .label("the apply fails when the provisioner runs")
            .help(format!("add `connection {{ {host} }}` to `{address}`"));
        context.report(provisioner.file, diagnostic.likely_mistake());
    }
}

/// Checks whether a provisioner stops the apply unless its resource has a `connection`.
fn fails_to_connect(provisioner: Node<'_>) -> bool {
    let is_remote =
        provisioner.label().is_some_and(|label| REMOTE_PROVISIONERS.contains(&&*label.text));
    let ignores_failure =
        provisioner.attribute("on_failure").is_some_and(|keyword| keyword.word() == "continue");

    is_remote && !ignores_failure && provisioner.items().find("connection").is_none()
}
