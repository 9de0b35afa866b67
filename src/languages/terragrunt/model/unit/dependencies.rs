//! Merges the dependencies in the files of a unit, by the [rules of Terragrunt](crate::languages::terragrunt::model::merge_strategy).
//!
//! ```hcl
//! dependency "vpc" { config_path = "../vpc" }
//!
//! dependencies { paths = ["../dns", "../iam"] }
//! ```

use super::mocks::MockOutputs;
use super::{TerragruntUnit, UnitPlace, resolve_unit};
use crate::db::{Derived, Files, ParsedFile};
use crate::languages::terragrunt::model::evaluation::{
    CertainText, UnitConfig, UnitEvaluator, native_tree,
};
use crate::languages::terragrunt::model::merge_strategy::MergeStrategy;
use crate::semantic::types::{Marks, Type, convert, infer_constant};
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use crate::syntax::parse::unwrapped;
use hcl_edit::expr::Expression;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The dependencies of the unit in a directory.
#[derive(PartialEq)]
pub(crate) struct UnitDependencies {
    /// One entry for each label, and one for each path in a `dependencies` block.
    pub(crate) entries: Vec<UnitDependency>,
}

/// A dependency after the merge.
#[derive(PartialEq)]
pub(crate) struct UnitDependency {
    /// The label of the block. A `dependencies` block has none.
    pub(crate) label: Option<String>,
    /// The file with the block whose path applies.
    pub(crate) file: PathBuf,
    /// The header of that block.
    pub(crate) header: Span,
    /// The path and its span, if the unit certainly depends on it.
    pub(crate) path: Option<(CertainText, Span)>,
    /// The directory of the unit at that path.
    pub(crate) target: Option<PathBuf>,
    pub(crate) mocks: MockOutputs,
    /// Whether an `expansion` repeats the block.
    pub(crate) is_repeated: bool,
    /// Whether it is enabled, if that is known.
    pub(crate) enabled: Option<bool>,
    /// Whether an `include` whose file or strategy is unknown may replace the block, or add to it.
    pub(crate) has_unknown_merge: bool,
}

/// Why a dependency has no outputs in a plan.
#[derive(Clone, Copy)]
pub(crate) enum MissingOutputs {
    Disabled,
    Skipped,
    /// It skips the real outputs, and its mocks are only for other commands.
    MocksNotAllowed,
}

impl UnitDependency {
    /// Checks whether its state is definitely never read.
    pub(crate) fn has_only_mocks(&self) -> bool {
        self.mocks.skips_real_outputs || self.enabled == Some(false)
    }

    /// Returns why its state is definitely never read, if no mocks replace it either.
    pub(crate) fn why_no_outputs(&self) -> Option<MissingOutputs> {
        let Self { mocks, enabled, .. } = self;
        if self.has_unknown_merge {
            return None;
        }

        // A disabled dependency uses its mocks for every command.
        match mocks.outputs {
            None if *enabled == Some(false) => Some(MissingOutputs::Disabled),
            None if mocks.skips_real_outputs => Some(MissingOutputs::Skipped),
            Some(_)
                if *enabled == Some(true)
                    && mocks.skips_real_outputs
                    && mocks.is_allowed_in_plan == Some(false) =>
            {
                Some(MissingOutputs::MocksNotAllowed)
            }
            _ => None,
        }
    }
}

impl Derived for UnitDependencies {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self::read(&files.get(directory), &UnitEvaluator::new(files))
    }
}

impl UnitDependencies {
    pub(crate) fn read(unit: &TerragruntUnit, evaluator: &UnitEvaluator<'_>) -> Self {
        let parsed_files: Vec<Arc<ParsedFile>> =
            unit.merged.iter().map(|file| evaluator.files.get(&file.path)).collect();

        // The blocks are visited in the order of precedence. Within a file, a later block replaces an earlier one.
        let mut merged: Vec<MergedBlock<'_>> = Vec::new();
        for (file, parsed) in unit.merged.iter().zip(&parsed_files) {
            let Some(items) = parsed.document().map(Document::top_level) else { continue };
            let config = evaluator.config(&file.path, UnitPlace::of(unit));
            let blocks: Vec<_> =
                items.blocks("dependencies", 0).chain(items.blocks("dependency", 1)).collect();

            for node in blocks.into_iter().rev() {
                let label = node.label().map(|label| label.text.into_owned());
                let part = BlockPart { node, config, strategy: file.strategy };

                match merged.iter_mut().find(|known| label.is_some() && known.label == label) {
                    Some(known) if file.strategy.may_be_deep() => known.parts.push(part),
                    Some(known) => known.is_ambiguous |= known.parts[0].config.file == config.file,
                    None => {
                        merged.push(MergedBlock { label, parts: vec![part], is_ambiguous: false });
                    }
                }
            }
        }
        Self { entries: merged.iter().flat_map(|block| block.entries(unit)).collect() }
    }

