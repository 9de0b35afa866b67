//! Compares the first release of a feature with the releases that can run a module, and reports the difference.

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::program::TerraformTool;
use crate::id::FileId;
use crate::languages::terraform::feature_uses::{Feature, is_read_by};
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::tool::features::FirstReleases;
use crate::span::Span;

/// Creates the diagnostic for a `feature` that needs a newer release, or the other tool.
pub(super) fn unsupported_feature(
    since: FirstReleases,
    feature: &Feature,
    span: Span,
    context: &ModuleContext<'_>,
) -> Diagnostic {
    let toolchain = context.toolchain();
    let tool = toolchain.tool();
    let (other_tool, usual_file) = match tool {
        TerraformTool::Terraform => (TerraformTool::OpenTofu, ".terraform-version"),
        TerraformTool::OpenTofu => (TerraformTool::Terraform, ".opentofu-version"),
    };

    let Some(release) = since.for_tool(tool) else {
        let help = format!(
            "if {other_tool} runs the module, set `tool` in `[terraform]` of `rf-lint.toml`"
        );
        return Diagnostic::new(NAME, span, format!("{feature} needs {other_tool}")).help(help);
    };

    let pin_file = toolchain.selected_pin().and_then(|pin| pin.location.file.as_ref());
    let version_file = pin_file
        .and_then(|file| file.path.file_name()?.to_str())
        .filter(|name| *name != "rf-lint.toml")
        .unwrap_or(usual_file);

    let help = match toolchain.configured_version(&context.module.directory) {
        Some(_) => format!("upgrade to {release}, and raise `version` in the configuration"),
        None if version_file.contains(".tofu") => format!("allow {release} in `required_version`"),
        None => format!("allow {release} in `required_version` and in `{version_file}`"),
    };
    Diagnostic::new(NAME, span, format!("{feature} needs {tool} {release}")).help(help)
}

/// Reports a diagnostic together with the setting that rules out the feature, unless the tool does not read the file.
pub(super) fn report_with_cause(
    mut diagnostic: Diagnostic,
    since: FirstReleases,
    file_id: FileId,
    context: &ModuleContext<'_>,
) {
    let toolchain = context.toolchain();
    let tool = toolchain.tool();
    let file = &context.module.files[file_id];
    if !is_read_by(tool, file) {
        return;
    }

    let (cause, label) = if let Some(release) = since.for_tool(tool) {
        (toolchain.limiting_location(release), format!("this rules out {release}"))
    } else {
        let selection = toolchain.selected_pin().map(|pin| pin.location.clone());
        (selection, format!("this selects {tool}"))
    };

    if let Some(mut cause) = cause {
        // A location only names its file if that is not the file of the diagnostic.
        cause.file.take_if(|cause_file| cause_file.path == context.files().shown(&file.path));
        diagnostic.add_related(cause, &label);
    }
    context.report(file_id, diagnostic);
}
