//! `remote-workspace`: `terraform.workspace` with the `remote` backend in Terraform 1.0.

use crate::db::ParsedFile;
use crate::diagnostic::Diagnostic;
use crate::languages::FileType;
use crate::lint::declare_lint;
use crate::providers::CORE;
use crate::span::Span;
use crate::syntax::comments::without_comments;
use crate::syntax::lexer::lex;
use crate::terraform::model::{Module, ModuleFile};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::text::find_word;
use crate::version::{Constraint, Version};

declare_lint! {
    name: "remote-workspace",
    group: Style,
    summary: "`terraform.workspace` with the `remote` backend in Terraform 1.0",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    let is_remote = |(index, file): (usize, &ModuleFile)| {
        file.backend.is_some_and(|header| {
            let header = without_comments(&context.text(index)[header.range()]);
            find_word(&header, "remote").is_some()
        })
    };
    if !module.configuration().any(is_remote) || !allows_1_0(module) {
        return;
    }
    for (index, file) in module.configuration() {
        let parsed = ParsedFile::new(
            context.text(index),
            FileType { is_json: file.is_json(), ..FileType::TERRAFORM },
        );
        let Some(document) = parsed.document() else { continue };
        document.visit_trees(
            |source| source.contains("workspace"),
            |tree| {
                for span in uses(tree.source()) {
                    let message =
                        "`terraform.workspace` is always `default` in remote runs of Terraform 1.0";
                    context.report(
                        index,
                        Diagnostic::new(NAME, tree.place(span), message)
                            .help("require Terraform 1.1 or later, or use a variable"),
                    );
                }
            },
        );
    }
}

/// Checks whether a module has constraints, and these allow Terraform 1.0.
fn allows_1_0(module: &Module) -> bool {
    let mut allowed = Constraint::default();
    module.requirements.constrain(CORE, &mut allowed);
    // The last release of Terraform 1.0 is 1.0.11.
    let mut releases = (0..=11).map(|patch| Version { major: 1, patch, ..Version::default() });
    !allowed.clauses.is_empty() && releases.any(|release| allowed.allows(&release))
}

/// Returns the spans of `terraform.workspace` in an expression.
fn uses(source: &str) -> Vec<Span> {
    let tokens = lex(source);
    let found = tokens.windows(3).enumerate().filter(|(index, three)| {
        three.iter().map(|token| token.text(source)).eq(["terraform", ".", "workspace"])
            && tokens[..*index].last().is_none_or(|before| before.text(source) != ".")
    });
    found.map(|(_, three)| three[0].span.to(three[2].span)).collect()
}
