//! Reports the unknown, missing and repeated items in the body of a resource or `provider` block.
//!
//! The schema validator finds these faults. It does not know meta-arguments, `dynamic` blocks or
//! override files, so its list is adjusted first.

use super::bindings::SuggestedMember;
use super::bodies::{BodyChecker, MatchedBody, OverrideRole, as_generated};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::omission::OmissionKind;
use crate::messages::{too_few_blocks, too_many_blocks};
use crate::providers::{DefinitionKind, SchemaMember, flag, is_misspelled};
use crate::schema::match_body::{self, Fault, FaultContext};
use crate::span::Name;
use crate::suggest::similar_name;
use crate::syntax::document::{Attribute, Node};
use crate::text::listed;
use std::sync::Arc;

/// Arguments that belong in a `lifecycle` block.
const LIFECYCLE: [&str; 4] =
    ["create_before_destroy", "ignore_changes", "prevent_destroy", "replace_triggered_by"];

/// Maximum number of longer names that are suggested for an unknown one.
const MAX_LONGER_NAMES: usize = 3;

/// The special blocks that a body contains.
#[derive(Default)]
struct SpecialBlocks {
    has_dynamic: bool,
    /// Whether there is a `_` block, whose arguments count as those of the body.
    has_escaping_block: bool,
}

