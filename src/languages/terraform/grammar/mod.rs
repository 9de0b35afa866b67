//! The grammar of Terraform files: which blocks and attributes a file can contain.
//!
//! The `*.schema.hcl` files describe the structure. [`GrammarRules`] adds the checks that a schema cannot
//! express, such as that a value is an address or a constant.

mod address_forms;
mod addresses;
pub(crate) mod backend_settings;
mod blocks;
mod constants;
mod keywords;
mod names;
mod requirements;

use super::model::BACKENDS;
use crate::diagnostic::Diagnostic;
use crate::messages::{missing_attribute, unknown_block};
use crate::schema::built_in::{BuiltIn, VisitedBody, mark_release_dependent};
use crate::source::file_types::Role;
use crate::source::path::file_name;
use crate::syntax::document::{Attribute, Block, Document};
use address_forms::AddressForm;
use blocks::{RESERVED_IN_PROVIDER, RESERVED_IN_RESOURCE};
use requirements::VersionSyntax;
use std::path::Path;

pub(crate) use constants::{find_non_constant, find_unavailable_reference};
pub(crate) use keywords::keywords;
pub(crate) use names::RESERVED_VARIABLE_NAMES;
pub(super) use names::is_provider_name;

static MODULE: BuiltIn = BuiltIn::new(include_str!("module.schema.hcl"));
static TEST: BuiltIn = BuiltIn::new(include_str!("test.schema.hcl"));
static QUERY: BuiltIn = BuiltIn::new(include_str!("query.schema.hcl"));
static PROVISIONERS: BuiltIn = BuiltIn::new(include_str!("provisioners.schema.hcl"));

/// Checks the structure of the file at `path`, as far as it does not depend on other files.
pub(crate) fn check_blocks(document: Document<'_>, path: &Path) -> Vec<Diagnostic> {
    let role = Role::of_file(path);

    let mut diagnostics = Vec::new();
    if let Some(grammar) = grammar_of_file(path) {
        let schema_diagnostics = grammar.check(document, &|body, diagnostics| {
            GrammarRules { document, role, diagnostics }.check_body(body);
        });
        diagnostics = schema_diagnostics.into_iter().map(mark_release_dependent).collect();
    } else if role == Role::Values {
        let mut rules = GrammarRules { document, role, diagnostics: &mut diagnostics };
        rules.check_only_attributes(document.root());
    }

    // An override can omit a required attribute, since the block that it overrides can set it.
    if role == Role::Override {
        diagnostics.retain(|diagnostic| diagnostic.lint != missing_attribute::NAME);
    }
    diagnostics
}

/// Returns the grammar of the file at `path`.
pub(crate) fn grammar_of_file(path: &Path) -> Option<&'static BuiltIn> {
    match base_extension(path) {
        "tf" | "tofu" => Some(&MODULE),
        "tftest" | "tofutest" => Some(&TEST),
        "tfquery" => Some(&QUERY),
        _ => None,
    }
}

/// Returns the extension of a file without `.json` or `.hcl`, such as `tftest` for `a.tftest.hcl`.
fn base_extension(path: &Path) -> &str {
    let name = file_name(path).unwrap_or_default().to_str().unwrap_or_default();
    name.rsplit('.').find(|part| !matches!(*part, "json" | "hcl")).unwrap_or_default()
}

/// Returns the schemas of all backends or of all provisioners. The label of a block selects its schema.
pub(crate) fn schemas_by_label(block_type: &str) -> Option<&'static BuiltIn> {
    match block_type {
        "backend" => Some(&BACKENDS),
        "provisioner" => Some(&PROVISIONERS),
        _ => None,
    }
}

/// Checks whether a `connection` block has an argument with this name.
pub(crate) fn is_connection_setting(name: &str) -> bool {
    let Some((schema, resource)) = MODULE.block_body("resource") else { return false };
    let connection = schema.body(resource).block("connection");
    connection.is_some_and(|block| schema.body(block.body).attribute(name).is_some())
}

/// The checks of one body that its schema cannot express.
struct GrammarRules<'a, 't> {
    document: Document<'t>,
    role: Role,
    diagnostics: &'a mut Vec<Diagnostic>,
}

