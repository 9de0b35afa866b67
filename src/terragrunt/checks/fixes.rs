//! Fixes for deprecated forms: `mock_outputs_merge_with_state`, and an `include` without a label.

use crate::db::{Files, ParsedFile};
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_parts;
use crate::table_checker::Item;
use crate::terragrunt::Readers;
use crate::terragrunt::settings::may_merge_deeply;
use crate::types::constant_bool;
use hcl_edit::Span as _;
use hcl_edit::expr::{Expression, TraversalOperator};
use std::path::Path;

/// The deprecated boolean attribute of a `dependency` block.
pub(super) const MERGE_SWITCH: &str = "mock_outputs_merge_with_state";
/// The attribute that replaces [`MERGE_SWITCH`].
pub(super) const MERGE_STRATEGY: &str = "mock_outputs_merge_strategy_with_state";

/// The labels for an `include` without one. The fix takes the first that no other `include` has.
const LABELS: [&str; 4] = ["root", "parent", "base", "common"];

/// Returns the fix that replaces the [`MERGE_SWITCH`] by a strategy.
pub(super) fn merge_strategy(switch: Item<'_>, files: Files<'_>) -> Option<Fix> {
    let strategy = if constant_bool(switch.node)? { "\"shallow\"" } else { "\"no_merge\"" };

    // A strategy takes precedence over the switch. If there already is one, the switch may have no effect.
    if may_merge_with_strategy(switch.path(), files)
        || switch.parent()?.attribute(MERGE_STRATEGY).is_some()
    {
        return None;
    }

    let edits =
        [Edit::replace(switch.key().span, MERGE_STRATEGY), Edit::replace(switch.span(), strategy)];
    Some(Fix::risky(format!("write `{MERGE_STRATEGY} = {strategy}`"), edits))
}

/// Checks whether a unit may deeply merge the file at `path` with another one that sets [`MERGE_STRATEGY`].
fn may_merge_with_strategy(path: &Path, files: Files<'_>) -> bool {
    for unit in Readers::around(path, files).units_using(path, files) {
        let Some(own_config) = unit.configs.first() else { continue };
        let mut others = unit.configs.iter().filter(|config| *config != path);
        if may_merge_deeply(own_config, files)
            && others.any(|config| sets_merge_strategy(config, files))
        {
            return true;
        }
    }
    false
}

/// Checks whether a `dependency` block in the file at `path` may have [`MERGE_STRATEGY`].
fn sets_merge_strategy(path: &Path, files: Files<'_>) -> bool {
    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.valid_document() else { return true };

    let mut blocks = document.top_level().blocks("dependency", 1);
    blocks.any(|block| block.attribute(MERGE_STRATEGY).is_some())
}

/// Returns the fix that adds a label to an `include` and to the references to it: `include {` becomes
/// `include "root" {`, and `include.locals` becomes `include.root.locals`.
pub(super) fn include_label(include: Item<'_>) -> Option<Fix> {
    let document = include.node.document();
    let labels: Vec<_> = document.top_level().blocks("include", 1).map(Node::label).collect();

    // With several blocks without a label, it is not known which one a reference means.
    let unlabeled_count = labels.iter().filter(|label| label.is_none()).count();
    if unlabeled_count > 1 {
        return None;
    }

    let is_free = |label: &&str| labels.iter().flatten().all(|taken| taken.text != *label);
    let label = LABELS.into_iter().find(is_free)?;

    let mut edits = vec![Edit::insert(include.key().span.end as usize, format!(" \"{label}\""))];
    let is_only_include = labels.len() == 1;
    edits.extend(reference_edits(document, label, is_only_include)?);
    Some(Fix::risky(format!("add the label `{label}`"), edits))
}

/// Returns the edits that add `label` to the references to the `include` without one, or `None` if a use of
/// the block cannot be rewritten.
fn reference_edits(
    document: Document<'_>,
    label: &str,
    is_only_include: bool,
) -> Option<Vec<Edit>> {
    let may_use_include =
        |source: &str| source.contains("include") || source.contains("get_parent");

    let mut edits = Vec::new();
    let mut is_unfixable = false;
    document.visit_trees(may_use_include, |tree| {
        let mut uses = IncludeUses { is_only_include, ..IncludeUses::default() };
        visit_parts(tree.expression(), &mut |part, _| uses.add(part));

        is_unfixable |= uses.is_unfixable;
        for span in uses.label_spans {
            edits.push(Edit::replace(tree.place(span), format!(".{label}")));
        }
    });

    if is_unfixable { None } else { Some(edits) }
}

/// The uses of the `include` without a label in an expression.
#[derive(Default)]
struct IncludeUses {
    /// Whether the file has no other `include` block. A reference is then written `include.locals`, and
    /// otherwise `include[""].locals`.
    is_only_include: bool,
    /// The spans that `.label` replaces: each `[""]`, or the empty span after `include`.
    label_spans: Vec<Span>,
    /// Whether the edits would be wrong or incomplete: a loop variable named `include` shadows the block, or
    /// a computed index or a call such as `path_relative_to_include("")` may select it by its empty label.
    is_unfixable: bool,
}

impl IncludeUses {
    fn add(&mut self, expression: &Expression) {
        let is_include =
            |root: &Expression| root.as_variable().is_some_and(|name| name.as_str() == "include");

        if self.is_only_include && is_include(expression) {
            self.label_spans.extend(expression.span().map(|range| Span::at(range.end)));
        } else if let Expression::Traversal(traversal) = expression
            && let Some(step) = traversal.operators.first()
            && is_include(unwrapped(&traversal.expr))
            && let TraversalOperator::Index(key) = step.value()
        {
            match unwrapped(key).as_str() {
                Some("") => self.label_spans.extend(step.span().map(Span::from)),
                Some(_) => {}
                None => self.is_unfixable = true,
            }
        } else if let Expression::FuncCall(call) = expression {
            let name = call.name.name.as_str();
            let takes_label = name.ends_with("_include") || name == "get_parent_terragrunt_dir";
            self.is_unfixable |=
                takes_label && call.args.iter().any(|label| unwrapped(label).as_str() == Some(""));
        } else if let Expression::ForExpr(each) = expression {
            let mut names = each.intro.key_var.iter().chain([&each.intro.value_var]);
            self.is_unfixable |= names.any(|name| name.as_str() == "include");
        }
    }
}
