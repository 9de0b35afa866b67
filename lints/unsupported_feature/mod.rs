//! `unsupported-feature`: a feature that no allowed version of Terraform or OpenTofu has.

mod null_guards;

use crate::config::terraform::{Pin, Tool};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::full::FullDiagnostic;
use crate::id::FileId;
use crate::lint::declare_lint;
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use crate::syntax::reach::visit_parts;
use crate::terraform::grammar::non_constant;
use crate::terraform::model::{ModuleFile, Role, SymbolKind};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::terraform::provider_functions::provider_calls;
use crate::terraform::tool::features::{self, Kind, Row, Since};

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
    // If there are only signs of OpenTofu, it is not known which tool the versions are about.
    let (module, toolchain) = (context.module, context.toolchain());
    let is_known = toolchain.selected().is_some()
        || (lacks(features::NEWEST, context) && !toolchain.is_opentofu());
    if !is_known || module.may_be_overridden() {
        return;
    }

    let mut functions = Vec::new();
    for row in features::TABLE.iter().filter(|row| lacks(row.since, context)) {
        for &name in &row.names {
            match row.kind {
                _ if EXPERIMENTS.contains(&name) && context.sources().has_experiments() => {}
                Kind::Function => functions.push((row.since, name)),
                _ => check_item(row, name, context),
            }
        }
    }

    check_declarations(context);
    for (file, _) in module.configuration().filter(|(_, file)| file.is_own()) {
        let Some(document) = context.sources().valid_document(file) else { continue };

        check_calls(context, &functions, file, document);
        if lacks(features::SHORT_CIRCUIT, context) {
            null_guards::check(context, file, document);
        }
    }
}

/// Checks whether no release that can run the module has a feature.
fn lacks(since: Since, context: &ModuleContext<'_>) -> bool {
    let toolchain = context.toolchain();
    let Some(Pin { tool, .. }) = toolchain.selected() else {
        let assumed = if since.suggests_opentofu { Tool::OpenTofu } else { Tool::Terraform };
        return since.of(assumed).is_some_and(|release| toolchain.is_before(release));
    };

    match since.of(*tool) {
        Some(release) => toolchain.is_before(release),
        // A release that the table does not describe may have it.
        None => {
            features::NEWEST.of(*tool).is_some_and(|newest| !toolchain.is_at_least(newest.next()))
        }
    }
}

/// Reports a feature, unless a release that has it is allowed.
fn require(since: Since, feature: &str, file: FileId, span: Span, context: &ModuleContext<'_>) {
    if lacks(since, context) {
        report(unsupported(since, feature, span, context), since, file, context);
    }
}

fn unsupported(since: Since, feature: &str, span: Span, context: &ModuleContext<'_>) -> Diagnostic {
    let tool = context.toolchain().tool();
    let (other, version_file) = match tool {
        Tool::Terraform => (Tool::OpenTofu, ".terraform-version"),
        Tool::OpenTofu => (Tool::Terraform, ".opentofu-version"),
    };
    let Some(release) = since.of(tool) else {
        return Diagnostic::new(NAME, span, format!("{feature} needs {other}")).help(format!(
            "if {other} runs the module, set `tool` in `[terraform]` of `rf-lint.toml`"
        ));
    };

    let help = match context.toolchain().configured_version(&context.module.directory) {
        Some(_) => format!("upgrade to {release}, and raise `version` in the configuration"),
        None => format!("allow {release} in `required_version` and in `{version_file}`"),
    };
    Diagnostic::new(NAME, span, format!("{feature} needs {tool} {release}")).help(help)
}

/// Reports a diagnostic with the place that rules out the feature.
fn report(
    diagnostic: impl Into<FullDiagnostic>,
    since: Since,
    file: FileId,
    context: &ModuleContext<'_>,
) {
    let mut diagnostic = diagnostic.into();
    let (toolchain, source) = (context.toolchain(), &context.module.files[file]);
    let tool = toolchain.tool();
    if !is_read_by(tool, source) {
        return;
    }

    let (place, label) = match since.of(tool) {
        Some(release) => (toolchain.limit(release), format!("this rules out {release}")),
        None => {
            (toolchain.selected().map(|pin| pin.location.clone()), format!("this selects {tool}"))
        }
    };
    if let Some(mut place) = place {
        place.file.take_if(|other| other.path == context.files().shown(&source.path));
        diagnostic.text_mut().add_related(place, &label);
    }
    context.report(file, diagnostic);
}

