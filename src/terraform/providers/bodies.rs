//! Check of the names and numbers of the arguments and blocks in a resource.

use super::Origin;
use super::bindings::{Binding, Bindings, NamePosition, Suggestion};
use crate::diagnostic::{Diagnostic, Severity};
use crate::edit::Fix;
use crate::messages::{deprecated_block, too_few_blocks, too_many_blocks, unknown_attribute};
use crate::omission::OmissionKind;
use crate::providers::{Kind, Member, flag, is_misspelled};
use crate::schema::Schema;
use crate::schema::match_body::{self, BodyContents, Fault, FaultContext};
use crate::span::Name;
use crate::suggest::similar_name;
use crate::syntax::document::{Attribute, Block, Document, Dynamic, Node};
use crate::text::listed;
use foldhash::HashSet;
use std::sync::Arc;

/// Arguments that belong in a `lifecycle` block.
const LIFECYCLE: [&str; 4] =
    ["create_before_destroy", "ignore_changes", "prevent_destroy", "replace_triggered_by"];

/// Returns the names that the language defines in the body of a block.
pub(crate) fn meta_arguments(kind: Kind) -> &'static [&'static str] {
    match kind {
        Kind::Configuration => &[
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
        Kind::Resource => &[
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
        Kind::Action | Kind::List => &[],
        _ => &["count", "for_each", "provider", "depends_on", "lifecycle", "locals", "_"],
    }
}

/// What a block has to do with override files.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Merging {
    None,
    IsOverridden,
    Overrides,
}

/// The check of one resource or `provider` block.
pub(super) struct BodyChecker<'a, 'm> {
    pub(super) bindings: &'a mut Bindings<'m>,
    pub(super) file: usize,
    pub(super) document: Document<'m>,
    pub(super) origin: &'a Origin,
    pub(super) origin_index: usize,
    pub(super) address: &'a str,
    pub(super) merging: Merging,
    /// Finds out whether Terraform looks at the block at all.
    pub(super) is_checked: &'a dyn Fn() -> bool,
    /// The names of the definition and of the blocks around the current body.
    pub(super) path: Vec<&'a str>,
    /// The severity of mistakes in the current body.
    pub(super) severity: Severity,
}

/// A block, and the result of matching its body.
struct Matched<'a, 'm> {
    block: &'a Block<'m>,
    /// What the block is called in messages.
    name: &'a str,
    member: &'a Member,
    schema: &'a Schema,
    contents: BodyContents<'m, 'a>,
    dynamic_blocks: Vec<Dynamic<'m>>,
}

/// Returns a `dynamic` block as if it had the type that it generates.
fn as_generated<'m>(dynamic: &Dynamic<'m>) -> Block<'m> {
    let span = if dynamic.block.is_json() { dynamic.label.span } else { dynamic.label_span() };
    let block_type = Name { text: dynamic.label.text.clone(), span };
    Block { block_type, labels: Vec::new(), ..dynamic.block.to_block() }
}

impl<'a, 'm> BodyChecker<'a, 'm> {
    fn report(&mut self, diagnostic: Diagnostic) {
        let severity = self.severity.min(Severity::error_if((self.is_checked)()));
        self.bindings.report(self.file, diagnostic.at_most(severity));
    }

    /// Runs `check` on a part whose mistakes have at most this severity.
    fn at_most(&mut self, severity: Severity, check: impl FnOnce(&mut Self)) {
        let outer = self.severity;
        self.severity = outer.min(severity);
        check(self);
        self.severity = outer;
    }

    fn is_outermost(&self) -> bool {
        self.path.len() == 1
    }