impl<'t> GrammarRules<'_, 't> {
    fn report(&mut self, diagnostic: Diagnostic) {
        self.diagnostics.push(diagnostic);
    }

    /// Applies the rules for a body that the schema has been matched with.
    fn check_body(&mut self, body: &VisitedBody<'_, 't>) {
        let Some(block) = body.block else { return };
        let Some(&block_type) = body.path.last() else { return };

        self.check_labels(block);
        self.allow_attribute_named_dynamic(body);
        if let ["resource" | "data" | "ephemeral" | "module" | "provider"] = body.path {
            self.check_repeated_arguments(block, body);
        }
        for (_, attribute) in &body.contents.attributes {
            self.check_attribute(block_type, attribute);
        }

        self.check_block(block, body);
    }

    /// Applies the rule for a whole block, which depends on the blocks around it.
    fn check_block(&mut self, block: &Block<'t>, body: &VisitedBody<'_, 't>) {
        match body.path {
            ["variable" | "output"] => self.withhold_renames_to_constants(body),
            ["locals"] | [.., "variables"] => self.check_only_attributes(block.body),
            [.., "required_providers"] => self.check_required_providers(block),
            [.., "provider_meta"] => self.check_constant_body(block.body),
            ["provider"] => self.check_reserved_names(block, &RESERVED_IN_PROVIDER),
            ["resource" | "data" | "ephemeral"] => {
                self.check_reserved_names(block, &RESERVED_IN_RESOURCE);
                self.check_enabled_conflict(body);
            }
            [.., "module"] => {
                // The block `_` sets variables that have the name of a meta-argument.
                self.check_only_attributes_except(block.body, &["_", "lifecycle", "providers"]);
                self.check_module_source(body.contents);
                self.check_enabled_conflict(body);
            }
            [_, "dynamic"] => self.check_dynamic_label(block),
            ["terraform", "backend" | "cloud", ..] => {
                self.check_against_label_schema(block);
                self.check_init_body(block.body);
            }
            [parent_type, "provisioner"] => {
                self.check_against_label_schema(block);
                self.check_provisioner_source(block);
                if *parent_type == "removed" {
                    self.require_when(block, body.contents);
                }
            }
            ["moved" | "removed" | "import" | "check"] if self.role == Role::Override => {
                self.report(unknown_block::not_allowed(&block.block_type, "an override file"));
            }
            ["moved"] => self.check_moved(body.contents),
            _ => {}
        }
    }

    /// Applies the rule for the value of an attribute, if it has one.
    fn check_attribute(&mut self, block_type: &str, attribute: &Attribute<'t>) {
        match (block_type, &*attribute.name.text) {
            // All other attributes of variables and outputs must be constant, except for `depends_on`.
            ("variable" | "output", "type" | "value") => {}
            (_, "depends_on") => self.check_depends_on(attribute),
            ("variable" | "output", _) | (_, "create_before_destroy" | "destroy") => {
                self.check_constant(attribute);
            }
            (_, "alias") => self.check_alias(attribute),
            ("module", "source" | "version") => {
                self.check_init_value(&attribute.name.text, attribute.value);
            }
            ("provider", "version") => {
                self.check_constant(attribute);
                self.check_version(attribute.value, VersionSyntax::Strict);
            }
            (_, "required_version") => {
                self.check_constant(attribute);
                self.check_version(attribute.value, VersionSyntax::Lenient);
                self.check_no_prerelease(attribute.value);
            }
            (_, "opentofu") => {
                self.check_constant(attribute);
                self.check_version(attribute.value, VersionSyntax::Lenient);
            }
            (_, "provider") => self.check_provider_reference(attribute.value),
            (_, "providers") => self.check_providers_argument(attribute),
            ("action_trigger", "events") => self.check_events(attribute),
            ("action_trigger", "actions") => self.check_actions(attribute),
            (_, "ignore_changes") => self.check_ignore_changes(attribute),
            (_, "replace_triggered_by") => self.check_replace_triggered_by(attribute),
            (_, "expect_failures") | ("plan_options", "target" | "replace") => {
                self.check_references(attribute);
            }
            (_, "from" | "to" | "target") => self.check_target(block_type, attribute.value),
            (_, "edition") => {
                self.check_address(attribute.value, AddressForm::Keyword);
            }
            (_, name) => {
                if let Some(accepted_keywords) = keywords(block_type, name) {
                    self.check_keyword(attribute, accepted_keywords);
                }
            }
        }
    }
}
