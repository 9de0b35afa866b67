//! The grammar of Terraform files: which blocks and attributes a file can contain.
//!
//! The `*.schema.hcl` files describe the structure. [`Rules`] adds the checks that a schema cannot
//! express, such as that a value is an address or a constant.

mod addresses;
mod constants;
mod names;
mod requirements;

use super::Role;
use crate::diagnostic::{Assumptions, Diagnostic, Severity};
use crate::messages::{
    conflicting_attributes, duplicate_labels, invalid_label, missing_attribute, syntax_error,
    unknown_attribute, unknown_block,
};
use crate::schema::built_in::{BuiltIn, Visited};
use crate::schema::match_body::Fault;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::{Attribute, Block, BodyRef, Document, Item, Node};
use crate::types::infer_constant;
use addresses::Quotes;
use constants::Variables;
use foldhash::HashSet;
use requirements::VersionSyntax;
use std::path::Path;
use std::sync::LazyLock;

pub(super) use constants::non_constant;
pub(crate) use names::RESERVED;
pub(super) use names::is_provider_name;

static MODULE: BuiltIn = BuiltIn::new(include_str!("module.schema.hcl"));
static TEST: BuiltIn = BuiltIn::new(include_str!("test.schema.hcl"));
static BACKENDS: BuiltIn = BuiltIn::new(include_str!("backends.schema.hcl"));
static PROVISIONERS: BuiltIn = BuiltIn::new(include_str!("provisioners.schema.hcl"));

const REMOVED_PROVISIONERS: [&str; 4] = ["chef", "habitat", "puppet", "salt-masterless"];

const BYTE_ORDER_MARK: char = '\u{feff}';

/// Returns the extension of a file without `.json` or `.hcl`, such as `tftest` for `a.tftest.hcl`.
fn file_kind(path: &Path) -> &str {
    let name = path.file_name().unwrap_or_default().to_str().unwrap_or_default();
    name.rsplit('.').find(|part| !matches!(*part, "json" | "hcl")).unwrap_or_default()
}

/// Returns the grammar of the file at `path`.
pub(crate) fn of_file(path: &Path) -> Option<&'static BuiltIn> {
    match file_kind(path) {
        "tf" | "tofu" => Some(&MODULE),
        "tftest" | "tofutest" => Some(&TEST),
        _ => None,
    }
}

/// Returns the schemas of all backends or of all provisioners. The label of a block selects one.
pub(crate) fn by_label(block_type: &str) -> Option<&'static BuiltIn> {
    match block_type {
        "backend" => Some(&BACKENDS),
        "provisioner" => Some(&PROVISIONERS),
        _ => None,
    }
}

/// Checks whether any backend has a setting with this name.
pub(crate) fn is_backend_setting(name: &str) -> bool {
    static NAMES: LazyLock<HashSet<&str>> = LazyLock::new(|| {
        let backends = BACKENDS.names().into_iter().filter_map(|backend| BACKENDS.named(backend));
        let settings = backends.flat_map(|(schema, body)| &schema.body(body).items);
        settings.map(|setting| &**setting.key().1).collect()
    });
    NAMES.contains(name)
}

/// Returns the keywords that an attribute accepts, if it only accepts keywords.
pub(crate) fn keywords(block_type: &str, attribute: &str) -> Option<&'static [&'static str]> {
    Some(match (block_type, attribute) {
        ("provisioner", "when") => &["create", "destroy"],
        ("provisioner", "on_failure") => &["continue", "fail"],
        ("run", "command") | (_, "override_during") => &["plan", "apply"],
        ("plan_options", "mode") => &["normal", "refresh-only"],
        _ => return None,
    })
}

/// Checks the structure of the file at `path`, as far as it does not depend on other files.
pub fn check_blocks(document: Document<'_>, path: &Path) -> Vec<Diagnostic> {
    let role = Role::of_file(path);
    let is_tofu = file_kind(path) == "tofu";

    let mut out = Vec::new();
    if let Some(grammar) = of_file(path) {
        out = grammar
            .check(document, &|body, out| Rules { document, role, is_tofu, out }.check_body(body));
    } else if role == Role::Values {
        Rules { document, role, is_tofu, out: &mut out }
            .check_only_attributes(document.root(), &[]);
    }

    if document.is_json() && document.text().starts_with(BYTE_ORDER_MARK) {
        out.push(syntax_error::byte_order_mark(Span::new(0, BYTE_ORDER_MARK.len_utf8())));
    }

    if role == Role::Test {
        // Two `run` blocks with one name are only a warning, because OpenTofu accepts them.
        let downgrade_duplicate = |found: Diagnostic| {
            if found.lint == duplicate_labels::NAME { found.warning() } else { found }
        };
        out = out.into_iter().map(downgrade_duplicate).collect();
    }
    if role == Role::Override {
        // An override can omit a required attribute, since the block that it overrides can set it.
        out.retain(|found| found.lint != missing_attribute::NAME);
    }
    out
}

