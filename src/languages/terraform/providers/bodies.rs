//! Walks the body of a resource or `provider` block along its schema, and binds its arguments.
//!
//! Values are not checked here. Unknown, missing and repeated items are reported in [`super::faults`].

use super::SchemaFit;
use super::binder::SchemaBinder;
use super::bound_members::{MemberBinding, NamePosition};
use super::secret_definitions::BodyValidity;
use super::unknown_names::SchemaVerdict;
use crate::diagnostic::omission::{OmissionKind, SchemaLimit};
use crate::diagnostic::verdict::Verdict;
use crate::diagnostic::{Diagnostic, Severity};
use crate::id::FileId;
use crate::messages::{deprecated_block, unknown_attribute, unknown_block};
use crate::providers::{DefinitionKind, Flags, SchemaMember, VersionFit};
use crate::schema::Schema;
use crate::schema::match_body::{self, BodyContents};
use crate::span::{Name, Span};
use crate::syntax::document::{Attribute, Block, Document, DynamicNode, Node};
use foldhash::HashSet;
use std::sync::Arc;

/// Returns the names that Terraform itself defines or reserves in a block of this kind.
pub(crate) fn meta_arguments(kind: DefinitionKind) -> &'static [&'static str] {
    match kind {
        DefinitionKind::Configuration => &[
            "alias",
            "version",
            "count",
            "for_each",
            "depends_on",
            "source",
            "lifecycle",
            "locals",
            "_",
        ],
        DefinitionKind::Resource => &[
            "count",
            "for_each",
            "provider",
            "depends_on",
            "lifecycle",
            "locals",
            "_",
            "connection",
            "provisioner",
        ],
        DefinitionKind::Action | DefinitionKind::List => &[],
        _ => &["count", "for_each", "provider", "depends_on", "lifecycle", "locals", "_"],
    }
}

/// The way in which override files affect a block.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OverrideRole {
    /// No override file has a block with the same address.
    Unaffected,
    /// An override file changes the block.
    IsOverridden,
    /// The block is in an override file.
    Overrides,
}

/// The check of one resource or `provider` block.
pub(super) struct BodyChecker<'a, 'm> {
    pub(super) binder: &'a mut SchemaBinder<'m>,
    pub(super) file: FileId,
    /// The header of the resource or `provider` block.
    pub(super) header: Span,
    pub(super) document: Document<'m>,
    pub(super) schema_fit: &'a SchemaFit,
    /// The index of `schema_fit` in [`super::SchemaBindings`], which each [`MemberBinding`] stores.
    pub(super) schema_fit_index: usize,
    /// The definition of the block's type, if that's reported as deprecated.
    pub(super) deprecated_type: Option<&'a SchemaMember>,
    /// The address of the block, for the list of arguments that are not checked.
    pub(super) address: &'a str,
    pub(super) override_role: OverrideRole,
    /// Returns whether Terraform validates the block at all. If not, mistakes are only warnings.
    pub(super) is_validated: &'a dyn Fn() -> bool,
    /// The resource type and the nested blocks that lead to the current body, such as
    /// `["aws_instance", "root_block_device"]`.
    pub(super) path: Vec<&'a str>,
    /// The highest severity that a mistake in the current body can have.
    pub(super) max_severity: Severity,
    /// Whether any of the bodies so far has a fault.
    pub(super) validity: BodyValidity,
}

/// A block whose items the schema validator has matched with their declarations.
pub(super) struct MatchedBody<'a, 'm> {
    pub(super) block: &'a Block<'m>,
    /// The name of the block in messages.
    pub(super) name: &'a str,
    pub(super) member: &'a SchemaMember,
    pub(super) schema: &'a Schema,
    /// The attributes, blocks and faults that the validator has found.
    pub(super) contents: BodyContents<'m, 'a>,
    /// The `dynamic` blocks, which the validator does not know.
    pub(super) dynamic_blocks: Vec<DynamicNode<'m>>,
}

/// Returns a `dynamic` block as if it had the type that it generates: `ingress {}` for `dynamic "ingress" {}`.
pub(super) fn as_static_block<'m>(dynamic: &DynamicNode<'m>) -> Block<'m> {
    let span = if dynamic.block.is_json() { dynamic.label.span } else { dynamic.label_span() };
    let block_type = Name { text: dynamic.label.text.clone(), span };
    Block { block_type, labels: Vec::new(), ..dynamic.block.to_block() }
}

impl<'a, 'm> BodyChecker<'a, 'm> {
    /// Returns the check of a top-level block that Terraform validates, and that no override file affects.
    pub(super) fn new(
        binder: &'a mut SchemaBinder<'m>,
        block: Node<'m>,
        address: &'a str,
        schema_fit: &'a SchemaFit,
        schema_fit_index: usize,
    ) -> Self {
        Self {
            binder,
            file: block.file,
            header: block.header(),
            document: block.document(),
            schema_fit,
            schema_fit_index,
            deprecated_type: None,
            address,
            override_role: OverrideRole::Unaffected,
            is_validated: &|| true,
            path: Vec::new(),
            max_severity: Severity::Error,
            validity: BodyValidity::NoFaults,
        }
    }

