//! The variables of `for` expressions and directives. They are found in the tokens, since a loop is
//! incomplete while it is written.

use super::syntax::DocumentSyntax;
use crate::languages::interface::symbols::check_identifier;
use crate::languages::interface::symbols::{Occurrence, RenameError, Role, Symbol};
use crate::span::Span;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};

/// The [`Symbol::kind`] of the variables.
const SYMBOL_KIND: &str = "loop variable";

/// Words that a variable cannot be renamed to.
const KEYWORDS: [&str; 6] = ["false", "for", "if", "in", "null", "true"];

/// The loops in the value of one attribute, and the names that may refer to their variables.
pub(super) struct LoopScopes<'t> {
    text: &'t str,
    /// Each loop comes before the loops inside it.
    loops: Vec<ForLoop>,
    /// The names that start a reference.
    roots: Vec<Span>,
}

/// A `for` expression or directive that is written at least up to its `in`.
///
/// ```text
/// [for key, user in var.users : user.name]
///  ^^^^^^^^^^^^^^^^^^^^^^^^^^^ ^^^^^^^^^^
///  head                        scope
/// ```
pub(super) struct ForLoop {
    variables: Vec<Span>,
    pub(super) head: Span,
    /// The code that can use the variables, or `None` if the head is incomplete.
    scope: Option<Span>,
}

impl<'t> LoopScopes<'t> {
    /// Returns the loops of the attribute that starts last before `offset`.
    pub(super) fn at(syntax: &DocumentSyntax<'t>, offset: usize) -> Self {
        let mut tokens = tokens_of_last_item(syntax, offset).to_vec();
        tokens.retain(|token| !is_trivia(token.kind));

        let mut finder = LoopFinder { text: syntax.text, ..LoopFinder::default() };
        finder.read(&tokens);
        Self { text: syntax.text, loops: finder.loops, roots: finder.roots }
    }

    /// Returns the loops whose variables can be used at `offset`, from the outside to the inside.
    pub(super) fn around(&self, offset: usize) -> impl DoubleEndedIterator<Item = &ForLoop> {
        self.loops
            .iter()
            .filter(move |for_loop| for_loop.scope.is_some_and(|scope| scope.reaches(offset)))
    }

    /// Returns the names that can be used at `offset`, starting with the variables of the innermost loop.
    pub(super) fn names_at(&self, offset: usize) -> impl Iterator<Item = &'t str> {
        self.variables_at(offset).map(|variable| self.name(variable))
    }

    /// Returns the name at `offset` if it starts a reference, and is not the variable of a loop.
    pub(super) fn free_name_at(&self, offset: usize) -> Option<&'t str> {
        let root = *self.roots.iter().find(|root| root.reaches(offset))?;
        self.resolve(root).is_none().then(|| self.name(root))
    }

    /// Returns the definition of the variable whose name is at `offset`, followed by its uses.
    pub(super) fn occurrences(&self, offset: usize) -> Option<Vec<Occurrence>> {
        let variable = self.variable_named_at(offset)?;
        let name = self.name(variable).to_owned();
        let symbol =
            Symbol { kind: SYMBOL_KIND, type_name: None, name, owner: None, call_path: Vec::new() };
        let occurrence = |name, role| Occurrence { symbol: symbol.clone(), name, role };

        let mut occurrences = vec![occurrence(variable, Role::Definition(variable))];
        for &root in &self.roots {
            if self.resolve(root) == Some(variable) {
                occurrences.push(occurrence(root, Role::Reference));
            }
        }
        Some(occurrences)
    }

    /// Checks that every name keeps its meaning if the variable that is defined at a span is renamed.
    pub(super) fn check_new_name(&self, variable: Span, new_name: &str) -> Result<(), RenameError> {
        check_identifier(new_name)?;
        if KEYWORDS.contains(&new_name) {
            return Err(RenameError::ReservedName(new_name.into()));
        }

        let Some(owner) = self.loops.iter().find(|owner| owner.variables.contains(&variable))
        else {
            return Ok(());
        };
        for other in self.all_variables().chain(self.roots.iter().copied()) {
            let is_in_loop = owner.variables.contains(&other)
                || owner.scope.is_some_and(|scope| scope.covers(other));
            if is_in_loop && self.name(other) == new_name {
                return Err(RenameError::UsedInLoop(new_name.into()));
            }
        }
        Ok(())
    }

    /// Returns the variable that the name at `offset` defines or refers to.
    fn variable_named_at(&self, offset: usize) -> Option<Span> {
        if let Some(variable) = self.all_variables().find(|variable| variable.reaches(offset)) {
            return Some(variable);
        }

        let root = self.roots.iter().find(|root| root.reaches(offset))?;
        self.resolve(*root)
    }

    /// Returns the variable that a root refers to.
    fn resolve(&self, root: Span) -> Option<Span> {
        let name = self.name(root);
        self.variables_at(root.start as usize).find(|variable| self.name(*variable) == name)
    }

    fn variables_at(&self, offset: usize) -> impl Iterator<Item = Span> {
        self.around(offset).rev().flat_map(|for_loop| &for_loop.variables).copied()
    }

    fn all_variables(&self) -> impl Iterator<Item = Span> {
        self.loops.iter().flat_map(|for_loop| &for_loop.variables).copied()
    }

    fn name(&self, span: Span) -> &'t str {
        &self.text[span.range()]
    }
}

