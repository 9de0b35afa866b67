//! Addresses such as `module.a["x"].aws_instance.b`, which are read and not evaluated.

use super::SymbolKind;
use crate::syntax::document::ValueRef;
use crate::syntax::lexer::lex;
use crate::syntax::literal::{group, is_trivia, number_as_text, quoted};
use crate::syntax::token::{Token, TokenKind as T};
use crate::terraform::model::Repetition;
use crate::types::{Collection, Type};
use std::iter::successors;

/// A name or an index in an address.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Step {
    Name(String),
    /// A literal index, as HCL would write it.
    Key(String),
    /// Any other index.
    Computed,
}

/// A name with attributes and indexes.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Address {
    pub(crate) steps: Vec<Step>,
}

/// A module call, a resource or a data source within an address.
#[derive(Clone, Copy)]
pub(crate) struct Object {
    pub(crate) kind: SymbolKind,
    /// The index of its first step.
    start: usize,
    /// The index of the step after its names and its key. For the call in `module.a["x"].b`, this is 3.
    pub(crate) end: usize,
}

impl Step {
    /// Parses the `.name`, `.0` or `[key]` at the start of `tokens`. Returns it with the remaining tokens.
    fn parse<'t>(text: &str, tokens: &'t [Token]) -> Option<(Self, &'t [Token])> {
        let [first, second, rest @ ..] = tokens else { return None };
        match (first.kind, second.kind) {
            (T::Dot, T::Identifier) => Some((Self::Name(second.text(text).into()), rest)),
            (T::Dot, T::Number) => Some((Self::Key(second.text(text).into()), rest)),
            // `[*]` is a splat, which is not valid in an address.
            (T::OpenBracket, kind) if kind != T::Star => {
                let length = group(tokens)?;
                let inside = tokens.get(1..length - 1)?;
                Some((Self::index(text, inside), &tokens[length..]))
            }
            _ => None,
        }
    }

    /// Returns the step for the tokens between `[` and `]`.
    fn index(text: &str, tokens: &[Token]) -> Self {
        if let [token] = tokens
            && (token.kind == T::Number || matches!(token.text(text), "true" | "false" | "null"))
        {
            // `[01]` is the same key as `[1]`.
            let written = token.text(text);
            return Self::Key(number_as_text(written).unwrap_or(written.into()).into_owned());
        }

        match quoted(text, tokens) {
            Some(key) => Self::Key(format!("{key:?}")),
            None => Self::Computed,
        }
    }
}

impl Address {
    /// Reads a value, which can be quoted.
    pub(crate) fn of(text: &str, value: ValueRef<'_>) -> Option<Self> {
        match (value.string(text), value) {
            (Some(string), _) => Self::parse(&string.text, &lex(&string.text)),
            (None, ValueRef::Native(tokens)) => Self::parse(text, tokens),
            (None, ValueRef::Json(_)) => None,
        }
    }

    fn parse(text: &str, tokens: &[Token]) -> Option<Self> {
        let tokens: Vec<Token> =
            tokens.iter().copied().filter(|token| !is_trivia(token.kind)).collect();
        let (root, mut rest) = tokens.split_first()?;
        if root.kind != T::Identifier {
            return None;
        }

        let mut steps = vec![Step::Name(root.text(text).into())];
        while !rest.is_empty() {
            let (step, after) = Step::parse(text, rest)?;
            steps.push(step);
            rest = after;
        }
        Some(Self { steps })
    }

    /// Returns the step with the index `at`, if it is a name.
    pub(crate) fn name(&self, at: usize) -> Option<&str> {
        match self.steps.get(at)? {
            Step::Name(name) => Some(name),
            Step::Key(_) | Step::Computed => None,
        }
    }

    pub(crate) fn is_constant(&self) -> bool {
        !self.steps.contains(&Step::Computed)
    }

    pub(crate) fn has_keys(&self) -> bool {
        (0..self.steps.len()).any(|at| self.name(at).is_none())
    }

    /// Checks whether it ends with an index, as `aws_instance.a[0]` does.
    pub(crate) fn is_instance(&self) -> bool {
        !matches!(self.steps.last(), Some(Step::Name(_)))
    }

    /// Returns the object with which the address starts, such as `module.a` in `module.a.aws_vpc.b`.
    pub(crate) fn first_object(&self) -> Option<Object> {
        self.object_at(0)
    }

    /// Returns the object that starts at the step `from`.
    fn object_at(&self, from: usize) -> Option<Object> {
        let (kind, name_count) = match self.name(from)? {
            "module" => (SymbolKind::Module, 2),
            "data" => (SymbolKind::Data, 3),
            "ephemeral" => (SymbolKind::Ephemeral, 3),
            // These words are only a prefix if a type and a name follow, as in `resource.aws_instance.a`.
            "resource" | "action" if self.name(from + 2).is_some() => (SymbolKind::Resource, 3),
            _ => (SymbolKind::Resource, 2),
        };

        let end = from + name_count;
        if (from..end).any(|at| self.name(at).is_none()) {
            return None;
        }

        let has_key = end < self.steps.len() && self.name(end).is_none();
        Some(Object { kind, start: from, end: end + usize::from(has_key) })
    }

    /// Returns the calls that the address leads through, followed by the object that it names.
    pub(crate) fn objects(&self) -> impl Iterator<Item = Object> {
        successors(self.first_object(), |outer| {
            if outer.kind == SymbolKind::Module { self.object_at(outer.end) } else { None }
        })
    }

    /// Returns the kind of the object that the whole address names, which can be inside of module calls.
    pub(crate) fn kind(&self) -> Option<SymbolKind> {
        let object = self.objects().last()?;
        (object.end == self.steps.len()).then_some(object.kind)
    }

    /// Returns the instance key of an object in the address.
    pub(crate) fn key_of(&self, object: Object) -> Option<&Step> {
        self.steps.get(object.end - 1).filter(|step| !matches!(step, Step::Name(_)))
    }

    /// Returns the address of an object in its own module, without its key: `aws_instance.a` for the resource in
    /// `module.m.aws_instance.a[0]`.
    pub(crate) fn symbol_of(&self, object: Object) -> String {
        // The optional prefix `resource.` is not a part of the address of a symbol.
        let start = object.start + usize::from(self.name(object.start) == Some("resource"));
        let names: Vec<&str> = (start..object.end).filter_map(|at| self.name(at)).collect();
        names.join(".")
    }
}

/// Checks whether the value of `count` or `for_each` lacks a key, which is written as in an address. Returns `None`
/// if that is not known, or if the key has the wrong type, which is reported elsewhere.
pub(super) fn lacks_key(instances: &Type, repetition: Repetition, key: &str) -> Option<bool> {
    if repetition == Repetition::Count {
        return Some(key.parse::<usize>().ok()? >= instances.as_number()?.as_index()?);
    }
    if !key.starts_with('"') || !instances.is_present() {
        return None;
    }

    let names: Vec<&str> = match instances.kind() {
        Some(Collection::Set) => instances.parts().map(Type::as_str).collect::<Option<_>>()?,
        _ => instances.fields()?.iter().map(|field| &*field.name).collect(),
    };
    Some(names.iter().all(|name| format!("{name:?}") != key))
}
