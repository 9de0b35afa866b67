//! Addresses such as `module.a["x"].aws_instance.b`, which are read and not evaluated.

use crate::languages::terraform::model::{AddressForm, ReferenceRoot, Repetition, SymbolKind};
use crate::semantic::types::{CollectionKind, Type};
use crate::syntax::document::ValueRef;
use crate::syntax::lexer::lex;
use crate::syntax::literal::{group, is_trivia, number_as_text, quoted};
use crate::syntax::token::{Token, TokenKind};
use std::iter::successors;

/// A name or an index in an address.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) enum AddressStep {
    Name(String),
    /// A literal index, as HCL would write it: `0`, or `"a"` with its quotes.
    Key(String),
    /// Any other index.
    Computed,
}

/// A name that is followed by attributes and indexes, such as `module.a["x"].id`.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct ObjectAddress {
    pub(crate) steps: Vec<AddressStep>,
}

/// A module call, a resource or a data source within an address.
#[derive(Clone, Copy)]
pub(crate) struct AddressedObject {
    pub(crate) kind: SymbolKind,
    /// The index of its first step.
    start: usize,
    /// The index of the step after its names and its key. For the call in `module.a["x"].b`, this is 3.
    pub(crate) end: usize,
}

impl AddressStep {
    /// Parses the `.name`, `.0` or `[key]` at the start of `tokens`. Returns it with the remaining tokens.
    fn parse<'t>(text: &str, tokens: &'t [Token]) -> Option<(Self, &'t [Token])> {
        let [first, second, rest @ ..] = tokens else { return None };
        match (first.kind, second.kind) {
            (TokenKind::Dot, TokenKind::Identifier) => {
                Some((Self::Name(second.text(text).into()), rest))
            }
            (TokenKind::Dot, TokenKind::Number) => {
                Some((Self::Key(second.text(text).into()), rest))
            }
            // `[*]` is a splat, which is not valid in an address.
            (TokenKind::OpenBracket, kind) if kind != TokenKind::Star => {
                let length = group(tokens)?;
                let key_tokens = tokens.get(1..length - 1)?;
                Some((Self::parse_index(text, key_tokens), &tokens[length..]))
            }
            _ => None,
        }
    }

    /// Returns the step for the tokens between `[` and `]`.
    fn parse_index(text: &str, tokens: &[Token]) -> Self {
        if let [token] = tokens {
            let literal = token.text(text);
            if token.kind == TokenKind::Number || matches!(literal, "true" | "false" | "null") {
                // `[01]` is the same key as `[1]`.
                let key = number_as_text(literal).unwrap_or(literal.into());
                return Self::Key(key.into_owned());
            }
        }

        match quoted(text, tokens) {
            Some(key) => Self::Key(format!("{key:?}")),
            None => Self::Computed,
        }
    }
}

impl ObjectAddress {
    /// Parses the address in a value of the file with this `text`. The address can be in quotes.
    pub(crate) fn of(text: &str, value: ValueRef<'_>) -> Option<Self> {
        if let Some(string) = value.string(text) {
            return Self::parse(&string.text, &lex(&string.text));
        }

        match value {
            ValueRef::Native(tokens) => Self::parse(text, tokens),
            ValueRef::Json(_) => None,
        }
    }

    fn parse(text: &str, tokens: &[Token]) -> Option<Self> {
        let tokens: Vec<Token> =
            tokens.iter().copied().filter(|token| !is_trivia(token.kind)).collect();
        let (root, mut rest) = tokens.split_first()?;
        if root.kind != TokenKind::Identifier {
            return None;
        }

        let mut steps = vec![AddressStep::Name(root.text(text).into())];
        while !rest.is_empty() {
            let (step, after) = AddressStep::parse(text, rest)?;
            steps.push(step);
            rest = after;
        }
        Some(Self { steps })
    }

    /// Returns the step at a position, if it is a name.
    pub(crate) fn name(&self, position: usize) -> Option<&str> {
        match self.steps.get(position)? {
            AddressStep::Name(name) => Some(name),
            AddressStep::Key(_) | AddressStep::Computed => None,
        }
    }

    /// Checks whether all indexes in the address are literals.
    pub(crate) fn is_constant(&self) -> bool {
        !self.steps.contains(&AddressStep::Computed)
    }

