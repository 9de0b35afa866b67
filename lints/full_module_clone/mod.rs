//! `full-module-clone`: pinned Git module that is cloned with its history.

use super::unpinned_module::{BRANCHES, is_repository, revision};
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::declare_lint;
use crate::terraform::{LocalModules, Module, ModuleContext, ModulePass};

declare_lint! {
    name: "full-module-clone",
    group: Pedantic,
    summary: "pinned Git module that is cloned with its history",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    _context: &ModuleContext<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    // A shallow clone needs the name of a tag or branch.
    let is_commit = |name: &str| name.len() >= 4 && name.bytes().all(|it| it.is_ascii_hexdigit());
    for (file, call, merged) in module.merged_calls() {
        if let Some(source) = &call.source
            && !merged.replaces_source(call)
            && is_repository(&source.name)
            && !source.name.starts_with("hg::")
            && revision(&source.name)
                .is_some_and(|name| !is_commit(name) && !BRANCHES.contains(&name))
            && !source.name.split(['?', '&']).any(|part| part.starts_with("depth="))
        {
            let diagnostic =
                Diagnostic::new(NAME, source.span, "this module is cloned with its history")
                    .help("add `&depth=1` to the source");
            out.push(FileDiagnostic { file, diagnostic });
        }
    }
}