    /// Returns the names that the language defines in the current body.
    fn meta_arguments(&self) -> &'static [&'static str] {
        if self.is_outermost() { meta_arguments(self.origin.kind) } else { &[] }
    }

    fn position(&self, name: &Name<'_>) -> NamePosition {
        NamePosition::new(self.file, self.document.without_quotes(name.span))
    }

    /// Checks the body of a block that is called `name` in messages.
    pub(super) fn check_body(&mut self, block: &Block<'m>, name: &str, member: &'a Member) {
        let Some(body) = member.body() else { return };
        let (schema, id) = body.schema();
        self.path.push(&member.name);
        let contents = match_body::check(self.document, block.body, schema, *id);
        let mut matched =
            Matched { block, name, member, schema, contents, dynamic_blocks: Vec::new() };
        if !matched.contents.faults.is_empty() {
            self.apply_language(&mut matched);
            self.report_faults(&matched);
        }
        let meta_arguments = self.meta_arguments();
        let provided = |name: &str| member.get(name).filter(|_| !meta_arguments.contains(&name));
        for (declared, attribute) in &matched.contents.attributes {
            if let Some(member) = provided(&declared.name) {
                self.bind_attribute(attribute, member, &matched);
            }
        }
        // An override file can replace the nested blocks.
        self.at_most(Severity::warning_if(self.merging == Merging::IsOverridden), |checker| {
            for (declared, block) in &matched.contents.blocks {
                if let Some(member) = provided(&declared.block_type) {
                    checker.check_header(&block.block_type, member, Severity::Error);
                    checker.check_body(block, &member.name, member);
                }
            }
            checker.check_dynamic_blocks(&matched.dynamic_blocks, member);
        });
        self.path.pop();
    }

    /// Replaces the faults for what the language defines with those of the blocks that it generates.
    fn apply_language(&self, matched: &mut Matched<'_, 'm>) {
        let contents = &mut matched.contents;
        let mut has_dynamic = false;
        let mut has_escaped_arguments = false;
        contents.faults.retain(|fault| {
            let (name, is_block) = match fault {
                Fault::NotABlock(block, _) => (&block.block_type, true),
                Fault::NotAnAttribute(attribute, _) => (&attribute.name, false),
                _ => match fault.unknown_name() {
                    Some(unknown) => unknown,
                    None => return true,
                },
            };
            let is_dynamic = name.text == "dynamic" && (is_block || self.document.is_json());
            has_dynamic |= is_dynamic;
            has_escaped_arguments |= name.text == "_";
            !is_dynamic && !self.meta_arguments().contains(&&*name.text)
        });
        if has_dynamic {
            let items = self.document.items_of(self.file, matched.block.body);
            matched.dynamic_blocks.extend(items.iter().flat_map(Node::dynamic_blocks));
        }
        let declared = contents.declared;
        let labels = || matched.dynamic_blocks.iter().map(|dynamic| &*dynamic.label.text);
        for dynamic in matched
            .dynamic_blocks
            .iter()
            .filter(|dynamic| declared.block(&dynamic.label.text).is_none())
        {
            contents.faults.push(match declared.attribute(&dynamic.label.text) {
                Some(attribute) => Fault::NotABlock(as_generated(dynamic), attribute),
                None => Fault::UnknownBlock(as_generated(dynamic)),
            });
        }
        let is_generated = |name: &str| {
            labels().any(|label| {
                label == name || (declared.block(label).is_none() && is_misspelled(label, name))
            })
        };
        let is_merged = self.is_outermost() && self.merging != Merging::None;
        // The arguments of a provider can also come from the environment or from a prompt.
        let is_partial = has_escaped_arguments
            || (self.is_outermost() && self.merging == Merging::Overrides)
            || self.origin.kind == Kind::Configuration;
        contents.faults.retain(|fault| match fault {
            Fault::MissingAttribute(attribute) => !is_partial && !is_generated(&attribute.name),
            Fault::TooFewBlocks(block) => {
                !is_merged && !is_partial && !is_generated(&block.block_type)
            }
            Fault::TooManyBlocks { .. } => !is_merged,
            Fault::DuplicateAttribute { .. } => false,
            _ => true,
        });
    }

    fn report_faults(&mut self, matched: &Matched<'_, 'm>) {
        if matched.contents.faults.is_empty() {
            return;
        }
        let full = matched.contents.full();
        for fault in &matched.contents.faults {
            let diagnostic = self.diagnostic(fault, matched, &full);
            if let Fault::UnknownAttribute(attribute) = fault {
                self.note_misspelling(attribute, diagnostic.as_ref(), matched.member);
            }
            match (diagnostic, fault.unknown_name()) {
                (Some(diagnostic), _) => self.report(diagnostic),
                (None, Some((name, _))) => self.omit(name),
                (None, None) => {}
            }
        }
    }

    /// Records which argument of `parent` an unknown one may be, before its `diagnostic` is reported.
    fn note_misspelling(
        &mut self,
        attribute: &Attribute<'m>,
        diagnostic: Option<&Diagnostic>,
        parent: &Member,
    ) {
        if let Some(fix) = diagnostic.and_then(|diagnostic| diagnostic.fix.as_ref())
            && let [edit] = &fix.edits[..]
            && let Some(member) = parent.get(edit.text.trim_matches('"'))
        {
            let suggestion =
                Suggestion { member: Arc::clone(member), diagnostic: self.bindings.found.len() };
            self.bindings.suggestions.insert(self.position(&attribute.name), suggestion);
        }
        let mut secrets = parent.members().iter().filter(|member| member.is(flag::SENSITIVE));
        if secrets.any(|secret| is_misspelled(&attribute.name.text, &secret.name)) {
            self.bindings.misspelled_secrets[self.file].push(attribute.value.span());
        }
    }

    /// Records an unknown name that is not reported.
    fn omit(&mut self, name: &Name<'_>) {
        let path = [&[self.address], &self.path[1..], &[&*name.text]].concat().join(".");
        self.bindings.omissions.add(OmissionKind::Arguments, &self.origin.may_be_newer(), [path]);
    }

    /// Returns the diagnostic for a fault, unless it is not reported. `full` are the types of blocks of
    /// which the body cannot have more.
    fn diagnostic(
        &self,
        fault: &Fault<'m, '_>,
        matched: &Matched<'_, 'm>,
        full: &[&str],
    ) -> Option<Diagnostic> {
        let Matched { block, schema, contents, .. } = matched;
        let block_type = Some(matched.name);
        let quoted = self.document.is_json();
        let diagnostic = match fault {
            Fault::TooManyBlocks { declared, first, again } => {
                let name = &declared.block_type;
                let max = declared.max?;
                // Only the first that is too many is reported.
                contents.blocks(name).nth(max).filter(|block| block.span == again.span)?;
                let counts = (contents.blocks(name).count(), max);
                too_many_blocks::too_many(again.header, name, block_type, counts, None)
                    .related(*first, "first block")
            }
            Fault::TooFewBlocks(declared) => {
                let counts = (contents.blocks(&declared.block_type).count(), declared.min);
                too_few_blocks::too_few(
                    block.header,
                    &declared.block_type,
                    block_type,
                    counts,
                    &declared.written(quoted),
                )
            }
            _ => fault.diagnostic(FaultContext {
                block_type,
                header: block.header,
                body: contents.declared,
                schema,
                full,
                quoted,
            }),
        };
        match fault.unknown_name() {
            Some((name, _)) => self.unknown_name(
                diagnostic,
                name,
                matches!(fault, Fault::UnknownAttribute(_)),
                matched,
            ),
            None if matches!(fault, Fault::NotABlock(..) | Fault::NotAnAttribute(..)) => {
                Some(self.origin.wrong_shape(diagnostic))
            }
            // A variant can require less, and allow more blocks.
            None if self.origin.provider.is_of_variant
                && matches!(
                    fault,
                    Fault::MissingAttribute(_)
                        | Fault::TooFewBlocks(_)
                        | Fault::TooManyBlocks { .. }
                ) =>
            {
                None
            }
            None => Some(self.origin.mistake(diagnostic)),
        }
    }

    /// Completes the diagnostic of an unknown name, unless a newer version has probably added it.
    fn unknown_name(
        &self,
        mut diagnostic: Diagnostic,
        name: &Name<'_>,
        is_attribute: bool,
        matched: &Matched<'_, 'm>,
    ) -> Option<Diagnostic> {
        let written = &*name.text;
        if is_attribute
            && self.is_outermost()
            && self.origin.kind == Kind::Resource
            && LIFECYCLE.contains(&written)
        {
            // No version of a provider makes this right.
            let help = format!("move `{written}` to a `lifecycle` block");
            return Some(Diagnostic { code: None, ..diagnostic }.help(help));
        }
        let members = matched.member.members();
        let has_help = diagnostic.fix.is_some()
            || similar_name(written, &match_body::names(matched.contents.declared, !is_attribute))
                .is_some();
        if !has_help {
            let settable = members
                .iter()
                .filter(|member| !member.is(flag::READ_ONLY))
                .map(|member| &*member.name);
            let longer: Vec<&str> =
                settable.filter(|longer| longer.contains(written)).take(3).collect();
            if let Some(meta_argument) = similar_name(written, self.meta_arguments()) {
                diagnostic = diagnostic
                    .fix(Fix::rename(self.document.without_quotes(name.span), meta_argument));
            } else if !longer.is_empty() {
                diagnostic = diagnostic.help(format!("did you mean {}?", listed(&longer, "or")));
            }
        }
        let mut known: Vec<&str> = members.iter().map(|member| &*member.name).collect();
        known.extend(self.meta_arguments());
        self.origin.unknown(diagnostic, &[&self.path[..], &[written]].concat(), &known)
    }

    fn bind_attribute(
        &mut self,
        attribute: &Attribute<'m>,
        member: &Arc<Member>,
        matched: &Matched<'_, 'm>,
    ) {
        // In JSON, the same text can be an attribute and blocks, which have different rules.
        if self.document.is_json() && member.is(flag::BLOCK) {
            return;
        }
        let mut member = Arc::clone(member);
        if member.new_name().is_some_and(|new_name| !self.can_rename_to(new_name, matched)) {
            Arc::make_mut(&mut member).clear(flag::RENAMED);
        }
        let position = self.position(&attribute.name);
        self.bindings
            .matches
            .to_mut()
            .names
            .insert(position, Binding { member, origin: self.origin_index });
    }

    /// Checks whether a deprecated argument of a body can be given its new name.
    fn can_rename_to(
        &self,
        new_name: &str,
        Matched { contents, member: parent, .. }: &Matched<'_, 'm>,
    ) -> bool {
        let written =
            contents.attributes.iter().filter_map(|(declared, _)| parent.get(&declared.name));
        let with_this_name =
            written.filter(|member| member.new_name().unwrap_or(&member.name) == new_name);
        self.merging == Merging::None
            && self.origin.is_in_all_versions(&self.path, new_name)
            && parent.get(new_name).is_some_and(|member| !member.is(flag::READ_ONLY))
            && with_this_name.count() <= 1
    }

    /// Reports a type of blocks that is deprecated, or with `severity` one that cannot be written.
    fn check_header(&mut self, block_type: &Name<'_>, member: &Member, severity: Severity) {
        if member.is(flag::READ_ONLY) {
            let diagnostic = unknown_attribute::read_only(block_type.span, &member.name);
            self.report(self.origin.mistake(diagnostic).at_most(severity));
        } else if member.is(flag::DEPRECATED) {
            let replacement = member.replacement.as_deref();
            let diagnostic =
                deprecated_block::of_provider(block_type.span, "block", &member.name, replacement);
            self.report(self.origin.named(diagnostic));
        }
    }

    fn check_dynamic_blocks(&mut self, all: &[Dynamic<'m>], parent: &'a Member) {
        let mut seen = HashSet::default();
        for dynamic in all {
            let Some(member) =
                parent.get(&dynamic.label.text).filter(|member| member.is(flag::BLOCK))
            else {
                continue;
            };
            self.check_header(&as_generated(dynamic).block_type, member, Severity::Warning);
            // `validate` stops at the first block of a type whose `for_each` it does not know.
            let is_first = seen.insert(&member.name);
            self.at_most(Severity::error_if(is_first), |checker| {
                for content in dynamic.generated() {
                    checker.check_body(&content.to_block(), &member.name, member);
                }
            });
        }
    }
}
