//! Reports the unknown, missing and repeated items in the body of a resource or `provider` block.
//!
//! The schema validator calls such a mistake a *fault*. The validator does not know meta-arguments, `dynamic` blocks
//! or override files, so its list of faults is adjusted first.
//!
//! ```hcl
//! resource "aws_security_group" "web" {
//!   count = 2               # unknown to the validator, but Terraform defines it
//!   dynamic "ingress" { … } # unknown too, and may generate a block that seems to be missing
//! }
//! ```

use super::bodies::{BodyChecker, MatchedBody, OverrideRole, as_static_block};
use super::unknown_names::SchemaVerdict;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::name_remedies::name_remedy;
use crate::diagnostic::omission::SchemaLimit;
use crate::diagnostic::verdict::Verdict;
use crate::messages::unknown_attribute::{NameAlternatives, UnknownItem, UnknownNameHint};
use crate::messages::{too_few_blocks, too_many_blocks};
use crate::providers::{DefinitionKind, Flags, SchemaMember, is_misspelled};
use crate::schema::match_body::form_fixes::{attribute_to_block, block_to_attribute};
use crate::schema::match_body::{self, BodyContents, Fault, FaultContext};
use crate::semantic::types::CollectionKind;
use crate::span::Name;
use crate::suggest::similar_name;
use crate::syntax::document::{Block, DynamicNode, Node};
use crate::text::listed;
use std::iter;
use std::sync::Arc;

/// Arguments that belong in a `lifecycle` block.
const LIFECYCLE_ARGUMENTS: [&str; 4] =
    ["create_before_destroy", "ignore_changes", "prevent_destroy", "replace_triggered_by"];

/// The meta-arguments that are blocks.
const META_BLOCKS: [&str; 3] = ["lifecycle", "provisioner", "connection"];

/// Maximum number of longer names that are suggested for an unknown one.
const MAX_LONGER_NAMES: usize = 3;

/// The special blocks that a body contains.
struct SpecialBlocks<'a, 'm> {
    dynamic_blocks: &'a [DynamicNode<'m>],
    /// Whether there is a `_` block, whose arguments count as arguments of the body.
    has_escaping_block: bool,
}