    /// Reports a diagnostic about the item `name` of the current body.
    pub(super) fn report_item(&mut self, name: &str, diagnostic: Diagnostic) {
        let path = [&self.path[1..], &[name]].concat();
        self.report(diagnostic.about_part((self.file, self.header), &path));
    }

    /// Reports a diagnostic with at most the severity of the current body.
    pub(super) fn report(&mut self, diagnostic: Diagnostic) {
        let severity = self.max_severity.min(Severity::error_if((self.is_validated)()));
        self.binder.report(self.file, diagnostic.at_most(severity));
    }

    /// Records that the item `name` of the current body is not checked, or else the body as a whole.
    pub(super) fn record_unchecked(&mut self, name: Option<&str>, reason: SchemaLimit) {
        // After a syntax error, what looks like a name may be a line of a secret. The file is listed as a whole.
        if self.binder.module.files[self.file].is_broken() {
            return;
        }

        // The path starts with the type of the resource, which the address already contains.
        let nested_blocks = &self.path[1..];
        let path = [&[self.address], nested_blocks, name.as_slice()].concat().join(".");
        self.binder.omissions.add(OmissionKind::Arguments, reason, [path]);
    }

    /// Reports the `verdict` on the item `name` of the current body.
    fn apply_verdict(&mut self, name: &str, verdict: SchemaVerdict) {
        match verdict {
            Verdict::Passed => {}
            Verdict::Failed(diagnostic) => self.report(diagnostic),
            Verdict::Undecided(unchecked) => self.record_unchecked(Some(name), unchecked.limit),
        }
    }

    /// Checks that the version in use is not older than the item `name` of the current body.
    fn check_age(&mut self, name: &Name<'_>, lint: &'static str) {
        if self.schema_fit.provider.fit.is_older() {
            let path = [&self.path[..], &[&*name.text]].concat();
            let verdict = self.schema_fit.judge_known_name(&path, lint, || name.span);
            self.apply_verdict(&name.text, verdict);
        }
    }

    /// Runs `check` on a part whose mistakes have at most this severity.
    fn with_max_severity(&mut self, severity: Severity, check: impl FnOnce(&mut Self)) {
        let outer_severity = self.max_severity;
        self.max_severity = outer_severity.min(severity);
        check(self);
        self.max_severity = outer_severity;
    }

    /// Checks whether the current body belongs to the resource itself, and not to a nested block.
    pub(super) fn is_outermost(&self) -> bool {
        self.path.len() == 1
    }

