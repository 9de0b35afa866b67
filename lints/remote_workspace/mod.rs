//! `remote-workspace`: `terraform.workspace` with the `remote` backend in Terraform 1.0.

use crate::db::ParsedFile;
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::languages::FileType;
use crate::lint::{declare_lint, visit_expressions};
use crate::syntax::lexer::lex;
use crate::terraform::{LocalModules, Module, ModuleContext, ModulePass};
use crate::version::{Constraint, Version};

declare_lint! {
    name: "remote-workspace",
    group: Style,
    summary: "`terraform.workspace` with the `remote` backend in Terraform 1.0",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    context: &ModuleContext<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    let is_remote = module.files.iter().enumerate().any(|(at, file)| {
        file.backend
            .is_some_and(|header| (context.texts)(at).text[header.range()].contains("remote"))
    });
    if !is_remote {
        return;
    }
    let versions = module.connections.iter().flat_map(|file| &file.required_versions);
    let constraints: Vec<_> = versions.filter_map(|it| Constraint::parse(&it.name).ok()).collect();
    // The last release of Terraform 1.0 is 1.0.11.
    let mut old = (0..=11).filter_map(|patch| Version::parse(&format!("1.0.{patch}")));
    if constraints.is_empty() || !old.any(|old| constraints.iter().all(|it| it.allows(&old))) {
        return;
    }
    let mut uses = Vec::new();
    for file in (0..module.files.len()).filter(|at| module.files[*at].role.is_configuration()) {
        let source = (context.texts)(file);
        let is_json = source.path.extension().is_some_and(|it| it == "json");
        let parsed = ParsedFile::new(
            source.text.clone().into(),
            FileType { is_json, ..FileType::TERRAFORM },
        );
        let Some(document) = parsed.document() else { continue };
        visit_expressions(document, "workspace", &mut |_, text, place| {
            let tokens = lex(text);
            for (at, three) in tokens.windows(3).enumerate() {
                if three.iter().map(|it| it.text(text)).eq(["terraform", ".", "workspace"])
                    && tokens[..at].last().is_none_or(|before| before.text(text) != ".")
                {
                    uses.push((file, place(three[0].span.to(three[2].span).range())));
                }
            }
        });
    }
    for (file, span) in uses {
        let message = "`terraform.workspace` is always `default` in remote runs of Terraform 1.0";
        let diagnostic = Diagnostic::new(NAME, span, message)
            .help("require Terraform 1.1 or later, or use a variable");
        out.push(FileDiagnostic { file, diagnostic });
    }
}
