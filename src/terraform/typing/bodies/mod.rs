//! Checks the bodies of blocks: arguments, nested and `dynamic` blocks, and conditions.

mod imports;
mod other_blocks;
mod outputs;

use super::checker::Checker;
use super::context::{BlockIterator, Context, Occasions, Section};
use crate::messages::invalid_reference::terraform as invalid_reference;
use crate::messages::wrong_type;
use crate::syntax::document::{Dynamic, Node, ValueRef};
use crate::syntax::token::TokenKind;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::types::{Certainty, Scope, Type, convert, infer};

/// Maximum depth of nested blocks that are checked.
const MAX_DEPTH: usize = 32;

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

        self.review_suggestion(item);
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
            !self.context.iterators.is_empty() && self.context.occasions.may_be_skipped();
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
            if checker.context.occasions == Occasions::BehindGuard {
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
        self.context.limit(Occasions::InSomePlans);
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
}
