//! The grammar of Terraform files: schema documents, and the rules that they cannot express.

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
pub(super) use constants::non_constant;
pub(crate) use names::RESERVED;
pub(super) use names::is_provider_name;

use foldhash::HashSet;
use std::path::Path;
use std::sync::LazyLock;

static MODULE: BuiltIn = BuiltIn::new(include_str!("module.schema.hcl"));
static TEST: BuiltIn = BuiltIn::new(include_str!("test.schema.hcl"));
static BACKENDS: BuiltIn = BuiltIn::new(include_str!("backends.schema.hcl"));
static PROVISIONERS: BuiltIn = BuiltIn::new(include_str!("provisioners.schema.hcl"));

const REMOVED_PROVISIONERS: [&str; 4] = ["chef", "habitat", "puppet", "salt-masterless"];

/// Returns the kind of a file, such as `tofu` or `tftest`.
fn kind(path: &Path) -> &str {
    let name = path.file_name().unwrap_or_default().to_str().unwrap_or_default();
    name.rsplit('.').find(|part| !matches!(*part, "json" | "hcl")).unwrap_or_default()
}

/// Returns the grammar of the file at `path`.
pub(crate) fn of_file(path: &Path) -> Option<&'static BuiltIn> {
    match kind(path) {
        "tf" | "tofu" => Some(&MODULE),
        "tftest" | "tofutest" => Some(&TEST),
        _ => None,
    }
}

/// Returns the bodies that the label of a block of this type selects from.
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

