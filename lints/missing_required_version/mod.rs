//! `missing-required-version`: a Terraform root module that any version of Terraform can apply.

use crate::config::OptionEntry;
use crate::diagnostic::Diagnostic;
use crate::lint::{TflintComments, declare_lint};
use crate::span::Span;
use crate::terraform::model::{Module, ModuleFile};
use crate::terraform::pass::{ModuleContext, ModulePass};

declare_lint! {
    name: "missing-required-version",
    group: Style,
    summary: "root module without `required_version`",
    languages: [Terraform],
    options: [OptionEntry::one_of("modules", &["root", "all"], "the modules to check")],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    if !module.is_complete || has_constraint(module) {
        return;
    }

    let places = places_of_tflint(module);
    let checks_all = context.options.text("modules") == "all";
    let (first, noun) = if checks_all {
        (places.first().copied(), "module")
    } else {
        (
            module.configuration().find_map(|(index, file)| Some((index, root_block(file)?))),
            "root module",
        )
    };
    let Some((file, span)) = first else { return };
    // A called module can have a `provider` block too.
    if !checks_all && context.all_roots(&has_constraint) {
        return;
    }

    let texts = |file| context.related(file);
    let mut comments = TflintComments::new(&texts);
    if !places.iter().any(|(file, span)| comments.suppress(NAME, *file, *span)) {
        let diagnostic = Diagnostic::new(NAME, span, format!("{noun} without `required_version`"))
            .help("add `required_version = \">= …\"` to the `terraform` block");
        context.report(file, diagnostic);
    }
}

fn has_constraint(module: &Module) -> bool {
    module.files.iter().any(|file| !file.required_versions.is_empty())
}

/// Returns where `tflint` reports the module: at a `terraform` block, or else at the start of the main file.
fn places_of_tflint(module: &Module) -> Vec<(usize, Span)> {
    let files = module.files.iter().enumerate();
    let mut places: Vec<_> = files
        .flat_map(|(index, file)| file.settings.iter().map(move |span| (index, *span)))
        .collect();
    if places.is_empty() {
        let named = |stem| module.configuration().find(|(_, file)| &*file.stem == stem);
        let main =
            named("terraform").or_else(|| named("main")).or_else(|| module.configuration().next());
        places.extend(main.map(|(index, _)| (index, Span::at(0))));
    }
    places
}

/// Returns the header of the first block that only a root module should have.
fn root_block(file: &ModuleFile) -> Option<Span> {
    let mut providers = file
        .definitions
        .iter()
        .filter(|found| found.provider().is_some_and(|provider| !provider.is_passed));
    file.backend.or(providers.next().map(|provider| provider.header))
}
