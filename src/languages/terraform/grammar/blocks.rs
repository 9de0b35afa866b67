//! Checks which items a block can contain or combine, and which type its label can select.

use super::{GrammarRules, schemas_by_label};
use crate::diagnostic::Assumptions;
use crate::diagnostic::Severity;
use crate::messages::{
    conflicting_attributes, duplicate_attribute, invalid_label, missing_attribute,
    unknown_attribute, unknown_block,
};
use crate::schema::built_in::VisitedBody;
use crate::schema::match_body::form_fixes::block_to_attribute;
use crate::schema::match_body::{BodyContents, Fault};
use crate::semantic::types::infer_constant;
use crate::suggest::similar_name;
use crate::syntax::document::{Block, BodyRef, Node};
use crate::syntax::duplicates::for_each_twice;
use foldhash::HashSet;
use std::cell::LazyCell;

/// The provisioners that Terraform 0.15 has removed.
const REMOVED_PROVISIONERS: [&str; 4] = ["chef", "habitat", "puppet", "salt-masterless"];

/// The names that Terraform reserves in a block, so that no provider can define them.
pub(super) struct ReservedNames {
    attributes: &'static [&'static str],
    blocks: &'static [&'static str],
}

pub(super) const RESERVED_IN_PROVIDER: ReservedNames = ReservedNames {
    attributes: &["count", "depends_on", "source"],
    blocks: &["lifecycle", "locals"],
};

pub(super) const RESERVED_IN_RESOURCE: ReservedNames =
    ReservedNames { attributes: &[], blocks: &["locals"] };

