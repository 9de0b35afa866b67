//! `missing-description`: a definition without a `description`.

use crate::config::OptionEntry;
use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::rootform::grammar::STRUCTURE;
use crate::rootform::passes::{Source, SourcePass};
use crate::rootform::typing::SymbolKind;
use crate::syntax::document::Item;
use crate::terraform::model::Details;
use crate::terraform::pass::{ModuleContext, ModulePass};

declare_lint! {
    name: "missing-description",
    group: Pedantic,
    summary: "definition without a description",
    languages: [Rootform, Terraform],
    options: [OptionEntry::one_of(
        "terraform",
        &["all", "variables", "outputs"],
        "the Terraform definitions to check",
    )],
    is_self_contained: true,
    passes: [SourcePass(check_rootform), ModulePass(check_terraform)],
}

const HELP: &str = "add a `description` that explains it in one sentence";

/// Checks the concepts, contexts and relations of a Rootform file.
fn check_rootform(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    let schema = &STRUCTURE.schema;
    let file = schema.body(STRUCTURE.file);

    // This reads the document, since the model leaves out invalid descriptions, which would look missing.
    for item in source.document.items(source.document.root(), schema, file) {
        let Item::Block(block) = item else { continue };
        let Some(kind) = SymbolKind::from_word(&block.block_type.text) else { continue };
        let Some(declared) = file.block(&block.block_type.text) else { continue };
        let is_broken = source.file.broken.iter().any(|broken| broken.span == block.span);
        if kind == SymbolKind::Rule || is_broken {
            continue;
        }

        let body = schema.body(declared.body);
        let has_description = source.document.items(block.body, schema, body).iter().any(|item| {
            matches!(item, Item::Attribute(attribute) if attribute.name.text == "description")
        });
        if has_description {
            continue;
        }

        let message = match block.labels.first() {
            Some(name) => format!("missing description for {} `{}`", kind.word(), name.text),
            None => format!("missing description for {}", kind.word()),
        };
        out.push(Diagnostic::new(NAME, block.header, message).help(HELP));
    }
}

/// Checks the variables and outputs of a Terraform module.
fn check_terraform(context: &ModuleContext<'_>) {
    let wanted = context.options.text("terraform");

    for declaration in &context.module.declarations {
        // An address that is defined several times is reported once.
        if declaration.first != declaration.id {
            continue;
        }

        let lacks_description = match declaration.details {
            Details::Variable(variable) => wanted != "outputs" && !variable.has_description,
            Details::Output { has_description } => wanted != "variables" && !has_description,
            _ => false,
        };
        if lacks_description {
            let symbol = &declaration.symbol;
            let message =
                format!("missing description for {} `{}`", symbol.kind.noun(), symbol.name());
            let diagnostic = Diagnostic::new(NAME, declaration.header, message).help(HELP);
            context.report(declaration.file, diagnostic);
        }
    }
}