fn is_read_by(tool: Tool, file: &ModuleFile) -> bool {
    match tool {
        Tool::Terraform => !file.name().contains(".tofu"),
        Tool::OpenTofu => !file.is_replaced,
    }
}

/// Reports the blocks or arguments at a path such as `resource.lifecycle.enabled`.
fn check_item(row: &Row, path: &'static str, context: &ModuleContext<'_>) {
    let [outermost, ref inner_names @ ..] = path.split('.').collect::<Vec<_>>()[..] else { return };

    for block in outermost_blocks(row.kind, outermost, context) {
        let Some(item) = inner_names.iter().try_fold(block, |outer, name| outer.items().find(name))
        else {
            continue;
        };
        let feature = match (row.kind, inner_names.last()) {
            (Kind::Computed, _) if !is_computed(item) => continue,
            (Kind::Computed, Some(name)) => format!("a computed `{name}` in `{outermost}`"),
            (Kind::Backend, Some(name)) => format!("`{name}` in the backend `{outermost}`"),
            (Kind::Backend, None) => format!("the backend `{outermost}`"),
            (_, Some(name)) => format!("`{name}` in `{outermost}`"),
            (_, None) => format!("a block `{outermost}`"),
        };

        let span = if inner_names.is_empty() { block.header() } else { item.name_span() };
        require(row.since, &feature, block.file, span, context);
    }
}

fn outermost_blocks<'a>(
    kind: Kind,
    name: &'static str,
    context: &'a ModuleContext<'_>,
) -> Vec<Node<'a>> {
    let sources = context.sources();
    match kind {
        Kind::Test => sources.blocks(name, |file| file.role == Role::Test && !file.is_json()),
        Kind::Backend => {
            let settings =
                sources.blocks("terraform", |file| file.is_primary() && file.backend.is_some());
            let backends =
                settings.into_iter().flat_map(|block| block.items().blocks("backend", 1));
            backends.filter(|block| block.label().is_some_and(|label| label.text == name)).collect()
        }
        _ => sources.blocks(name, ModuleFile::is_primary),
    }
}

fn is_computed(item: Node<'_>) -> bool {
    item.value().is_some_and(|value| non_constant(item.document(), &item.name(), value).is_some())
}

/// Reports `terraform_data`, and validations that refer to more than their own variable.
fn check_declarations(context: &ModuleContext<'_>) {
    for data in context.resources("terraform_data") {
        require(features::TERRAFORM_DATA, "`terraform_data`", data.file, data.header, context);
        for store in context.sources().items(data).iter().filter(|item| item.is("store")) {
            require(
                features::DATA_STORE,
                "`store` in `terraform_data`",
                store.file,
                store.name_span(),
                context,
            );
        }
    }

    let since = features::OPEN_VALIDATIONS;
    for variable in context.module.symbols(SymbolKind::Variable) {
        if let Some((other, file, span)) = context.interface().references_in(variable).next()
            && lacks(since, context)
        {
            let feature = format!("a validation that refers to `{}`", other.symbol.address);
            let at_variable = unsupported(since, &feature, variable.header, context);
            context.report(variable.file, FullDiagnostic::from(at_variable).superseded());

            let header = context.location(variable.file, variable.header, file);
            let diagnostic = FullDiagnostic::from(unsupported(since, &feature, span, context));
            report(diagnostic.superseding(header, "in this variable"), since, file, context);
        }
    }
}

/// Reports the calls of functions that are too new.
fn check_calls(
    context: &ModuleContext<'_>,
    missing: &[(Since, &str)],
    file: FileId,
    document: Document<'_>,
) {
    for call in provider_calls(document) {
        let feature = "a function of a provider";
        require(features::PROVIDER_FUNCTIONS, feature, file, call.namespace, context);
    }

    let names: Vec<&str> = missing.iter().map(|(_, name)| *name).collect();
    document.visit_trees_with(&names, |tree| {
        visit_parts(tree.expression(), &mut |part, _| {
            if let Some(call) = part.as_func_call()
                && !call.name.is_namespaced()
                && let Some((since, name)) =
                    missing.iter().find(|(_, name)| call.name.name.as_str() == *name)
            {
                require(*since, &format!("`{name}`"), file, tree.span_of(call), context);
            }
        });
    });
}
