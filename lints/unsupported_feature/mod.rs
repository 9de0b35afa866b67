//! `unsupported-feature`: a feature that no allowed version of Terraform or OpenTofu has.
//!
//! ```hcl
//! terraform {
//!   required_version = "~> 1.3.0"
//! }
//!
//! output "is_test" {
//!   value = strcontains(terraform.workspace, "test") # needs Terraform 1.5
//! }
//! ```

mod items;
mod null_guards;
mod null_reference;
mod releases;

use crate::diagnostic::full::FullDiagnostic;
use crate::id::FileId;
use crate::lint::declare_lint;
use crate::syntax::document::Document;
use crate::syntax::reach::visit_parts;
use crate::terraform::model::SymbolKind;
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::terraform::provider_functions::provider_calls;
use crate::terraform::tool::features::{self, FeatureKind, FirstReleases};
use releases::{is_unavailable, report_if_unavailable, report_with_cause, unsupported_feature};

declare_lint! {
    name: "unsupported-feature",
    group: Suspicious,
    summary: "feature that no allowed version of Terraform has",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

/// The features that an experiment provided before their release.
const EXPERIMENTS: [&str; 2] = ["optional", "variable.validation"];

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    if !has_known_limit(context) || module.may_be_overridden() {
        return;
    }

    // The functions are only collected here, so that each file is searched for all of them at once.
    let mut unavailable_functions = Vec::new();
    for row in features::FEATURE_TABLE.iter().filter(|row| is_unavailable(row.since, context)) {
        for &name in row.names.iter().filter(|name| !may_be_enabled_by_experiment(name, context)) {
            if row.kind == FeatureKind::Function {
                unavailable_functions.push(UnavailableFunction { name, since: row.since });
            } else {
                items::check(row, name, context);
            }
        }
    }

    check_terraform_data(context);
    check_validations(context);

    for (file, _) in module.configuration_files().filter(|(_, file)| file.is_own()) {
        let Some(document) = context.sources().valid_document(file) else { continue };

        check_provider_calls(context, file, document);
        check_built_in_calls(context, &unavailable_functions, file, document);
        if is_unavailable(features::SHORT_CIRCUIT, context) {
            null_guards::check(context, file, document);
        }
    }
}

/// Checks whether a setting such as `experiments = [module_variable_optional_attrs]` may provide a feature.
fn may_be_enabled_by_experiment(feature: &str, context: &ModuleContext<'_>) -> bool {
    EXPERIMENTS.contains(&feature) && context.sources().has_experiments()
}

/// Checks whether the module is known to run with one tool, or only with old releases of Terraform.
fn has_known_limit(context: &ModuleContext<'_>) -> bool {
    let toolchain = context.toolchain();
    if toolchain.selected_pin().is_some() {
        return true;
    }

    // If the module only seems to use OpenTofu, its version constraints may be meant for either tool.
    is_unavailable(features::NEWEST_RELEASES, context) && !toolchain.is_opentofu()
}

/// Reports `terraform_data` resources, and their `store` blocks.
fn check_terraform_data(context: &ModuleContext<'_>) {
    for resource in context.resources("terraform_data") {
        let feature = "`terraform_data`";
        report_if_unavailable(
            features::TERRAFORM_DATA,
            feature,
            resource.file,
            resource.header,
            context,
        );

        for store in context.sources().items(resource).iter().filter(|item| item.is("store")) {
            let feature = "`store` in `terraform_data`";
            report_if_unavailable(
                features::DATA_STORE,
                feature,
                store.file,
                store.name_span(),
                context,
            );
        }
    }
}

/// Reports the validations that refer to more than their own variable.
fn check_validations(context: &ModuleContext<'_>) {
    let since = features::OPEN_VALIDATIONS;

    for variable in context.module.symbols(SymbolKind::Variable) {
        let Some((target, file, span)) = context.interface().references_in(variable).next() else {
            continue;
        };
        if !is_unavailable(since, context) {
            continue;
        }
        let feature = format!("a validation that refers to `{}`", target.symbol.address);

        // The diagnostic at the reference supersedes the diagnostic at the header of the variable.
        let header_diagnostic = unsupported_feature(since, &feature, variable.header, context);
        context.report(variable.file, FullDiagnostic::from(header_diagnostic).superseded());

        let header = context.location(variable.file, variable.header, file);
        let reference_diagnostic =
            FullDiagnostic::from(unsupported_feature(since, &feature, span, context))
                .superseding(header, "in this variable");
        report_with_cause(reference_diagnostic, since, file, context);
    }
}

/// A built-in function that no allowed release has.
struct UnavailableFunction {
    name: &'static str,
    since: FirstReleases,
}

/// Reports calls such as `provider::aws::arn_parse(…)`, if no allowed release has functions of providers.
fn check_provider_calls(context: &ModuleContext<'_>, file: FileId, document: Document<'_>) {
    for call in provider_calls(document) {
        let feature = "a function of a provider";
        report_if_unavailable(features::PROVIDER_FUNCTIONS, feature, file, call.namespace, context);
    }
}

/// Reports the calls of the `functions` in a file.
fn check_built_in_calls(
    context: &ModuleContext<'_>,
    functions: &[UnavailableFunction],
    file: FileId,
    document: Document<'_>,
) {
    let names: Vec<&str> = functions.iter().map(|function| function.name).collect();
    document.visit_trees_with(&names, |tree| {
        visit_parts(tree.expression(), &mut |part, _| {
            let Some(call) = part.as_func_call() else { return };
            if call.name.is_namespaced() {
                return;
            }

            let name = call.name.name.as_str();
            if let Some(function) = functions.iter().find(|function| function.name == name) {
                let feature = format!("`{name}`");
                report_if_unavailable(function.since, &feature, file, tree.span_of(call), context);
            }
        });
    });
}
