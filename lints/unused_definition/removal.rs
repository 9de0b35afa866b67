//! The fix that removes an unused variable, local value or data source of a Terraform module.

use super::comments::with_own_comments;
use super::effects::{data_source_has_effect, may_fail};
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::full::UnitDiagnostic;
use crate::diagnostic::refusal::{OrRefusal, Refusal, RemovalRefusal, refuse_if};
use crate::schema::removal::removal_with_comments;
use crate::syntax::document::{Document, Node};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::pass::ModuleContext;
use crate::terraform::purpose::Examples;
use crate::terraform::scripts::{Scripts, script_that_copies};
use crate::terraform::variable_setters::VariableSetters;
use foldhash::HashMap;
use std::cell::LazyCell;

/// Adds a fix to each diagnostic whose definition has no effect, and is not used from outside of the module.
pub(super) fn add_fixes(context: &ModuleContext<'_>, found: &mut [&mut UnitDiagnostic]) {
    let module = context.module;
    let sources = context.sources();
    let files = context.files();

    let has_invalid_reference = LazyCell::new(|| context.typing().has_invalid_reference());
    let setters = LazyCell::new(|| VariableSetters::of(&module.directory, files));
    let publication = LazyCell::new(|| context.refuse_if_published());
    let scripts = LazyCell::new(|| Scripts::around(&module.directory, files));
    let by_header: HashMap<_, _> = module
        .declarations
        .iter()
        .filter(|declaration| is_defined_once(declaration))
        .map(|declaration| ((declaration.file, declaration.header), declaration))
        .collect();

    let check_variable = |name: &str, block: Node<'_>| -> OrRefusal<()> {
        refuse_if(block.items().find("validation").is_some(), RemovalRefusal::HasValidation)?;
        if let Some(setter) = setters.setter_of(name) {
            return Err(RemovalRefusal::MayBeSet(setter).into());
        }
        refuse_if(
            files.get::<Examples>(&module.directory).set(name),
            RemovalRefusal::SetInExample,
        )?;
        publication.clone()
    };

    context.fix_each(found, &|file, span| {
        refuse_if(!module.gaps.is_empty(), Refusal::UnreadableCode)?;
        refuse_if(*has_invalid_reference, RemovalRefusal::InvalidReference)?;
        let declaration =
            by_header.get(&(file, span)).ok_or(RemovalRefusal::NotSingleDefinition)?;
        let node = sources.nodes(declaration).next().ok_or(Refusal::UnreadableCode)?;
        let symbol = &declaration.symbol;

        refuse_if(scripts.mentions(&symbol.address), RemovalRefusal::MentionedInScript)?;
        if let Some(script) = script_that_copies(&symbol.address, &module.files[file].path, files) {
            let script = files.shown(&script).display();
            return Err(RemovalRefusal::CopiedByScript { script: script.to_string() }.into());
        }

        match symbol.kind {
            SymbolKind::Local => refuse_if(may_fail(node, context), RemovalRefusal::ValueCanFail),
            SymbolKind::Data => refuse_if(
                data_source_has_effect(declaration, node, context),
                RemovalRefusal::DataSourceHasEffect,
            ),
            SymbolKind::Variable => check_variable(symbol.name(), node),
            _ => Err(RemovalRefusal::NeededByState.into()),
        }?;

        let edit = removal(node, symbol.name()).ok_or(RemovalRefusal::CannotBeCutOut)?;
        Ok((file, Fix::risky(format!("remove the {}", symbol.kind.noun()), [edit])))
    });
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
