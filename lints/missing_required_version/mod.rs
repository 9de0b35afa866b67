//! `missing-required-version`: a Terraform root module that any version of Terraform can apply.
//!
//! ```hcl
//! terraform {
//!   backend "s3" {} # only a root module has a backend
//! }
//! ```

use crate::config::OptionEntry;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Fix;
use crate::diagnostic::refusal::{OrRefusal, VersionRefusal, refuse_if};
use crate::id::{FileId, Id};
use crate::languages::terraform::model::{Module, ToolPins};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::languages::terraform::scripts::RepositoryScripts;
use crate::lint::{TflintLookup, declare_lint};
use crate::span::Span;
use crate::syntax::edit::Position;
use crate::text::PathText;
use crate::version::MinorRelease;

declare_lint! {
    name: "missing-required-version",
    group: Style,
    summary: "root module without `required_version`",
    languages: [Terraform],
    fix: Unsafe,
    options: [OptionEntry::one_of("modules", &["root", "all"], "the modules to check")],
    traits: [ReadsOnlyNames],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    if module.may_hide(&["required_version"]) || has_constraint(module) {
        return;
    }

    let tflint_locations = locations_in_tflint(module);
    let (noun, mut locations) = if context.options.text("modules") == "all" {
        ("module", tflint_locations.clone())
    } else {
        ("root module", locations_in_unconstrained_root(context))
    };
    let Some(&(_, span)) = locations.first() else { return };

    // Without a `terraform` block, the choice of the file depends on which other files there are.
    if span.is_empty() {
        locations.extend(module.configuration_files().map(|(file, _)| (file, span)));
    }

    // A `tflint-ignore` comment is where `tflint` reports the problem, which can differ from `span`.
    let mut comments = TflintLookup::new(context);
    for (file, span) in tflint_locations {
        if comments.would_suppress(NAME, file, span) {
            return;
        }
    }

    let diagnostic = Diagnostic::new(NAME, span, format!("{noun} without `required_version`"))
        .help("add `required_version = \">= …\"` to the `terraform` block");
    context.report_module_fact(locations, &diagnostic);
    context.fix_with(|context, diagnostics| {
        context.fix_each(diagnostics, &|_file, _span| add_constraint(context));
    });
}

fn has_constraint(module: &Module) -> bool {
    module
        .files
        .iter()
        .any(|file| !file.required_versions.is_empty() || !file.opentofu_versions.is_empty())
}

/// Returns where to report the module, if it looks like a root module and no caller constrains the version for it.
fn locations_in_unconstrained_root(context: &ModuleContext<'_>) -> Vec<(FileId, Span)> {
    let locations = root_blocks(context.module);

    // A module with a `provider` block can still be a called module. It then needs no constraint if its
    // callers have one.
    if locations.is_empty() || context.holds_on_all_call_chains(&has_constraint) {
        return Vec::new();
    }
    locations
}

/// Returns the files and the headers of the blocks that only a root module should have: a backend, or the configuration
/// of a provider.
fn root_blocks(module: &Module) -> Vec<(FileId, Span)> {
    let mut locations = Vec::new();
    for (file_id, file) in module.configuration_files() {
        locations.extend(file.backend.map(|backend| (file_id, backend)));

        for definition in &file.definitions {
            if definition.provider().is_some_and(|provider| !provider.is_passed_by_caller) {
                locations.push((file_id, definition.header));
            }
        }
    }
    locations
}

/// Returns where `tflint` may report the module: at a `terraform` block, or else at the start of the main file.
fn locations_in_tflint(module: &Module) -> Vec<(FileId, Span)> {
    let mut locations = Vec::new();
    for (file_id, file) in FileId::enumerate(&module.files) {
        locations.extend(file.terraform_headers.iter().map(|&header| (file_id, header)));
    }
    if !locations.is_empty() {
        return locations;
    }

    let file_named = |stem| module.configuration_files().find(|(_, file)| &*file.stem == stem);
    let main_file = file_named("terraform")
        .or_else(|| file_named("main"))
        .or_else(|| module.configuration_files().next());
    if let Some((file_id, _)) = main_file {
        locations.push((file_id, Span::at(0)));
    }
    locations
}

/// Returns the fix that adds a line such as `required_version = ">= 1.9"`, and the file that it edits.
fn add_constraint(context: &ModuleContext<'_>) -> OrRefusal<(FileId, Fix)> {
    let module = context.module;
    let files = context.files();
    let release = selected_release(context)?;

    // The constraint would break a script that runs an older release.
    let scripts = RepositoryScripts::around(&module.directory, files);
    if let Some((older, script)) = scripts.releases.iter().find(|(used, _)| *used < release) {
        let script = files.shown(script).with_slashes();
        return Err(VersionRefusal::OlderReleaseInScript { script, release: *older }.into());
    }

    if !module.has_backend() {
        context.refuse_if_published()?;
    }

    let line = format!("required_version = \">= {release}\"");
    let (file, edits) = context.add_setting(&line, Position::First)?;
    Ok((file, Fix::unsafe_edits(format!("add `{line}`"), edits)))
}

/// Returns the release that `rf-lint.toml`, or a file such as `.terraform-version`, selects for the module.
fn selected_release(context: &ModuleContext<'_>) -> OrRefusal<MinorRelease> {
    let toolchain = context.toolchain();
    let pins = context.files().get::<ToolPins>(&context.module.directory);

    let has_version =
        pins.configured_pin.iter().chain(&pins.version_file_pins).any(|pin| pin.version.is_some());
    refuse_if(!has_version, VersionRefusal::NoSelectedRelease)?;

    if let Some(selected) = toolchain.selected_pin()
        && let Some(pin) = pins.for_tool(selected.tool)
        && let Some(release) = pin.version.as_ref().map(MinorRelease::of)
        && toolchain.is_at_least(release)
    {
        return Ok(release);
    }
    Err(VersionRefusal::OtherToolOrRelease.into())
}
