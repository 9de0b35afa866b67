//! `remote-workspace`: `terraform.workspace` with the `remote` backend in Terraform 1.0.

use crate::db::ParsedFile;
use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::languages::FileType;
use crate::lint::declare_lint;
use crate::span::Span;
use crate::syntax::comments::without_comments;
use crate::syntax::selections::Selections;
use crate::terraform::model::{Module, ModuleFile};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::text::find_word;
use crate::version::Version;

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

        for selection in Selections::with_name(document, "workspace").found {
            if let Some(root) = selection.root_named("terraform")
                && let Some(name) = selection.step(0)
                && name.text == "workspace"
            {
                report(context, index, root.span.to(name.span));
            }
        }
    }
}

fn has_remote_backend(context: &ModuleContext<'_>, index: FileId, file: &ModuleFile) -> bool {
    let Some(header) = file.backend else { return false };
    let header = without_comments(&context.text(index)[header.range()]);
    find_word(&header, "remote").is_some()
}

/// Checks whether a module has a `required_version` that allows any release of Terraform 1.0.
fn allows_1_0(module: &Module) -> bool {
    let allowed = module.requirements.required_version();

    let mut releases =
        (0..=LAST_PATCH_OF_1_0).map(|patch| Version { major: 1, patch, ..Version::default() });
    !allowed.clauses.is_empty() && releases.any(|release| allowed.allows(&release))
}

fn report(context: &ModuleContext<'_>, file: FileId, span: Span) {
    let message = "`terraform.workspace` is always `default` in remote runs of Terraform 1.0";
    let help = "require Terraform 1.1 or later, or use a variable";
    context.report(file, Diagnostic::new(NAME, span, message).help(help));
}
