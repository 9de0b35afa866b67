//! `unused-provider`: required provider that the module does not use.

use super::unpinned_provider::uses;
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::{Check, Context, FixKind, Group, Lint, Scope};
use crate::terraform::{LocalModules, Module};
use foldhash::HashSet;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: "unused-provider",
    group: Group::Pedantic,
    codes: &[],
    scope: Scope::Module,
    summary: "required provider that the module does not use",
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
            let diagnostic = Diagnostic::new(LINT.name, place.span, message)
                .help("remove it from `required_providers`");
            out.push(FileDiagnostic { file, diagnostic });
        }
    }
}
