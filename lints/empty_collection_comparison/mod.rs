//! `empty-collection-comparison`: a comparison with `[]` or `{}` that is never true.

pub(crate) mod messages;

use crate::diagnostic::FileDiagnostic;
use crate::lint::declare_lint;
use crate::messages::empty_collection_comparison::never_equal;
use crate::terraform::{LocalModules, Module, ModuleContext, ModulePass};
use crate::text::with_article;

declare_lint! {
    name: "empty-collection-comparison",
    group: Suspicious,
    summary: "comparison of a list, set or map with `[]` or `{}`",
    languages: [Terraform, Nomad, Packer, Bake, Terragrunt],
    fix: Unsafe,
    reported_for: Unit,
    passes: [ModulePass(check)],
}

/// Checks comparisons of whole variables, which needs only the index. Inference reports the others.
fn check(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    _context: &ModuleContext<'_>,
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
