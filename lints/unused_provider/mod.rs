//! `unused-provider`: required provider that the module does not use.

use super::unpinned_provider::uses;
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::declare_lint;
use crate::terraform::{LocalModules, Module, ModuleContext, ModulePass};
use foldhash::HashSet;

declare_lint! {
    name: "unused-provider",
    group: Pedantic,
    summary: "required provider that the module does not use",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    context: &ModuleContext<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    // A requirement also constrains the version in called modules.
    if !module.is_complete || module.calls().next().is_some() {
        return;
    }
    let used: HashSet<_> = uses(module, context).map(|(_, it)| it.name).collect();
    for (file, index) in module.files.iter().enumerate() {
        for place in
            index.requirements.iter().map(|it| &it.name).filter(|it| !used.contains(&*it.name))
        {
            let message = format!("unused provider `{}`", place.name);
            let diagnostic = Diagnostic::new(NAME, place.span, message)
                .help("remove it from `required_providers`");
            out.push(FileDiagnostic { file, diagnostic });
        }
    }
}