    /// Returns the names that the language defines in the current body.
    pub(super) fn meta_arguments(&self) -> &'static [&'static str] {
        if self.is_outermost() { meta_arguments(self.schema_fit.kind) } else { &[] }
    }

    pub(super) fn name_position(&self, name: &Name<'_>) -> NamePosition {
        NamePosition::new(self.file, self.document.without_quotes(name.span))
    }

    /// Checks the body of a block that is called `name` in messages.
    pub(super) fn check_body(&mut self, block: &Block<'m>, name: &str, member: &'a SchemaMember) {
        let Some(body) = member.body() else { return };
        let (schema, body_id) = body.schema();
        self.path.push(&member.name);

        let contents = match_body::check(self.document, block.body, schema, *body_id);
        let (contents, dynamic_blocks) = self.apply_language_rules(block, contents);
        let matched_body = MatchedBody { block, name, member, schema, contents, dynamic_blocks };
        if !matched_body.contents.faults.is_empty() {
            self.validity = BodyValidity::HasFaults;
            self.report_faults(&matched_body);
        }

        for (declared, attribute) in &matched_body.contents.attributes {
            if let Some(argument) = self.provider_member(member, &declared.name) {
                self.check_age(&attribute.name, unknown_attribute::NAME);
                self.bind_attribute(attribute, argument);
            }
        }

        // An override file can replace the nested blocks, so mistakes in them are then only warnings.
        let max_severity =
            Severity::likely_mistake_if(self.override_role == OverrideRole::IsOverridden);
        self.with_max_severity(max_severity, |checker| {
            checker.check_static_blocks(&matched_body.contents, member);
            checker.check_dynamic_blocks(&matched_body.dynamic_blocks, member);
        });

        self.path.pop();
    }

    /// Returns the member `name` of the current body, unless a meta-argument with that name hides it.
    fn provider_member(
        &self,
        parent: &'a SchemaMember,
        name: &str,
    ) -> Option<&'a Arc<SchemaMember>> {
        if self.meta_arguments().contains(&name) { None } else { parent.get(name) }
    }

    /// Records that `member` defines an argument.
    fn bind_attribute(&mut self, attribute: &Attribute<'m>, member: &Arc<SchemaMember>) {
        // In JSON, Terraform reads a member as an attribute if it can be an attribute or a block. But the version in
        // use may only allow a block, which looks the same and has different rules. So the member is left unbound.
        if self.document.is_json()
            && member.is(Flags::BLOCK)
            && self.schema_fit.provider.fit != VersionFit::Exact
        {
            return;
        }

        // The deprecation is reported when the value is checked. The path of the argument is not known then, so the
        // bound member has to carry the result.
        let mut member = Arc::clone(member);
        if self.confirm_deprecation(&member) {
            Arc::make_mut(&mut member).replacement = self.replacement(&member);
        } else if member.is(Flags::DEPRECATED) {
            Arc::make_mut(&mut member).remove_flags(Flags::DEPRECATED);
        }

        let position = self.name_position(&attribute.name);
        let binding = MemberBinding { member, schema_fit_index: self.schema_fit_index };
        self.binder.schema_bindings.names.insert(position, binding);
    }

    /// Checks whether a member of the current body is deprecated in the version in use. If that version may lack
    /// the replacement, records the member as unchecked and returns `false`.
    fn confirm_deprecation(&mut self, member: &SchemaMember) -> bool {
        // A deprecated type is one problem, apart from the arguments that were deprecated long before it.
        let is_part_of_type = self.deprecated_type.is_some_and(|definition| {
            !definition.is(Flags::NEWLY_DEPRECATED) || member.is(Flags::NEWLY_DEPRECATED)
        });
        if !member.is(Flags::DEPRECATED) || is_part_of_type {
            return false;
        }

        let path = [&self.path[..], &[&member.name]].concat();
        if self.schema_fit.should_report_deprecation(&path, member) {
            return true;
        }

        self.record_unchecked(Some(&member.name), self.schema_fit.uncertain_deprecation_limit());
        false
    }

    /// Returns what to use in place of a deprecated member of the current body.
    fn replacement(&self, member: &SchemaMember) -> Option<Arc<str>> {
        let path = [&self.path[..], &[&member.name]].concat();
        self.schema_fit.replacement(&path, Some(member))
    }

    /// Reports a block whose type is too new, an attribute, deprecated or read-only. A read-only type has at most
    /// `read_only_severity`.
    fn check_block_type(
        &mut self,
        block_type: &Name<'_>,
        member: &SchemaMember,
        read_only_severity: Severity,
    ) {
        self.check_age(block_type, unknown_block::NAME);

        // In JSON, a block and a list of objects look the same.
        if !self.document.is_json() && !member.is(Flags::READ_ONLY) {
            self.apply_verdict(
                &member.name,
                self.schema_fit.judge_block_syntax(block_type, member),
            );
        }

        if member.is(Flags::READ_ONLY) {
            let diagnostic = unknown_attribute::read_only(block_type.span, &member.name);
            let diagnostic = self.schema_fit.adjust_error(diagnostic).at_most(read_only_severity);
            self.report_item(&member.name, diagnostic);
        } else if self.confirm_deprecation(member) {
            let replacement = self.replacement(member);
            let diagnostic = deprecated_block::deprecated_provider_type(
                block_type.span,
                "block",
                &member.name,
                replacement.as_deref(),
            );
            self.report_item(
                &member.name,
                self.schema_fit.with_deprecating_schema(diagnostic, member),
            );
        }
    }

    /// Checks the nested blocks that are not `dynamic`.
    fn check_static_blocks(&mut self, contents: &BodyContents<'m, '_>, parent: &'a SchemaMember) {
        for (declared, block) in &contents.blocks {
            if let Some(member) = self.provider_member(parent, &declared.block_type) {
                self.check_block_type(&block.block_type, member, Severity::Error);
                self.check_body(block, &member.name, member);
            }
        }
    }

    /// Checks the `content` of each `dynamic` block against the type that it generates.
    fn check_dynamic_blocks(
        &mut self,
        dynamic_blocks: &[DynamicNode<'m>],
        parent: &'a SchemaMember,
    ) {
        let mut seen_types = HashSet::default();
        for dynamic in dynamic_blocks {
            let Some(member) = parent.get(&dynamic.label.text) else { continue };
            if !member.is(Flags::BLOCK) {
                continue;
            }

            // The `for_each` may be empty, so a read-only block type is only a warning.
            self.check_block_type(
                &as_static_block(dynamic).block_type,
                member,
                Severity::LikelyMistake,
            );

            // For each block type, `terraform validate` stops at the first `dynamic` block whose `for_each`
            // is unknown. It may never check the later blocks, so mistakes in them are only warnings.
            let is_first = seen_types.insert(&member.name);
            self.with_max_severity(Severity::error_if(is_first), |checker| {
                for content in dynamic.generated() {
                    checker.check_body(&content.to_block(), &member.name, member);
                }
            });
        }
    }
}
