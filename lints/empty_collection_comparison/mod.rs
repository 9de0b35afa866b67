//! `empty-collection-comparison`: a comparison with `[]` or `{}` that is never true.

use crate::diagnostic::FileDiagnostic;
use crate::lint::{Check, Context, FixKind, Group, Lint, Scope};
use crate::messages::empty_collection_comparison::{NAME, never_equal};
use crate::terraform::{LocalModules, Module};
use crate::text::with_article;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Suspicious,
    codes: &[],
    scope: Scope::Module,
    summary: "comparison of a list, set or map with `[]` or `{}`",
    page: include_str!("page.md"),
    fix: FixKind::Unsafe,
    fixed_level: false,
    options: &[],
    checks: &[Check::Module(check)],
};

/// Checks comparisons of whole variables, which needs only the index. Inference reports the others.
fn check(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    _context: &Context<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    for (file, index) in module.files.iter().enumerate() {
        for comparison in &index.comparisons {
            let variable = module.symbol(&comparison.variable);
            let Some(collection) = variable.and_then(|it| it.variable().collection) else {
                continue;
            };
            let (operand, literal) = (comparison.operand, comparison.literal);
            let empty = if collection == "map" { "{}" } else { "[]" };
            let diagnostic = never_equal(operand, &with_article(collection), literal, empty);
            out.push(FileDiagnostic { file, diagnostic });
        }
    }
}
