//! Uses of providers that a module does not define.

use super::{Checker, blocks};
use crate::messages::{unknown_function, unknown_symbol};
use crate::span::Span;
use crate::suggest::Budget;
use crate::syntax::document::Document;
use crate::syntax::token::TokenKind;
use crate::terraform::grammar::is_provider_name;
use crate::terraform::{Callers, ModuleFiles, Role, SymbolKind};
use foldhash::HashMap;
use memchr::memmem;

const NAMESPACE: &str = "provider::";

impl Checker<'_> {
    /// Reports aliases that the module does not define, and that no caller passes.
    pub(super) fn aliases(&mut self) {
        let module = self.module;
        let is_overridden = module.files.iter().any(|file| file.role == Role::Override);
        let (mut passed, mut budget) = (HashMap::default(), Budget::default());
        for (file, reference) in
            module.references().filter(|(_, it)| it.symbol.kind == SymbolKind::Provider)
        {
            let (symbol, alias) = (&reference.symbol, reference.symbol.full_name());
            // Invalid names are reported as such, and a resource can have an argument `providers`.
            let is_provider = |name| {
                is_provider_name(name)
                    && !matches!(name, "var" | "local" | "each" | "data" | "module")
            };
            if module.files[file].role == Role::Test
                || !symbol.type_name().is_some_and(is_provider)
                || module.symbol(&symbol.address).is_some()
                || *passed.entry(alias).or_insert_with(|| self.is_passed(alias))
            {
                continue;
            }
            let meant = budget.spend().then(|| module.intended(symbol)).flatten();
            let meant = meant
                .filter(|it| it.kind == SymbolKind::Provider)
                .map(|it| (reference.name, it.name()));
            let mut found = unknown_symbol::provider_alias(reference.span, alias, meant);
            found.mild = is_overridden;
            self.report(file, found);
        }
    }

    fn is_passed(&self, alias: &str) -> bool {
        self.files.get::<Callers>(&self.unit.directory).0.iter().any(|caller| {
            blocks(&self.files.get::<ModuleFiles>(caller), "module")
                .iter()
                .any(|call| call.may_pass(alias))
        })
    }

    /// Reports functions of providers that are not in `required_providers`.
    pub(super) fn provider_functions(&mut self) {
        let finder = memmem::Finder::new(NAMESPACE);
        let files = self.unit.files.iter().enumerate();
        for (at, file) in files.filter(|(_, file)| file.index.names.role.is_configuration()) {
            let Some(document) = file.parsed.valid_document() else { continue };
            let text = document.text();
            for start in finder.find_iter(text.as_bytes()) {
                let is_code = match document {
                    Document::Native { tokens, .. } => tokens
                        .binary_search_by_key(&start, |token| token.span.start as usize)
                        .is_ok_and(|at| tokens[at].kind == TokenKind::Identifier),
                    Document::Json { .. } => {
                        text[..start].ends_with("${") && !text[..start].ends_with("$${")
                    }
                };
                let start = start + NAMESPACE.len();
                let name = text[start..].split([':', '(']).next().unwrap_or_default();
                let mut required = self.module.files.iter().flat_map(|file| &file.requirements);
                if is_code && is_provider_name(name) && required.all(|it| *it.name.name != *name) {
                    self.report(
                        at,
                        unknown_function::undeclared_provider(
                            Span::new(start, start + name.len()),
                            name,
                        ),
                    );
                }
            }
        }
    }
}
