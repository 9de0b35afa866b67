//! Check of the names and numbers of the arguments and blocks in a resource.

use super::bindings::{Binding, Bindings, Suggestion};
use super::{Origin, blocks, unquoted};
use crate::diagnostic::Diagnostic;
use crate::edit::Fix;
use crate::messages::{deprecated_block, too_few_blocks, too_many_blocks, unknown_attribute};
use crate::omission::OmissionKind;
use crate::providers::{Kind, Member, flag, is_misspelled};
use crate::schema::Schema;
use crate::schema::match_body::{
    BodyContents, Fault, FaultContext, {self},
};
use crate::suggest::similar_name;
use crate::syntax::document::{Attribute, Block, Document, ValueRef};
use crate::syntax::token::TokenKind;
use crate::text::listed;
use foldhash::HashSet;
use std::sync::Arc;

/// Arguments that belong in a `lifecycle` block.
const LIFECYCLE: [&str; 4] =
    ["create_before_destroy", "ignore_changes", "prevent_destroy", "replace_triggered_by"];

/// Returns the names that the language defines in the body of a block.
fn meta_arguments(kind: Kind) -> &'static [&'static str] {
    const ALL: &[&str] = &[
        "count",
        "for_each",
        "provider",
        "depends_on",
        "lifecycle",
        "locals",
        "_",
        "connection",
        "provisioner",
    ];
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
        Kind::Resource => ALL,
        _ => &ALL[..ALL.len() - 2],
    }
}

pub(super) struct Walk<'a, 'm> {
    pub(super) bindings: &'a mut Bindings<'m>,
    pub(super) file: usize,
    pub(super) document: Document<'m>,
    pub(super) origin: (&'a Origin, usize),
    /// Names of the definition and of the blocks around the current body.
    pub(super) path: Vec<&'a str>,
    /// Address of the resource.
    pub(super) address: &'a str,
    pub(super) is_override: bool,
    /// Whether the block overrides another one or is overridden.
    pub(super) is_merged: bool,
}

/// A block, and the result of matching its body.
struct Matched<'a, 'm> {
    block: &'a Block<'m>,
    name: &'a str,
    member: &'a Member,
    schema: &'a Schema,
    found: BodyContents<'m, 'a>,
    /// The `dynamic` blocks, each with its label as its type.
    dynamic: Vec<Block<'m>>,
}

impl<'a, 'm> Walk<'a, 'm> {
    fn report(&mut self, diagnostic: Diagnostic) {
        self.bindings.report(self.file, diagnostic);
    }

    /// Reports a fault in a body of `parent`, and records the argument that its fix suggests.
    fn report_fault(&mut self, fault: &Fault<'m, '_>, diagnostic: Diagnostic, parent: &Member) {
        if let Fault::UnknownAttribute(attribute) = fault
            && let Some([edit]) = diagnostic.fix.as_ref().map(|fix| &fix.edits[..])
            && let Some(member) = parent.get(edit.text.trim_matches('"'))
        {
            let name = unquoted(self.document.text(), &attribute.name);
            let suggestion = Suggestion {
                member: Arc::clone(member),
                diagnostic: self.bindings.diagnostics.len(),
            };
            self.bindings.suggestions.insert((self.file, name.start), suggestion);
        }
        self.report(diagnostic);
    }

    /// Records an unknown name that is not reported.
    fn omit(&mut self, fault: &Fault<'m, '_>) {
        if let Some((name, _)) = fault.unknown_name() {
            let path = [&[self.address], &self.path[1..], &[&*name.text]].concat().join(".");
            self.bindings.omissions.add(
                OmissionKind::Arguments,
                &self.origin.0.may_be_newer(),
                [path],
            );
        }
    }

    fn is_meta(&self, name: &str) -> bool {
        self.path.len() == 1 && meta_arguments(self.origin.0.kind).contains(&name)
    }

