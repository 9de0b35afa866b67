//! What the rules of a file read from a plan: types of resources, and paths in them.

mod check;
mod comparison;
mod kind;
mod providers;
mod steps;

pub(crate) use check::check;
pub(crate) use kind::with_kind;
pub(crate) use providers::{ProviderBinding, Providers};
pub(crate) use steps::type_at;

use super::condition_syntax::{Parent, walk};
use super::expression::{Expr, Kind, Step};
use super::model::{Field, File, Match, Rule, Traversal};
use super::typing::Path;
use crate::providers::Kind as TypeKind;
use crate::span::Span;
use comparison::Comparison;
use foldhash::HashMap;

/// Types and paths in the rules of a file.
#[derive(Clone, Default, Debug)]
pub(crate) struct Evidence {
    /// All names and paths in one allocation.
    text: String,
    subjects: Vec<Subject>,
    reads: Vec<Read>,
    /// Rule, name and type of each member of a composition.
    pub(super) members: Vec<[Box<str>; 3]>,
}

/// A type, or the steps of a path.
#[derive(Clone, Copy, Debug)]
struct Written {
    /// Its place in [`Evidence::text`].
    text: Span,
    /// Its place in the file, without quotes.
    span: Span,
}

/// The type in a `match` block.
#[derive(Clone, Debug)]
struct Subject {
    name: Written,
    kind: TypeKind,
}

/// A path that starts at a subject.
#[derive(Clone, Debug)]
struct Read {
    subject: usize,
    path: Written,
    usage: Usage,
    comparison: Option<Box<Comparison>>,
}

impl Read {
    /// Checks whether it is an item of `attributes`.
    fn is_item(&self) -> bool {
        // The `via` of a member is longer than its steps, because it has a first name.
        matches!(self.usage, Usage::Identity | Usage::Reference)
            && self.path.span.len() == self.path.text.len()
    }
}

/// What the value at a path is needed for.
#[derive(Clone, Copy, Debug)]
enum Usage {
    /// An endpoint or the `via` of a member, which only have to exist.
    Reference,
    Identity,
    /// The `via` of a link.
    Via,
    /// The `via` of a link that starts at the configuration of the provider.
    Provider,
    /// An operand in `where`, with the type that it needs.
    Operand(Option<Scalar>),
    /// An operand that is compared with the literal at this span.
    Literal(Scalar, Span),
    /// An operand that is compared with the path at this place in [`Evidence::text`].
    Pair(Span),
}

/// Type of an operand.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Scalar {
    String,
    Number,
    Bool,
}

fn path<'a, 't>(via: Option<&'a Field<Traversal<'t>>>) -> Option<&'a Path<'t>> {
    via?.value.path.as_ref()
}

impl Evidence {
    pub(super) fn of(file: &File) -> Self {
        let count = file.rules.len();
        let mut evidence = Self {
            text: String::with_capacity(count * 80),
            subjects: Vec::with_capacity(count),
            reads: Vec::with_capacity(count * 7),
            members: Vec::new(),
        };
        for rule in &file.rules {
            evidence.add_rule(rule);
        }
        evidence
    }

    fn get(&self, text: Span) -> &str {
        &self.text[text.range()]
    }

    fn store(&mut self, text: &str, span: Span) -> Written {
        let start = self.text.len();
        self.text += text;
        Written { text: Span::new(start, self.text.len()), span }
    }

    fn add_read(&mut self, subject: Option<usize>, steps: &str, span: Span, usage: Usage) {
        if let Some(subject) = subject {
            let path = self.store(steps, span);
            self.reads.push(Read { subject, path, usage, comparison: None });
        }
    }