    /// Checks whether the address has an index anywhere, as `module.a[0].aws_vpc.b` does.
    pub(crate) fn has_keys(&self) -> bool {
        self.steps.iter().any(|step| !matches!(step, AddressStep::Name(_)))
    }

    /// Checks whether the address ends with an index, as `aws_instance.a[0]` does.
    pub(crate) fn is_instance(&self) -> bool {
        !matches!(self.steps.last(), Some(AddressStep::Name(_)))
    }

    /// Returns the object with which the address starts, such as `module.a` in `module.a.aws_vpc.b`.
    pub(crate) fn first_object(&self) -> Option<AddressedObject> {
        self.object_at(0)
    }

    /// Returns the object that starts at the step `start`.
    fn object_at(&self, start: usize) -> Option<AddressedObject> {
        let root = self.name(start)?;
        let ReferenceRoot { kind, form } = ReferenceRoot::of(root);
        let form = match (root, self.name(start + 2)) {
            // These words are only a prefix if a type and a name follow, as in `resource.aws_instance.a`.
            ("resource" | "action", Some(_)) => AddressForm::PrefixedResource,
            ("resource" | "action", None) => AddressForm::Resource,
            _ => form,
        };
        // In an address, `var.a` is a resource of the type `var`.
        let kind = if kind.is_named_value() { SymbolKind::Resource } else { kind };

        let end = start + 1 + form.step_count();
        if (start..end).any(|position| self.name(position).is_none()) {
            return None;
        }

        let has_key = end < self.steps.len() && self.name(end).is_none();
        Some(AddressedObject { kind, start, end: end + usize::from(has_key) })
    }

    /// Returns the calls that the address leads through, followed by the object that it names.
    pub(crate) fn objects(&self) -> impl Iterator<Item = AddressedObject> {
        successors(self.first_object(), |outer| {
            if outer.kind == SymbolKind::Module { self.object_at(outer.end) } else { None }
        })
    }

    /// Returns the kind of the object that the whole address names, which can be inside of module calls.
    pub(crate) fn kind(&self) -> Option<SymbolKind> {
        let object = self.objects().last()?;
        if self.ends_with(object) { Some(object.kind) } else { None }
    }

    /// Checks whether no step follows an object of the address.
    pub(crate) const fn ends_with(&self, object: AddressedObject) -> bool {
        object.end == self.steps.len()
    }

    /// Returns the instance key of an object in the address.
    pub(crate) fn instance_key_of(&self, object: AddressedObject) -> Option<&AddressStep> {
        self.steps.get(object.end - 1).filter(|step| !matches!(step, AddressStep::Name(_)))
    }

    /// Returns the address of an object in its own module, without its key: `aws_instance.a` for the resource in
    /// `module.m.aws_instance.a[0]`.
    pub(crate) fn object_symbol(&self, object: AddressedObject) -> String {
        // The optional prefix `resource.` is not a part of the address of a symbol.
        let start = object.start + usize::from(self.name(object.start) == Some("resource"));
        let names: Vec<&str> =
            (start..object.end).filter_map(|position| self.name(position)).collect();
        names.join(".")
    }
}

/// Checks whether the text of a [`AddressStep::Key`] is a string, such as `"a"`.
pub(crate) fn is_string_key(key: &str) -> bool {
    key.starts_with('"')
}

/// Checks whether the value of `count` or `for_each` creates no instance with a `key`. The key is written as in
/// an address: `0` or `"a"`.
///
/// Returns `None` if the instances are not known. It also returns `None` if the key has the wrong type, which is
/// reported elsewhere.
pub(crate) fn lacks_key(instances: &Type, repetition: Repetition, key: &str) -> Option<bool> {
    if repetition == Repetition::Count {
        let index: usize = key.parse().ok()?;
        let count = instances.as_number()?.as_index()?;
        return Some(index >= count);
    }

    if !is_string_key(key) || !instances.is_present() {
        return None;
    }

    let names: Vec<&str> = match instances.kind() {
        Some(CollectionKind::Set) => instances.parts().map(Type::as_str).collect::<Option<_>>()?,
        _ => instances.fields()?.iter().map(|field| &*field.name).collect(),
    };
    Some(names.iter().all(|name| format!("{name:?}") != key))
}
