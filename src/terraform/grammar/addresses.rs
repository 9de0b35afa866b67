//! Checks attributes whose values are addresses or keywords, such as `depends_on` and `when`.
//!
//! Terraform reads these values as they are written, and does not evaluate them.

use super::GrammarRules;
use crate::messages::value_not_permitted::{self, AcceptedValues};
use crate::messages::{invalid_address, invalid_value, quoted_reference, unknown_attribute};
use crate::schema::match_body::BodyContents;
use crate::span::Name;
use crate::syntax::document::{Attribute, ValueRef, ValueTree};
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::selections::selections;
use crate::syntax::token::TokenKind;
use crate::terraform::address::{AddressStep, ObjectAddress};
use crate::terraform::{Role, SymbolKind};
use crate::text::shorten;
use foldhash::HashMap;

/// The first names of references that are neither to a resource nor to a module.
const VALUE_ROOTS: [&str; 6] = ["var", "local", "each", "count", "path", "self"];

/// Whether an address can be in quotes, as in Terraform 0.11.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum QuotedAddress {
    /// The quotes are reported, but Terraform still accepts them.
    Deprecated,
    /// The quotes are an error.
    Rejected,
}

impl<'t> GrammarRules<'_, 't> {
    /// Returns the source text of a value.
    fn source_text(&self, value: ValueRef<'_>) -> &'t str {
        &self.document.text()[value.span().range()]
    }

    /// Checks whether an address has a `*` outside of its keys. In JSON, the address is a string.
    fn has_splat(&self, value: ValueRef<'_>) -> bool {
        let source = match value.string(self.document.text()) {
            Some(string) => string.text,
            None => self.source_text(value).into(),
        };
        lex(&source).iter().any(|token| token.kind == TokenKind::Star)
    }

    /// Checks whether a value starts with `action.`, also in parentheses, in quotes or in `"${…}"`.
    fn starts_with_action(&self, value: ValueRef<'_>) -> bool {
        use TokenKind::{Dot, OpenInterpolation, OpenParen, OpenQuote};

        // In JSON, the string is either the expression itself, or a template around it. A template is lexed with its
        // quotes.
        let source = match value.string(self.document.text()) {
            Some(string) if !string.text.starts_with("${") => string.text,
            _ => self.source_text(value).into(),
        };
        let tokens = lex(&source);
        let mut code = tokens
            .iter()
            .filter(|token| !is_trivia(token.kind))
            .skip_while(|token| matches!(token.kind, OpenParen | OpenQuote | OpenInterpolation));

        code.next().is_some_and(|root| root.text(&source) == "action")
            && code.next().is_some_and(|token| token.kind == Dot)
    }

    /// Returns the content of a string in native syntax.
    fn native_string(&self, value: ValueRef<'_>) -> Option<Name<'t>> {
        if self.document.is_json() { None } else { value.string(self.document.text()) }
    }

    /// Returns the elements of a literal list. A list in parentheses or in `"${…}"` is not literal.
    fn literal_elements(&self, value: ValueRef<'t>) -> Option<Vec<ValueRef<'t>>> {
        if !self.source_text(value).starts_with('[') {
            return None;
        }
        value.elements(self.document.text())
    }

    /// Returns the elements of the attribute `name`. Reports a value that is not a literal list.
    pub(super) fn expect_list(&mut self, name: &str, value: ValueRef<'t>) -> Vec<ValueRef<'t>> {
        if let Some(elements) = self.literal_elements(value) {
            return elements;
        }

        let address = ObjectAddress::of(self.document.text(), value);
        if address.is_some_and(|address| !has_value_root(&address)) {
            self.report(invalid_address::missing_brackets(value.span(), name));
        } else {
            self.report(invalid_address::computed_list(value.span(), name));
        }
        Vec::new()
    }

    /// Returns the address in `value` if it `is_valid`. Otherwise reports that `expected` was expected.
    /// An address in quotes is reported, but still returned.
    pub(super) fn expect_address(
        &mut self,
        value: ValueRef<'t>,
        quotes: QuotedAddress,
        expected: &str,
        is_valid: impl Fn(&ObjectAddress) -> bool,
    ) -> Option<ObjectAddress> {
        let Some(address) = ObjectAddress::of(self.document.text(), value).filter(is_valid) else {
            self.report(invalid_address::expected(value.span(), expected));
            return None;
        };

        self.check_quotes(value, quotes);
        Some(address)
    }

    /// Reports an address or a keyword that is in quotes in native syntax.
    fn check_quotes(&mut self, value: ValueRef<'t>, quotes: QuotedAddress) {
        let Some(string) = self.native_string(value) else { return };
        self.report(match quotes {
            QuotedAddress::Deprecated => quoted_reference::quoted(&string),
            QuotedAddress::Rejected => invalid_address::quoted(&string),
        });
    }

    /// Reports a value that is not one of `words`, or that is in quotes.
    pub(super) fn check_keyword(&mut self, attribute: &Attribute<'t>, words: &[&str]) {
        let value = attribute.value;
        let string = value.string(self.document.text());
        let word = match &string {
            Some(string) => &string.text,
            None => self.source_text(value),
        };

        if !words.contains(&word) {
            let name = &attribute.name.text;
            let accepted = AcceptedValues::Values(words.iter().map(ToString::to_string).collect());
            let diagnostic =
                value_not_permitted::invalid(value.span(), name, &shorten(word), accepted);
            self.report(diagnostic);
            return;
        }

        let quotes = if self.role == Role::Test {
            QuotedAddress::Rejected
        } else {
            QuotedAddress::Deprecated
        };
        self.check_quotes(value, quotes);
    }

    /// Checks a list of references, such as `expect_failures`.
    pub(super) fn check_references(&mut self, attribute: &Attribute<'t>) {
        for element in self.expect_list(&attribute.name.text, attribute.value) {
            self.expect_address(element, QuotedAddress::Deprecated, "a reference", is_reference);
        }
    }

    /// Checks the `events` of an `action_trigger`.
    pub(super) fn check_events(&mut self, attribute: &Attribute<'t>) {
        const EVENTS: [&str; 6] = [
            "before_create",
            "after_create",
            "before_update",
            "after_update",
            "before_destroy",
            "after_destroy",
        ];

        let mut seen = HashMap::default();
        for value in self.expect_nonempty_list(attribute) {
            let word = self.source_text(value);
            if let Some(first) = seen.insert(word, value.span()) {
                self.report(invalid_value::duplicate_item(value.span(), word, first, None));
            } else if self.native_string(value).is_some() {
                self.reject_quoted_keyword(value);
            } else {
                self.check_keyword(&Attribute { value, ..attribute.clone() }, &EVENTS);
            }
        }
    }

    /// Reports a string in place of a keyword. If it holds a name, only its quotes are wrong.
    fn reject_quoted_keyword(&mut self, value: ValueRef<'t>) {
        if ObjectAddress::of(self.document.text(), value).is_some() {
            self.check_quotes(value, QuotedAddress::Rejected);
        } else {
            self.report(invalid_address::expected(value.span(), "a keyword"));
        }
    }

    /// Like [`Self::expect_list`], but also reports `[]`.
    fn expect_nonempty_list(&mut self, attribute: &Attribute<'t>) -> Vec<ValueRef<'t>> {
        let Attribute { name, value, .. } = attribute;
        if self.literal_elements(*value).is_some_and(|elements| elements.is_empty()) {
            self.report(invalid_value::expected(value.span(), &name.text, "at least one element"));
        }
        self.expect_list(&name.text, *value)
    }

    /// Checks the `actions` of an `action_trigger`.
    pub(super) fn check_actions(&mut self, attribute: &Attribute<'t>) {
        for element in self.expect_nonempty_list(attribute) {
            if !self.starts_with_action(element) {
                self.report(invalid_address::expected(element.span(), "an action"));
            }
        }
    }

    pub(super) fn check_depends_on(&mut self, attribute: &Attribute<'t>) {
        let elements = self.expect_list("depends_on", attribute.value);
        if self.role == Role::Override && !elements.is_empty() {
            self.report(unknown_attribute::not_allowed(&attribute.name, "an override file"));
            return;
        }

        let expected = "a whole resource or module, without attributes, splats or computed keys";
        for element in elements {
            self.expect_address(element, QuotedAddress::Deprecated, expected, is_dependency);
        }
    }

    /// Checks `ignore_changes`, which is the keyword `all` or a list of attributes.
    pub(super) fn check_ignore_changes(&mut self, Attribute { name, value, .. }: &Attribute<'t>) {
        let string = value.string(self.document.text());
        if self.source_text(*value) == "all" || string.is_some_and(|string| string.text == "all") {
            self.check_quotes(*value, QuotedAddress::Rejected);
            return;
        }

        for element in self.expect_list(&name.text, *value) {
            if self.source_text(element) == "\"*\"" {
                self.report(invalid_address::wildcard(element.span()));
                continue;
            }

            let expected = "an attribute of this resource, without splats or computed keys";
            self.expect_address(element, QuotedAddress::Deprecated, expected, is_attribute_path);
        }
    }

    pub(super) fn check_replace_triggered_by(&mut self, attribute: &Attribute<'t>) {
        let text = self.document.text();
        for element in self.expect_list(&attribute.name.text, attribute.value) {
            let is_valid = match element {
                ValueRef::Native(_) => is_trigger(self.source_text(element)),
                // In JSON, the string is the expression itself, without `${…}` around it.
                ValueRef::Json(_) => element.string(text).is_some_and(|string| {
                    !string.text.starts_with('$') && is_trigger(&string.text)
                }),
            };
            if !is_valid {
                self.report(invalid_address::not_a_trigger(element.span()));
            }
        }
    }

    /// Checks a reference to a configuration of a provider.
    pub(super) fn check_provider_reference(&mut self, value: ValueRef<'t>) {
        // In JSON, OpenTofu also accepts a template that computes the key of a provider instance.
        if self.document.is_json() && self.source_text(value).contains("${") {
            return;
        }

        let expected = "a provider, such as `aws` or `aws.west`";
        let address = self.expect_address(value, QuotedAddress::Deprecated, expected, is_provider);
        if let Some(name) = address.as_ref().and_then(|address| address.name(0)) {
            self.check_provider_name(&Name { text: name.into(), span: value.span() });
        }
    }

    /// Checks the `providers` map of a `module` or `run` block.
    pub(super) fn check_providers_argument(&mut self, Attribute { value, .. }: &Attribute<'t>) {
        let Some(entries) = self.document.entries(*value) else {
            let expected = "a map of providers, such as `{ aws = aws.west }`";
            self.report(invalid_address::expected(value.span(), expected));
            return;
        };

        for (_, value) in entries {
            self.check_provider_reference(value);
        }
    }

    /// Checks the address of what a block moves, removes, imports or overrides.
    pub(super) fn check_target(&mut self, block_type: &str, value: ValueRef<'t>) {
        let (expected, is_valid): (&str, fn(&ObjectAddress) -> bool) = match block_type {
            "import" => ("the address of a resource", can_be_imported),
            "removed" => ("the address of a resource or module, without keys", can_be_removed),
            "moved" => ("the address of a resource or module, with constant keys", can_be_moved),
            // The other blocks are overrides in tests. Newer versions of OpenTofu accept `[*]` in their
            // target, to override all instances.
            _ if self.has_splat(value) => return,
            _ => ("the address of a resource or module", can_be_overridden),
        };
        self.expect_address(value, QuotedAddress::Rejected, expected, is_valid);
    }

    /// Reports a `moved` block that moves a module to a resource, or a resource to a module.
    pub(super) fn check_moved(&mut self, contents: &BodyContents<'t, '_>) {
        let text = self.document.text();
        let Some(from) = contents.attribute("from") else { return };
        let Some(to) = contents.attribute("to") else { return };

        let kind_of = |value| ObjectAddress::of(text, value)?.kind();
        let Some(from_kind) = kind_of(from.value) else { return };
        let Some(to_kind) = kind_of(to.value) else { return };

        let expected = match (from_kind, to_kind) {
            (SymbolKind::Module, SymbolKind::Module) => return,
            (SymbolKind::Module, _) => "a module, as in `from`",
            (_, SymbolKind::Module) => "a resource, as in `from`",
            _ => return,
        };
        self.report(invalid_address::expected(to.value.span(), expected));
    }
}

/// Checks whether an address starts with one of the [`VALUE_ROOTS`].
fn has_value_root(address: &ObjectAddress) -> bool {
    address.name(0).is_some_and(|root| VALUE_ROOTS.contains(&root))
}

/// Checks whether an address starts with two names, as `var.a` and `aws_vpc.a.id` do.
fn is_reference(address: &ObjectAddress) -> bool {
    address.name(1).is_some()
}

/// Checks whether an address can be in `ignore_changes`, as `tags["Name"]` can and `var.a` cannot.
fn is_attribute_path(address: &ObjectAddress) -> bool {
    let refers_to_value =
        is_reference(address) && matches!(address.name(0), Some("var" | "self" | "each"));
    address.is_constant() && !refers_to_value
}

/// Checks for the name of a provider, which an alias and the key of an instance can follow: `aws`,
/// `aws.west` or `aws.by_region[each.key]`.
fn is_provider(address: &ObjectAddress) -> bool {
    match &address.steps[..] {
        [AddressStep::Name(name), ..] if name == "var" => false,
        [_] | [_, _] | [_, _, AddressStep::Key(_) | AddressStep::Computed] => true,
        _ => false,
    }
}

fn can_be_imported(address: &ObjectAddress) -> bool {
    address.kind() == Some(SymbolKind::Resource)
}

fn can_be_removed(address: &ObjectAddress) -> bool {
    matches!(address.kind(), Some(SymbolKind::Module | SymbolKind::Resource)) && !address.has_keys()
}

fn can_be_moved(address: &ObjectAddress) -> bool {
    address.kind().is_some() && address.is_constant()
}

fn can_be_overridden(address: &ObjectAddress) -> bool {
    address.kind().is_some()
}

/// Checks whether an address can be in `depends_on`: it is constant, and selects no attribute.
fn is_dependency(address: &ObjectAddress) -> bool {
    let Some(object) = address.first_object() else { return false };

    let max_steps = if has_value_root(address) {
        // Nothing can follow the two names of a value such as `var.a`.
        2
    } else if object.kind == SymbolKind::Module {
        // An output can follow a call, as in `module.a.id`.
        object.end + 1
    } else {
        object.end
    };
    address.is_constant() && address.steps.len() <= max_steps
}

/// Checks whether an expression can be in `replace_triggered_by`: it refers to a resource, and besides
/// resources only to `count.index` and `each.key`.
fn is_trigger(source: &str) -> bool {
    let Some(tree) = ValueTree::of_text(source) else { return false };

    let mut has_resource = false;
    for selection in selections(&tree) {
        let Some(root) = &selection.root else { continue };
        let Some(name) = selection.step(0) else { continue };

        match (&*root.text, &*name.text) {
            ("count", "index") | ("each", "key") => {}
            (root, _) if root == "module" || VALUE_ROOTS.contains(&root) => return false,
            _ => has_resource = true,
        }
    }
    has_resource
}