/// The checks of one body.
struct Rules<'a, 't> {
    document: Document<'t>,
    role: Role,
    /// Whether only OpenTofu reads the file.
    is_tofu: bool,
    out: &'a mut Vec<Diagnostic>,
}

impl<'t> Rules<'_, 't> {
    /// Applies the rules for a body that the schema has been matched with.
    fn check_body(&mut self, body: &Visited<'_, 't>) {
        let (Some(block), Some(&block_type)) = (body.block, body.path.last()) else { return };

        self.check_labels(block);
        self.allow_attribute_named_dynamic(body);
        for (_, attribute) in &body.contents.attributes {
            self.check_attribute(block_type, attribute);
        }

        match body.path {
            ["locals"] | [.., "variables"] => self.check_only_attributes(block.body, &[]),
            [.., "required_providers"] => self.check_required_providers(block),
            [.., "provider_meta"] => self.check_constant_body(block.body),
            ["provider"] => {
                let attributes = ["count", "depends_on", "source"];
                let blocks = ["lifecycle", "locals"];
                self.check_reserved_names(block, &attributes, &blocks);
            }
            ["resource" | "data" | "ephemeral"] => {
                self.check_reserved_names(block, &[], &["locals"]);
                self.check_enabled_conflict(body);
            }
            [.., "module"] => {
                // The block `_` sets variables that have the name of a meta-argument.
                self.check_only_attributes(block.body, &["_", "lifecycle", "providers"]);
                self.check_module_source(body.contents);
                self.check_enabled_conflict(body);
            }
            [_, "dynamic"] => self.check_dynamic_label(block),
            ["terraform", "backend" | "cloud", ..] => {
                self.check_against_label_schema(block);
                self.check_init_body(block.body);
            }
            [outer, "provisioner"] => {
                self.check_against_label_schema(block);
                self.check_provisioner_source(block);
                // A provisioner of a removed resource can only run when the resource is destroyed.
                if *outer == "removed" && !body.contents.stands("when") {
                    self.out.push(missing_attribute::missing(
                        block.header,
                        "when",
                        Some(block_type),
                        "when = destroy",
                    ));
                }
            }
            ["moved" | "removed" | "import" | "check"] if self.role == Role::Override => {
                self.out.push(unknown_block::not_allowed(&block.block_type, "an override file"));
            }
            ["moved"] => self.check_moved(body.contents),
            _ => {}
        }
    }

    /// Applies the rule for the value of an attribute, if it has one.
    fn check_attribute(&mut self, block_type: &str, attribute: &Attribute<'t>) {
        match (block_type, &*attribute.name.text) {
            // Unlike the other attributes of these blocks, they need not be constant.
            ("variable" | "output", "type" | "value") => {}
            (_, "depends_on") => self.check_depends_on(attribute),
            // OpenTofu 1.12 evaluates `prevent_destroy`, but Terraform requires a constant.
            (_, "prevent_destroy") if self.is_tofu => {}
            (_, "prevent_destroy") => {
                let found = non_constant(self.document, &attribute.name.text, attribute.value);
                self.out.extend(found.map(|found| found.given(Assumptions::TERRAFORM)));
            }
            ("variable" | "output", _) | (_, "create_before_destroy" | "destroy") => {
                self.check_constant(attribute);
            }
            (_, "alias") => self.check_alias(attribute),
            ("module", "source" | "version") => {
                self.check_init_value(attribute, Variables::Allowed);
            }
            ("provider", "version") | (_, "required_version" | "opentofu") => {
                let syntax = match block_type {
                    "provider" => VersionSyntax::Strict,
                    _ => VersionSyntax::Lenient,
                };
                self.check_constant(attribute);
                self.check_version(attribute.value, syntax);
                if attribute.name.text == "required_version" {
                    self.check_no_prerelease(attribute.value);
                }
            }
            (_, "provider") => self.check_provider_reference(attribute.value),
            (_, "providers") => self.check_providers_argument(attribute),
            (_, "ignore_changes") => self.check_ignore_changes(attribute),
            (_, "replace_triggered_by") => self.check_replace_triggered_by(attribute),
            (_, "expect_failures") | ("plan_options", "target" | "replace") => {
                self.check_references(attribute);
            }
            (_, "from" | "to" | "target") => self.check_target(block_type, attribute.value),
            (_, "edition") => {
                self.expect_address(attribute.value, Quotes::Rejected, "a keyword", |address| {
                    address.steps.len() == 1
                });
            }
            (_, name) => {
                if let Some(words) = keywords(block_type, name) {
                    self.check_keyword(attribute, words);
                }
            }
        }
    }

    /// Removes the diagnostic for `dynamic = …`. The grammar only knows `dynamic` blocks, but a provider
    /// can define an attribute with that name.
    fn allow_attribute_named_dynamic(&mut self, body: &Visited<'_, 't>) {
        for fault in &body.contents.faults {
            if let Fault::NotAnAttribute(attribute, _) = fault
                && attribute.name.text == "dynamic"
            {
                self.out.retain(|found| found.span != attribute.name.span);
            }
        }
    }

    /// Reports the blocks in a body whose attributes have arbitrary names.
    fn check_only_attributes(&mut self, body: BodyRef<'t>, except: &[&str]) {
        if self.document.is_json() {
            return;
        }
        for item in self.document.plain_items(body) {
            if matches!(item, Item::Block(_)) && !except.contains(&&*item.name().text) {
                self.out.push(unknown_block::not_an_attribute(item.name()));
            }
        }
    }

    /// Reports the `attributes` and `blocks` that Terraform reserves, so that no provider can define them.
    fn check_reserved_names(&mut self, block: &Block<'t>, attributes: &[&str], blocks: &[&str]) {
        let place = || format!("`{}`", block.block_type.text);
        for item in self.document.items_of(0, block.body).iter() {
            let reserved = if item.is_block() { blocks } else { attributes };
            if !reserved.iter().any(|name| item.is(name)) {
                continue;
            }
            self.out.push(if item.is_block() {
                unknown_block::not_allowed(&item.key(), &place())
            } else {
                unknown_attribute::not_allowed(&item.key(), &place())
            });
        }
    }

    /// Reports a `dynamic` block that generates `lifecycle` or `provisioner` blocks.
    fn check_dynamic_label(&mut self, block: &Block<'t>) {
        for label in &block.labels {
            if matches!(&*label.text, "lifecycle" | "provisioner") {
                self.out.push(unknown_block::not_allowed(label, "`dynamic`"));
            }
        }
    }

    /// Reports `enabled` in the `lifecycle` of a block with `count` or `for_each`.
    fn check_enabled_conflict(&mut self, Visited { contents, .. }: &Visited<'_, 't>) {
        let Some(repetition) = contents.attribute("count").or(contents.attribute("for_each"))
        else {
            return;
        };

        for lifecycle in contents.blocks("lifecycle") {
            for item in self.document.plain_items(lifecycle.body) {
                if item.name().text == "enabled" {
                    self.out.push(conflicting_attributes::conflict(&repetition.name, item.name()));
                }
            }
        }
    }

    /// Reports a provisioner with two sources, such as `source` and `content`. The schema cannot express
    /// this, because a source that is `null` does not count.
    fn check_provisioner_source(&mut self, block: &Block<'t>) {
        let names: &[&str] = match block.labels.first().map(|label| &*label.text) {
            Some("file") => &["source", "content"],
            Some("remote-exec") => &["inline", "script", "scripts"],
            _ => return,
        };

        let is_null = |item: &Node<'_>| infer_constant(*item).of.is_null();
        let items = self.document.items_of(0, block.body).iter();
        let mut sources =
            items.filter(|item| names.iter().any(|name| item.is(name)) && !is_null(item));
        if let (Some(first), Some(second)) = (sources.next(), sources.next()) {
            // It is only an error for literals and lists. Any other expression may evaluate to `null`.
            let is_set = |item: Node<'_>| item.literal().is_some() || item.elements().is_some();
            let diagnostic = conflicting_attributes::conflict(&first.key(), &second.key());
            self.out.push(diagnostic.at_most(Severity::error_if(is_set(first) && is_set(second))));
        }
    }

    /// Checks a backend or a provisioner against the schema that its label selects.
    fn check_against_label_schema(&mut self, block: &Block<'t>) {
        let block_type = &*block.block_type.text;
        let (Some(schemas), [label]) = (by_label(block_type), &block.labels[..]) else { return };
        if let Some(found) = schemas.check_as(&label.text, self.document, block) {
            return self.out.extend(found);
        }

        let suggestion = similar_name(&label.text, &schemas.names());
        if block_type == "provisioner" && REMOVED_PROVISIONERS.contains(&&*label.text) {
            self.out.push(invalid_label::invalid_name(
                label,
                block_type,
                "it was removed in Terraform 0.15",
            ));
        } else if suggestion.is_some() || block_type == "backend" {
            // A plugin can add a provisioner, so an unknown one is only reported if it looks like a typo.
            self.out.push(invalid_label::unknown_type(label, block_type, suggestion));
        }
    }
}