/// Returns the tokens from the last item that starts at or before `offset` up to the next item.
fn tokens_of_last_item<'s>(syntax: &'s DocumentSyntax<'_>, offset: usize) -> &'s [Token] {
    let tokens = syntax.tokens();

    let mut start = None;
    let mut end = tokens.len();
    for item in syntax.all_items() {
        if tokens[item.name].span.start as usize > offset {
            end = item.name;
            break;
        }
        start = Some(item.name);
    }

    &tokens[start.unwrap_or(end)..end]
}

/// The state of the search for loops.
#[derive(Default)]
struct LoopFinder<'t> {
    text: &'t str,
    loops: Vec<ForLoop>,
    roots: Vec<Span>,
    open_brackets: Vec<PendingBracket>,
    /// The indexes of the `%{ for }` loops that wait for their `%{ endfor }`.
    open_directives: Vec<usize>,
}

/// A bracket or a template sequence that is not closed yet.
struct PendingBracket {
    kind: TokenKind,
    /// The index of the loop that it starts.
    loop_index: Option<usize>,
    /// The number of `?` that wait for their `:`.
    open_conditionals: usize,
}

impl LoopFinder<'_> {
    /// Reads tokens without trivia.
    fn read(&mut self, tokens: &[Token]) {
        let mut index = 0;
        while let Some(token) = tokens.get(index) {
            match token.kind {
                kind if kind.opens() => index += self.open_bracket(kind, &tokens[index + 1..]),
                kind if kind.closes() => self.close_bracket(token.span),
                TokenKind::Question => {
                    if let Some(bracket) = self.open_brackets.last_mut() {
                        bracket.open_conditionals += 1;
                    }
                }
                TokenKind::Colon => self.read_colon(token.span),
                TokenKind::Identifier => self.read_name(tokens, index),
                _ => {}
            }
            index += 1;
        }
    }

    /// Opens a bracket, and starts a loop if `for a, b in` follows. Returns the number of tokens of
    /// `following` that were consumed.
    fn open_bracket(&mut self, kind: TokenKind, following: &[Token]) -> usize {
        let mut bracket = PendingBracket { kind, loop_index: None, open_conditionals: 0 };
        let mut consumed = 0;

        if let Some(variables) = self.loop_variables(following) {
            // The `for`, and each variable with its `,` or `in`.
            consumed = 1 + 2 * variables.len();
            bracket.loop_index = Some(self.loops.len());
            self.loops.push(ForLoop { variables, head: following[0].span, scope: None });
        }

        self.open_brackets.push(bracket);
        consumed
    }

    /// Returns the variables if the tokens start with `for a in` or `for a, b in`.
    fn loop_variables(&self, tokens: &[Token]) -> Option<Vec<Span>> {
        let (first, rest) = tokens.split_first()?;
        if first.text(self.text) != "for" {
            return None;
        }

        match rest {
            [key, comma, value, keyword, ..]
                if comma.kind == TokenKind::Comma && keyword.text(self.text) == "in" =>
            {
                Some(vec![key.span, value.span])
            }
            [value, keyword, ..] if keyword.text(self.text) == "in" => Some(vec![value.span]),
            _ => None,
        }
    }

    fn close_bracket(&mut self, closing: Span) {
        let Some(bracket) = self.open_brackets.pop() else { return };
        let Some(index) = bracket.loop_index else { return };

        // The scope of `%{ for a in b }` only starts after the `}`.
        if bracket.kind == TokenKind::OpenDirective {
            self.loops[index].end_head(closing);
            self.open_directives.push(index);
        } else {
            self.loops[index].end_scope(closing);
        }
    }

    /// Reads the `:` of a conditional, or the `:` that ends the head of a loop.
    fn read_colon(&mut self, colon: Span) {
        let Some(bracket) = self.open_brackets.last_mut() else { return };

        if bracket.open_conditionals > 0 {
            bracket.open_conditionals -= 1;
        } else if let Some(index) = bracket.loop_index {
            self.loops[index].end_head(colon);
        }
    }

    /// Reads the identifier at `index`, and records it as a root if it starts a reference.
    fn read_name(&mut self, tokens: &[Token], index: usize) {
        let name = tokens[index];
        let previous = tokens[..index].last().map(|token| token.kind);
        let next = tokens.get(index + 1).map(|token| token.kind);

        // The keyword of a directive, such as `%{ endfor }`.
        if previous == Some(TokenKind::OpenDirective) {
            if name.text(self.text) == "endfor"
                && let Some(loop_index) = self.open_directives.pop()
            {
                self.loops[loop_index].end_scope(name.span);
            }
            return;
        }

        let is_attribute = previous == Some(TokenKind::Dot);
        let is_function = previous == Some(TokenKind::DoubleColon)
            || matches!(next, Some(TokenKind::OpenParen | TokenKind::DoubleColon));
        let is_key = next == Some(TokenKind::Equal)
            || (next == Some(TokenKind::Colon) && self.colon_ends_key());
        if !is_attribute && !is_function && !is_key {
            self.roots.push(name.span);
        }
    }

    /// Checks whether a `:` at this point follows the key of an object, as in `{ key : value }`.
    fn colon_ends_key(&self) -> bool {
        matches!(
            self.open_brackets.last(),
            Some(PendingBracket {
                kind: TokenKind::OpenBrace,
                loop_index: None,
                open_conditionals: 0
            })
        )
    }
}

impl ForLoop {
    /// Ends the head before a token and starts the scope after it, unless the head has already ended.
    fn end_head(&mut self, token: Span) {
        if self.scope.is_none() {
            self.head.end = token.start;
            self.scope = Some(Span { start: token.end, end: u32::MAX });
        }
    }

    /// Ends the scope before a token.
    fn end_scope(&mut self, token: Span) {
        if let Some(scope) = &mut self.scope {
            scope.end = scope.end.min(token.start);
        }
    }
}