impl<'m> BodyChecker<'_, 'm> {
    /// Removes the faults that Terraform accepts, and adds faults for invalid labels of `dynamic` blocks.
    pub(super) fn adjust_faults(&self, matched: &mut MatchedBody<'_, 'm>) {
        let special = self.remove_built_in_name_faults(&mut matched.contents.faults);
        if special.has_dynamic {
            self.add_dynamic_blocks(matched);
        }
        self.remove_count_faults(matched, &special);
    }

    /// Removes the faults of meta-arguments and `dynamic` blocks, which no provider defines. Returns the
    /// special blocks that it found among them.
    fn remove_built_in_name_faults(&self, faults: &mut Vec<Fault<'m, '_>>) -> SpecialBlocks {
        let mut special = SpecialBlocks::default();
        faults.retain(|fault| {
            let (name, is_block) = match fault {
                Fault::NotABlock(block, _) | Fault::UnknownBlock(block) => {
                    (&block.block_type, true)
                }
                Fault::NotAnAttribute(attribute, _) | Fault::UnknownAttribute(attribute) => {
                    (&attribute.name, false)
                }
                _ => return true,
            };

            // In JSON, a block looks like an attribute.
            let is_dynamic = name.text == "dynamic" && (is_block || self.document.is_json());
            special.has_dynamic |= is_dynamic;
            special.has_escaping_block |= name.text == "_";
            !is_dynamic && !self.meta_arguments().contains(&&*name.text)
        });
        special
    }

    /// Collects the `dynamic` blocks of a body. Adds a fault for each whose label is not a block type.
    fn add_dynamic_blocks(&self, matched: &mut MatchedBody<'_, 'm>) {
        let items = self.document.items_of(self.file, matched.block.body);
        matched.dynamic_blocks.extend(items.iter().flat_map(Node::dynamic_blocks));

        let declared = matched.contents.declared;
        for dynamic in &matched.dynamic_blocks {
            if declared.block(&dynamic.label.text).is_some() {
                continue;
            }
            let fault = match declared.attribute(&dynamic.label.text) {
                Some(attribute) => Fault::NotABlock(as_generated(dynamic), attribute),
                None => Fault::UnknownBlock(as_generated(dynamic)),
            };
            matched.contents.faults.push(fault);
        }
    }

    /// Removes the faults of missing and surplus items if other sources can add to the body or replace its
    /// blocks: `dynamic` blocks, the escaping block `_`, or override files.
    fn remove_count_faults(&self, matched: &mut MatchedBody<'_, 'm>, special: &SpecialBlocks) {
        let declared = matched.contents.declared;
        // A `dynamic` block with a misspelled label counts too. The label is already reported, so the
        // intended item is not also reported as missing.
        let is_generated = |name: &str| {
            matched.dynamic_blocks.iter().any(|dynamic| {
                let label = &*dynamic.label.text;
                label == name || (declared.block(label).is_none() && is_misspelled(label, name))
            })
        };

        let is_merged = self.is_outermost() && self.override_role != OverrideRole::None;
        // Required arguments can be set elsewhere: in the `_` block, in the block that this one overrides, or
        // for a provider in the environment or at a prompt.
        let is_partial = special.has_escaping_block
            || (self.is_outermost() && self.override_role == OverrideRole::Overrides)
            || self.schema_fit.kind == DefinitionKind::Configuration;

        matched.contents.faults.retain(|fault| match fault {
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

    pub(super) fn report_faults(&mut self, matched: &MatchedBody<'_, 'm>) {
        if matched.contents.faults.is_empty() {
            return;
        }

        self.bindings.faulty_bodies += 1;

        let taken_names = matched.contents.taken_names();
        for fault in &matched.contents.faults {
            let Some(mut diagnostic) = self.diagnose_fault(fault, matched, &taken_names) else {
                if let Some(name) = fault.misplaced_name() {
                    self.record_unchecked_argument(name);
                }
                continue;
            };

            if let Fault::UnknownAttribute(attribute) = fault {
                self.record_suggestion(attribute, diagnostic.text_mut(), matched.member);
            }
            match fault.misplaced_name() {
                Some(name) => self.report_item(&name.text, diagnostic),
                None => self.report(diagnostic),
            }
        }
    }

    /// Records the member of `parent` that the fix for an unknown `attribute` suggests.
    ///
    /// Call it just before `diagnostic` is reported, since it stores the index of the next diagnostic.
    fn record_suggestion(
        &mut self,
        attribute: &Attribute<'m>,
        diagnostic: &mut Diagnostic,
        parent: &SchemaMember,
    ) {
        let Some(fix) = &diagnostic.fix else { return };
        let [rename] = &fix.edits[..] else { return };
        let Some(member) = parent.get(rename.text.trim_matches('"')) else { return };

        // A read-only attribute cannot be set either.
        if member.is(flag::READ_ONLY) {
            diagnostic.fix = None;
            return;
        }

        self.bindings.suggestions.push(SuggestedMember {
            value: attribute.value.span(),
            member: Arc::clone(member),
            diagnostic_index: self.bindings.diagnostics.len(),
        });
    }

    /// Records an unknown name that is not reported.
    fn record_unchecked_argument(&mut self, name: &Name<'_>) {
        // The path starts with the type of the resource, which the address already contains.
        let nested_blocks = &self.path[1..];
        let path = [&[self.address], nested_blocks, &[&*name.text]].concat().join(".");

        let reason = self.schema_fit.unchecked_reason();
        self.bindings.omissions.add(OmissionKind::Arguments, reason, [path]);
    }

    /// Returns the diagnostic for a fault, or `None` if it is not reported. The `taken_names` must not be
    /// suggested, for example because they are already set.
    fn diagnose_fault(
        &self,
        fault: &Fault<'m, '_>,
        matched: &MatchedBody<'_, 'm>,
        taken_names: &[&str],
    ) -> Option<FullDiagnostic> {
        let diagnostic = self.base_diagnostic(fault, matched, taken_names)?;

        match fault {
            Fault::UnknownAttribute(attribute) if self.belongs_in_lifecycle(&attribute.name) => {
                // This is wrong in every version of the provider, so the message does not name a schema.
                let help = format!("move `{}` to a `lifecycle` block", attribute.name.text);
                Some(Diagnostic { code: None, ..diagnostic }.help(help).into())
            }
            Fault::UnknownAttribute(_) | Fault::UnknownBlock(_) => {
                self.adjust_unknown_name(diagnostic, fault, matched)
            }
            Fault::NotABlock(..) | Fault::NotAnAttribute(..) => {
                Some(self.schema_fit.adjust_shape_error(diagnostic))
            }
            // The schema is that of the original provider, but a variant of it is in use. The variant can
            // require less, and allow more blocks.
            Fault::MissingAttribute(_) | Fault::TooFewBlocks(_) | Fault::TooManyBlocks { .. }
                if self.schema_fit.provider.is_of_variant =>
            {
                None
            }
            // Bindings only show a limit of 1. Any other limit comes from an earlier release.
            Fault::TooManyBlocks { declared, .. }
                if declared.max > Some(1) && self.schema_fit.provider.is_from_bindings() =>
            {
                Some(self.schema_fit.adjust_rule_violation(diagnostic))
            }
            _ => Some(self.schema_fit.adjust_error(diagnostic)),
        }
    }

    /// Returns the diagnostic for a fault, without regard to the version of the provider.
    fn base_diagnostic(
        &self,
        fault: &Fault<'m, '_>,
        matched: &MatchedBody<'_, 'm>,
        taken_names: &[&str],
    ) -> Option<Diagnostic> {
        let MatchedBody { block, schema, contents, .. } = matched;
        let block_type = Some(matched.name);
        let quoted = self.document.is_json();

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
                let example = declared.written(quoted);
                Some(too_few_blocks::too_few(block.header, name, block_type, counts, &example))
            }
            _ => Some(fault.diagnostic(FaultContext {
                block_type,
                header: block.header,
                body: contents.declared,
                schema,
                full: taken_names,
                quoted,
            })),
        }
    }

    /// Checks whether an argument of the current body should be in the `lifecycle` of the resource.
    fn belongs_in_lifecycle(&self, name: &Name<'_>) -> bool {
        self.is_outermost()
            && self.schema_fit.kind == DefinitionKind::Resource
            && LIFECYCLE.contains(&&*name.text)
    }

    /// Completes the diagnostic of an unknown name, unless a newer version has probably added it.
    fn adjust_unknown_name(
        &self,
        mut diagnostic: Diagnostic,
        fault: &Fault<'m, '_>,
        matched: &MatchedBody<'_, 'm>,
    ) -> Option<FullDiagnostic> {
        let (name, is_block) = fault.unknown_name()?;
        let unknown_name = &*name.text;
        let members = matched.member.members();

        let has_suggestion = diagnostic.fix.is_some()
            || similar_name(unknown_name, &match_body::names(matched.contents.declared, is_block))
                .is_some();
        if !has_suggestion {
            diagnostic = self.with_suggestion(diagnostic, name, members);
        }

        let arguments = members.iter().filter(|member| !member.is(flag::READ_ONLY));
        let mut valid_names: Vec<&str> = arguments.map(|member| &*member.name).collect();
        valid_names.extend(self.meta_arguments());

        let path = [&self.path[..], &[unknown_name]].concat();
        self.schema_fit.adjust_unknown_name(diagnostic, &path, &valid_names)
    }

    /// Suggests a similar meta-argument for an unknown name, or else `members` that contain the name.
    fn with_suggestion(
        &self,
        diagnostic: Diagnostic,
        name: &Name<'_>,
        members: &[Arc<SchemaMember>],
    ) -> Diagnostic {
        let unknown_name = &*name.text;
        if let Some(meta_argument) = similar_name(unknown_name, self.meta_arguments()) {
            let span = self.document.without_quotes(name.span);
            return diagnostic.suggest(span, meta_argument);
        }

        let longer_names: Vec<&str> = members
            .iter()
            .filter(|member| !member.is(flag::READ_ONLY) && member.name.contains(unknown_name))
            .map(|member| &*member.name)
            .take(MAX_LONGER_NAMES)
            .collect();
        if longer_names.is_empty() {
            return diagnostic;
        }
        diagnostic.help(format!("did you mean {}?", listed(&longer_names, "or")))
    }
}