/// Returns the keywords of which an attribute must be one.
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
    let is_tofu = kind(path) == "tofu";
    let mut out = Vec::new();
    if let Some(grammar) = of_file(path) {
        out =
            grammar.check(document, &|body, out| Rules { document, role, is_tofu, out }.body(body));
    } else if role == Role::Values {
        Rules { document, role, is_tofu, out: &mut out }.only_attributes(document.root(), &[]);
    }
    if document.is_json() && document.text().starts_with('\u{feff}') {
        out.push(syntax_error::byte_order_mark(Span::new(0, 3)));
    }
    if role == Role::Test {
        // Only Terraform rejects two `run` blocks with one name.
        let is_rejected = |found: &Diagnostic| found.lint != duplicate_labels::NAME;
        out = out
            .into_iter()
            .map(|found| if is_rejected(&found) { found } else { found.warning() })
            .collect();
    }
    // The block that is overridden can set the attribute.
    out.retain(|found| role != Role::Override || found.lint != missing_attribute::NAME);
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
    fn body(&mut self, body: &Visited<'_, 't>) {
        let (Some(block), Some(&block_type)) = (body.block, body.path.last()) else { return };
        self.labels(block);
        self.allow_attribute_named_dynamic(body);
        for (_, attribute) in &body.contents.attributes {
            self.attribute(block_type, attribute);
        }
        match body.path {
            ["locals"] | [.., "variables"] => self.only_attributes(block.body, &[]),
            [.., "required_providers"] => self.required_providers(block),
            [.., "provider_meta"] => self.constant_body(block.body),
            ["provider"] => {
                self.reserved(block, &["count", "depends_on", "source"], &["lifecycle", "locals"]);
            }
            ["resource" | "data" | "ephemeral"] => {
                self.reserved(block, &[], &["locals"]);
                self.enabled(body);
            }
            [.., "module"] => {
                self.only_attributes(block.body, &["_", "lifecycle", "providers"]);
                self.module_source(body.contents);
                self.enabled(body);
            }
            [_, "dynamic"] => self.dynamic(block),
            ["terraform", "backend" | "cloud", ..] => {
                self.selected_by_label(block);
                self.early_body(block.body);
            }
            [outer, "provisioner"] => {
                self.selected_by_label(block);
                self.one_source(block);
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
            ["moved"] => self.moved(body.contents),
            _ => {}
        }
    }

    fn attribute(&mut self, block_type: &str, attribute: &Attribute<'t>) {
        match (block_type, &*attribute.name.text) {
            ("variable" | "output", "type" | "value") => {}
            (_, "depends_on") => self.depends_on(attribute),
            // OpenTofu 1.12 evaluates it.
            (_, "prevent_destroy") if self.is_tofu => {}
            (_, "prevent_destroy") => {
                let found = non_constant(self.document, &attribute.name.text, attribute.value);
                self.out.extend(found.map(|found| found.given(Assumptions::TERRAFORM)));
            }
            ("variable" | "output", _) | (_, "create_before_destroy" | "destroy") => {
                self.constant(attribute);
            }
            (_, "alias") => self.alias(attribute),
            ("module", "source" | "version") => self.early(attribute, true),
            ("provider", "version") | (_, "required_version" | "opentofu") => {
                self.constant(attribute);
                self.version(attribute.value, block_type == "provider");
                if attribute.name.text == "required_version" {
                    self.only_releases(attribute.value);
                }
            }
            (_, "provider") => self.provider(attribute.value),
            (_, "providers") => self.providers(attribute),
            (_, "ignore_changes") => self.ignore_changes(attribute),
            (_, "replace_triggered_by") => self.replace_triggered_by(attribute),
            (_, "expect_failures") | ("plan_options", "target" | "replace") => {
                self.references(attribute);
            }
            (_, "from" | "to" | "target") => self.target(block_type, attribute.value),
            (_, "edition") => {
                self.address(attribute.value, false, "a keyword", |address| {
                    address.steps.len() == 1
                });
            }
            (_, name) => {
                if let Some(words) = keywords(block_type, name) {
                    self.keyword(attribute, words);
                }
            }
        }
    }

    /// Withdraws the diagnostic of an attribute with the name of this block. A provider can define one.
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
    fn only_attributes(&mut self, body: BodyRef<'t>, except: &[&str]) {
        if self.document.is_json() {
            return;
        }
        for item in self.document.plain_items(body) {
            if matches!(item, Item::Block(_)) && !except.contains(&&*item.name().text) {
                self.out.push(unknown_block::not_an_attribute(item.name()));
            }
        }
    }

    /// Reports names that no provider can define.
    fn reserved(&mut self, block: &Block<'t>, attributes: &[&str], blocks: &[&str]) {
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

    fn dynamic(&mut self, block: &Block<'t>) {
        let fixed =
            block.labels.iter().filter(|label| matches!(&*label.text, "lifecycle" | "provisioner"));
        self.out.extend(fixed.map(|label| unknown_block::not_allowed(label, "`dynamic`")));
    }

    /// Reports `enabled` in the `lifecycle` of a block with several instances.
    fn enabled(&mut self, Visited { contents, .. }: &Visited<'_, 't>) {
        let Some(repeated) = contents.attribute("count").or(contents.attribute("for_each")) else {
            return;
        };
        for item in
            contents.blocks("lifecycle").flat_map(|block| self.document.plain_items(block.body))
        {
            if item.name().text == "enabled" {
                self.out.push(conflicting_attributes::conflict(&repeated.name, item.name()));
            }
        }
    }

    /// Reports a provisioner with two sources. Unlike in a schema, one that is `null` does not count.
    fn one_source(&mut self, block: &Block<'t>) {
        let names: &[&str] = match block.labels.first().map(|label| &*label.text) {
            Some("file") => &["source", "content"],
            Some("remote-exec") => &["inline", "script", "scripts"],
            _ => return,
        };
        let is_null = |item: &Node<'_>| item.text(item.value_span()) == "null";
        let items = self.document.items_of(0, block.body).iter();
        let mut sources =
            items.filter(|item| names.iter().any(|name| item.is(name)) && !is_null(item));
        if let (Some(first), Some(second)) = (sources.next(), sources.next()) {
            let is_set = |item: Node<'_>| item.literal().is_some() || item.elements().is_some();
            let diagnostic = conflicting_attributes::conflict(&first.key(), &second.key());
            self.out.push(diagnostic.at_most(Severity::error_if(is_set(first) && is_set(second))));
        }
    }

    /// Checks a backend or a provisioner. Newer versions and plugins can add others.
    fn selected_by_label(&mut self, block: &Block<'t>) {
        let block_type = &*block.block_type.text;
        let (Some(bodies), [label]) = (by_label(block_type), &block.labels[..]) else { return };
        if let Some(found) = bodies.check_as(&label.text, self.document, block) {
            return self.out.extend(found);
        }
        let suggestion = similar_name(&label.text, &bodies.names());
        if REMOVED_PROVISIONERS.contains(&&*label.text) {
            self.out.push(invalid_label::invalid_name(
                label,
                block_type,
                "it was removed in Terraform 0.15",
            ));
        } else if suggestion.is_some() || block_type == "backend" {
            self.out.push(invalid_label::unknown_type(label, block_type, suggestion));
        }
    }
}