    pub(crate) fn find(&self, label: &str) -> Option<&UnitDependency> {
        self.entries.iter().find(|entry| entry.label.as_deref() == Some(label))
    }

    /// Returns the directories of the units that the unit certainly depends on.
    pub(crate) fn targets(&self) -> impl Iterator<Item = &PathBuf> {
        self.entries.iter().filter_map(|entry| entry.target.as_ref())
    }
}

/// A block, followed by the blocks with the same label from which it inherits in a deep merge.
pub(super) struct MergedBlock<'a> {
    label: Option<String>,
    pub(super) parts: Vec<BlockPart<'a>>,
    /// Whether its file repeats the label, so that Terragrunt may use the other block.
    is_ambiguous: bool,
}

/// A block in one file.
pub(super) struct BlockPart<'a> {
    pub(super) node: Node<'a>,
    pub(super) config: UnitConfig<'a>,
    strategy: MergeStrategy,
}

impl BlockPart<'_> {
    /// Returns the value of an attribute, if the block has it.
    pub(super) fn value(&self, name: &str) -> Option<Type> {
        let attribute = self.node.attribute(name)?;
        if attribute.is_json() {
            return Some(infer_constant(attribute).value);
        }

        // `GUARD` marks a value from a file that was chosen by a default of `get_env`, so it is a guess.
        let value = self.config.evaluate_attribute(attribute);
        Some(if value.marks().intersects(Marks::GUARD) { Type::UNKNOWN } else { value })
    }

    /// Returns each path that the block certainly has in the attribute `name`, with its span.
    fn paths(&self, name: &str) -> Vec<(CertainText, Span)> {
        let Some(tree) = self.node.attribute(name).and_then(native_tree) else { return Vec::new() };
        let evaluate =
            |path| Some((CertainText::of(&self.config.evaluate(&tree, path))?, tree.span_of(path)));

        match unwrapped(tree.expression()) {
            Expression::Array(list) => list.iter().filter_map(evaluate).collect(),
            _ => Vec::from_iter(evaluate(tree.expression())),
        }
    }
}

impl MergedBlock<'_> {
    /// Returns the values that the parts give to an attribute, in the order of precedence.
    pub(super) fn values(&self, name: &str) -> impl Iterator<Item = Type> {
        self.parts.iter().filter_map(move |part| part.value(name))
    }

    fn entries(&self, unit: &TerragruntUnit) -> Vec<UnitDependency> {
        let path_name = if self.label.is_some() { "config_path" } else { "paths" };
        let with_path = self.parts.iter().find(|part| part.node.attribute(path_name).is_some());
        let part @ BlockPart { node, config, strategy } = with_path.unwrap_or(&self.parts[0]);

        let enabled = self
            .values("enabled")
            .next()
            .map_or(Some(true), |enabled| convert(&enabled, &Type::BOOL).ok()?.as_bool());
        let is_enabled = enabled == Some(true);
        let is_included = !unit.is_configured_by(self.parts[0].config.file);
        let has_unknown_merge = self.is_ambiguous
            || self.parts.iter().any(|part| !part.strategy.is_evaluated())
            || (unit.has_unknown_include && (is_included || unit.may_merge_deeply));

        let entry = |path: Option<(CertainText, Span)>| UnitDependency {
            label: self.label.clone(),
            file: config.file.to_owned(),
            header: node.header(),
            target: path
                .as_ref()
                .and_then(|(path, _)| resolve_unit(config.place, &path.text, config.files)),
            path,
            mocks: MockOutputs::of(self),
            is_repeated: node.items().find("expansion").is_some(),
            enabled,
            has_unknown_merge,
        };

        // An unknown strategy may be `no_merge`.
        let paths =
            if is_enabled && strategy.is_evaluated() { part.paths(path_name) } else { Vec::new() };
        if paths.is_empty() {
            vec![entry(None)]
        } else {
            paths.into_iter().map(Some).map(entry).collect()
        }
    }
}