    /// Checks the body of a block that is called `name` in messages.
    pub(super) fn body(&mut self, block: &Block<'m>, name: &str, member: &'a Member) {
        let Some(body) = member.body() else { return };
        let (schema, id) = body.schema();
        self.path.push(&member.name);
        let found = match_body::check(self.document, block.body, schema, *id);
        let mut matched = Matched { block, name, member, schema, found, dynamic: Vec::new() };
        self.expand(&mut matched);
        if !matched.found.faults.is_empty() {
            let full = matched.found.full();
            for fault in &matched.found.faults {
                match self.fault(fault, &matched, &full) {
                    Some(diagnostic) => self.report_fault(fault, diagnostic, member),
                    None => self.omit(fault),
                }
                if let Fault::UnknownAttribute(attribute) = fault
                    && body.members.iter().any(|it| {
                        it.is(flag::SENSITIVE) && is_misspelled(&attribute.name.text, &it.name)
                    })
                {
                    self.bindings.sensitive.push((self.file, attribute.value.span()));
                }
            }
        }
        for (declared, attribute) in &matched.found.attributes {
            if let Some(member) = body.get(&declared.name).filter(|it| !self.is_meta(&it.name)) {
                self.attribute(attribute, member, &matched);
            }
        }
        let first = self.bindings.diagnostics.len();
        for (declared, block) in &matched.found.blocks {
            if let Some(member) =
                body.get(&declared.block_type).filter(|it| !self.is_meta(&it.name))
            {
                self.header(block, member, false);
                self.body(block, &member.name, member);
            }
        }
        let mut generated = HashSet::default();
        for block in &matched.dynamic {
            if let Some(member) = body.get(&block.block_type.text).filter(|it| it.is(flag::BLOCK)) {
                self.dynamic(block, member, generated.insert(&member.name));
            }
        }
        self.path.pop();
        // An override file can replace the nested blocks.
        if self.is_merged && !self.is_override {
            self.bindings.soften(first..self.bindings.diagnostics.len());
        }
    }

    /// Replaces the faults for what the language defines with those of the blocks that it generates.
    fn expand(&self, matched: &mut Matched<'_, 'm>) {
        let (mut has_dynamic, mut has_escape) = (false, false);
        let Matched { found, dynamic, block, .. } = matched;
        found.faults.retain(|fault| {
            let (name, is_block) = match fault {
                Fault::NotABlock(block, _) => (&*block.block_type.text, true),
                Fault::NotAnAttribute(attribute, _) => (&*attribute.name.text, false),
                _ => fault
                    .unknown_name()
                    .map_or(("", false), |(name, is_block)| (&*name.text, is_block)),
            };
            let is_dynamic = name == "dynamic" && (is_block || self.document.is_json());
            has_dynamic |= is_dynamic;
            has_escape |= name == "_";
            !is_dynamic && !self.is_meta(name)
        });
        let written = has_dynamic.then(|| blocks(self.document, block.body)).into_iter().flatten();
        for mut block in
            written.filter(|it| it.block_type.text == "dynamic" && it.labels.len() == 1)
        {
            block.block_type = block.labels.remove(0);
            let name = &block.block_type.text;
            if !self.document.is_json() {
                block.block_type.span = unquoted(self.document.text(), &block.block_type);
            }
            match (found.declared.block(name), found.declared.attribute(name)) {
                (None, Some(declared)) => {
                    found.faults.push(Fault::NotABlock(block.clone(), declared));
                }
                (None, None) => found.faults.push(Fault::UnknownBlock(block.clone())),
                (Some(_), _) => {}
            }
            dynamic.push(block);
        }
        let is_top = self.path.len() == 1;
        let is_generated = |name: &str| {
            dynamic.iter().map(|it| &*it.block_type.text).any(|label| {
                label == name
                    || (found.declared.block(label).is_none() && is_misspelled(label, name))
            })
        };
        // The arguments of a provider can also come from the environment or from a prompt.
        let is_partial =
            has_escape || (is_top && self.is_override) || self.origin.0.kind == Kind::Configuration;
        found.faults.retain(|fault| match fault {
            Fault::MissingAttribute(declared) => !is_partial && !is_generated(&declared.name),
            Fault::TooFewBlocks(_) | Fault::TooManyBlocks { .. } if is_top && self.is_merged => {
                false
            }
            Fault::TooFewBlocks(declared) => !is_partial && !is_generated(&declared.block_type),
            Fault::DuplicateAttribute { .. } => false,
            _ => true,
        });
    }

