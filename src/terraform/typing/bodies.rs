//! Nested blocks, conditions, outputs, and the blocks that declare no value.

use super::checker::{Checker, Evaluation, Section};
use super::entry::Entry;
use crate::diagnostic::FileDiagnostic;
use crate::messages::invalid_reference::terraform as reference;
use crate::messages::{exposed_value, wrong_type};
use crate::syntax::document::ValueRef;
use crate::syntax::token::TokenKind;
use crate::terraform::providers;
use crate::types::{Certainty, Marks, Type, convert};

/// Maximum depth of nested blocks that are checked.
const MAX_DEPTH: usize = 32;

impl Checker<'_> {
    /// Checks an argument or a nested block that the language does not define.
    pub(super) fn entry(&mut self, entry: Entry) {
        if self.context.section == Section::Test && self.entries.name(entry) == "providers" {
            return;
        }
        self.mark_optional(entry);
        if self.provided_argument(entry) {
            return;
        }
        self.check_suggested_name(entry);
        if !self.entries.is_block(entry) {
            return self.argument(entry);
        }
        if self.context.depth < MAX_DEPTH {
            self.context.depth += 1;
            if self.entries.name(entry) == "dynamic" {
                self.dynamic(entry);
            } else {
                self.entries_except(&self.entries.body(entry), &[]);
            }
            self.context.depth -= 1;
        }
    }

    /// Records a value if it is in a `dynamic` block that may have no elements, or in an unused provider.
    fn mark_optional(&mut self, entry: Entry) {
        let may_have_no_elements =
            !self.context.iterators.is_empty() && self.context.evaluation >= Evaluation::Sometimes;
        if may_have_no_elements || self.context.is_in_unused_provider {
            self.optional.push((entry.file, self.entries.span(entry)));
        }
    }

    pub(super) fn entries_except(&mut self, body: &[Entry], skipped: &[&str]) {
        for &entry in body {
            if !skipped.contains(&self.entries.name(entry)) {
                self.entry(entry);
            }
        }
    }

    /// Infers a value whose type is not needed, unless it only consists of literals.
    pub(super) fn computed_value(&mut self, entry: Entry) -> Option<Type> {
        use TokenKind as T;
        let is_literal = |kind| {
            matches!(
                kind,
                T::OpenQuote
                    | T::QuotedText
                    | T::CloseQuote
                    | T::Number
                    | T::Comma
                    | T::Newline
                    | T::OpenHeredoc
                    | T::HeredocText
                    | T::CloseHeredoc
                    | T::LineComment
                    | T::CloseBracket
            )
        };
        if let (Some(ValueRef::Native([first, rest @ ..])), None) =
            (self.entries.value(entry), &self.query)
            && (is_literal(first.kind) || first.kind == T::OpenBracket)
            && rest.iter().all(|token| is_literal(token.kind))
        {
            return None;
        }
        self.parsed_value(entry)
    }

    fn dynamic(&mut self, entry: Entry) {
        let entries = self.entries;
        for (block, [_, span]) in entries.blocks(entry, 1) {
            let body = entries.body(block);
            let label = &entries.text(block.file)[span.range()];
            let name = entries.find(&body, "iterator").map_or(label, |it| entries.word(it));
            self.nested(self.context.section, |this| {
                let for_each = entries.find(&body, "for_each");
                if let Some(entry) = for_each {
                    this.mark_optional(entry);
                }
                let iterator = for_each.map_or(Type::UNKNOWN, |entry| this.iteration(entry));
                if this.context.evaluation == Evaluation::Guarded {
                    this.bindings.excuse(block.file, span);
                }
                this.context.iterators.push((name, iterator));
                this.entries_except(&body, &["for_each", "iterator"]);
            });
        }
    }

    /// Records the dependencies in a list of addresses, which can be quoted.
    pub(super) fn addresses(&mut self, entry: Entry) {
        let text = self.entries.text(entry.file);
        let items = self.entries.value(entry).and_then(|value| value.elements(text));
        self.file = entry.file;
        self.nested(Section::Addresses, |this| {
            for span in items.into_iter().flatten().map(ValueRef::span) {
                let source = text[span.range()].trim_matches('"');
                if let Some(tree) = crate::syntax::parse::expression(source) {
                    crate::types::infer(this, &tree, source, &|_| span);
                }
            }
        });
    }

    /// Checks that the value of an attribute has a primitive type.
    pub(super) fn expect(&mut self, entry: Entry, value: &Type, target: &Type) {
        let reason = match convert(value, target) {
            Ok(_) if !value.is_null() => return,
            Ok(_) => value.instead_of(target.noun()),
            Err(mut mismatches) => mismatches.swap_remove(0).reason,
        };
        let late = if value.is_constant() { Certainty::Always } else { Certainty::Evaluated };
        let (span, name) = (self.entries.span(entry), self.entries.name(entry));
        self.fail(Certainty::of(value).min(late), wrong_type::mismatch(span, name, &reason, None));
    }

    /// Checks blocks with a `condition` and an `error_message`.
    pub(super) fn conditions(&mut self, blocks: Entry, section: Section) {
        let entries = self.entries;
        for entry in entries.body(blocks) {
            self.nested(section, |this| match entries.name(entry) {
                "condition" => this.condition(entry, entries.name(blocks) == "validation"),
                "error_message" => {
                    this.context.limit(Evaluation::Validated);
                    if let Some(message) = this.parsed_value(entry) {
                        this.expect(entry, &message, &Type::STRING);
                    }
                }
                _ => {}
            });
        }
    }

    fn condition(&mut self, entry: Entry, is_validation: bool) {
        let (all, own) = self.references;
        let Some(value) = self.parsed_value(entry) else { return };
        self.expect(entry, &value, &Type::BOOL);
        let span = self.entries.span(entry);
        match self.context.owner.filter(|_| is_validation).map(|id| &self.declarations.all[id]) {
            Some(variable) if self.references.1 == own && !variable.is_ambiguous => {
                self.report(reference::unrelated_validation(span, &variable.address(self.entries)));
            }
            None if self.references.0 == all => self.report(reference::constant_condition(span)),
            _ => {}
        }
    }

    pub(super) fn output(&mut self, id: usize) {
        let (entries, declaration) = (self.entries, &self.declarations.all[id]);
        let body = &declaration.body;
        for &entry in body {
            match entries.name(entry) {
                "depends_on" => self.addresses(entry),
                "precondition" => self.conditions(entry, Section::Condition),
                _ => {}
            }
        }
        let Some(entry) = entries.find(body, "value") else { return };
        let target = entries.find(body, "type").map(|entry| self.constraint(entry));
        let (mut value, span) = (self.value(entry), entries.span(entry));
        let marks = value.all_marks();
        let [sensitive, ephemeral] =
            ["sensitive", "ephemeral"].map(|it| entries.flag(body, it, false));
        if marks.has(Marks::EPHEMERAL) && ephemeral == Some(false) {
            let place = "an output without `ephemeral = true`";
            self.fail(Certainty::of(&value), exposed_value::ephemeral(span, place));
        } else if ephemeral == Some(true) {
            let diagnostic = exposed_value::ephemeral_output(declaration.name);
            self.in_root.push(FileDiagnostic { file: declaration.file, diagnostic });
        } else if marks.has(Marks::SENSITIVE) && sensitive == Some(false) {
            let mut diagnostic =
                exposed_value::sensitive_output(span, declaration.names(entries).1);
            diagnostic.mild = marks.has(Marks::DEFERRED) && self.bindings.guesses > 0;
            self.in_root.push(FileDiagnostic { file: entry.file, diagnostic });
        }
        if let Some(target) = target {
            value = self.assign(entry, &value, &target).unwrap_or(Type::UNKNOWN);
        }
        let marks = Marks::SENSITIVE.when(sensitive == Some(true))
            | Marks::EPHEMERAL.when(ephemeral == Some(true) && marks.has(Marks::EPHEMERAL));
        self.symbols[id].value =
            Some(value.unmarked(Marks::SENSITIVE | Marks::EPHEMERAL).marked(marks));
    }

    /// Checks a provider, an import, an action, or an assertion of a `check` block.
    pub(super) fn other_block(&mut self, block: Entry) {
        let body = self.entries.body(block);
        match self.entries.name(block) {
            "assert" => {
                self.context.limit(Evaluation::Validated);
                self.conditions(block, Section::Condition);
            }
            "import" => {
                self.context.each =
                    self.entries.find(&body, "for_each").map(|it| self.iteration(it));
                if let Some(id) = self.entries.find(&body, "id") {
                    let value = self.value(id);
                    self.expect(id, &value, &Type::STRING);
                }
                self.entries_except(&body, &["for_each", "to", "provider", "id"]);
            }
            block_type => {
                self.context.is_in_action = block_type == "action";
                if block_type == "provider" && !self.is_used_provider(block) {
                    self.context.is_in_unused_provider = true;
                    self.context.limit(Evaluation::Sometimes);
                }
                self.repetition(&body);
                self.entries_except(&body, &["count", "for_each", "alias", "version", "provider"]);
            }
        }
    }

    fn is_used_provider(&self, block: Entry) -> bool {
        let module = self.entries.0;
        let start =
            self.entries.body(block).first().map_or(block.name.start, |first| first.name.start);
        let mut definitions = module.files[block.file].index.names.definitions.iter();
        let definition =
            definitions.find(|found| (found.span.start..found.span.end).contains(&start));
        definition.is_some_and(|definition| providers::is_used(definition, module, self.files))
    }

    /// Checks the calls and operators in a test. Only `terraform test` evaluates them.
    pub(super) fn test_file(&mut self, file: usize) {
        self.context.section = Section::Test;
        self.context.limit(Evaluation::Sometimes);
        self.entries_except(&self.entries.top_level(file), &["variable"]);
    }
}
