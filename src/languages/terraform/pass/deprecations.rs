//! The backends, and the settings of backends, that the tool of a module deprecates.
//!
//! ```hcl
//! terraform {
//!   required_version = ">= 1.6"
//!
//!   backend "s3" {
//!     force_path_style = true # `use_path_style` exists in all allowed releases, so there is a fix
//!   }
//! }
//! ```

use super::ModuleContext;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Fix;
use crate::diagnostic::program::TerraformTool;
use crate::diagnostic::refusal::{OrRefusal, Refusal, refuse_if};
use crate::id::FileId;
use crate::languages::terraform::grammar;
use crate::languages::terraform::grammar::backend_settings::BackendSchema;
use crate::languages::terraform::model::{ModuleFile, SymbolKind};
use crate::languages::terraform::tool::Toolchain;
use crate::messages::deprecated_block;
use crate::schema::tool_deprecation::{
    DeprecatedItem, EquivalentAttribute, ToolDeprecation, ToolRelease,
};
use crate::syntax::document::Node;
use crate::syntax::parse::unwrapped;
use crate::version::MinorRelease;
use hcl_edit::expr::Expression;

const FIRST_OPENTOFU: MinorRelease = MinorRelease::new(1, 6);

/// Reports the deprecations in the `backend` blocks of a module that belong to `lint`.
pub(crate) fn check_backends(context: &ModuleContext<'_>, lint: &str) {
    let has_backend = |file: &ModuleFile| file.backend.is_some() && !file.is_replaced;

    for settings in context.sources().blocks("terraform", has_backend) {
        for backend in settings.items().blocks("backend", 1) {
            for diagnostic in check_backend(backend, context) {
                if diagnostic.lint == lint {
                    context.report(backend.file, diagnostic);
                }
            }
        }
    }
}

fn check_backend(backend: Node<'_>, context: &ModuleContext<'_>) -> Vec<Diagnostic> {
    let mut diagnostics = Vec::new();
    let Some(backends) = grammar::schemas_by_label("backend") else { return diagnostics };
    let Some(label) = backend.label() else { return diagnostics };
    let Some((schema, body)) = backends.block_body(&label.text) else { return diagnostics };

    if let Some(deprecation) = backends.top_level().tool_deprecation(&label.text)
        && deprecating_release(deprecation, context.toolchain()).is_some()
    {
        diagnostics.push(deprecated_block::label(&label, "backend", &deprecation.text));
    }

    for setting in schema.body(body).deprecated_items(backend.items()) {
        let Some(since) = deprecating_release(setting.deprecation, context.toolchain()) else {
            continue;
        };

        let mut diagnostic = setting.diagnostic();
        if let Some(replacement) = &setting.deprecation.replacement {
            match fix(setting, replacement, since, backend.file, context) {
                Ok(fix) => diagnostic.set_fix(fix),
                Err(refusal) => diagnostic.refuse_fix(refusal),
            }
        }
        diagnostics.push(diagnostic);
    }
    diagnostics
}

/// Reports the deprecated settings in the `config` of each `terraform_remote_state`. There is no fix.
pub(crate) fn check_remote_states(context: &ModuleContext<'_>) {
    let data_sources = context.module.symbols(SymbolKind::Data);
    for state in
        data_sources.filter(|data| data.symbol.type_name() == Some("terraform_remote_state"))
    {
        let Some(backend) = context.argument(state, "backend").and_then(Node::literal) else {
            continue;
        };
        let Some(config) = context.argument(state, "config") else { continue };
        let Some(schema) = BackendSchema::named(&backend.text) else { continue };

        let warns_of = |deprecation: &ToolDeprecation| {
            deprecating_release(deprecation, context.toolchain()).is_some()
        };
        for (key, _) in config.entries().unwrap_or_default() {
            if let Some(diagnostic) = schema.check_deprecation(&key, &warns_of) {
                context.report(config.file, diagnostic);
            }
        }
    }
}

/// Returns the first release with a deprecation, unless the module only runs with older releases, or with a tool that
/// does not have the deprecation.
pub(crate) fn deprecating_release<'d>(
    deprecation: &'d ToolDeprecation,
    toolchain: &Toolchain<'_>,
) -> Option<&'d ToolRelease> {
    let tool = likely_tool(toolchain).to_string();
    let since = deprecation.since.iter().find(|release| release.tool == tool)?;

    if toolchain.is_before(MinorRelease::of(&since.version)) {
        return None;
    }
    Some(since)
}

/// Returns the fix for a setting in `file`, whose replacement exists from the release `since` on.
fn fix(
    setting: DeprecatedItem<'_>,
    replacement: &EquivalentAttribute,
    since: &ToolRelease,
    file: FileId,
    context: &ModuleContext<'_>,
) -> OrRefusal<Fix> {
    if let Some(refusal) = context.why_not_rewritable(file) {
        return Err(refusal);
    }

    let toolchain = context.toolchain();
    let release = MinorRelease::of(&since.version);
    let is_in_every_release =
        toolchain.tool() == TerraformTool::OpenTofu && release <= FIRST_OPENTOFU;
    if !is_in_every_release && !toolchain.is_at_least(release) {
        return Err(Refusal::OlderReleaseAllowed { release: since.to_string() });
    }

    // OpenTofu accepts variables here, and those might be `null`.
    let is_string = setting.node.tree().is_none_or(|tree| {
        matches!(
            unwrapped(tree.expression()),
            Expression::String(_) | Expression::StringTemplate(_)
        )
    });
    refuse_if(replacement.wraps_in_list() && !is_string, Refusal::NotListElement)?;

    let program = match likely_tool(toolchain) {
        TerraformTool::Terraform => "terraform",
        TerraformTool::OpenTofu => "tofu",
    };
    let mut fix = setting.fix(replacement)?;
    fix.message = format!("{}, and run `{program} init -reconfigure`", fix.message);
    Ok(fix)
}

fn likely_tool(toolchain: &Toolchain<'_>) -> TerraformTool {
    if toolchain.is_opentofu() { TerraformTool::OpenTofu } else { TerraformTool::Terraform }
}
