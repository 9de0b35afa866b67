//! `duplicate-definition`: a definition with the same name as another one. In languages other than
//! Terraform, the engine reports it with the functions in `messages.rs`.
//!
//! ```hcl
//! variable "region" {}
//! variable "region" {} # in the same file, or in another file of the module
//! ```
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/rootform/model/composition.rs`
//! - `src/languages/rootform/model/emission_identity.rs`
//! - `src/languages/rootform/model/providers.rs`
//! - `src/languages/rootform/root/duplicates.rs`
//! - `src/languages/table_checker/definitions.rs`
//! - `src/languages/terragrunt/checks/`

pub(crate) mod messages;

use crate::diagnostic::Diagnostic;
use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;

declare_lint! {
    name: "duplicate-definition",
    group: Correctness,
    summary: "name defined more than once",
    languages: [Rootform, Terraform, Nomad, Packer, Terragrunt],
    codes: ["DUPLICATE_ID"],
    reported_for: Unit,
    traits: [ReadsOnlyNames],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    for duplicate in context.module.duplicates() {
        let first = &context.module.declarations[duplicate.first_of_address];
        let first_location = context.location(first.file, first.header, duplicate.file);

        let symbol = &duplicate.symbol;
        let message = format!("{} `{}` is already defined", symbol.kind.noun(), symbol.full_name());
        let help = match symbol.kind {
            SymbolKind::Provider => "give one of them an `alias` of its own, or merge them",
            SymbolKind::Local => {
                "a local value cannot be reassigned; combine both expressions, or rename one of them"
            }
            _ => "rename or remove one of them",
        };
        let diagnostic = Diagnostic::new(NAME, duplicate.header, message)
            .related_at(first_location, "first defined here")
            .help(help);
        context.report(duplicate.file, diagnostic);
    }
}
