//! `missing-description`: a definition without a `description`.
//!
//! ```hcl
//! concept "subnet" {}  # in Rootform
//! variable "region" {} # in Terraform
//! ```
//!
//! Besides its passes, these modules report it:
//!
//! - `src/project/terraform/tflint/options.rs`

use crate::config::OptionEntry;
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::grammar::STRUCTURE;
use crate::languages::rootform::passes::{Source, SourcePass};
use crate::languages::rootform::typing::SymbolKind;
use crate::languages::terraform::model::DefinitionDetails;
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::schema::BodyId;
use crate::syntax::document::{Block, Document, Item};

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
    traits: [SelfContained],
    passes: [SourcePass(check_rootform), ModulePass(check_terraform)],
}

const HELP: &str = "add a `description` that explains it in one sentence";

/// Checks the concepts, contexts and relations of a Rootform file.
fn check_rootform(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    let schema = &STRUCTURE.schema;
    let top_level = schema.body(STRUCTURE.file);

    // This reads the document, since the model leaves out invalid descriptions, which would look missing.
    for item in source.document.items(source.document.root(), schema, top_level) {
        let Item::Block(block) = item else { continue };
        let Some(kind) = SymbolKind::from_word(&block.block_type.text) else { continue };
        let Some(declared) = top_level.block(&block.block_type.text) else { continue };
        // A rule cannot have a description.
        if kind == SymbolKind::Rule {
            continue;
        }

        let is_broken = source.file.broken.iter().any(|broken| broken.span == block.span);
        if is_broken || has_description(source.document, &block, declared.body) {
            continue;
        }

        let message = match block.labels.first() {
            Some(name) => format!("missing description for {} `{}`", kind.word(), name.text),
            None => format!("missing description for {}", kind.word()),
        };
        out.push(Diagnostic::new(NAME, block.header, message).help(HELP));
    }
}

/// Checks whether a Rootform `block`, which has this `body` in the grammar, sets `description`.
fn has_description<'t>(document: Document<'t>, block: &Block<'t>, body: BodyId) -> bool {
    let schema = &STRUCTURE.schema;
    let items = document.items(block.body, schema, schema.body(body));
    items.iter().any(|item| match item {
        Item::Attribute(attribute) => attribute.name.text == "description",
        Item::Block(_) => false,
    })
}

/// Checks the variables and outputs of a Terraform module.
fn check_terraform(context: &ModuleContext<'_>) {
    let selection = context.options.text("terraform");
    let checks_variables = selection != "outputs";
    let checks_outputs = selection != "variables";

    for declaration in &context.module.declarations {
        // An address that is defined several times is reported once.
        if declaration.first_of_address != declaration.id {
            continue;
        }

        let lacks_description = match declaration.details {
            DefinitionDetails::Variable(variable) => checks_variables && !variable.has_description,
            DefinitionDetails::Output { has_description } => checks_outputs && !has_description,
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
