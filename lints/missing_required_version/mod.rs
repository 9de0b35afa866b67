//! `missing-required-version`: a Terraform root module that any version of Terraform can apply.

use crate::config::OptionEntry;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Fix;
use crate::diagnostic::refusal::{OrRefusal, VersionRefusal, refuse_if};
use crate::id::{FileId, Id};
use crate::lint::{TflintComments, declare_lint};
use crate::schema::insertion::Position;
use crate::span::Span;
use crate::terraform::model::{Module, Pins};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::terraform::scripts::Scripts;
use crate::version::Release;

declare_lint! {
    name: "missing-required-version",
    group: Style,
    summary: "root module without `required_version`",
    languages: [Terraform],
    fix: Unsafe,
    options: [OptionEntry::one_of("modules", &["root", "all"], "the modules to check")],
    reads_only_names: true,
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    if module.may_hide(&["required_version"]) || has_constraint(module) {
        return;
    }

    let tflint_places = places_of_tflint(module);
    let checks_all = context.options.text("modules") == "all";
    let place = if checks_all { tflint_places.first().copied() } else { first_root_block(module) };
    let Some((file, span)) = place else { return };

    // A module with a `provider` block can still be a called module. It then needs no constraint if its
    // callers have one.
    if !checks_all && context.is_passed_on_all_chains(&has_constraint) {
        return;
    }

    // A `tflint-ignore` comment is where `tflint` reports the problem, which can differ from `span`.
    let texts = |file| context.related(file);
    let mut comments = TflintComments::new(&texts);
    if tflint_places.iter().any(|(file, span)| comments.suppress(NAME, *file, *span)) {
        return;
    }

    let noun = if checks_all { "module" } else { "root module" };
    let diagnostic = Diagnostic::new(NAME, span, format!("{noun} without `required_version`"))
        .help("add `required_version = \">= …\"` to the `terraform` block");
    context.report(file, diagnostic);
    context.fix_with(|context, found| context.fix_each(found, &|_, _| add_constraint(context)));
}

/// Requires the release that the repository selects for the module.
fn add_constraint(context: &ModuleContext<'_>) -> OrRefusal<(FileId, Fix)> {
    let module = context.module;
    let files = context.files();
    let toolchain = context.toolchain();
    let pins = files.get::<Pins>(&module.directory);
    let has_version = pins.configured.iter().chain(&pins.in_files).any(|pin| pin.version.is_some());
    refuse_if(!has_version, VersionRefusal::NoSelectedRelease)?;

    let version =
        toolchain.selected().and_then(|selected| pins.of(selected.tool)?.version.as_ref());
    let release = version.map(Release::of).filter(|release| toolchain.is_at_least(*release));
    let release = release.ok_or(VersionRefusal::OtherToolOrRelease)?;

    let scripts = Scripts::around(&module.directory, files);
    if let Some((older, script)) = scripts.releases.iter().find(|(other, _)| *other < release) {
        let script = files.shown(script).display();
        return Err(VersionRefusal::OlderReleaseInScript {
            script: script.to_string(),
            release: *older,
        }
        .into());
    }
    if !module.has_backend() {
        context.refuse_if_published()?;
    }

    let line = format!("required_version = \">= {release}\"");
    let (file, edits) = context.add_setting(&line, Position::First)?;
    Ok((file, Fix::risky(format!("add `{line}`"), edits)))
}

fn has_constraint(module: &Module) -> bool {
    module.files.iter().any(|file| !file.required_versions.is_empty())
}

/// Returns where `tflint` reports the module: at a `terraform` block, or else at the start of the main file.
fn places_of_tflint(module: &Module) -> Vec<(FileId, Span)> {
    let mut places = Vec::new();
    for (index, file) in FileId::enumerate(&module.files) {
        places.extend(file.settings.iter().map(|span| (index, *span)));
    }
    if !places.is_empty() {
        return places;
    }

    let named = |stem| module.configuration().find(|(_, file)| &*file.stem == stem);
    let main =
        named("terraform").or_else(|| named("main")).or_else(|| module.configuration().next());
    if let Some((index, _)) = main {
        places.push((index, Span::at(0)));
    }
    places
}

/// Returns the file and the header of the first block that only a root module should have: a backend, or
/// the configuration of a provider.
fn first_root_block(module: &Module) -> Option<(FileId, Span)> {
    for (index, file) in module.configuration() {
        if let Some(backend) = file.backend {
            return Some((index, backend));
        }

        for definition in &file.definitions {
            if definition.provider().is_some_and(|provider| !provider.is_passed) {
                return Some((index, definition.header));
            }
        }
    }
    None
}
