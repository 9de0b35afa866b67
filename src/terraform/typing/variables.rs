//! Input variables: their types, and the values that defaults, callers and `*.tfvars` give them.

use super::checker::{Checker, Evaluation, Section};
use super::entry::{Entries, Entry};
use super::{Analysis, FUNCTIONS};
use crate::messages::{failed_validation, invalid_type, unknown_attribute, wrong_type};
use crate::schema::evaluate::place;
use crate::schema::types::fit::Step;
use crate::span::Span;
use crate::syntax::document::ValueRef;
use crate::syntax::parse::expression;
use crate::terraform::{Role, SymbolKind as Kind};
use crate::text::shorten;
use crate::types::{
    Certainty, Collection, Functions, Key, Marks, Problem, Reference, Scope, StepBudget, Type,
    constraint, convert, misspelled_attributes,
};
use std::rc::Rc;
use std::sync::Arc;

/// Maximum number of variables of further modules against which a value is checked.
const MAX_FORWARDS: usize = 32;

/// What a variable demands of its value.
#[derive(Clone)]
pub(super) struct Variable {
    pub(super) constraint: Type,
    /// Marks that the variable gives its value.
    marks: Marks,
    is_nullable: bool,
    /// Variables of called modules to which the value is passed on unchanged.
    pub(super) forwards: Vec<(Arc<Analysis>, usize)>,
}

/// Variable with its declaration, in any module.
#[derive(Clone, Copy)]
pub(super) struct Input<'a> {
    pub(super) entries: Entries<'a>,
    pub(super) body: &'a [Entry],
    name: &'a str,
    variable: &'a Variable,
}

impl Analysis {
    /// Returns the type constraint of a variable.
    pub(crate) fn variable_type(&self, name: &str) -> Option<&Type> {
        Some(&self.input(self.find(Kind::Variable, name)?)?.variable.constraint)
    }

    pub(super) fn input(&self, id: usize) -> Option<Input<'_>> {
        let (entries, declaration) = (Entries(&self.module), &self.declarations.all[id]);
        let variable = self.symbols[id].variable.as_deref()?;
        Some(Input {
            entries,
            body: &declaration.body,
            name: declaration.names(entries).1,
            variable,
        })
    }
}

/// Scope of a validation, in which only the validated variable is known.
struct Validated<'a> {
    name: &'a str,
    value: &'a Type,
    budget: &'a Rc<StepBudget>,
}

impl Scope for Validated<'_> {
    fn resolve(&mut self, reference: &Reference<'_>, _: &mut Vec<Problem>) -> (Type, usize) {
        let is_own = reference.root == "var" && reference.name(0) == Some(self.name);
        if is_own { (self.value.clone(), 1) } else { (Type::UNKNOWN, 0) }
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(self.budget))
    }

    fn functions(&self) -> Option<&'static Functions> {
        Some(&FUNCTIONS)
    }
}

impl Input<'_> {
    /// Returns the message of the first validation that rejects a value of the right type.
    fn rejection(self, value: &Type, budget: &Rc<StepBudget>) -> Option<String> {
        let entries = self.entries;
        let is_known = (value.is_present() || value.is_null()) && !budget.is_exhausted();
        let blocks = self.body.iter().filter(|it| is_known && entries.name(**it) == "validation");
        blocks.flat_map(|entry| entries.blocks(*entry, 0)).find_map(|(block, _)| {
            let body = entries.body(block);
            let condition = entries.find(&body, "condition")?;
            let infer = |value: &Type| {
                entries.infer(condition, &mut Validated { name: self.name, value, budget })
            };
            let result = infer(value)?;
            // A condition that fails for any value is reported where it is written.
            if result.problems.iter().any(|it| it.certainty == Certainty::Always)
                && infer(&self.variable.constraint)?.problems.is_empty()
            {
                return Some(format!(
                    "`{}` fails for this value",
                    shorten(entries.word(condition))
                ));
            }
            (result.of.as_bool() == Some(false)).then(|| {
                let message =
                    entries.find(&body, "error_message").map(|it| entries.constant(it).of);
                match message.as_ref().and_then(Type::as_str) {
                    Some(message) => message.trim().to_owned(),
                    None => format!("`{}` is false", shorten(entries.word(condition))),
                }
            })
        })
    }
}

