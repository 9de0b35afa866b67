//! The variables of `for` expressions and directives. They are found in the tokens, since a loop is
//! incomplete while it is written.

use super::syntax::Syntax;
use crate::analysis::symbols::check_identifier;
use crate::span::Span;
use crate::symbol::{Occurrence, Role, Symbol};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind as T};

/// The kind of the symbols.
const KIND: &str = "loop variable";

/// Words that a variable cannot be renamed to.
const KEYWORDS: [&str; 6] = ["false", "for", "if", "in", "null", "true"];

/// A loop whose `in` is written.
pub(super) struct Loop {
    pub(super) variables: Vec<Span>,
    /// From `for` to the end of the collection.
    pub(super) head: Span,
    /// Where its variables can be used. It is empty until the head is complete.
    scope: Span,
}

/// The loops in the value of one attribute.
pub(super) struct Loops<'t> {
    text: &'t str,
    /// Each comes before those inside of it.
    all: Vec<Loop>,
    /// The names that start a reference.
    roots: Vec<Span>,
}

/// A bracket or a template sequence that is open.
struct Open {
    kind: T,
    /// The index of the loop that it starts.
    starts: Option<usize>,
    /// The number of `?` that wait for their `:`.
    conditionals: usize,
}

/// The state of the search for loops.
struct Reader<'t> {
    loops: Loops<'t>,
    open: Vec<Open>,
    /// The indexes of the directives that wait for their `endfor`.
    directives: Vec<usize>,
}

impl Reader<'_> {
    fn read(&mut self, tokens: &[Token]) {
        let mut at = 0;
        while let Some(token) = tokens.get(at) {
            match token.kind {
                kind if kind.opens() => {
                    let head_length = self.head(&tokens[at + 1..]);
                    let starts = head_length.map(|_| self.loops.all.len() - 1);
                    self.open.push(Open { kind, starts, conditionals: 0 });
                    at += head_length.unwrap_or(0);
                }
                kind if kind.closes() => self.close(token.span),
                T::Question => {
                    if let Some(open) = self.open.last_mut() {
                        open.conditionals += 1;
                    }
                }
                T::Colon => self.colon(token.span),
                T::Identifier => self.name(&tokens[..at], *token, tokens.get(at + 1)),
                _ => {}
            }
            at += 1;
        }
    }

    /// Adds a loop if the tokens start with `for a, b in`, and returns the number of these.
    fn head(&mut self, tokens: &[Token]) -> Option<usize> {
        let is_word = |token: &Token, word: &str| token.text(self.loops.text) == word;
        let variables = match tokens.split_first().filter(|(first, _)| is_word(first, "for"))?.1 {
            [key, comma, value, last, ..] if comma.kind == T::Comma && is_word(last, "in") => {
                vec![key.span, value.span]
            }
            [value, last, ..] if is_word(last, "in") => vec![value.span],
            _ => return None,
        };
        let length = 2 * variables.len() + 1;
        self.loops.all.push(Loop { variables, head: tokens[0].span, scope: Span::default() });
        Some(length)
    }

    /// Ends the head of a loop at a token, unless it has ended.
    fn end_head(&mut self, index: usize, token: Span) {
        let own = &mut self.loops.all[index];
        if own.scope == Span::default() {
            own.head.end = token.start;
            own.scope = Span { start: token.end, end: u32::MAX };
        }
    }

    fn colon(&mut self, token: Span) {
        match self.open.last_mut() {
            Some(Open { conditionals: waiting @ 1.., .. }) => *waiting -= 1,
            Some(&mut Open { starts: Some(index), .. }) => self.end_head(index, token),
            _ => {}
        }
    }

    fn close(&mut self, token: Span) {
        match self.open.pop() {
            Some(Open { kind: T::OpenDirective, starts: Some(index), .. }) => {
                self.end_head(index, token);
                self.directives.push(index);
            }
            Some(Open { starts: Some(index), .. }) => self.end_scope(index, token),
            _ => {}
        }
    }

    fn end_scope(&mut self, index: usize, token: Span) {
        let scope = &mut self.loops.all[index].scope;
        scope.end = scope.end.min(token.start);
    }

    /// Records a name as a root, unless it is a directive, an attribute, a function or a key.
    fn name(&mut self, before: &[Token], name: Token, next: Option<&Token>) {
        let previous = before.last().map(|token| token.kind);
        let next = next.map(|token| token.kind);
        let is_in_object = matches!(
            self.open.last(),
            Some(Open { kind: T::OpenBrace, starts: None, conditionals: 0 })
        );

        if previous == Some(T::OpenDirective) {
            if name.text(self.loops.text) == "endfor"
                && let Some(index) = self.directives.pop()
            {
                self.end_scope(index, name.span);
            }
        } else if !(matches!(previous, Some(T::Dot | T::DoubleColon))
            || matches!(next, Some(T::OpenParen | T::DoubleColon | T::Equal))
            || (is_in_object && next == Some(T::Colon)))
        {
            self.loops.roots.push(name.span);
        }
    }
}

