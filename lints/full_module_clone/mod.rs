//! `full-module-clone`: pinned Git module that is cloned with its history.

use super::unpinned_module::BRANCHES;
use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::terraform::model::SourceKind;
use crate::terraform::pass::{ModuleContext, ModulePass};

declare_lint! {
    name: "full-module-clone",
    group: Pedantic,
    summary: "pinned Git module that is cloned with its history",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    // A shallow clone needs the name of a tag or branch.
    let is_commit =
        |name: &str| name.len() >= 4 && name.bytes().all(|byte| byte.is_ascii_hexdigit());
    for block in context.module.call_blocks() {
        if let Some(source) = block.source()
            && source.kind == SourceKind::Repository
            && !source.is_mercurial()
            && source.revision().is_some_and(|name| !is_commit(name) && !BRANCHES.contains(&name))
            && source.parameter("depth").is_none()
        {
            let diagnostic =
                Diagnostic::new(NAME, source.span, "this module is cloned with its history");
            context.report(block.file, diagnostic.help("add `&depth=1` to the source"));
        }
    }
}
