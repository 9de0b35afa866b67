//! Checks attributes whose values are addresses or keywords, such as `depends_on` and `when`.
//!
//! Terraform reads these values as they are written, and does not evaluate them.

use super::Rules;
use crate::messages::value_not_permitted::{self, Accepted};
use crate::messages::{invalid_address as message, quoted_reference, unknown_attribute};
use crate::schema::match_body::BodyContents;
use crate::span::Name;
use crate::syntax::comments::without_comments;
use crate::syntax::document::{Attribute, ValueRef};
use crate::syntax::lexer::lex;
use crate::syntax::token::Token;
use crate::terraform::address::{Address, roots};
use crate::terraform::{Role, SymbolKind};
use crate::text::shorten;

/// The first names of references that are neither to a resource nor to a module.
const VALUE_ROOTS: [&str; 6] = ["var", "local", "each", "count", "path", "self"];

/// Whether an address can be in quotes, as in Terraform 0.11.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Quotes {
    /// They are reported, but Terraform still accepts them.
    Deprecated,
    Rejected,
}

impl<'t> Rules<'_, 't> {
    /// Returns the source text of a value.
    fn source_text(&self, value: ValueRef<'_>) -> &'t str {
        &self.document.text()[value.span().range()]
    }

    /// Returns the content of a string in native syntax.
    fn native_string(&self, value: ValueRef<'_>) -> Option<Name<'t>> {
        if self.document.is_json() { None } else { value.string(self.document.text()) }
    }

    /// Returns the elements of the attribute `name`. Reports a value that is not a literal list.
    pub(super) fn expect_list(&mut self, name: &str, value: ValueRef<'t>) -> Vec<ValueRef<'t>> {
        let text = self.document.text();
        if let Some(elements) = value.elements(text)
            && self.source_text(value).starts_with('[')
        {
            return elements;
        }

        // For a single resource or module, as in `depends_on = aws_vpc.a`, only the brackets are missing.
        let is_element = Address::of(text, value)
            .is_some_and(|address| !VALUE_ROOTS.contains(&address.name(0).unwrap_or_default()));
        self.out.push(message::not_a_list(value.span(), name, is_element));
        Vec::new()
    }

    /// Returns the address in `value` if it `is_valid`. Otherwise reports that `expected` was expected.
    /// An address in quotes is reported, but still returned.
    pub(super) fn expect_address(
        &mut self,
        value: ValueRef<'t>,
        quotes: Quotes,
        expected: &str,
        is_valid: impl Fn(&Address) -> bool,
    ) -> Option<Address> {
        let Some(address) = Address::of(self.document.text(), value).filter(is_valid) else {
            self.out.push(message::expected(value.span(), expected));
            return None;
        };

        if let Some(string) = self.native_string(value) {
            self.out.push(match quotes {
                Quotes::Deprecated => quoted_reference::quoted(&string),
                Quotes::Rejected => message::quoted(&string),
            });
        }
        Some(address)
    }

    /// Reports a value that is not one of `words`, or that is in quotes.
    pub(super) fn check_keyword(&mut self, attribute: &Attribute<'t>, words: &[&str]) {
        let value = attribute.value;
        let string = value.string(self.document.text());
        let word = match &string {
            Some(string) => &string.text,
            None => self.source_text(value),
        };

        if words.contains(&word) {
            let quotes =
                if self.role == Role::Test { Quotes::Rejected } else { Quotes::Deprecated };
            // The word is valid, so this only reports quotes around it.
            self.expect_address(value, quotes, "a keyword", |_| true);
        } else {
            let name = &attribute.name.text;
            let words = Accepted::Values(words.iter().map(ToString::to_string).collect());
            self.out.push(value_not_permitted::invalid(value.span(), name, &shorten(word), words));
        }
    }

    /// Checks a list of references, such as `expect_failures`.
    pub(super) fn check_references(&mut self, attribute: &Attribute<'t>) {
        for element in self.expect_list(&attribute.name.text, attribute.value) {
            self.expect_address(element, Quotes::Deprecated, "a reference", |address| {
                address.name(1).is_some()
            });
        }
    }

    pub(super) fn check_depends_on(&mut self, attribute: &Attribute<'t>) {
        let elements = self.expect_list("depends_on", attribute.value);
        if self.role == Role::Override && !elements.is_empty() {
            self.out.push(unknown_attribute::not_allowed(&attribute.name, "an override file"));
            return;
        }

        let expected = "a whole resource or module, without attributes, splats or computed keys";
        for element in elements {
            self.expect_address(element, Quotes::Deprecated, expected, is_dependency);
        }
    }

    pub(super) fn check_ignore_changes(&mut self, Attribute { name, value, .. }: &Attribute<'t>) {
        if matches!(self.source_text(*value), "all" | "\"all\"") {
            if let Some(string) = self.native_string(*value) {
                self.out.push(message::quoted(&string));
            }
            return;
        }

        for element in self.expect_list(&name.text, *value) {
            if self.source_text(element) == "\"*\"" {
                self.out.push(message::wildcard(element.span()));
                continue;
            }

            let expected = "an attribute of this resource, without splats or computed keys";
            self.expect_address(element, Quotes::Deprecated, expected, |address| {
                let is_reference = matches!(address.name(0), Some("var" | "self" | "each"))
                    && address.name(1).is_some();
                address.is_constant() && !is_reference
            });
        }
    }

    pub(super) fn check_replace_triggered_by(&mut self, attribute: &Attribute<'t>) {
        let text = self.document.text();
        for element in self.expect_list(&attribute.name.text, attribute.value) {
            let is_valid = match element {
                ValueRef::Native(tokens) => is_trigger(text, tokens),
                ValueRef::Json(_) => element.string(text).is_some_and(|string| {
                    !string.text.starts_with('$') && is_trigger(&string.text, &lex(&string.text))
                }),
            };
            if !is_valid {
                self.out.push(message::not_a_trigger(element.span()));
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
        let address = self.expect_address(value, Quotes::Deprecated, expected, |address| {
            // An alias and the key of an instance can follow the name, as in `aws.by_region[each.key]`.
            address.name(0) != Some("var") && address.steps.len() <= 3 && address.name(2).is_none()
        });
        if let Some(name) = address.as_ref().and_then(|address| address.name(0)) {
            self.check_provider_name(&Name { text: name.into(), span: value.span() });
        }
    }

    /// Checks the `providers` map of a `module` or `run` block.
    pub(super) fn check_providers_argument(&mut self, Attribute { value, .. }: &Attribute<'t>) {
        let Some(entries) = self.document.entries(*value) else {
            let expected = "a map of providers, such as `{ aws = aws.west }`";
            self.out.push(message::expected(value.span(), expected));
            return;
        };

        for (_, value) in entries {
            self.check_provider_reference(value);
        }
    }

    /// Checks the address of what a block moves, removes, imports or overrides.
    pub(super) fn check_target(&mut self, block_type: &str, value: ValueRef<'t>) {
        use SymbolKind::{Module, Resource};

        let (expected, is_valid): (_, fn(&Address) -> bool) = match block_type {
            "import" => ("the address of a resource", |address| address.kind() == Some(Resource)),
            "removed" => ("the address of a resource or module, without keys", |address| {
                matches!(address.kind(), Some(Module | Resource)) && !address.has_keys()
            }),
            "moved" => ("the address of a resource or module, with constant keys", |address| {
                address.kind().is_some() && address.is_constant()
            }),
            // The other blocks are overrides in tests. Newer versions of OpenTofu accept `[*]` in their
            // target, to override all instances.
            _ if without_comments(self.source_text(value)).contains('*') => return,
            _ => ("the address of a resource or module", |address| address.kind().is_some()),
        };
        self.expect_address(value, Quotes::Rejected, expected, is_valid);
    }

    /// Reports a `moved` block that moves a module to a resource, or a resource to a module.
    pub(super) fn check_moved(&mut self, contents: &BodyContents<'t, '_>) {
        let text = self.document.text();
        let is_module = |value| Some(Address::of(text, value)?.kind()? == SymbolKind::Module);

        if let Some(from) = contents.attribute("from")
            && let Some(to) = contents.attribute("to")
            && let Some(moves_module) = is_module(from.value)
            && is_module(to.value) == Some(!moves_module)
        {
            let expected =
                if moves_module { "a module, as in `from`" } else { "a resource, as in `from`" };
            self.out.push(message::expected(to.value.span(), expected));
        }
    }
}

/// Checks whether an address can be in `depends_on`: it is constant, and selects no attribute.
fn is_dependency(address: &Address) -> bool {
    let max_steps = match address.object(0) {
        None => 0,
        // A value such as `var.a` has two names.
        _ if address.name(0).is_some_and(|root| VALUE_ROOTS.contains(&root)) => 2,
        // An output can follow a call, as in `module.a.id`.
        Some((SymbolKind::Module, end)) => end + 1,
        Some((_, end)) => end,
    };
    address.is_constant() && address.steps.len() <= max_steps
}

/// Checks whether an expression can be in `replace_triggered_by`: it refers to a resource, and besides
/// resources only to `count.index` and `each.key`.
fn is_trigger(text: &str, tokens: &[Token]) -> bool {
    let mut has_resource = false;
    for (root, name) in roots(tokens) {
        match (root.text(text), name.text(text)) {
            ("count", "index") | ("each", "key") => {}
            (root, _) if root == "module" || VALUE_ROOTS.contains(&root) => return false,
            _ => has_resource = true,
        }
    }
    has_resource
}