impl<'t> Loops<'t> {
    /// Returns the loops of the attribute that starts last before `offset`.
    pub(super) fn at(syntax: &Syntax<'t>, offset: usize) -> Self {
        let all = syntax.tokens();
        let starts = || syntax.all_items().map(|item| item.name);
        let start = starts().take_while(|name| all[*name].span.start as usize <= offset).last();
        let end = starts().find(|name| Some(*name) > start).unwrap_or(all.len());
        let mut tokens = all[start.unwrap_or(end)..end].to_vec();
        tokens.retain(|token| !is_trivia(token.kind));

        let loops = Self { text: syntax.text, all: Vec::new(), roots: Vec::new() };
        let mut reader = Reader { loops, open: Vec::new(), directives: Vec::new() };
        reader.read(&tokens);
        reader.loops
    }

    fn name(&self, span: Span) -> &'t str {
        &self.text[span.range()]
    }

    /// Returns the loops whose variables can be used at `offset`, from the outside to the inside.
    pub(super) fn around(&self, offset: usize) -> impl DoubleEndedIterator<Item = &Loop> {
        self.all.iter().filter(move |own| own.scope != Span::default() && own.scope.reaches(offset))
    }

    /// Returns the names that can be used at `offset`, starting with those of the innermost loop.
    pub(super) fn names(&self, offset: usize) -> impl Iterator<Item = &'t str> {
        self.around(offset)
            .rev()
            .flat_map(|own| &own.variables)
            .map(|variable| self.name(*variable))
    }

    /// Returns the variable that a root refers to.
    fn resolve(&self, root: Span) -> Option<Span> {
        let mut visible = self.around(root.start as usize).rev().flat_map(|own| &own.variables);
        visible.find(|variable| self.name(**variable) == self.name(root)).copied()
    }

    /// Returns the definition and the uses of the variable whose name is at `offset`.
    pub(super) fn occurrences(&self, offset: usize) -> Option<Vec<Occurrence>> {
        let is_here = |name: &Span| name.reaches(offset);
        let defined = self.all.iter().flat_map(|own| &own.variables).copied().find(is_here);
        let variable =
            defined.or_else(|| self.resolve(self.roots.iter().copied().find(is_here)?))?;

        let symbol = Symbol {
            kind: KIND,
            type_name: None,
            name: self.name(variable).to_owned(),
            owner: None,
        };
        let uses = self.roots.iter().filter(|root| self.resolve(**root) == Some(variable));
        let all = [(variable, Role::Definition(variable))]
            .into_iter()
            .chain(uses.map(|root| (*root, Role::Reference)));
        Some(all.map(|(name, role)| Occurrence { symbol: symbol.clone(), name, role }).collect())
    }

    /// Checks that every name keeps its meaning if the variable at a span gets another name.
    pub(super) fn check_new_name(&self, variable: Span, name: &str) -> Result<(), String> {
        check_identifier(name)?;
        if KEYWORDS.contains(&name) {
            return Err(format!("`{name}` is not a valid name: it is reserved"));
        }

        let Some(own) = self.all.iter().find(|own| own.variables.contains(&variable)) else {
            return Ok(());
        };
        let variables = self.all.iter().flat_map(|other| &other.variables);
        let is_visible = |other: &&Span| own.scope.covers(**other) || own.variables.contains(other);
        if variables.chain(&self.roots).filter(is_visible).any(|other| self.name(*other) == name) {
            return Err(format!("the loop already uses the name `{name}`"));
        }
        Ok(())
    }
}
