//! The values that the mocks and overrides of a test give to the resources and calls of its module.
//!
//! ```hcl
//! mock_provider "aws" {
//!   mock_resource "aws_s3_bucket" { defaults = { arn = "arn:aws:s3:::any" } }
//! }
//!
//! override_resource {
//!   target = aws_s3_bucket.logs
//!   values = { arn = "arn:aws:s3:::logs" }
//! }
//! ```

use crate::languages::terraform::constructs::address::ObjectAddress;
use crate::languages::terraform::environments::test_run::TestRun;
use crate::languages::terraform::evaluation::planning::planner::Planner;
use crate::languages::terraform::model::{Declaration, ModuleSources, SymbolKind};
use crate::languages::terraform::typing::Typing;
use crate::semantic::types::Type;
use crate::syntax::document::Node;

/// The mocks and overrides that apply to one `run` block.
pub(super) struct RunMocks<'a> {
    /// The items of the mocked providers, of the file and of the run. A later override wins.
    items: Vec<Node<'a>>,
    /// Whether it is not known which defaults a resource gets, since a mocked provider has an `alias` or a `source`.
    has_unclear_defaults: bool,
    /// Whether an earlier run has applied the module.
    has_state: bool,
}

/// An `override_resource`, `override_data` or `override_module` block for a declaration.
struct OverrideBlock<'a> {
    block: Node<'a>,
    /// Whether its target is only an instance or a part of the declaration.
    is_partial: bool,
}

impl<'a> RunMocks<'a> {
    pub(super) fn for_run(run: TestRun<'a>, earlier_runs: &[TestRun<'_>]) -> Self {
        let providers: Vec<_> = run.top_level.blocks("mock_provider", 1).collect();
        let has_unclear_defaults = providers.iter().any(|provider| {
            provider.attribute("alias").is_some() || provider.attribute("source").is_some()
        });

        let mut items: Vec<_> =
            providers.iter().flat_map(|provider| provider.items().iter()).collect();
        items.extend(run.top_level.iter());
        items.extend(run.block.items().iter());

        // Each test file has a state of its own.
        let has_state = earlier_runs
            .iter()
            .any(|earlier| earlier.block.file == run.block.file && !earlier.is_plan());

        Self { items, has_unclear_defaults, has_state }
    }

    /// Checks whether only the real providers give the resources their values, and no state does.
    pub(super) fn leaves_all_to_providers(&self) -> bool {
        const VALUE_SOURCES: [&str; 4] =
            ["mock_provider", "override_resource", "override_module", "backend"];

        let is_value_source = |item: &Node<'_>| VALUE_SOURCES.iter().any(|name| item.is(name));
        !self.has_state && !self.items.iter().any(is_value_source)
    }

    /// Gives the mocked values to a planner, and makes a declaration unknown if its code no longer decides its value.
    /// The test file belongs to the module `owner`.
    pub(super) fn apply_to(&self, planner: &mut Planner<'_>, owner: &Typing) {
        let sources = planner.facts.sources;

        for declaration in &sources.module.declarations {
            let overrides = self.overrides_of(declaration);

            let is_replaced =
                overrides.iter().any(|candidate| candidate.block.is("override_module"));
            if is_replaced || (self.has_state && may_keep_old_values(declaration, sources)) {
                let address = declaration.symbol.address.to_string();
                planner.values.replaced_values.insert(address, Type::UNKNOWN);
            }

            if let Some(values) = self.mocked_values(declaration, &overrides) {
                planner.mocks.insert(declaration.id, owner.value_of(values));
            }
        }
    }

    fn overrides_of(&self, declaration: &Declaration) -> Vec<OverrideBlock<'a>> {
        let names: Vec<&str> = declaration.symbol.address.split('.').collect();

        let mut overrides = Vec::new();
        for &block in &self.items {
            let Some(target) = target_of(block) else { continue };
            if names.iter().enumerate().all(|(step, name)| target.name(step) == Some(name)) {
                overrides
                    .push(OverrideBlock { block, is_partial: target.steps.len() > names.len() });
            }
        }
        overrides
    }

    /// Returns the attribute with the values that all instances of a declaration get.
    fn mocked_values(
        &self,
        declaration: &Declaration,
        overrides: &[OverrideBlock<'a>],
    ) -> Option<Node<'a>> {
        // A resource in the state keeps the values of an earlier run. A data source is read again.
        let is_data_source = declaration.symbol.kind == SymbolKind::Data;
        if self.has_state && !is_data_source {
            return None;
        }

        if overrides.iter().any(|candidate| candidate.is_partial) {
            return None;
        }
        if let Some(last_override) = overrides.last() {
            return last_override.block.attribute("values");
        }
        if self.has_unclear_defaults {
            return None;
        }

        let block_type = if is_data_source { "mock_data" } else { "mock_resource" };
        let resource_type = declaration.symbol.type_name()?;
        let mock = self.items.iter().find(|item| {
            item.is(block_type) && item.label().is_some_and(|label| label.text == resource_type)
        })?;
        mock.attribute("defaults")
    }
}

fn target_of(block: Node<'_>) -> Option<ObjectAddress> {
    let target = block.attribute("target")?;
    ObjectAddress::of(target.document().text(), target.value()?)
}

/// Checks whether a declaration can have values from the state that differ from its code.
fn may_keep_old_values(declaration: &Declaration, sources: &ModuleSources<'_>) -> bool {
    // Any resource in the child module can ignore changes.
    if declaration.call().is_some() {
        return true;
    }

    let mut lifecycles =
        sources.nodes(declaration).flat_map(|block| block.items().blocks("lifecycle", 0));
    lifecycles.any(|lifecycle| lifecycle.attribute("ignore_changes").is_some())
}