    fn fault(
        &self,
        fault: &Fault<'m, '_>,
        matched: &Matched<'_, 'm>,
        full: &[&str],
    ) -> Option<Diagnostic> {
        let Matched { block, schema, found, .. } = matched;
        let (block_type, header, quoted) =
            (Some(matched.name), block.header, self.document.is_json());
        let mut diagnostic = match fault {
            Fault::TooManyBlocks { declared, first, again } => {
                let (name, max) = (&declared.block_type, declared.max?);
                found.blocks(name).nth(max).filter(|it| it.span == again.span)?;
                let counts = (found.blocks(name).count(), max);
                too_many_blocks::too_many(again.header, name, block_type, counts, None)
                    .related(*first, "first block")
            }
            Fault::TooFewBlocks(declared) => {
                let counts = (found.blocks(&declared.block_type).count(), declared.min);
                too_few_blocks::too_few(
                    header,
                    &declared.block_type,
                    block_type,
                    counts,
                    &declared.written(quoted),
                )
            }
            _ => fault.diagnostic(FaultContext {
                block_type,
                header,
                body: found.declared,
                schema,
                full,
                quoted,
            }),
        };
        let (origin, _) = self.origin;
        let Some((name, _)) = fault.unknown_name() else { return Some(origin.mistake(diagnostic)) };
        let meta = if self.path.len() == 1 { meta_arguments(origin.kind) } else { &[] };
        let known: Vec<&str> = matched
            .member
            .members()
            .iter()
            .map(|it| &*it.name)
            .chain(meta.iter().copied())
            .collect();
        let is_attribute = matches!(fault, Fault::UnknownAttribute(_));
        if is_attribute && meta.contains(&"provisioner") && LIFECYCLE.contains(&&*name.text) {
            // No version of a provider makes this right.
            return Some(
                Diagnostic { code: None, ..diagnostic }
                    .help(format!("move `{}` to a `lifecycle` block", name.text)),
            );
        }
        if diagnostic.fix.is_none()
            && similar_name(&name.text, &match_body::names(found.declared, !is_attribute)).is_none()
        {
            let settable = matched.member.members().iter().filter(|it| !it.is(flag::READ_ONLY));
            let close: Vec<&str> = settable
                .map(|it| &*it.name)
                .filter(|it| it.contains(&*name.text))
                .take(3)
                .collect();
            diagnostic = match similar_name(&name.text, meta) {
                Some(meant) => {
                    diagnostic.fix(Fix::rename(unquoted(self.document.text(), name), meant))
                }
                None if close.is_empty() => diagnostic,
                None => diagnostic.help(format!("did you mean {}?", listed(&close, "or"))),
            };
        }
        origin.unknown(diagnostic, &[&self.path[..], &[&*name.text]].concat(), &known)
    }

    fn attribute(
        &mut self,
        attribute: &Attribute<'m>,
        member: &Arc<Member>,
        matched: &Matched<'_, 'm>,
    ) {
        let Matched { found, member: parent, .. } = matched;
        let name = unquoted(self.document.text(), &attribute.name);
        if member.contains(flag::SENSITIVE) && has_literal(attribute.value) {
            self.bindings.sensitive.push((self.file, attribute.value.span()));
        }
        // In JSON, the same text can be an attribute and blocks, which have different rules.
        if self.document.is_json() && member.is(flag::BLOCK) {
            return;
        }
        let mut member = Arc::clone(member);
        let is_unusable = |other: &str| {
            let others = found.attributes.iter().filter_map(|(it, _)| parent.get(&it.name));
            self.is_merged
                || !self.origin.0.is_in_all_versions(&self.path, other)
                || parent.get(other).is_none_or(|it| it.is(flag::READ_ONLY))
                || others.filter(|it| it.new_name().unwrap_or(&it.name) == other).count() > 1
        };
        if member.new_name().is_some_and(is_unusable) {
            Arc::make_mut(&mut member).clear(flag::RENAMED);
        }
        self.bindings
            .names
            .insert((self.file, name.start), Binding { member, origin: self.origin.1 });
    }

    fn header(&mut self, block: &Block<'m>, member: &Member, is_dynamic: bool) {
        let (span, (origin, _)) = (block.block_type.span, self.origin);
        if member.is(flag::READ_ONLY) {
            let diagnostic = origin.mistake(unknown_attribute::read_only(span, &member.name));
            self.report(if is_dynamic { diagnostic.mild() } else { diagnostic });
        } else if member.is(flag::DEPRECATED) {
            let other = member.replacement.as_deref();
            self.report(origin.named(deprecated_block::of_provider(
                span,
                "block",
                &member.name,
                other,
            )));
        }
    }

    fn dynamic(&mut self, block: &Block<'m>, member: &'a Member, is_first: bool) {
        self.header(block, member, true);
        let first = self.bindings.diagnostics.len();
        for content in
            blocks(self.document, block.body).filter(|it| it.block_type.text == "content")
        {
            self.body(&content, &member.name, member);
        }
        let found = first..self.bindings.diagnostics.len();
        let label = (self.file, unquoted(self.document.text(), &block.block_type).start);
        // `validate` stops at the first block of a type whose `for_each` it does not know.
        if !is_first {
            self.bindings.soften(found);
        } else if !found.is_empty() {
            self.bindings.in_dynamic.insert(label, found);
        }
    }
}

/// Checks whether a value can contain a secret, and not only refer to one.
fn has_literal(value: ValueRef<'_>) -> bool {
    use TokenKind::{HeredocText, Number, QuotedText};
    let ValueRef::Native(tokens) = value else { return true };
    tokens.iter().any(|token| matches!(token.kind, QuotedText | HeredocText | Number))
}
