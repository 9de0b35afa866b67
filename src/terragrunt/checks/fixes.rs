//! Fixes for deprecated forms: `mock_outputs_merge_with_state`, and an `include` without a label.

use crate::db::Files;
use crate::edit::{Edit, Fix};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::parse::unwrapped;
use crate::table_checker::Item;
use crate::terragrunt::Readers;
use crate::terragrunt::settings::{has_word_in_code, may_merge_deeply};
use hcl_edit::Span as _;
use hcl_edit::expr::{Expression, ForIntro, FuncCall, TraversalOperator};
use hcl_edit::visit::{Visit, visit_expr, visit_for_intro, visit_func_call};

/// The deprecated switch, which `MERGE_STRATEGY` replaces.
pub(super) const MERGE_SWITCH: &str = "mock_outputs_merge_with_state";
pub(super) const MERGE_STRATEGY: &str = "mock_outputs_merge_strategy_with_state";

/// The labels that are tried for an `include`.
const LABELS: [&str; 4] = ["root", "parent", "base", "common"];

/// Returns the fix that replaces the [`MERGE_SWITCH`] by a strategy.
pub(super) fn merge_strategy(switch: Item<'_>, files: Files<'_>) -> Option<Fix> {
    let strategy = match switch.node.word() {
        "true" => "\"shallow\"",
        "false" => "\"no_merge\"",
        _ => return None,
    };

    // Any strategy takes precedence over the switch, also one on the other side of a deep merge.
    let units = Readers::around(switch.path(), files).units_using(switch.path(), files);
    let may_be_overruled = units.iter().any(|unit| {
        let mut others = unit.configs.iter().filter(|path| *path != switch.path());
        unit.configs.first().is_some_and(|own| may_merge_deeply(own, files))
            && others.any(|path| has_word_in_code(path, MERGE_STRATEGY, files))
    });
    if may_be_overruled || switch.parent()?.attribute(MERGE_STRATEGY).is_some() {
        return None;
    }

    let edits =
        [Edit::replace(switch.key().span, MERGE_STRATEGY), Edit::replace(switch.span(), strategy)];
    Some(Fix::risky(format!("write `{MERGE_STRATEGY} = {strategy}`"), edits))
}

/// Returns the fix that adds a label to an `include` and to the references to it.
pub(super) fn include_label(include: Item<'_>) -> Option<Fix> {
    let document = include.node.document();
    let labels: Vec<_> = document.top_level().blocks("include", 1).map(Node::label).collect();

    let is_ambiguous = labels.iter().filter(|label| label.is_none()).count() > 1;
    if is_ambiguous {
        return None;
    }

    let is_free = |label: &&str| labels.iter().flatten().all(|taken| taken.text != *label);
    let label = LABELS.into_iter().find(is_free)?;

    let mut edits = vec![Edit::insert(include.key().span.end as usize, format!(" \"{label}\""))];
    let mut is_unfixable = false;
    document.visit_trees(
        |source| source.contains("include") || source.contains("get_parent"),
        |tree| {
            let mut uses =
                IncludeUses { is_only_include: labels.len() == 1, ..IncludeUses::default() };
            uses.visit_expr(tree.expression());
            is_unfixable |= uses.is_unfixable;
            for span in uses.label_spans {
                edits.push(Edit::replace(tree.place(span), format!(".{label}")));
            }
        },
    );

    if is_unfixable {
        return None;
    }
    Some(Fix::risky(format!("add the label `{label}`"), edits))
}

/// The references to the `include` without a label in an expression.
#[derive(Default)]
struct IncludeUses {
    /// Whether the file has no other `include` block. Otherwise the references are written `include[""]`.
    is_only_include: bool,
    /// The spans that `.label` replaces: each `[""]`, or the empty span after `include`.
    label_spans: Vec<Span>,
    /// Whether a loop variable is named `include`, or a function such as `path_relative_to_include` selects
    /// the block by its empty label.
    is_unfixable: bool,
}

impl Visit for IncludeUses {
    fn visit_expr(&mut self, expression: &Expression) {
        let is_include =
            |root: &Expression| root.as_variable().is_some_and(|name| name.as_str() == "include");

        if self.is_only_include && is_include(expression) {
            self.label_spans.extend(expression.span().map(|range| Span::at(range.end)));
        } else if let Expression::Traversal(traversal) = expression
            && let Some(step) = traversal.operators.first()
            && is_include(&traversal.expr)
            && matches!(step.value(), TraversalOperator::Index(key) if key.as_str() == Some(""))
        {
            self.label_spans.extend(step.span().map(Span::from));
        }

        visit_expr(self, expression);
    }

    fn visit_func_call(&mut self, call: &FuncCall) {
        let name = call.name.name.as_str();
        let takes_label = name.ends_with("_include") || name == "get_parent_terragrunt_dir";
        self.is_unfixable |=
            takes_label && call.args.iter().any(|label| unwrapped(label).as_str() == Some(""));
        visit_func_call(self, call);
    }

    fn visit_for_intro(&mut self, intro: &ForIntro) {
        let mut names = intro.key_var.iter().chain([&intro.value_var]);
        self.is_unfixable |= names.any(|name| name.as_str() == "include");
        visit_for_intro(self, intro);
    }
}
