//! The provisioners, post-processors, builders and data sources that are built into Packer.

use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::{
    attribute_group, conflicting_attributes, invalid_label, missing_attribute, wrong_type,
};
use crate::schema::built_in::BuiltIn;
use crate::schema::match_body::names;
use crate::schema::{Body, BodyId};
use crate::table_checker::{Checker, Item};
use crate::types::Type;

static COMPONENTS: BuiltIn = BuiltIn::new(include_str!("components.schema.hcl"));

/// The settings that say what a shell runs. Only one of them can have a value.
const SCRIPTS: [&str; 4] = ["command", "inline", "script", "scripts"];

/// Returns the body whose blocks are the components for a type of block.
fn components_for(block_type: &str) -> Option<&'static Body> {
    let (schema, id) = COMPONENTS.named(block_type.trim_start_matches("error-cleanup-"))?;
    Some(schema.body(id))
}

fn body_id(block_type: &str, label: &str) -> Option<BodyId> {
    Some(components_for(block_type)?.block(label)?.body)
}

/// Returns the settings of the component that a block selects, if it is built in.
pub(super) fn settings(block_type: &str, label: &str) -> Option<&'static Body> {
    let (schema, _) = COMPONENTS.root();
    Some(schema.body(body_id(block_type, label)?))
}

/// Checks a step, a source or a data source.
pub(super) fn check<'a>(checker: &mut Checker<'a>, block: Item<'a>) {
    if let Some(overrides) = block.attribute("override").filter(|found| found.rules.is_some()) {
        check_overrides(checker, overrides);
    }
    let Some(label) = block.labels().first() else { return };
    let plugins = checker.unit.select("packer.required_plugins");
    if plugins
        .into_iter()
        .flat_map(Item::children)
        .any(|plugin| label.text.starts_with(plugin.name()))
    {
        return;
    }
    let Some((id, declared)) =
        body_id(block.name(), &label.text).zip(settings(block.name(), &label.text))
    else {
        let known = components_for(block.name()).map(|all| names(all, true)).unwrap_or_default();
        // It can also be a plugin that is installed.
        if let Some(similar) = checker.searches.similar_name(&label.text, known.into_iter()) {
            checker.report_structure(
                block,
                invalid_label::unknown_type(label, block.name(), Some(similar)).warning(),
            );
        }
        return;
    };
    let may_be_set_elsewhere = block.attribute("override").is_some()
        || (block.name() == "source" && !checker.unit.select("build.source").is_empty());
    let is_reported = |found: &Diagnostic| {
        if [missing_attribute::NAME, attribute_group::NAME].contains(&found.lint) {
            return !may_be_set_elsewhere;
        }
        // Packer passes settings of its own to each component.
        let is_common = |item: Item<'_>| item.rules.is_some() || item.name().starts_with("packer_");
        !block.children().any(|item| is_common(item) && item.node.extent().covers(found.span))
    };
    let mut found = COMPONENTS.check_block(id, block.node.document(), &block.node.to_block());
    found.retain(is_reported);
    let mut scripts = Vec::new();
    for attribute in block.children().filter(|item| !item.is_block) {
        let Some(rules) =
            declared.attribute(attribute.name()).and_then(|known| known.rules.as_ref())
        else {
            continue;
        };
        found.extend(checker.mismatches(attribute, &rules.of.constraint()));
        if SCRIPTS.contains(&attribute.name()) && has_content(&checker.type_of(attribute)) {
            scripts.push(attribute.key());
        }
    }
    if let [first, second, ..] = scripts[..] {
        found.push(conflicting_attributes::conflict(first, second));
    }
    // Packer does not read a step that it skips.
    let severity =
        Severity::warning_if(["only", "except"].iter().any(|name| block.attribute(name).is_some()));
    for diagnostic in found {
        checker.report_structure(block, diagnostic.at_most(severity));
    }
}

fn has_content(value: &Type) -> bool {
    value.as_str().is_some_and(|text| !text.is_empty())
        || value.items().is_some_and(|items| !items.is_empty())
}

/// Checks that `override` has an object with settings for each source.
fn check_overrides<'a>(checker: &mut Checker<'a>, overrides: Item<'a>) {
    checker.expect_kind(overrides, Type::is_keyed, "an object");
    for source in checker.type_of(overrides).fields().unwrap_or_default() {
        if source.of.is_primitive() || source.of.is_sequence() {
            let name = format!("override.{}", source.name);
            let reason = source.of.instead_of("an object with the settings for this source");
            checker.report_structure(
                overrides,
                wrong_type::mismatch(overrides.span(), &name, &reason, None),
            );
        }
    }
}
