//! Connections with `type = "winrm"`, which OpenTofu has removed.

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::program::TerraformTool;
use crate::languages::terraform::constructs::provisioners::{ProvisionedResource, connections_of};
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::tool::features::WINRM_REMOVAL;

pub(super) fn check(context: &ModuleContext<'_>) {
    let toolchain = context.toolchain();
    let is_opentofu =
        toolchain.selected_pin().is_some_and(|pin| pin.tool == TerraformTool::OpenTofu);
    if !is_opentofu || !toolchain.is_at_least(WINRM_REMOVAL) {
        return;
    }

    for resource in ProvisionedResource::all(context.sources()) {
        let shared = resource.shared_connection.filter(|_| resource.inherits("type"));
        let own = resource.provisioners.iter().flat_map(|provisioner| connections_of(*provisioner));
        let connections = shared.into_iter().flat_map(|item| item.blocks(0)).chain(own);

        for setting in connections.filter_map(|connection| connection.attribute("type")) {
            if context.value_of(setting).as_str() == Some("winrm") {
                let message = format!("OpenTofu {WINRM_REMOVAL} removed `winrm` connections");
                let diagnostic = Diagnostic::new(NAME, setting.value_span(), message)
                    .help("enable OpenSSH on the host, and write `type = \"ssh\"` and `target_platform = \"windows\"`");
                context.report(setting.file, diagnostic);
            }
        }
    }
}