impl Checker<'_> {
    /// Reads the `type` of a variable or an output.
    pub(super) fn constraint(&mut self, entry: Entry) -> Type {
        self.file = entry.file;
        let (text, span) = (self.entries.text(entry.file), self.entries.span(entry));
        let shorthand = |source: &str| match source {
            "list" => Some(Type::collection(Collection::List, Type::UNKNOWN)),
            "map" => Some(Type::collection(Collection::Map, Type::UNKNOWN)),
            word => Type::named(word),
        };
        let mut errors = Vec::new();
        let of = match self.entries.value(entry) {
            Some(ValueRef::Json(value)) => value
                .as_string()
                .and_then(|string| {
                    let decoded = string.decode(text);
                    let (source, place) = (&*decoded.value, |it: Span| decoded.span(it.range()));
                    shorthand(source.trim()).or_else(|| {
                        Some(constraint(&expression(source)?, source, &place, &mut errors))
                    })
                })
                .or_else(|| {
                    let word = self.entries.word(entry);
                    // Other texts can be valid types that the parser rejects.
                    let is_invalid = word.starts_with('$') || !word.contains('(');
                    errors.extend(is_invalid.then(|| invalid_type::not_a_type(span)));
                    None
                }),
            value => shorthand(&text[span.range()]).or_else(|| {
                let tree = self.entries.document(entry.file)?.expression(value?)?;
                Some(constraint(
                    tree,
                    &text[span.range()],
                    &|it| it.shifted(span.start),
                    &mut errors,
                ))
            }),
        };
        for error in errors {
            self.report(error);
        }
        of.map_or(Type::UNKNOWN, Type::bounded)
    }

    pub(super) fn declare_variable(&mut self, id: usize) {
        let (entries, declaration) = (self.entries, &self.declarations.all[id]);
        let (body, name) = (&*declaration.body, declaration.names(entries).1);
        let is_set = |name| entries.flag(body, name, false) == Some(true);
        let variable = Variable {
            constraint: entries.find(body, "type").map_or(Type::UNKNOWN, |it| self.constraint(it)),
            marks: Marks::SENSITIVE.when(is_set("sensitive"))
                | Marks::EPHEMERAL.when(is_set("ephemeral")),
            is_nullable: entries.flag(body, "nullable", true) != Some(false),
            forwards: Vec::new(),
        };
        if let Some(entry) = entries.find(body, "default") {
            let given = self.accept(entry, entries.constant(entry)).marked(variable.marks);
            let (span, input) =
                (entries.span(entry), Input { entries, body, name, variable: &variable });
            if given.is_null() && !variable.is_nullable {
                self.report(wrong_type::not_nullable(span, name));
            }
            // An empty default that fails a validation is a way to require a value.
            let is_empty =
                given.is_null() || given.as_str() == Some("") || given.length() == Some(0);
            let value = self.assign(entry, &given, &variable.constraint).filter(|_| !is_empty);
            if let Some(message) = value.and_then(|value| input.rejection(&value, &self.budget)) {
                self.report(failed_validation::failed(span, name, &message).mild());
            }
        }
        self.symbols[id].value =
            Some(variable.constraint.without_defaults().marked(variable.marks));
        self.symbols[id].variable = Some(Box::new(variable));
    }

    pub(super) fn validations(&mut self, body: &[Entry]) {
        for &entry in body {
            if self.entries.name(entry) == "validation" {
                self.conditions(entry, Section::Condition);
            }
        }
    }

    /// Converts the value of an attribute to `target`, and reports the parts that do not fit.
    pub(super) fn assign(&mut self, entry: Entry, value: &Type, target: &Type) -> Option<Type> {
        let (entries, text) = (self.entries, self.entries.text(entry.file));
        let is_secret = value.all_marks().has(Marks::SENSITIVE);
        let locate = |path: &[Key]| {
            let span =
                entries.value(entry).map_or(entry.name, |it| place(text, it, &Step::path(path)));
            (
                span,
                format!(
                    "{}{}",
                    entries.name(entry),
                    Key::written(if is_secret { &[] } else { path })
                ),
            )
        };
        for (path, meant) in
            if is_secret { Vec::new() } else { misspelled_attributes(value, target) }
        {
            let (span, name) = locate(&path);
            let key = path.last().and_then(|key| key_before(text, span, key));
            let diagnostic =
                unknown_attribute::dropped(key.unwrap_or(span), &name, &meant, key.is_some());
            self.report(diagnostic);
        }
        let converted = convert(value, target);
        for mismatch in converted.as_ref().err().into_iter().flatten() {
            let (span, name) = locate(&mismatch.path);
            let certainty =
                if mismatch.is_certain { Certainty::Always } else { Certainty::Possible };
            self.fail(certainty, wrong_type::mismatch(span, &name, &mismatch.reason, None));
        }
        converted.ok()
    }

    /// Checks the value that an attribute gives a variable, and those that it is passed on to.
    pub(super) fn pass(&mut self, entry: Entry, value: &Type, input: Input<'_>) {
        let Some(value) = self.pass_once(entry, value, input) else { return };
        let is_more_precise = value.is_present() || input.variable.constraint.is_open();
        if input.variable.forwards.is_empty() || !is_more_precise {
            return;
        }
        let evaluation = self.context.evaluation;
        self.context.limit(Evaluation::Sometimes);
        let (mut left, mut budget) = (vec![(input, value)], 0..MAX_FORWARDS);
        while let Some((input, value)) = left.pop() {
            let inputs =
                input.variable.forwards.iter().filter_map(|(module, id)| module.input(*id));
            for (next, _) in inputs.zip(&mut budget) {
                left.extend(self.pass_once(entry, &value, next).map(|value| (next, value)));
            }
        }
        self.context.evaluation = evaluation;
    }

    /// Returns the value that a variable gets from an attribute, unless it is invalid or ignored.
    fn pass_once(&mut self, entry: Entry, value: &Type, input: Input<'_>) -> Option<Type> {
        let Variable { constraint, marks, is_nullable, .. } = input.variable;
        if value.is_null() && !is_nullable {
            if input.entries.find(input.body, "default").is_none() {
                let diagnostic = wrong_type::not_nullable(self.entries.span(entry), input.name);
                self.fail(Certainty::of(value), diagnostic);
            }
            return None;
        }
        let value = self.assign(entry, &value.clone().marked(*marks), constraint)?.bounded();
        let Some(message) = input.rejection(&value, &self.budget) else { return Some(value) };
        let is_known = value.is_constant() && !value.all_marks().has(Marks::DEFERRED);
        let certainty = if is_known { Certainty::Always } else { Certainty::Evaluated };
        let (span, name) = (self.entries.span(entry), self.entries.name(entry));
        self.fail(certainty, failed_validation::failed(span, name, &message));
        None
    }

    /// Checks a `*.tfvars` file. Mistakes are errors if every plan uses the value.
    pub(super) fn values_file(&mut self, file: usize) {
        let (entries, files) = (self.entries, &self.entries.0.files);
        // Position in the order in which Terraform loads files by itself.
        let rank = |at: usize| {
            let names = Some(&files[at].index.names).filter(|names| names.role == Role::Values)?;
            let is_auto = names.stem.rsplit_once('.').is_some_and(|(_, last)| last == "auto");
            (is_auto || &*names.stem == "terraform").then_some((is_auto, at))
        };
        let later = (0..files.len()).filter(|other| rank(*other) > rank(file));
        let replaced: foldhash::HashSet<&str> =
            later.flat_map(|at| &files[at].index.names.values).map(|it| &*it.name).collect();
        for entry in entries.top_level(file) {
            let name = entries.name(entry);
            let Some(id) = self.declarations.find(entries, Kind::Variable, ("", name)) else {
                continue;
            };
            let Some(variable) = self.symbols[id].variable.clone() else { continue };
            let is_used = rank(file).is_some() && !replaced.contains(name);
            self.context.evaluation =
                if is_used { Evaluation::Always } else { Evaluation::Sometimes };
            let (declaration, reported) = (&self.declarations.all[id], self.diagnostics.len());
            let (inferred, is_secret) =
                (entries.constant(entry), variable.marks.has(Marks::SENSITIVE));
            let value = self.accept(entry, if is_secret { inferred.of.into() } else { inferred });
            self.pass(
                entry,
                &value,
                Input { entries, body: &declaration.body, name, variable: &variable },
            );
            // An excerpt of the file would show the secret.
            for found in self.diagnostics[reported..].iter_mut().filter(|_| is_secret) {
                let source = files[file].path.file_name().unwrap_or_default().to_string_lossy();
                (found.file, found.diagnostic.span) = (declaration.file, declaration.name);
                found.diagnostic.label = format!("set in `{}`", shorten(&source));
            }
        }
    }
}

/// Returns the span of `key` if it is written right before the value at `span`.
fn key_before(text: &str, span: Span, key: &Key) -> Option<Span> {
    let Key::Name(name) = key else { return None };
    let before = text[..span.start as usize].trim_end().strip_suffix(['=', ':'])?;
    let start = before.trim_end().trim_end_matches('"').strip_suffix(&**name)?;
    let is_whole = !start.ends_with(|c: char| c.is_alphanumeric() || c == '_' || c == '-');
    is_whole.then(|| Span::new(start.len(), start.len() + name.len()))
}
