//! `full-module-clone`: pinned Git module that is cloned with its history.

use super::unpinned_module::BRANCHES;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::lint::declare_lint;
use crate::terraform::model::SourceKind;
use crate::terraform::pass::{ModuleContext, ModulePass};

declare_lint! {
    name: "full-module-clone",
    group: Pedantic,
    summary: "pinned Git module that is cloned with its history",
    languages: [Terraform],
    fix: Unsafe,
    reads_only_names: true,
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    for block in context.module.call_blocks() {
        if let Some(source) = block.source()
            && source.kind == SourceKind::Repository
            && !source.is_mercurial()
            && let Some(revision) = source.revision()
            // A shallow clone needs the name of a tag or branch.
            && !looks_like_commit(revision)
            // A branch such as `main` does not pin the module.
            && !BRANCHES.contains(&revision)
            && source.parameter("depth").is_none()
        {
            let diagnostic =
                Diagnostic::new(NAME, source.span, "this module is cloned with its history");
            let text = context.text(block.file);
            let written = text[source.span.range()].trim_end_matches('"');
            let end = source.span.start as usize + written.len();
            let edits = written.ends_with(revision).then(|| [Edit::insert(end, "&depth=1")]);
            context.report(
                block.file,
                diagnostic.help("add `&depth=1` to the source").fix_from_help(edits),
            );
        }
    }
}

/// Returns whether a revision can be the full or abbreviated hash of a commit.
fn looks_like_commit(revision: &str) -> bool {
    revision.len() >= 4 && revision.bytes().all(|byte| byte.is_ascii_hexdigit())
}
