//! The fix that removes an unused variable, local value or data source of a Terraform module.

use super::comments::with_own_comments;
use super::effects::{data_source_has_effect, may_fail};
use crate::edit::{Edit, Fix};
use crate::full_diagnostic::UnitDiagnostic;
use crate::schema::removal::removal_with_comments;
use crate::syntax::document::{Document, Node};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::pass::ModuleContext;
use crate::terraform::purpose::{Examples, sign_of_publication};
use crate::terraform::scripts::{Scripts, is_in_copied_file};
use crate::terraform::variable_setters::VariableSetters;
use foldhash::HashMap;
use std::cell::LazyCell;

/// Adds a fix to each diagnostic whose definition has no effect, and is not used from outside of the module.
pub(super) fn add_fixes(context: &ModuleContext<'_>, found: &mut [&mut UnitDiagnostic]) {
    let module = context.module;
    let sources = context.sources();
    let files = context.files();
    // A part that cannot be read may use any definition, and so may `var[name]`.
    if !module.gaps.is_empty() || context.typing().has_invalid_reference() {
        return;
    }

    let setters = LazyCell::new(|| VariableSetters::of(&module.directory, files));
    let publication = LazyCell::new(|| sign_of_publication(module, files));
    let scripts = Scripts::around(&module.directory, files);
    let by_header: HashMap<_, _> = module
        .declarations
        .iter()
        .filter(|declaration| is_defined_once(declaration))
        .map(|declaration| ((declaration.file, declaration.header), declaration))
        .collect();

    for UnitDiagnostic { file, diagnostic } in found.iter_mut().map(|found| &mut **found) {
        let Some(declaration) = by_header.get(&(*file, diagnostic.span)) else { continue };
        let Some(node) = sources.nodes(declaration).next() else { continue };
        let symbol = &declaration.symbol;
        // A script, or a file that a script copies into the module, may refer to the definition.
        if scripts.mentions(&symbol.address)
            || is_in_copied_file(&symbol.address, &module.files[*file].path, files)
        {
            continue;
        }

        let has_effect = match symbol.kind {
            SymbolKind::Local => may_fail(node, context),
            SymbolKind::Data => data_source_has_effect(declaration, node, context),
            // A `validation` can reject inputs, and a caller fails if it sets a removed variable.
            SymbolKind::Variable => {
                node.items().find("validation").is_some()
                    || setters.may_set(symbol.name())
                    || files.get::<Examples>(&module.directory).set(symbol.name())
            }
            // Unused provider configurations are never removed.
            _ => true,
        };
        if has_effect {
            continue;
        }

        if symbol.kind == SymbolKind::Variable
            && let Some(sign) = *publication
        {
            diagnostic.refuse_fix(&format!("the module may have callers elsewhere: {sign}"));
        } else if let Some(edit) = removal(node, symbol.name()) {
            diagnostic
                .text_mut()
                .set_fix(Fix::risky(format!("remove the {}", symbol.kind.noun()), [edit]));
        }
    }
}

/// Checks whether a single block or attribute defines a symbol, so that one edit removes all of it.
fn is_defined_once(declaration: &Declaration) -> bool {
    declaration.first == declaration.id
        && declaration.alternatives.is_empty()
        && declaration.overrides.is_empty()
}

/// Returns the edit that removes the definition of `name` with its comments.
fn removal(definition: Node<'_>, name: &str) -> Option<Edit> {
    let Document::Native { text, tokens, .. } = definition.document() else { return None };
    let own = with_own_comments(text, tokens, definition.extent(), name);

    let is_code = |token: &&Token| token.kind != TokenKind::Newline;
    let before = tokens[..own.start].iter().rfind(is_code);
    let after = tokens[own.end..].iter().find(is_code);
    let is_only_item = before.is_some_and(|token| token.kind == TokenKind::OpenBrace)
        && after.is_some_and(|token| token.kind == TokenKind::CloseBrace);
    if !is_only_item {
        return Some(removal_with_comments(text, tokens, own));
    }

    // A `locals` block is removed with its last value. Its keyword is the token before the `{`.
    let keyword = tokens[..own.start].iter().filter(|token| !is_trivia(token.kind)).nth_back(1)?;
    if keyword.text(text) != "locals" {
        return None;
    }
    let block = with_own_comments(text, tokens, keyword.span.to(after?.span), name);
    Some(removal_with_comments(text, tokens, block))
}
