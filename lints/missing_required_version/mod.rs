//! `missing-required-version`: a Terraform root module that any version of Terraform can apply.

use crate::config::OptionEntry;
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::{TflintComments, declare_lint};
use crate::span::Span;
use crate::terraform::{Details, FileIndex, LocalModules, Module, ModuleContext, ModulePass};

declare_lint! {
    name: "missing-required-version",
    group: Style,
    summary: "root module without `required_version`",
    languages: [Terraform],
    options: [OptionEntry::one_of("modules", &["root", "all"], "the modules to check")],
    passes: [ModulePass(check)],
}

fn check(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    context: &ModuleContext<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    if !module.is_complete || module.files.iter().any(|file| file.has_required_version) {
        return;
    }
    let files = || module.files.iter().enumerate().filter(|(_, it)| it.role.is_configuration());
    // `tflint` reports a `terraform` block, or else the start of the main file.
    let settings = module.connections.iter().enumerate();
    let settings = settings.flat_map(|(at, it)| it.settings.iter().map(move |span| (at, *span)));
    let named = |stem| files().find(|(_, file)| &*file.stem == stem);
    let main = named("terraform").or_else(|| named("main")).or_else(|| files().next());
    let mut places: Vec<_> = settings.collect();
    if places.is_empty() {
        places.extend(main.map(|(at, _)| (at, Span::at(0))));
    }
    let (first, noun) = if DECLARATION.options_in(context.options).text("modules") == "all" {
        (places.first().copied(), "module")
    } else {
        (files().find_map(|(at, file)| Some((at, root_block(file)?))), "root module")
    };
    let mut comments = TflintComments::new(context.texts);
    if let Some((file, span)) = first
        && !places.iter().any(|(file, span)| comments.suppress(NAME, *file, *span))
    {
        let diagnostic = Diagnostic::new(NAME, span, format!("{noun} without `required_version`"))
            .help("add `required_version = \">= …\"` to the `terraform` block");
        out.push(FileDiagnostic { file, diagnostic });
    }
}

/// Returns the header of the first block that only a root module should have.
fn root_block(file: &FileIndex) -> Option<Span> {
    let is_provider =
        |details: &Details| matches!(details, Details::Provider { is_passed: false, .. });
    let providers = file.definitions.iter().filter(|found| is_provider(&found.details));
    file.backend.or(providers.map(|provider| provider.header).next())
}
