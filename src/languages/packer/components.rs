//! The provisioners, post-processors, builders and data sources that are built into Packer.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::{OmissionKind, OmissionReason};
use crate::languages::table_checker::{TableChecker, TableItem};
use crate::messages::{
    attribute_group, conflicting_attributes, deprecated_block, invalid_label, missing_attribute,
    wrong_type,
};
use crate::schema::built_in::BuiltIn;
use crate::schema::match_body::names;
use crate::schema::tool_deprecation::AffectedReleases;
use crate::schema::{Body, BodyId};
use crate::semantic::types::Type;
use crate::span::Name;

/// The settings of each component, as a block whose type is the name of the component.
static COMPONENTS: BuiltIn = BuiltIn::new(include_str!("components.schema.hcl"));

/// The settings that say what a shell runs. Only one of them can have a value.
const SCRIPTS: [&str; 4] = ["command", "inline", "script", "scripts"];

/// Checks a step, a source or a data source. Its first label selects the component: `provisioner "shell"`.
pub(super) fn check<'a>(checker: &mut TableChecker<'a>, block: TableItem<'a>) {
    if let Some(overrides) = block.attribute("override")
        && overrides.rules.is_some()
    {
        check_overrides(checker, overrides);
    }

    let Some(label) = block.labels().first() else { return };
    if is_from_required_plugin(checker, &label.text) {
        list_plugin_settings(checker, block);
        return;
    }
    let Some(settings) = settings_id(block.name(), &label.text) else {
        report_misspelled_component(checker, block, label);
        list_plugin_settings(checker, block);
        return;
    };

    report_deprecated_component(checker, block, label);
    checker.check_deprecations_in(block, body(settings));
    for item in block.children() {
        if let Some(rules) =
            body(settings).attribute(item.name()).and_then(|it| it.rules.as_deref())
        {
            checker.check_quotes(item, &rules.of.constraint());
        }
    }

    let mut diagnostics = check_against_schema(checker, block, settings);
    diagnostics.extend(check_values(checker, block, settings));

    // Packer does not read a step that it skips.
    let may_be_skipped = block.attribute("only").is_some() || block.attribute("except").is_some();
    for diagnostic in diagnostics {
        checker.report_structure(block, diagnostic.likely_mistake_if(may_be_skipped));
    }
}

/// Records that the settings in a block are not checked, since a plugin defines them.
fn list_plugin_settings(checker: &mut TableChecker<'_>, block: TableItem<'_>) {
    let labels = block.labels().iter().map(|label| &*label.text);
    let name: Vec<&str> = [block.name()].into_iter().chain(labels).collect();
    checker.omissions.add(OmissionKind::Plugin, OmissionReason::Plugin, [name.join(".")]);
}

/// Checks that `override` has an object with settings for each source.
fn check_overrides<'a>(checker: &mut TableChecker<'a>, overrides: TableItem<'a>) {
    checker.expect_kind(overrides, Type::is_keyed, "an object");

    for source in checker.type_of(overrides).fields().unwrap_or_default() {
        if source.value.is_primitive() || source.value.is_sequence() {
            let name = format!("override.{}", source.name);
            let reason = source.value.instead_of("an object with the settings for this source");
            let diagnostic = wrong_type::mismatch(overrides.span(), &name, &reason, None);
            checker.report_structure(overrides, diagnostic);
        }
    }
}

/// Checks whether a required plugin may provide a component, as `amazon` provides `amazon-ebs`.
fn is_from_required_plugin(checker: &TableChecker<'_>, component: &str) -> bool {
    let requirements = checker.unit.select("packer.required_plugins");
    let mut plugins = requirements.into_iter().flat_map(TableItem::children);
    plugins.any(|plugin| component.starts_with(plugin.name()))
}

