//! `remote-workspace`: `terraform.workspace` with the `remote` backend in Terraform 1.0.

use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::{Check, Context, FixKind, Group, Lint, Scope};
use crate::syntax::lexer::lex;
use crate::syntax::token::Token;
use crate::terraform::{LocalModules, Module};
use crate::version::{Constraint, Version};

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: "remote-workspace",
    group: Group::Style,
    codes: &[],
    scope: Scope::Module,
    summary: "`terraform.workspace` with the `remote` backend in Terraform 1.0",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Module(check)],
};

fn check(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    context: &Context<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    let is_remote = module.files.iter().enumerate().any(|(at, file)| {
        file.backend
            .is_some_and(|header| (context.texts)(at).text[header.range()].contains("remote"))
    });
    if !is_remote {
        return;
    }
    let (mut constraints, mut uses) = (Vec::new(), Vec::new());
    for file in (0..module.files.len()).filter(|at| module.files[*at].role.is_configuration()) {
        let source = (context.texts)(file);
        let text = |token: Token| token.text(&source.text);
        for four in lex(&source.text).windows(4) {
            match [four[0], four[1], four[2], four[3]].map(text) {
                ["required_version", "=", "\"", value] => {
                    constraints.extend(Constraint::parse(value).ok());
                }
                [before, "terraform", ".", "workspace"] if before != "." => {
                    uses.push((file, four[1].span.to(four[3].span)));
                }
                _ => {}
            }
        }
    }
    // The last release of Terraform 1.0 is 1.0.11.
    let mut old = (0..=11).filter_map(|patch| Version::parse(&format!("1.0.{patch}")));
    if constraints.is_empty() || !old.any(|old| constraints.iter().all(|it| it.allows(&old))) {
        return;
    }
    for (file, span) in uses {
        let message = "`terraform.workspace` is always `default` in remote runs of Terraform 1.0";
        let diagnostic = Diagnostic::new(LINT.name, span, message)
            .help("require Terraform 1.1 or later, or use a variable");
        out.push(FileDiagnostic { file, diagnostic });
    }
}
