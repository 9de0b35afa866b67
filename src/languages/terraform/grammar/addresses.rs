//! Checks attributes whose values are addresses, such as `depends_on` and `provider`.
//!
//! Terraform reads these values as they are written, and does not evaluate them.

use super::GrammarRules;
use super::address_forms::{AddressForm, QuotedAddress, VALUE_ROOTS, has_value_root};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, apply};
use crate::languages::terraform::constructs::address::ObjectAddress;
use crate::languages::terraform::model::SymbolKind;
use crate::messages::{invalid_address, invalid_value, quoted_reference, unknown_attribute};
use crate::schema::match_body::BodyContents;
use crate::source::file_types::Role;
use crate::span::Name;
use crate::syntax::document::{Attribute, ValueRef, ValueTree};
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::selections::selections;
use crate::syntax::token::TokenKind;

impl<'t> GrammarRules<'_, 't> {
    /// Checks a list of references, such as `expect_failures`.
    pub(super) fn check_references(&mut self, attribute: &Attribute<'t>) {
        for element in self.expect_list(&attribute.name.text, attribute.value) {
            self.check_address(element, AddressForm::Reference);
        }
    }

    /// Checks the `actions` of an `action_trigger`.
    pub(super) fn check_actions(&mut self, attribute: &Attribute<'t>) {
        for element in self.expect_nonempty_list(attribute) {
            if !self.starts_with_action(element) {
                self.report(invalid_address::expected(element.span(), "an action"));
            }
        }
    }

    /// Checks a list such as `depends_on = [aws_vpc.main, module.network]`.
    pub(super) fn check_depends_on(&mut self, attribute: &Attribute<'t>) {
        let elements = self.expect_list("depends_on", attribute.value);
        if self.role == Role::Override && !elements.is_empty() {
            self.report(unknown_attribute::not_allowed(&attribute.name, "an override file"));
            return;
        }

        for element in elements {
            self.check_address(element, AddressForm::Dependency);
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
            // `["*"]` is the old form of `all`.
            if self.source_text(element) == "\"*\"" {
                self.report(invalid_address::wildcard(element.span()));
                continue;
            }

            self.check_address(element, AddressForm::AttributePath);
        }
    }

    /// Checks a list such as `replace_triggered_by = [aws_instance.web[each.key].id]`.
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

        let address = self.check_address(value, AddressForm::Provider);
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
        let form = match block_type {
            "import" => AddressForm::ImportTarget,
            "removed" => AddressForm::RemovalTarget,
            "moved" => AddressForm::MoveTarget,
            // The other blocks are overrides in tests. Newer versions of OpenTofu accept `[*]` in their
            // target, to override all instances.
            _ if self.has_splat(value) => return,
            _ => AddressForm::OverrideTarget,
        };
        let Some(address) = self.check_address(value, form) else { return };

        // `var.name` has the form of a resource address.
        let names_value = address.objects().last().is_some_and(|object| {
            let symbol = address.object_symbol(object);
            let root = symbol.split('.').next().unwrap_or_default();
            VALUE_ROOTS.contains(&root) || root == "terraform"
        });
        if names_value && matches!(form, AddressForm::MoveTarget | AddressForm::RemovalTarget) {
            self.report(invalid_address::not_in_state(value.span(), block_type));
        }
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

    /// Returns the source text of a value.
    pub(super) fn source_text(&self, value: ValueRef<'_>) -> &'t str {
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
    pub(super) fn native_string(&self, value: ValueRef<'_>) -> Option<Name<'t>> {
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

        // `depends_on = aws_vpc.main` only lacks brackets, while `depends_on = var.objects` computes a list.
        let address = ObjectAddress::of(self.document.text(), value);
        if address.is_some_and(|address| !has_value_root(&address)) {
            self.report(invalid_address::missing_brackets(value.span(), name));
        } else {
            self.report(invalid_address::computed_list(value.span(), name));
        }
        Vec::new()
    }

    /// Like [`Self::expect_list`], but also reports `[]`.
    pub(super) fn expect_nonempty_list(&mut self, attribute: &Attribute<'t>) -> Vec<ValueRef<'t>> {
        let Attribute { name, value, .. } = attribute;
        if self.literal_elements(*value).is_some_and(|elements| elements.is_empty()) {
            self.report(invalid_value::expected(value.span(), &name.text, "at least one element"));
        }
        self.expect_list(&name.text, *value)
    }

    /// Returns the address in `value`, or reports that it does not have the expected `form`. An address in quotes is
    /// reported, but still returned.
    pub(super) fn check_address(
        &mut self,
        value: ValueRef<'t>,
        form: AddressForm<'_>,
    ) -> Option<ObjectAddress> {
        let address = ObjectAddress::of(self.document.text(), value);
        if !address.as_ref().is_some_and(|address| form.accepts(address)) {
            let diagnostic = invalid_address::expected(value.span(), &form.description());
            let span = self.document.without_quotes(value.span());
            self.report(form.explain(diagnostic, span, address.as_ref()));
            return None;
        }

        // In JSON, the target of an `import` is an expression, which can have a legacy index.
        let allows_quotes =
            self.document.is_json() || matches!(form.quotes(), QuotedAddress::Deprecated);
        if allows_quotes
            && !matches!(form, AddressForm::ImportTarget)
            && let Some(diagnostic) = self.diagnose_legacy_index(value)
        {
            self.report(diagnostic);
        } else {
            self.check_quotes(value, form.quotes());
        }
        address
    }

    /// Returns the diagnostic for a string like `"disk.0.size"`. Only an address without quotes can have a `.0`.
    fn diagnose_legacy_index(&self, value: ValueRef<'t>) -> Option<Diagnostic> {
        let address = value.string(self.document.text())?.text;

        let tokens = lex(&address);
        let edits: Vec<Edit> = tokens
            .array_windows()
            .filter(|[dot, index]| [dot.kind, index.kind] == [TokenKind::Dot, TokenKind::Number])
            .map(|[dot, index]| {
                // `.0.1` has a single number.
                let indexes = index.text(&address).replace('.', "][");
                Edit::replace(dot.span.to(index.span), format!("[{indexes}]"))
            })
            .collect();
        if edits.is_empty() {
            return None;
        }

        let corrected = apply(&address, &edits)?;
        let code = if self.document.is_json() {
            serde_json::Value::from(corrected).to_string()
        } else {
            corrected
        };
        Some(invalid_address::quoted_legacy_index(value.span(), &code))
    }

    /// Reports an address or a keyword that is in quotes in native syntax.
    pub(super) fn check_quotes(&mut self, value: ValueRef<'t>, quotes: QuotedAddress) {
        let Some(string) = self.native_string(value) else { return };
        self.report(match quotes {
            QuotedAddress::Deprecated => quoted_reference::quoted(&string),
            QuotedAddress::Rejected => invalid_address::quoted(&string),
        });
    }
}

/// Checks whether an expression can be in `replace_triggered_by`: it has to refer to a resource, and its
/// only other references can be `count.index` and `each.key`.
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