    fn add_rule(&mut self, rule: &Rule) {
        let source = self.add_match(rule.matching.as_ref().filter(|_| !rule.unread.matching));
        for (block, usage) in
            [(&rule.identity, Usage::Identity), (&rule.endpoint, Usage::Reference)]
        {
            for path in block.iter().flat_map(|part| &part.attributes).flat_map(|part| &part.value)
            {
                self.add_read(source, &path.value, path.inner(), usage);
            }
        }

        for via in rule.emissions.iter().filter_map(|link| path(link.via.as_ref())) {
            let usage = if via.root.text == "provider" { Usage::Provider } else { Usage::Via };
            self.add_read(source, &via.steps, via.span, usage);
        }

        self.add_members(rule, source);
    }

    /// Adds the members of the composition of a rule, whose own subject is `source`.
    fn add_members(&mut self, rule: &Rule, source: Option<usize>) {
        let Some(composition) = &rule.composition else { return };

        // The subjects of the previous members. A duplicate name has none.
        let mut above = HashMap::default();
        for member in &composition.members {
            if let Some(via) = path(member.via.as_ref()) {
                let start = via.member.as_ref().map_or(source, |name| *above.get(&name.text)?);
                self.add_read(start, &via.steps, via.span, Usage::Reference);
            }

            let subject = self.add_match(member.matching.as_ref());
            let (Some(rule), Some(name)) = (&rule.name, &member.name) else { continue };
            above.entry(&name.text).and_modify(|twice| *twice = None).or_insert(subject);
            if let Some(of_type) =
                member.matching.as_ref().and_then(|matching| matching.of_type.as_ref())
            {
                self.members.push([&*rule.text, &*name.text, &*of_type.value.value].map(Box::from));
            }
        }
    }

    /// Adds a `match` block, and returns the index of its subject.
    fn add_match(&mut self, matching: Option<&Match>) -> Option<usize> {
        let Match { kind, of_type, predicate } = matching?;
        let kind = type_kind(kind.as_ref().map(|kind| &*kind.value.value))?;
        let of_type = &of_type.as_ref()?.value;

        let subject = self.subjects.len();
        let name = self.store(&of_type.value, of_type.inner());
        self.subjects.push(Subject { name, kind });

        if let Some(field) = predicate.as_ref().filter(|field| field.value.fits) {
            walk(&field.value.parsed.expr, Parent::None, &mut |expr, _| {
                self.add_comparison(subject, expr);
            });
        }
        Some(subject)
    }

    fn add_comparison(&mut self, subject: usize, expr: &Expr) {
        let Kind::Binary(binary) = &expr.kind else { return };
        let left = binary.left.bare();
        let right = binary.right.bare();

        let mut previous = None;
        for (operand, other) in [(left, right), (right, left)] {
            let Kind::Traversal(traversal) = &operand.kind else { continue };
            let start = self.text.len();
            Step::write_all(&traversal.steps, &mut self.text);

            let usage = match (&other.kind, binary.operator.is_ordering()) {
                // Another lint reports the literal.
                (Kind::String(_) | Kind::Bool(_), true) => Usage::Operand(None),
                (_, true) => Usage::Operand(Some(Scalar::Number)),
                (Kind::String(_), _) => Usage::Literal(Scalar::String, other.span),
                (Kind::Integer(_), _) => Usage::Literal(Scalar::Number, other.span),
                (Kind::Bool(_), _) => Usage::Literal(Scalar::Bool, other.span),
                _ => previous.map_or(Usage::Operand(None), Usage::Pair),
            };
            let text = *previous.insert(Span::new(start, self.text.len()));
            let comparison =
                Comparison::new(expr.span, binary.operator, other, other.span < operand.span)
                    .map(Box::new);
            self.reads.push(Read {
                subject,
                path: Written { text, span: operand.span },
                usage,
                comparison,
            });
        }
    }
}

/// Returns the types that the `kind` of a `match` block selects, unless it has no instances.
pub(crate) fn type_kind(kind: Option<&str>) -> Option<TypeKind> {
    match kind {
        None | Some("resource") => Some(TypeKind::Resource),
        Some("data") => Some(TypeKind::Data),
        Some(_) => None,
    }
}
