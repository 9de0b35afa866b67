//! `remote-workspace`: `terraform.workspace` with the `remote` backend in Terraform 1.0.
//!
//! ```hcl
//! terraform {
//!   required_version = ">= 1.0"
//!
//!   backend "remote" {}
//! }
//!
//! locals {
//!   stage = terraform.workspace # always `default` in a remote run
//! }
//! ```

use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::languages::terraform::model::{Module, ModuleFile};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::selections::Selections;
use crate::syntax::token::TokenKind;
use crate::version::Version;

declare_lint! {
    name: "remote-workspace",
    group: Style,
    summary: "`terraform.workspace` used with the `remote` backend in Terraform 1.0",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

/// The last release of Terraform 1.0 is 1.0.11.
const LAST_PATCH_OF_1_0: u64 = 11;

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    let is_remote = module
        .configuration_files()
        .any(|(file_id, file)| has_remote_backend(context, file_id, file));
    if !is_remote || !allows_1_0(module) {
        return;
    }

    for (file_id, _) in module.configuration_files() {
        let Some(document) = context.sources().parsed(file_id).document() else { continue };

        // `terraform.workspace` or `terraform["workspace"]`
        for selection in Selections::with_name(document, "workspace").chains {
            if let Some(root) = selection.root_named("terraform")
                && let Some(name) = selection.step(0)
                && name.text == "workspace"
            {
                context.report(file_id, always_default(root.span.to(name.span)));
            }
        }
    }
}

/// Checks whether a file has `backend "remote"`. In JSON, the header of that block is only its label.
fn has_remote_backend(context: &ModuleContext<'_>, file_id: FileId, file: &ModuleFile) -> bool {
    let Some(header_span) = file.backend else { return false };

    let text = context.text(file_id);
    let header = &text[header_span.range()];
    lex(header).iter().any(|token| {
        matches!(token.kind, TokenKind::QuotedText | TokenKind::Identifier)
            && token.text(header) == "remote"
    })
}

/// Checks whether a module has a `required_version` that allows any release of Terraform 1.0.
fn allows_1_0(module: &Module) -> bool {
    let allowed = module.requirements.required_version();
    if allowed.clauses.is_empty() {
        return false;
    }

    let mut releases =
        (0..=LAST_PATCH_OF_1_0).map(|patch| Version { major: 1, patch, ..Version::default() });
    releases.any(|release| allowed.allows(&release))
}

fn always_default(span: Span) -> Diagnostic {
    let message = "`terraform.workspace` is always `default` in remote runs of Terraform 1.0";
    Diagnostic::new(NAME, span, message).help("require Terraform 1.1 or later, or use a variable")
}
