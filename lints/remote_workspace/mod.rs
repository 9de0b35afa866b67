//! `remote-workspace`: `terraform.workspace` with the `remote` backend in Terraform 1.0.

use crate::db::ParsedFile;
use crate::diagnostic::Diagnostic;
use crate::languages::FileType;
use crate::lint::declare_lint;
use crate::providers::CORE;
use crate::span::Span;
use crate::syntax::comments::without_comments;
use crate::syntax::document::ValueTree;
use crate::syntax::lexer::lex;
use crate::syntax::selections::words;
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

/// The last release of Terraform 1.0 is 1.0.11.
const LAST_PATCH_OF_1_0: u64 = 11;

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    let is_remote =
        module.configuration().any(|(index, file)| has_remote_backend(context, index, file));
    if !is_remote || !allows_1_0(module) {
        return;
    }

    for (index, file) in module.configuration() {
        let file_type = FileType { is_json: file.is_json(), ..FileType::TERRAFORM };
        let parsed = ParsedFile::new(context.text(index), file_type);
        let Some(document) = parsed.document() else { continue };

        let may_use_workspace = |source: &str| source.contains("workspace");
        document.visit_trees(may_use_workspace, |tree| check_value(context, index, tree));
    }
}

fn has_remote_backend(context: &ModuleContext<'_>, index: usize, file: &ModuleFile) -> bool {
    let Some(header) = file.backend else { return false };
    let header = without_comments(&context.text(index)[header.range()]);
    find_word(&header, "remote").is_some()
}

/// Checks whether a module has a `required_version` that allows any release of Terraform 1.0.
fn allows_1_0(module: &Module) -> bool {
    let mut allowed = Constraint::default();
    module.requirements.constrain(CORE, &mut allowed);

    let mut releases =
        (0..=LAST_PATCH_OF_1_0).map(|patch| Version { major: 1, patch, ..Version::default() });
    !allowed.clauses.is_empty() && releases.any(|release| allowed.allows(&release))
}

/// Reports each `terraform.workspace` in a value.
fn check_value(context: &ModuleContext<'_>, file: usize, tree: &ValueTree<'_>) {
    for span in workspace_references(tree.source()) {
        let message = "`terraform.workspace` is always `default` in remote runs of Terraform 1.0";
        let diagnostic = Diagnostic::new(NAME, tree.place(span), message)
            .help("require Terraform 1.1 or later, or use a variable");
        context.report(file, diagnostic);
    }
}

/// Returns the spans of `terraform.workspace` in an expression.
fn workspace_references(source: &str) -> Vec<Span> {
    let tokens = words(&lex(source));

    let mut spans = Vec::new();
    for (at, window) in tokens.windows(3).enumerate() {
        if !window.iter().map(|token| token.text(source)).eq(["terraform", ".", "workspace"]) {
            continue;
        }

        // In `var.terraform.workspace`, these are attributes of something else.
        let follows_dot = at > 0 && tokens[at - 1].text(source) == ".";
        if !follows_dot {
            spans.push(window[0].span.to(window[2].span));
        }
    }
    spans
}
