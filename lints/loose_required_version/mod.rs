//! `loose-required-version`: a `required_version` that allows releases which reject the code.
//!
//! ```hcl
//! terraform {
//!   required_version = ">= 1.3"
//! }
//!
//! output "is_test" {
//!   value = strcontains(terraform.workspace, "test") # needs Terraform 1.5
//! }
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::program::TerraformTool;
use crate::id::FileId;
use crate::languages::terraform::feature_uses::{
    Feature, FeatureUse, find_feature_uses, is_read_by,
};
use crate::languages::terraform::model::Module;
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::languages::terraform::tool::Toolchain;
use crate::languages::terraform::tool::features::FirstReleases;
use crate::lint::declare_lint;
use crate::providers::CORE;
use crate::source::file_types::Role;
use crate::span::Span;
use crate::version::{MinorRelease, Version};

declare_lint! {
    name: "loose-required-version",
    group: Pedantic,
    summary: "`required_version` that allows versions too old for the code",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    if module.may_be_overridden() || module.may_hide(&["required_version"]) {
        return;
    }
    let Some(bound) = LowerBound::of(module, context.toolchain()) else { return };

    for feature_use in
        find_feature_uses(context, &|since| bound.is_too_low_for(since, context.toolchain()))
    {
        let file = &module.files[feature_use.file];

        // The users of a module do not run its tests, so the tests may need a newer release.
        if file.role != Role::Test && is_read_by(bound.tool, file) {
            report(&feature_use, &bound, context);
        }
    }
}

/// The oldest release that the `required_version` of a module allows.
struct LowerBound {
    tool: TerraformTool,
    release: MinorRelease,
    /// The file with the constraint that sets the bound.
    file: FileId,
    span: Span,
}

impl LowerBound {
    /// Returns `None` if the module has no valid `required_version` in its own files.
    fn of(module: &Module, toolchain: &Toolchain<'_>) -> Option<Self> {
        let strictest_demand = module
            .requirements
            .demands
            .iter()
            .filter(|demand| demand.address == CORE)
            .max_by_key(|demand| demand.constraint.lower_bound())?;
        let (file, _) = module
            .configuration_files()
            .find(|(_, file)| file.is_own() && file.path == strictest_demand.path)?;

        let tool = if toolchain.is_opentofu() {
            TerraformTool::OpenTofu
        } else {
            TerraformTool::Terraform
        };
        let oldest = module.requirements.required_version().lowest_from(&first_version(tool))?;

        Some(Self { tool, release: MinorRelease::of(&oldest), file, span: strictest_demand.span })
    }

    /// Checks whether some of the allowed releases lack a feature, but not all of them.
    fn is_too_low_for(&self, since: FirstReleases, toolchain: &Toolchain<'_>) -> bool {
        let Some(needed) = since.for_tool(self.tool) else { return false };
        if needed <= self.release {
            return false;
        }

        // The constraint may be meant for OpenTofu, which had the feature earlier.
        let may_run_with_opentofu = since.suggests_opentofu && toolchain.selected_pin().is_none();
        if may_run_with_opentofu
            && since.for_tool(TerraformTool::OpenTofu).is_some_and(|first| first <= self.release)
        {
            return false;
        }

        // `unsupported-feature` reports a feature that all allowed releases lack.
        !toolchain.is_before(needed)
    }
}

/// Returns the first version of a tool that reads the current syntax.
fn first_version(tool: TerraformTool) -> Version {
    match tool {
        TerraformTool::Terraform => Version { minor: 12, ..Version::start_of(0) },
        TerraformTool::OpenTofu => Version { minor: 6, ..Version::start_of(1) },
    }
}

fn report(feature_use: &FeatureUse, bound: &LowerBound, context: &ModuleContext<'_>) {
    let &FeatureUse { ref feature, since, file, span } = feature_use;
    let tool = bound.tool;
    let Some(needed) = since.for_tool(tool) else { return };

    let help = if let Feature::ShortCircuit { reference, result_for_null } = feature {
        format!("require `>= {needed}`, or write `{reference} == null ? {result_for_null} : …`")
    } else {
        format!("require `>= {needed}`")
    };

    let constraint = context.location(bound.file, bound.span, file);
    let diagnostic = Diagnostic::new(NAME, span, format!("{feature} needs {tool} {needed}"))
        .related_at(constraint, &format!("this allows {}", bound.release))
        .help(help);
    context.report(file, diagnostic);
}