/// Warns about a label that is similar to the name of a built-in component. Any unknown label can also belong
/// to a plugin that is installed.
fn report_misspelled_component(
    checker: &mut TableChecker<'_>,
    block: TableItem<'_>,
    label: &Name<'_>,
) {
    let built_in_names = match components_for(block.name()) {
        Some(components) => names(components, true),
        None => Vec::new(),
    };

    if let Some(suggestion) =
        checker.similar_name_budget.similar_name(&label.text, built_in_names.into_iter())
    {
        let diagnostic = invalid_label::unknown_type(label, block.name(), Some(suggestion));
        checker.report_structure(block, diagnostic.likely_mistake());
    }
}

/// Reports a component such as `data "hcp-packer-image"`, unless the template only allows releases that need it.
fn report_deprecated_component(
    checker: &mut TableChecker<'_>,
    block: TableItem<'_>,
    label: &Name<'_>,
) {
    if let Some(components) = components_for(block.name())
        && let Some(deprecation) = components.tool_deprecation(&label.text)
        && checker.affected_releases(deprecation) != AffectedReleases::None
    {
        checker.report_structure(
            block,
            deprecated_block::label(label, "component", &deprecation.text),
        );
    }
}

/// Returns the diagnostics for the settings that a block lacks, or that its component does not accept.
fn check_against_schema(
    checker: &TableChecker<'_>,
    block: TableItem<'_>,
    settings: BodyId,
) -> Vec<Diagnostic> {
    // An `override`, or a `source` block in a build, can add settings.
    let may_be_set_elsewhere = block.attribute("override").is_some()
        || (block.name() == "source" && checker.unit.has("build.source"));

    let mut diagnostics =
        COMPONENTS.check_block(settings, block.node.document(), &block.node.to_block());
    diagnostics.retain(|diagnostic| {
        if [missing_attribute::NAME, attribute_group::NAME].contains(&diagnostic.lint) {
            !may_be_set_elsewhere
        } else {
            !is_in_common_setting(block, diagnostic)
        }
    });
    diagnostics
}

/// Checks whether a diagnostic is in a setting that belongs to Packer, and that all components accept.
fn is_in_common_setting(block: TableItem<'_>, diagnostic: &Diagnostic) -> bool {
    block
        .children()
        .filter(|item| item.rules.is_some() || item.name().starts_with("packer_"))
        .any(|item| item.node.extent().covers(diagnostic.span))
}

/// Returns the diagnostics for settings of the wrong type, and for scripts that conflict.
fn check_values<'a>(
    checker: &mut TableChecker<'a>,
    block: TableItem<'a>,
    settings: BodyId,
) -> Vec<Diagnostic> {
    let settings = body(settings);
    let mut diagnostics = Vec::new();
    let mut scripts = Vec::new();

    for attribute in block.children().filter(|item| !item.is_block) {
        let Some(declared) = settings.attribute(attribute.name()) else { continue };
        let Some(rules) = &declared.rules else { continue };

        diagnostics.extend(checker.mismatches(attribute, &rules.of.constraint()));
        if SCRIPTS.contains(&attribute.name()) && has_content(&checker.type_of(attribute)) {
            scripts.push(attribute.key());
        }
    }

    if let [first, second, ..] = scripts[..] {
        diagnostics.push(conflicting_attributes::conflict(first, second));
    }
    diagnostics
}

/// Checks whether a value is certainly a string or a list that is not empty.
fn has_content(value: &Type) -> bool {
    value.as_str().is_some_and(|text| !text.is_empty())
        || value.items().is_some_and(|items| !items.is_empty())
}

/// Returns the settings of the component that a block selects, if it is built in.
pub(super) fn settings(block_type: &str, label: &str) -> Option<&'static Body> {
    settings_id(block_type, label).map(body)
}

fn settings_id(block_type: &str, label: &str) -> Option<BodyId> {
    Some(components_for(block_type)?.block(label)?.body)
}

/// Returns the body whose blocks are the components for a type of block.
fn components_for(block_type: &str) -> Option<&'static Body> {
    let (schema, id) = COMPONENTS.block_body(block_type.trim_start_matches("error-cleanup-"))?;
    Some(schema.body(id))
}

fn body(id: BodyId) -> &'static Body {
    let (schema, _) = COMPONENTS.root();
    schema.body(id)
}
