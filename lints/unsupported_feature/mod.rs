//! `unsupported-feature`: a feature that no allowed version of Terraform has.

mod features;
mod null_guards;

use crate::diagnostic::{Assumptions, Diagnostic, Location};
use crate::id::FileId;
use crate::lint::declare_lint;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::terraform::model::{ModuleFile, SymbolKind};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::terraform::provider_functions::provider_calls;
use crate::version::Release;
use hcl_edit::expr::FuncCall;
use hcl_edit::visit::{Visit, visit_func_call};

declare_lint! {
    name: "unsupported-feature",
    group: Suspicious,
    summary: "feature that no allowed version of Terraform has",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    // OpenTofu gains features in other releases.
    let module = context.module;
    if module.may_be_overridden()
        || !context.toolchain().is_before(features::NEWEST)
        || context.toolchain().is_opentofu()
    {
        return;
    }

    check_items(context);
    check_declarations(context);
    for (file, _) in module.configuration().filter(|(_, file)| file.is_own()) {
        let Some(document) = context.sources().valid_document(file) else { continue };

        check_calls(context, file, document);
        if context.toolchain().is_before(features::SHORT_CIRCUIT) {
            null_guards::check(context, file, document);
        }
    }
}

/// Reports a feature that came with the release `since`, unless that release or a later one is allowed.
fn require(since: Release, feature: &str, file: FileId, span: Span, context: &ModuleContext<'_>) {
    if context.toolchain().is_before(since) {
        report(too_new(since, feature, span), since, file, context);
    }
}

fn too_new(since: Release, feature: &str, span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("{feature} needs Terraform {since}"))
        .help(format!("allow {since} in `required_version` and in `.terraform-version`"))
}

/// Reports a diagnostic with the place that rules out the release `since`.
fn report(mut diagnostic: Diagnostic, since: Release, file: FileId, context: &ModuleContext<'_>) {
    if let Some((path, span)) = context.toolchain().limit(since) {
        let other_file =
            (path != context.module.files[file].path).then(|| context.files().get(&path));
        let limit = Location { file: other_file, span };
        diagnostic = diagnostic.related_at(limit, &format!("this rules out {since}"));
    }
    context.report(file, diagnostic);
}

/// Reports the blocks and arguments that are too new.
fn check_items(context: &ModuleContext<'_>) {
    for (since, path) in features::ITEMS {
        let [block_type, inner_names @ ..] = path else { continue };
        let feature = match inner_names.last() {
            Some(name) => format!("`{name}` in `{block_type}`"),
            None => format!("a block `{block_type}`"),
        };

        for block in context.sources().blocks(block_type, ModuleFile::is_primary) {
            let item = inner_names.iter().try_fold(block, |outer, name| outer.items().find(name));
            if let Some(item) = item {
                let span = if inner_names.is_empty() { block.header() } else { item.name_span() };
                require(since, &feature, block.file, span, context);
            }
        }
    }
}

/// Reports `terraform_data`, and validations that refer to more than their own variable.
fn check_declarations(context: &ModuleContext<'_>) {
    for data in context.resources("terraform_data") {
        require(features::TERRAFORM_DATA, "`terraform_data`", data.file, data.header, context);
    }

    let since = features::OPEN_VALIDATIONS;
    for variable in context.module.symbols(SymbolKind::Variable) {
        if let Some((other, file, span)) = context.interface().references_in(variable).next()
            && context.toolchain().is_before(since)
        {
            let feature = format!("a validation that refers to `{}`", other.symbol.address);
            let at_variable = too_new(since, &feature, variable.header);
            context.report(variable.file, at_variable.given(Assumptions::SUPERSEDED));

            let header = context.location(variable.file, variable.header, file);
            let diagnostic = too_new(since, &feature, span).related_at(header, "in this variable");
            report(diagnostic.given(Assumptions::SUPERSEDES), since, file, context);
        }
    }
}

/// Reports the calls of functions that are too new.
fn check_calls(context: &ModuleContext<'_>, file: FileId, document: Document<'_>) {
    for call in provider_calls(document) {
        let feature = "a function of a provider";
        require(features::PROVIDER_FUNCTIONS, feature, file, call.namespace, context);
    }

    // An experiment provided `optional` before its release.
    let has_experiments = context.sources().has_experiments();

    let mut missing = features::FUNCTIONS.to_vec();
    missing.retain(|(since, name)| {
        context.toolchain().is_before(*since) && !(has_experiments && *name == "optional")
    });

    document.visit_trees(
        |source| missing.iter().any(|(_, name)| source.contains(name)),
        |tree| {
            let mut calls = Calls(|call: &FuncCall| {
                let called = &call.name.name;
                if let Some((since, name)) =
                    missing.iter().find(|(_, name)| called.as_str() == *name)
                {
                    require(*since, &format!("`{name}`"), file, tree.span_of(call), context);
                }
            });
            calls.visit_expr(tree.expression());
        },
    );
}

/// Visitor that passes each call without a namespace to a function.
struct Calls<F>(F);

impl<F: FnMut(&FuncCall)> Visit for Calls<F> {
    fn visit_func_call(&mut self, call: &FuncCall) {
        if call.name.namespace.is_empty() {
            self.0(call);
        }
        visit_func_call(self, call);
    }
}
