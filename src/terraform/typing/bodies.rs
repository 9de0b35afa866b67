//! Checks the bodies of blocks: arguments, nested and `dynamic` blocks, conditions and outputs. Also
//! checks the top-level blocks that have no value: `import`, `check`, `provider` and `action`.

use super::checker::{Checker, find, flag};
use super::context::{BlockIterator, Context, Evaluation, Section};
use crate::diagnostic::Severity;
use crate::messages::invalid_reference::terraform as invalid_reference;
use crate::messages::{exposed_value, wrong_type};
use crate::syntax::document::{Dynamic, Node, ValueRef};
use crate::syntax::token::TokenKind;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::providers;
use crate::types::{Certainty, Marks, Scope, Type, convert, infer};

/// Maximum depth of nested blocks that are checked.
const MAX_DEPTH: usize = 32;

/// The `sensitive` and `ephemeral` arguments of an output. Each is `None` if it is not a literal, and nothing
/// is reported about it then.
#[derive(Clone, Copy)]
struct OutputFlags {
    is_sensitive: Option<bool>,
    is_ephemeral: Option<bool>,
}

/// Checks whether a value is a string or a number, or a list of them, without any expression.
fn is_literal(value: ValueRef<'_>) -> bool {
    use TokenKind as T;
    let is_plain = |kind| {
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

    let ValueRef::Native([first, rest @ ..]) = value else { return false };
    // A later `[` can start an index, which can fail, as in `[1][2]`.
    (is_plain(first.kind) || first.kind == T::OpenBracket)
        && rest.iter().all(|token| is_plain(token.kind))
}

impl<'m> Checker<'m> {
    /// Checks the block of a variable, an output, a module call or a resource.
    pub(super) fn check_declared_block(&mut self, declaration: &'m Declaration) {
        self.context = Context::of(declaration);
        let items = || self.sources.items(declaration);
        match declaration.symbol.kind {
            SymbolKind::Variable => self.check_validations(declaration),
            SymbolKind::Output => self.check_output(declaration, &items()),
            SymbolKind::Module => self.check_call(declaration, &items()),
            SymbolKind::Resource | SymbolKind::Data | SymbolKind::Ephemeral => {
                let items = items();
                self.check_resource(&items);
                self.check_body_rules(declaration, &items);
            }
            SymbolKind::Local | SymbolKind::Provider => {}
        }
    }

    /// Checks an argument or a nested block that Terraform itself does not define, such as `ami` in an
    /// `aws_instance`.
    pub(super) fn check_item(&mut self, item: Node<'m>) {
        // The `providers` of a `run` block are names of configurations, such as `aws.west`, and not values.
        if self.context.section == Section::Test && item.is("providers") {
            return;
        }
        if !self.is_in_focus(item) {
            return;
        }

        self.note_if_optional(item);
        if self.check_against_provider_schema(item) {
            return;
        }

        self.withdraw_mistyped_fix(item);
        if !item.is_block() {
            return self.check_unknown_argument(item);
        }

        if self.context.depth < MAX_DEPTH {
            self.context.depth += 1;
            if item.is("dynamic") {
                item.dynamic_blocks().for_each(|dynamic| self.check_dynamic(&dynamic));
            } else {
                self.check_items_except(item.items().iter(), &[]);
            }
            self.context.depth -= 1;
        }
    }

    /// Records the value of an item in [`Checker::optional`] if Terraform may never look at it: in a
    /// `dynamic` block that may have no elements, or in an unused provider.
    fn note_if_optional(&mut self, item: Node<'_>) {
        let may_have_no_elements =
            !self.context.iterators.is_empty() && self.context.evaluation.may_be_skipped();
        if may_have_no_elements || self.context.is_in_unused_provider {
            self.optional[item.file].push(item.value_span());
        }
    }

    /// Checks arguments and nested blocks, except those with a name in `skipped`.
    pub(super) fn check_items_except(
        &mut self,
        items: impl Iterator<Item = Node<'m>>,
        skipped: &[&str],
    ) {
        for item in items.filter(|item| !skipped.iter().any(|name| item.is(name))) {
            self.check_item(item);
        }
    }

    /// Infers a value only to find the mistakes in it. Returns `None` for a literal, which cannot have any,
    /// unless an editor asks for types.
    pub(super) fn infer_unless_literal(&mut self, attribute: Node<'m>) -> Option<Type> {
        if self.query.is_none() && attribute.value().is_some_and(is_literal) {
            return None;
        }
        self.try_infer(attribute)
    }

    /// Checks a `dynamic` block, with its iterator in scope.
    fn check_dynamic(&mut self, dynamic: &Dynamic<'m>) {
        if self.is_planning() {
            return self.plan_dynamic(dynamic);
        }

        self.with_saved_context(|checker| {
            let element = match dynamic.for_each() {
                Some(for_each) => {
                    checker.note_if_optional(for_each);
                    checker.check_iteration(for_each)
                }
                None => Type::UNKNOWN,
            };
            if checker.context.evaluation == Evaluation::Guarded {
                checker.guarded[dynamic.block.file].extend(dynamic.generated().map(Node::extent));
            }

            let iterator = BlockIterator { name: dynamic.iterator.clone(), of: element };
            checker.context.iterators.push(iterator);
            checker.check_items_except(dynamic.block.items().iter(), &["for_each", "iterator"]);
        });
    }

    /// Records the dependencies in a list of addresses, which can be quoted.
    pub(super) fn add_dependencies(&mut self, list: Node<'m>) {
        // Scenarios reuse the finished graph of dependencies.
        if self.is_planning() {
            return;
        }

        self.file = list.file;
        self.in_section(Section::Addresses, |checker| {
            for address in list.elements().unwrap_or_default() {
                if let Some(tree) = list.document().unquoted_tree(address) {
                    // A cycle is reported at the whole address.
                    infer(checker, tree.expression(), tree.source(), &|_| address.span());
                }
            }
        });
    }

    /// Reports the `value` of an attribute if it is `null`, or cannot be converted to the primitive type
    /// `target`.
    pub(super) fn expect_type(&mut self, attribute: Node<'_>, value: &Type, target: &Type) {
        let reason = match convert(value, target) {
            Ok(_) if !value.is_null() => return,
            Ok(_) => value.instead_of(target.noun()),
            Err(mut mismatches) => mismatches.swap_remove(0).reason,
        };

        // A value that is not constant may only fail once Terraform has all inputs.
        let limit = if value.is_constant() { Certainty::Always } else { Certainty::Evaluated };
        let diagnostic =
            wrong_type::mismatch(attribute.value_span(), &attribute.name(), &reason, None);
        self.fail(Certainty::of(value).min(limit), diagnostic);
    }

    /// Checks the `condition` and the `error_message` of a block.
    pub(super) fn check_conditions(&mut self, block: Node<'m>, section: Section) {
        for item in block.items().iter() {
            self.in_section(section, |checker| match &*item.name() {
                "condition" => {
                    if checker.is_planning() {
                        checker.plan_condition(item, block);
                    } else {
                        checker.check_condition(item, block.is("validation"));
                    }
                }
                "error_message" if !checker.is_planning() => checker.check_error_message(item),
                _ => {}
            });
        }
    }

    fn check_error_message(&mut self, attribute: Node<'m>) {
        self.context.limit(Evaluation::Validated);
        if let Some(message) = self.try_infer(attribute) {
            self.expect_type(attribute, &message, &Type::STRING);
        }
    }

    /// Checks that a condition is a boolean and refers to something. The condition of a `validation`
    /// has to refer to its own variable.
    fn check_condition(&mut self, condition: Node<'m>, is_validation: bool) {
        // The condition refers to something if inferring it increases the counts of references.
        let before = self.reference_counts;
        let Some(value) = self.try_infer(condition) else { return };
        self.expect_type(condition, &value, &Type::BOOL);

        let span = condition.value_span();
        if is_validation && let Some(variable) = self.context.owner {
            let refers_to_variable = self.reference_counts.to_owner != before.to_owner;
            if !refers_to_variable && self.resolves_to_itself(variable) {
                let address = &variable.symbol.address;
                self.report(invalid_reference::unrelated_validation(span, address));
            }
        } else if self.reference_counts.total == before.total {
            self.report(invalid_reference::constant_condition(span));
        }
    }

    /// Checks whether the name of a declaration resolves to this very declaration in the current file. It
    /// does not if the file has syntax errors, for example, and references to it are then not counted.
    fn resolves_to_itself(&self, declaration: &Declaration) -> bool {
        let named = self.declaration(declaration.symbol.kind, &[declaration.symbol.name()]);
        named.is_some_and(|named| named.id == declaration.id)
    }

    /// Checks an `output` block, and records the type of its value for callers.
    pub(super) fn check_output(&mut self, output: &Declaration, items: &[Node<'m>]) {
        for &item in items {
            match &*item.name() {
                "depends_on" => self.add_dependencies(item),
                "precondition" => self.check_conditions(item, Section::Condition),
                _ => {}
            }
        }

        let Some(attribute) = find(items, "value") else { return };
        let target = find(items, "type").map(|declared| self.constraint(declared));
        self.context.exported = Some(attribute.value_span());
        let value = self.infer(attribute);

        let flags = OutputFlags {
            is_sensitive: flag(items, "sensitive", false),
            is_ephemeral: flag(items, "ephemeral", false),
        };
        self.report_exposed_output(output, attribute, &value, flags);

        let marks = value.all_marks();
        let converted = match target {
            Some(target) => {
                self.convert_or_report(attribute, &value, &target).unwrap_or(Type::UNKNOWN)
            }
            None => value,
        };
        self.record_output_type(output, converted, marks, flags);
    }

    /// Reports an output that exposes an ephemeral or sensitive value, or is ephemeral in a root module.
    fn report_exposed_output(
        &mut self,
        output: &Declaration,
        attribute: Node<'_>,
        value: &Type,
        flags: OutputFlags,
    ) {
        let OutputFlags { is_sensitive, is_ephemeral } = flags;
        let span = attribute.value_span();
        let marks = value.all_marks();

        // The ephemeral value comes first, since it is a mistake in any module, not only in a root module.
        if marks.has(Marks::EPHEMERAL) && is_ephemeral == Some(false) {
            let place = "an output without `ephemeral = true`";
            self.fail(Certainty::of(value), exposed_value::ephemeral(span, place));
        } else if is_ephemeral == Some(true) {
            self.report_in_root(output.file, exposed_value::ephemeral_output(output.name));
        } else if marks.has(Marks::SENSITIVE) && is_sensitive == Some(false) {
            // The mark can come from a schema that is not that of the provider version in use.
            let is_guess = marks.has(Marks::DEFERRED) && self.bindings.has_guessed;
            let diagnostic = exposed_value::sensitive_output(span, output.symbol.name());
            self.report_in_root(attribute.file, diagnostic.at_most(Severity::warning_if(is_guess)));
        }
    }

    /// Records the type that callers see. `marks` are those of the value and its parts before the conversion
    /// to the declared type.
    fn record_output_type(
        &mut self,
        output: &Declaration,
        value: Type,
        marks: Marks,
        flags: OutputFlags,
    ) {
        let OutputFlags { is_sensitive, is_ephemeral } = flags;

        // Marks on parts do not count here, since the plans of callers mark a listed output as a whole.
        if value.marks().has(Marks::SENSITIVE) && is_sensitive == Some(false) {
            self.unmarked_sensitive_outputs.push(output.id);
        }

        // Callers only see the marks that the output declares.
        let kept = Marks::SENSITIVE.when(is_sensitive == Some(true))
            | Marks::EPHEMERAL.when(is_ephemeral == Some(true) && marks.has(Marks::EPHEMERAL));
        self.declaration_values[output.id] =
            Some(value.unmarked(Marks::SENSITIVE | Marks::EPHEMERAL).marked(kept));
    }

    /// Checks the `import`, `check`, `provider` and `action` blocks of a file.
    pub(super) fn check_other_blocks(&mut self, file: usize) {
        for item in self.sources.top_level(file) {
            match &*item.name() {
                "import" => self.check_each_block(item, 0, Self::check_import),
                "check" => self.check_each_block(item, 1, Self::check_assertions),
                "provider" => self.check_each_block(item, 1, Self::check_provider),
                "action" => self.check_each_block(item, 2, Self::check_action),
                _ => {}
            }
        }
    }

    /// Runs `check` in a new context for each block of a top-level item. In JSON, an item can have several.
    fn check_each_block(
        &mut self,
        item: Node<'m>,
        label_count: usize,
        check: fn(&mut Self, Node<'m>),
    ) {
        for block in item.blocks(label_count) {
            self.context = Context::default();
            check(self, block);
        }
    }

    fn check_import(&mut self, block: Node<'m>) {
        self.context.each =
            block.attribute("for_each").map(|for_each| self.check_iteration(for_each));

        if let Some(id) = block.attribute("id") {
            let value = self.infer(id);
            self.expect_type(id, &value, &Type::STRING);
        }

        let skipped = ["for_each", "to", "provider", "id", "identity"];
        self.check_items_except(block.items().iter(), &skipped);
        self.check_identity(block);
    }

    fn check_assertions(&mut self, check: Node<'m>) {
        self.context.limit(Evaluation::Validated);
        for assertion in check.items().iter().filter(|item| item.is("assert")) {
            self.check_conditions(assertion, Section::Condition);
        }
    }

    fn check_provider(&mut self, block: Node<'m>) {
        let definitions = &self.module.files[block.file].definitions;
        let is_used = match definitions.iter().find(|other| other.node == Some(block.id())) {
            Some(definition) => providers::is_used(definition, self.module, self.files),
            None => false,
        };

        // Terraform may never look at the arguments of an unused provider.
        if !is_used {
            self.context.is_in_unused_provider = true;
            self.context.limit(Evaluation::Sometimes);
        }

        self.check_provider_or_action_body(block);
    }

    fn check_action(&mut self, block: Node<'m>) {
        self.context.is_in_action = true;
        self.check_provider_or_action_body(block);
    }

    /// Checks the body of a provider or an action.
    fn check_provider_or_action_body(&mut self, block: Node<'m>) {
        let items: Vec<_> = block.items().iter().collect();
        self.check_repetition(&items);
        self.check_items_except(
            items.into_iter(),
            &["count", "for_each", "alias", "version", "provider"],
        );
    }
}
