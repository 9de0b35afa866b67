//! `invalid-presentation`: errors in the `presentation.json` of a dialect.

mod label;

use crate::diagnostic::Diagnostic;
use crate::edit::{Edit, Fix};
use crate::lint::declare_lint;
use crate::rootform::passes::{Presentation, PresentationPass};
use crate::rootform::presentation::{Content, SECTIONS};
use crate::rootform::root::Root;
use crate::rootform::typing::SymbolKind;
use crate::rootform::value::{MAX_PRESENTATION, identifier_fault};
use crate::span::Span;
use crate::suggest::{did_you_mean, similar_name};
use crate::syntax::json::{JsonString, Property, Value, parse};
use crate::text::{grouped, invalid, listed, quoted};
use foldhash::{HashMap, HashMapExt};

declare_lint! {
    name: "invalid-presentation",
    group: Correctness,
    summary: "error in the `presentation.json` of a dialect",
    languages: [Rootform],
    fix: Unsafe,
    passes: [PresentationPass(check)],
}

/// Kinds of Terraform blocks that can have a presentation.
const BLOCKS: [&str; 4] = ["resource", "data", "ephemeral", "action"];

fn check(&Presentation { text, root, .. }: &Presentation<'_>, out: &mut Vec<Diagnostic>) {
    if text.len() > MAX_PRESENTATION {
        let max = grouped(MAX_PRESENTATION);
        let found = grouped(text.len());
        let message = format!("this file must have at most {max} bytes, found {found}");
        return out.push(Diagnostic::new(NAME, Span::at(0), message));
    }
    match parse(text) {
        Ok(document) => Checker { text, root, out }.check(&document.value),
        Err(errors) => out.extend(errors),
    }
}

struct Checker<'a> {
    text: &'a str,
    root: &'a Root,
    out: &'a mut Vec<Diagnostic>,
}

impl Checker<'_> {
    fn report(&mut self, span: Span, message: String) -> &mut Diagnostic {
        self.out.push(Diagnostic::new(NAME, span, message));
        let last = self.out.len() - 1;
        &mut self.out[last]
    }

    fn check(&mut self, file: &Value) {
        let Some(properties) = self.object(file) else { return };
        let mut has_version = false;
        for property in properties {
            let name = property.name.value(self.text);
            if name == "format_version" {
                has_version = true;
                self.version(&property.value);
            } else if let Some((_, names, content)) = SECTIONS.iter().find(|s| s.0 == name) {
                self.section(&property.value, *names, *content);
            } else {
                let sections = SECTIONS.map(|section| section.0);
                let known = [&["format_version"], &sections[..]].concat();
                let expected = format!("expected {}", quoted(&known));
                let message = format!("unknown name `{name}`");
                self.unknown(&property.name, message, (&known, properties), expected);
            }
        }
        if !has_version {
            self.missing_version(file, properties.first());
        }
    }

    /// Reports a file without a version, which has this `first` property.
    fn missing_version(&mut self, file: &Value, first: Option<&Property>) {
        const VERSION: &str = r#""format_version": "1""#;
        let inside = file.span.start as usize + 1;
        let addition = match first {
            Some(first) => format!("{}{VERSION},", &self.text[inside..first.span().start as usize]),
            None => VERSION.to_owned(),
        };
        let fix = Fix::risky(format!("add `{VERSION}`"), [Edit::insert(inside, addition)]);
        self.report(Span::at(file.span.start as usize), "missing `format_version`".into()).fix =
            Some(fix);
    }

    /// Returns the properties of an object, and reports other values and repeated names.
    fn object<'v>(&mut self, value: &'v Value) -> Option<&'v [Property]> {
        let Some(properties) = value.as_object() else {
            self.report(value.span, format!("expected an object, found {}", value.noun()));
            return None;
        };
        let mut seen = HashMap::new();
        for property in properties {
            let name = property.name.value(self.text);
            let span = property.name.span;
            if let Some(first) = seen.get(&name) {
                let diagnostic = Diagnostic::new(NAME, span, format!("`{name}` is already set"));
                self.out.push(diagnostic.related(*first, "first set here"));
            } else {
                seen.insert(name, span);
            }
        }
        Some(properties)
    }

    fn version(&mut self, value: &Value) {
        let is_current = value.as_string().is_some_and(|text| text.value(self.text) == "1");
        if !is_current {
            let found = value.spelling(self.text);
            self.report(value.span, format!("`format_version` must be `\"1\"`, found `{found}`"));
        }
    }

    fn section(&mut self, value: &Value, names: Option<SymbolKind>, content: Content) {
        let properties = self.object(value).unwrap_or_default();
        for property in properties {
            match names {
                Some(kind) => self.name(&property.name, kind, properties),
                None => self.resource(&property.name),
            }
            let Some(string) = property.value.as_string() else {
                let noun = property.value.noun();
                self.report(property.value.span, format!("expected a string, found {noun}"));
                continue;
            };
            let text = string.value(self.text);
            let reason = match content {
                Content::Symbol => {
                    let is_symbol = text.split_once('/').is_some_and(|(family, name)| {
                        [family, name].iter().all(|part| identifier_fault(part).is_none())
                    });
                    let expected = "expected a family and a name, such as `network/subnet`";
                    (!is_symbol).then_some(("value", expected))
                }
                Content::Label => label::fault(&text).map(|reason| ("label", reason)),
            };
            if let Some((noun, reason)) = reason {
                self.report(string.span, invalid(noun, &text, reason));
            }
        }
    }

    /// Checks a name that the dialect must define. `siblings` are the properties of the same object.
    fn name(&mut self, name: &JsonString, kind: SymbolKind, siblings: &[Property]) {
        let text = name.value(self.text);
        if self.root.incomplete || self.root.names.may_define(kind, &text) {
            return;
        }
        let known = self.root.names.of_kind(kind);
        let word = kind.word();
        let help = format!("use the name of a {word} of this dialect");
        self.unknown(name, format!("unknown {word} `{text}`"), (&known, siblings), help);
    }

    /// Checks a key such as `resource/aws_subnet`.
    fn resource(&mut self, name: &JsonString) {
        let text = name.value(self.text);
        let (block, of_type) = text.split_once('/').unwrap_or((&text, ""));
        let is_type = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-');
        let reason = if !BLOCKS.contains(&block) {
            format!("it must start with {}, followed by `/`", listed(&BLOCKS, "or"))
        } else if of_type.is_empty() || !of_type.chars().all(is_type) {
            "expected a resource type after `/`".to_owned()
        } else {
            return;
        };
        self.report(name.span, invalid("resource", &text, &reason));
    }

    /// Reports an unknown name, with a similar one of the `known` names as the fix, unless one of the
    /// `siblings` has it already.
    fn unknown(
        &mut self,
        name: &JsonString,
        message: String,
        (known, siblings): (&[&str], &[Property]),
        help: String,
    ) {
        let diagnostic = Diagnostic::new(NAME, name.span, message);
        let is_set = |name: &str| siblings.iter().any(|other| other.name.value(self.text) == name);
        let suggestion =
            similar_name(&name.value(self.text), known).filter(|suggestion| !is_set(suggestion));
        self.out.push(match suggestion {
            Some(suggestion) => {
                let edit = Edit::replace(name.span, format!("\"{suggestion}\""));
                diagnostic.fix(Fix::risky(did_you_mean(suggestion), [edit]))
            }
            None => diagnostic.help(help),
        });
    }
}