impl<'m> BodyChecker<'_, 'm> {
    /// Returns the `contents` of a block without the faults that Terraform accepts, and with faults for invalid
    /// labels of `dynamic` blocks. Also returns these `dynamic` blocks.
    pub(super) fn apply_language_rules<'s>(
        &self,
        block: &Block<'m>,
        mut contents: BodyContents<'m, 's>,
    ) -> (BodyContents<'m, 's>, Vec<DynamicNode<'m>>) {
        // The validator rejects all special blocks, so a body without faults has none.
        if contents.faults.is_empty() {
            return (contents, Vec::new());
        }

        let has_escaping_block =
            contents.faults.iter().any(|fault| rejected_name(fault) == Some("_"));
        let mut dynamic_blocks = Vec::new();
        if contents.faults.iter().any(|fault| self.is_about_dynamic_block(fault)) {
            let items = self.document.items_of(self.file, block.body);
            dynamic_blocks.extend(items.iter().flat_map(Node::dynamic_blocks));
        }

        // No provider defines meta-arguments and `dynamic` blocks, but Terraform does.
        contents.faults.retain(|fault| {
            !self.is_about_dynamic_block(fault) && !self.is_about_meta_argument(fault)
        });
        for dynamic in &dynamic_blocks {
            if let Some(fault) = find_label_fault(dynamic, &contents) {
                contents.faults.push(fault);
            }
        }

        let special_blocks = SpecialBlocks { dynamic_blocks: &dynamic_blocks, has_escaping_block };
        self.remove_count_faults(&mut contents, &special_blocks);
        (contents, dynamic_blocks)
    }

    fn is_about_dynamic_block(&self, fault: &Fault<'m, '_>) -> bool {
        // In JSON, a block looks like an attribute.
        let may_be_block = matches!(fault, Fault::NotABlock(..) | Fault::UnknownBlock(_))
            || self.document.is_json();
        may_be_block && rejected_name(fault) == Some("dynamic")
    }

    fn is_about_meta_argument(&self, fault: &Fault<'m, '_>) -> bool {
        rejected_name(fault).is_some_and(|name| self.meta_arguments().contains(&name))
    }

    /// Removes the faults of missing and surplus items if other sources can add to the body or replace its
    /// blocks: `dynamic` blocks, the escaping block `_`, or override files.
    fn remove_count_faults(
        &self,
        contents: &mut BodyContents<'m, '_>,
        special_blocks: &SpecialBlocks<'_, 'm>,
    ) {
        let declared = contents.declared;
        // A `dynamic` block with a misspelled label counts too. The label is already reported, so the
        // intended item is not also reported as missing.
        let is_generated = |name: &str| {
            special_blocks.dynamic_blocks.iter().any(|dynamic| {
                let label = &*dynamic.label.text;
                label == name || (declared.block(label).is_none() && is_misspelled(label, name))
            })
        };

        let is_merged = self.is_outermost() && self.override_role != OverrideRole::Unaffected;
        // Required arguments can be set elsewhere: in the `_` block, in the block that this one overrides, or
        // for a provider in the environment or at a prompt.
        let is_partial = special_blocks.has_escaping_block
            || (self.is_outermost() && self.override_role == OverrideRole::Overrides)
            || self.schema_fit.kind == DefinitionKind::Configuration;

        contents.faults.retain(|fault| match fault {
            Fault::MissingAttribute(attribute) => !is_partial && !is_generated(&attribute.name),
            Fault::TooFewBlocks(block) => {
                !is_merged && !is_partial && !is_generated(&block.block_type)
            }
            Fault::TooManyBlocks { .. } => !is_merged,
            // Duplicates are already reported: by the syntax check in native syntax, and by the grammar in the
            // outermost block.
            Fault::DuplicateAttribute { .. } => self.document.is_json() && !self.is_outermost(),
            _ => true,
        });
    }

    /// Reports the faults of a body. Records an unknown name as unchecked if a newer version may have it.
    pub(super) fn report_faults(&mut self, matched_body: &MatchedBody<'_, 'm>) {
        let taken_names = matched_body.contents.taken_names();
        let faults = &matched_body.contents.faults;
        let verdicts: Vec<_> = faults
            .iter()
            .map(|fault| self.judge_fault(fault, matched_body, &taken_names))
            .collect();
        let may_have_replacement =
            iter::zip(faults, &verdicts).any(|(fault, verdict)| self.may_be_new(fault, verdict));

        for (fault, verdict) in iter::zip(faults, verdicts) {
            let is_missing = matches!(fault, Fault::MissingAttribute(_) | Fault::TooFewBlocks(_));
            let mut diagnostic = match verdict {
                Verdict::Passed => continue,
                Verdict::Failed(diagnostic) if is_missing && may_have_replacement => {
                    diagnostic.caution()
                }
                Verdict::Failed(diagnostic) => diagnostic,
                Verdict::Undecided(name) => {
                    self.record_unchecked(rejected_name(fault), name.limit);
                    let Some(warning) = name.warning else { continue };
                    warning
                }
            };

            if let Fault::UnknownAttribute(attribute) = fault {
                self.record_suggestion(attribute, &mut diagnostic, matched_body.member);
            }
            match fault.misplaced_name() {
                Some(name) => self.report_item(&name.text, diagnostic),
                None => self.report(diagnostic),
            }
        }
    }

    /// Checks whether a fault is a name that probably comes from a newer release, which is known to be in use. Such an
    /// item may have replaced a required one.
    fn may_be_new(&self, fault: &Fault<'m, '_>, verdict: &SchemaVerdict) -> bool {
        self.schema_fit.provider.may_have_newer_names()
            && fault.unknown_name().is_some()
            && matches!(verdict, Verdict::Undecided(name) if name.warning.is_none())
    }

    /// Returns the verdict on a fault. The `taken_names` must not be suggested, for example because they are
    /// already set.
    fn judge_fault(
        &self,
        fault: &Fault<'m, '_>,
        matched_body: &MatchedBody<'_, 'm>,
        taken_names: &[&str],
    ) -> SchemaVerdict {
        // The diagnostic of another fault covers this fault.
        let Some(diagnostic) = self.base_diagnostic(fault, matched_body, taken_names) else {
            return Verdict::Passed;
        };

        match fault {
            Fault::UnknownAttribute(attribute) if self.belongs_in_lifecycle(&attribute.name) => {
                // This is wrong in every version of the provider, so the message does not name a schema.
                let help = format!("move `{}` to a `lifecycle` block", attribute.name.text);
                Verdict::Failed(diagnostic.help(help))
            }
            Fault::UnknownAttribute(_) | Fault::UnknownBlock(_) => {
                self.complete_unknown_name(diagnostic, fault, matched_body)
            }
            Fault::NotABlock(..) | Fault::NotAnAttribute(..) => {
                let edit = self.form_fix(fault, matched_body);
                Verdict::Failed(self.schema_fit.adjust_shape_error(diagnostic.fix_from_help(edit)))
            }
            // A variant such as `google-beta` is checked against the schema of `google`. The variant can
            // require fewer items, and allow more blocks.
            Fault::MissingAttribute(_) | Fault::TooFewBlocks(_) | Fault::TooManyBlocks { .. }
                if self.schema_fit.provider.is_of_variant =>
            {
                let schema = self.schema_fit.provider.label.clone();
                Verdict::Undecided(SchemaLimit::RequirementInVariant { schema }.into())
            }
            // CDK bindings only show a limit of 1. Any other limit comes from an earlier release.
            Fault::TooManyBlocks { declared, .. }
                if declared.max.is_some_and(|max| max > 1)
                    && self.schema_fit.provider.is_from_bindings() =>
            {
                Verdict::Failed(self.schema_fit.adjust_rule_violation(diagnostic))
            }
            _ => Verdict::Failed(self.schema_fit.adjust_error(diagnostic)),
        }
    }

    /// Returns the diagnostic for a fault, without regard to the version of the provider.
    fn base_diagnostic(
        &self,
        fault: &Fault<'m, '_>,
        matched_body: &MatchedBody<'_, 'm>,
        taken_names: &[&str],
    ) -> Option<Diagnostic> {
        let MatchedBody { block, schema, contents, .. } = matched_body;
        let block_type = Some(matched_body.name);

        match fault {
            Fault::TooManyBlocks { declared, first, again } => {
                let name = &declared.block_type;
                let max = declared.max?;

                // Only the first block beyond the limit is reported.
                let first_surplus = contents.blocks(name).nth(max)?;
                if first_surplus.span != again.span {
                    return None;
                }

                let counts = (contents.blocks(name).count(), max);
                let diagnostic =
                    too_many_blocks::too_many(again.header, name, block_type, counts, None);
                Some(diagnostic.related(*first, "first block"))
            }
            Fault::TooFewBlocks(declared) => {
                let name = &declared.block_type;
                let counts = (contents.blocks(name).count(), declared.min);
                let example = declared.written(self.document.is_json());
                Some(too_few_blocks::too_few(block.header, name, block_type, counts, &example))
            }
            _ => Some(fault.diagnostic(FaultContext {
                block_type,
                header: block.header,
                body: contents.declared,
                schema,
                full: taken_names,
                document: self.document,
            })),
        }
    }

    /// Returns the edit that turns a block into the map that the provider expects, or an object into its block.
    fn form_fix(
        &self,
        fault: &Fault<'m, '_>,
        matched_body: &MatchedBody<'_, 'm>,
    ) -> Option<Vec<Edit>> {
        let member = matched_body.member.get(&fault.misplaced_name()?.text)?;
        if !matched_body.contents.is_only_item_with_its_name(fault) {
            return None;
        }

        match fault {
            // Providers do turn blocks into objects, which migrations handle. A map has always been an attribute.
            Fault::NotABlock(block, _) if *member.layers == [CollectionKind::Map] => {
                block_to_attribute(block, self.document)
            }
            Fault::NotAnAttribute(attribute, _) if !self.schema_fit.may_have_other_shapes() => {
                let declares =
                    |name: &str| member.get(name).is_some_and(|inner| !inner.is(Flags::BLOCK));
                attribute_to_block(attribute, self.document.text(), &declares)
            }
            _ => None,
        }
    }

    /// Checks whether an argument of the current body should be in the `lifecycle` of the resource.
    fn belongs_in_lifecycle(&self, name: &Name<'_>) -> bool {
        self.is_outermost()
            && self.schema_fit.kind == DefinitionKind::Resource
            && LIFECYCLE_ARGUMENTS.contains(&&*name.text)
    }

    /// Completes the diagnostic of an unknown name, unless a newer version has probably added it.
    fn complete_unknown_name(
        &self,
        mut diagnostic: Diagnostic,
        fault: &Fault<'m, '_>,
        matched_body: &MatchedBody<'_, 'm>,
    ) -> SchemaVerdict {
        let Some((name, is_block)) = fault.unknown_name() else {
            return Verdict::Failed(diagnostic);
        };
        let unknown_name = &*name.text;
        let members = matched_body.member.members();

        // A similar name that cannot be set is no suggestion.
        let declared_names = match_body::names(matched_body.contents.declared, is_block);
        let has_suggestion = similar_name(unknown_name, &declared_names).is_some_and(|similar| {
            matched_body.member.get(similar).is_none_or(|member| !member.is(Flags::READ_ONLY))
        });
        if !has_suggestion {
            diagnostic = self.with_suggestion(diagnostic, name, is_block, matched_body);
        }

        let arguments = members.iter().filter(|member| !member.is(Flags::READ_ONLY));
        let mut valid_names: Vec<&str> = arguments.map(|member| &*member.name).collect();
        valid_names.extend(self.meta_arguments());

        let path = [&self.path[..], &[unknown_name]].concat();
        self.schema_fit.adjust_unknown_name(diagnostic, &path, &valid_names)
    }

    /// Adds the best help for an unknown name that is not similar to a member.
    fn with_suggestion(
        &self,
        diagnostic: Diagnostic,
        name: &Name<'_>,
        is_block: bool,
        matched_body: &MatchedBody<'_, 'm>,
    ) -> Diagnostic {
        let unknown_name = &*name.text;
        let members = matched_body.member.members().iter();
        let settable: Vec<_> = members.filter(|member| !member.is(Flags::READ_ONLY)).collect();
        let names: Vec<&str> = settable.iter().map(|member| &*member.name).collect();

        if let Some(help) = self.find_remedy(unknown_name, matched_body.name, &names) {
            return diagnostic.help(help);
        }
        if let Some(meta_argument) = similar_name(unknown_name, self.meta_arguments()) {
            let span = self.document.without_quotes(name.span);
            return diagnostic.suggest(span, meta_argument);
        }

        // `volume_size` belongs in `root_block_device`.
        let has_name = |member: &&&Arc<SchemaMember>| {
            member.is(Flags::BLOCK)
                && member.get(unknown_name).is_some_and(|inner| !inner.is(Flags::READ_ONLY))
        };
        let parents: Vec<&str> =
            settable.iter().filter(has_name).map(|block| &*block.name).collect();

        // `instance_type` for `type`
        let longer_names = names.iter().filter(|name| name.contains(unknown_name));
        let longer_names: Vec<_> = longer_names.take(MAX_LONGER_NAMES).collect();
        if !longer_names.is_empty() {
            return diagnostic.help(format!("did you mean {}?", listed(&longer_names, "or")));
        }

        let mut allowed = match_body::names(matched_body.contents.declared, is_block);
        allowed.retain(|name| names.contains(name));
        if is_block {
            allowed.extend(META_BLOCKS.iter().filter(|name| self.meta_arguments().contains(name)));
        }

        let item = if is_block { UnknownItem::Block } else { UnknownItem::Attribute };
        let alternatives = NameAlternatives { parents, at_top: false, names: allowed };
        let hint = if self.schema_fit.is_uncertain() {
            UnknownNameHint::Incomplete(alternatives)
        } else {
            UnknownNameHint::Other(alternatives)
        };
        hint.add_to(diagnostic, item, name, Some(matched_body.name))
    }

    /// Returns the help for a name that Terraform or another tool has elsewhere, such as `count` in a nested `block`.
    fn find_remedy(&self, name: &str, block: &str, members: &[&str]) -> Option<String> {
        let is_resource =
            self.is_outermost() && self.schema_fit.kind != DefinitionKind::Configuration;
        if is_resource && self.meta_arguments().contains(&name) {
            // Only the label of a `dynamic` block gets here with such a name.
            return name_remedy("reserved-in-dynamic", name);
        }
        if is_resource && let Some(help) = name_remedy(block, name) {
            return Some(help);
        }

        // `count` can also be meant as `node_count`.
        let is_part_of_member =
            members.iter().any(|member| member.split('_').any(|word| word == name));
        if is_part_of_member || (self.is_outermost() && !is_resource) {
            return None;
        }
        let context = if is_resource { "resource" } else { "nested" };
        Some(name_remedy(context, name)?.replace("<block>", block))
    }
}

/// Returns the fault of a `dynamic` block whose label is not a block type of the body.
fn find_label_fault<'m, 's>(
    dynamic: &DynamicNode<'m>,
    contents: &BodyContents<'m, 's>,
) -> Option<Fault<'m, 's>> {
    if contents.declared.block(&dynamic.label.text).is_some() {
        return None;
    }
    Some(match contents.declared.attribute(&dynamic.label.text) {
        Some(attribute) => Fault::NotABlock(as_static_block(dynamic), attribute),
        None => Fault::UnknownBlock(as_static_block(dynamic)),
    })
}

fn rejected_name<'f>(fault: &'f Fault<'_, '_>) -> Option<&'f str> {
    Some(&fault.misplaced_name()?.text)
}