impl<'t> GrammarRules<'_, 't> {
    /// Removes the diagnostic for `dynamic = …`. The grammar only knows `dynamic` blocks, but a provider
    /// can define an attribute with that name.
    pub(super) fn allow_attribute_named_dynamic(&mut self, body: &VisitedBody<'_, 't>) {
        for fault in &body.contents.faults {
            if let Fault::NotAnAttribute(attribute, _) = fault
                && attribute.name.text == "dynamic"
            {
                self.diagnostics.retain(|diagnostic| diagnostic.span != attribute.name.span);
            }
        }
    }

    /// Reports the blocks in a body whose attributes have arbitrary names, such as the body of `locals`.
    pub(super) fn check_only_attributes(&mut self, body: BodyRef<'t>) {
        self.check_only_attributes_except(body, &[]);
    }

    /// Like [`Self::check_only_attributes`], but accepts blocks of the `allowed_types`.
    pub(super) fn check_only_attributes_except(
        &mut self,
        body: BodyRef<'t>,
        allowed_types: &[&str],
    ) {
        // JSON does not show whether an object is a block or a value.
        if self.document.is_json() {
            return;
        }

        // Several items with one name would have to be merged, so they get no fix.
        let document = self.document;
        let repeated_names = LazyCell::new(|| {
            let mut seen = HashSet::default();
            let names = document.items_in(body).iter().map(Node::name);
            names.filter(|name| !seen.insert(name.clone())).collect::<HashSet<_>>()
        });

        let is_unexpected =
            |item: &Node<'_>| item.is_block() && !allowed_types.contains(&&*item.name());
        for block in document.items_in(body).iter().filter(is_unexpected).map(Node::to_block) {
            let edit = block_to_attribute(&block, document)
                .filter(|_| !repeated_names.contains(&block.block_type.text));
            self.report(
                unknown_block::block_as_attribute(&block.block_type, &block.labels)
                    .fix_from_help(edit),
            );
        }
    }

    /// Reports the repeated keys in a JSON block that are not in its schema, such as the arguments of a resource.
    pub(super) fn check_repeated_arguments(
        &mut self,
        block: &Block<'t>,
        body: &VisitedBody<'_, 't>,
    ) {
        if !self.document.is_json() {
            return;
        }

        let is_declared =
            |item: &Node<'_>| body.contents.declared.attribute(&item.name()).is_some();
        let names: Vec<_> = self
            .document
            .items_in(block.body)
            .iter()
            .filter(|item| !item.is_block() && !is_declared(item))
            .map(|item| (item.name(), item.key().span))
            .collect();

        for_each_twice(&names, |name, first, repeated| {
            self.report(duplicate_attribute::duplicate(name, first, repeated));
        });
    }

    /// Reports the attributes and blocks that have a reserved name.
    pub(super) fn check_reserved_names(&mut self, block: &Block<'t>, reserved: &ReservedNames) {
        let parent = || format!("`{}`", block.block_type.text);
        for item in self.document.items_in(block.body).iter() {
            if item.is_block() {
                if reserved.blocks.iter().any(|name| item.is(name)) {
                    self.report(unknown_block::not_allowed(&item.key(), &parent()));
                }
            } else if reserved.attributes.iter().any(|name| item.is(name)) {
                self.report(unknown_attribute::not_allowed(&item.key(), &parent()));
            }
        }
    }

    /// Reports a `dynamic` block that generates `lifecycle` or `provisioner` blocks.
    pub(super) fn check_dynamic_label(&mut self, block: &Block<'t>) {
        for label in &block.labels {
            if matches!(&*label.text, "lifecycle" | "provisioner") {
                self.report(unknown_block::not_allowed(label, "`dynamic`"));
            }
        }
    }

    /// Reports `enabled` in the `lifecycle` of a block with `count` or `for_each`.
    pub(super) fn check_enabled_conflict(
        &mut self,
        VisitedBody { contents, .. }: &VisitedBody<'_, 't>,
    ) {
        let Some(repetition) = contents.attribute("count").or(contents.attribute("for_each"))
        else {
            return;
        };

        for lifecycle in contents.blocks("lifecycle") {
            for item in self.document.items_in(lifecycle.body).iter().filter(|it| it.is("enabled"))
            {
                self.report(conflicting_attributes::conflict(&repetition.name, &item.key()));
            }
        }
    }

    /// Reports a provisioner with two sources, such as `source` and `content`. The schema cannot express
    /// this, because a source that is `null` does not count.
    pub(super) fn check_provisioner_source(&mut self, block: &Block<'t>) {
        let source_names: &[&str] = match block.labels.first().map(|label| &*label.text) {
            Some("file") => &["source", "content"],
            Some("remote-exec") => &["inline", "script", "scripts"],
            _ => return,
        };

        let is_null = |item: &Node<'_>| infer_constant(*item).value.is_null();
        let items = self.document.items_in(block.body).iter();
        let mut sources =
            items.filter(|item| source_names.iter().any(|name| item.is(name)) && !is_null(item));
        let Some(first) = sources.next() else { return };
        let Some(second) = sources.next() else { return };

        // The conflict is only an error for literals and lists. Any other expression may evaluate to `null`.
        let is_never_null = |item: Node<'_>| item.literal().is_some() || item.elements().is_some();
        let severity = Severity::error_if(is_never_null(first) && is_never_null(second));
        let diagnostic = conflicting_attributes::conflict(&first.key(), &second.key());
        self.report(diagnostic.at_most(severity));
    }

    /// Reports a provisioner in a `removed` block that lacks `when`. Such a provisioner can only run when
    /// the resource is destroyed, which is not the default.
    pub(super) fn require_when(&mut self, block: &Block<'t>, contents: &BodyContents<'t, '_>) {
        // A misspelled `when` counts as present, since it has a diagnostic of its own.
        if contents.mentions("when") {
            return;
        }

        let example = "when = destroy";
        self.report(missing_attribute::missing(block.header, "when", Some("provisioner"), example));
    }

    /// Checks a backend or a provisioner against the schema that its label selects.
    pub(super) fn check_against_label_schema(&mut self, block: &Block<'t>) {
        let block_type = &*block.block_type.text;
        let Some(schemas) = schemas_by_label(block_type) else { return };
        let [label] = &block.labels[..] else { return };

        if let Some(diagnostics) = schemas.check_as(&label.text, self.document, block) {
            self.diagnostics.extend(diagnostics);
            return;
        }

        let suggestion = similar_name(&label.text, &schemas.block_types());
        if block_type == "provisioner" && REMOVED_PROVISIONERS.contains(&&*label.text) {
            let reason = "it was removed in Terraform 0.15";
            let help = "run the tool with a `remote-exec` or `local-exec` provisioner";
            let diagnostic = invalid_label::invalid_name(label, block_type, reason).help(help);
            self.report(diagnostic.given(Assumptions::TERRAFORM_0_15));
        } else if suggestion.is_some() || block_type == "backend" {
            // A plugin can add a provisioner, so an unknown provisioner is only reported if it looks like a typo.
            self.report(invalid_label::unknown_type(label, block_type, suggestion));
        }
    }
}
