//! A flag that is compared with a bool, but arrives as text because nothing converts it.
//!
//! ```hcl
//! variable "public" {}              # Terragrunt passes `false` to this variable as "false"
//! count = var.public == false ? 1 : 0
//! ```

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::languages::terraform::pass::ModuleContext;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_parts;
use hcl_edit::expr::{BinaryOp, BinaryOperator, Expression};

/// Other text is fine, since `false` often stands for a value that isn't set.
const FLAGS: [&str; 2] = ["true", "false"];

pub(super) fn check(context: &ModuleContext<'_>) {
    for (file, _) in context.module.configuration_files() {
        let Some(expressions) = context.sources().expressions(file) else { continue };
        expressions.visit_trees_with(&["==", "!="], |tree| {
            // Fast path: most comparisons are with `null` or another string.
            if !FLAGS.iter().any(|flag| tree.source().contains(flag)) || expects_text(tree) {
                return;
            }
            visit_parts(tree.expression(), &mut |part, _| {
                if let Some(comparison) = part.as_binary_op() {
                    check_comparison(context, file, tree, comparison);
                }
            });
        });
    }
}

/// Checks for a value like `var.on == true || var.on == "true"`.
fn expects_text(tree: &ValueTree<'_>) -> bool {
    let is_flag =
        |operand: &Expression| unwrapped(operand).as_str().is_some_and(|it| FLAGS.contains(&it));

    let mut is_compared = false;
    visit_parts(tree.expression(), &mut |part, _| {
        is_compared |=
            part.as_binary_op().is_some_and(|it| is_flag(&it.lhs_expr) || is_flag(&it.rhs_expr));
    });
    is_compared
}

fn check_comparison(
    context: &ModuleContext<'_>,
    file: FileId,
    tree: &ValueTree<'_>,
    comparison: &BinaryOp,
) {
    let BinaryOp { lhs_expr: left, rhs_expr: right, .. } = comparison;
    let result = match *comparison.operator {
        BinaryOperator::Eq => "false",
        BinaryOperator::NotEq => "true",
        _ => return,
    };
    let operand = match [left, right].map(|side| unwrapped(side).is_bool()) {
        [false, true] => tree.span_of(left),
        [true, false] => tree.span_of(right),
        _ => return,
    };

    // A value with a type is judged for all inputs.
    let Some(declaration) = context.declaration_at(file, operand) else { return };
    if !context.type_at(file, operand).is_unknown() {
        return;
    }

    // The mistake often is the very reason why a block has no instance.
    for instance in
        context.instances(declaration).into_iter().chain(context.runs_without_instance(declaration))
    {
        let value = instance.value_at(file, operand);
        if value.is_some_and(|value| value.as_str().is_some_and(|text| FLAGS.contains(&text))) {
            let span = tree.span_of(left).to(tree.span_of(right));
            let diagnostic = Diagnostic::new(NAME, span, "a string is never equal to a bool")
                .label(format!("this is {result} for an input that arrives as text"))
                .help("give the input the type `bool`, which converts that text");
            context.report_due_to_values(instance.id, file, diagnostic, &[(file, operand)]);
        }
    }
}
