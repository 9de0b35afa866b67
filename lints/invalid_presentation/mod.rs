//! `invalid-presentation`: errors in the `presentation.json` of a dialect.
//!
//! The file has a `format_version` and sections. A section maps resource types, rules or concepts to symbols
//! such as `network/subnet`, or to labels.
//!
//! ```json
//! {
//!   "format_version": "1",
//!   "resources": { "resource/aws_subnet": "network/subnet" },
//!   "concept_labels": { "subnet": "Subnet" }
//! }
//! ```

mod label;
mod strings;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::rootform::passes::{Presentation, PresentationPass};
use crate::languages::rootform::presentation::{Content, SECTIONS};
use crate::languages::rootform::root::Root;
use crate::languages::rootform::typing::SymbolKind;
use crate::languages::rootform::value::MAX_PRESENTATION;
use crate::lint::declare_lint;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::Document;
use crate::syntax::duplicates::for_each_twice;
use crate::syntax::edit::Position;
use crate::syntax::json::{JsonString, Property, Value, parse};
use crate::text::{grouped, quoted};
use strings::{Violation, check_label, check_resource_key, check_symbol};

declare_lint! {
    name: "invalid-presentation",
    group: Correctness,
    summary: "error in a dialect's `presentation.json`",
    languages: [Rootform],
    fix: Unsafe,
    passes: [PresentationPass(check)],
}

fn check(&Presentation { text, root, .. }: &Presentation<'_>, out: &mut Vec<Diagnostic>) {
    if text.len() > MAX_PRESENTATION {
        let max = grouped(MAX_PRESENTATION);
        let size = grouped(text.len());
        let message = format!("this file must have at most {max} bytes, found {size}");
        out.push(Diagnostic::new(NAME, Span::at(0), message));
        return;
    }

    match parse(text) {
        Ok(document) => PresentationChecker { text, root, out }.check(&document.value),
        Err(errors) => out.extend(errors),
    }
}

/// A checker for one file. `root` is the dialect that the file belongs to.
struct PresentationChecker<'a> {
    text: &'a str,
    root: &'a Root,
    out: &'a mut Vec<Diagnostic>,
}

impl PresentationChecker<'_> {
    fn check(&mut self, file: &Value) {
        let Some(properties) = self.expect_object(file) else { return };

        let mut has_version = false;
        for property in properties {
            let name = property.name.value(self.text);
            if name == "format_version" {
                has_version = true;
                self.check_version(&property.value);
            } else if let Some((_, key_kind, content)) =
                SECTIONS.iter().find(|(section, ..)| *section == name)
            {
                self.check_section(&property.value, *key_kind, *content);
            } else {
                self.report_unknown_section(&property.name, properties);
            }
        }

        if !has_version {
            self.report_missing_version(file);
        }
    }

    /// Reports a `key` at the top level that is neither the version nor a section.
    fn report_unknown_section(&mut self, key: &JsonString, siblings: &[Property]) {
        let sections = SECTIONS.map(|(section, ..)| section);
        let candidates = [&["format_version"], &sections[..]].concat();
        let help = format!("expected {}", quoted(&candidates));
        let message = format!("unknown name `{}`", key.value(self.text));
        self.report_unknown(key, message, &candidates, siblings, help);
    }

    fn report_missing_version(&mut self, file: &Value) {
        const VERSION: &str = r#""format_version": "1""#;

        let document = Document::Json { text: self.text, value: file };
        let edits = document.edit(file.span).insert(VERSION, Position::First);

        let brace = Span::at(file.span.start as usize);
        let mut diagnostic = Diagnostic::new(NAME, brace, "missing `format_version`");
        diagnostic.fix = edits.map(|edits| Fix::unsafe_edits(format!("add `{VERSION}`"), edits));
        self.out.push(diagnostic);
    }

    /// Returns the properties of an object, and reports other values and repeated names.
    fn expect_object<'v>(&mut self, value: &'v Value) -> Option<&'v [Property]> {
        let Some(properties) = value.as_object() else {
            self.report(value.span, format!("expected an object, found {}", value.noun()));
            return None;
        };

        let names: Vec<_> = properties
            .iter()
            .map(|Property { name, .. }| (name.value(self.text), name.span))
            .collect();
        for_each_twice(&names, |name, first, span| {
            let diagnostic = Diagnostic::new(NAME, span, format!("`{name}` is already set"));
            self.out.push(diagnostic.related(first, "first set here"));
        });
        Some(properties)
    }

    fn check_version(&mut self, value: &Value) {
        let is_current = value.as_string().is_some_and(|text| text.value(self.text) == "1");
        if !is_current {
            let version = value.spelling(self.text);
            self.report(value.span, format!("`format_version` must be `\"1\"`, found `{version}`"));
        }
    }

    /// Checks a section. Its keys are names of the kind `key_kind`, or resource types if that is `None`.
    fn check_section(&mut self, section: &Value, key_kind: Option<SymbolKind>, content: Content) {
        let properties = self.expect_object(section).unwrap_or_default();
        for property in properties {
            match key_kind {
                Some(kind) => self.check_name(&property.name, kind, properties),
                None => self.check_resource_type(&property.name),
            }
            self.check_value(&property.value, content);
        }
    }

    /// Checks that a value in a section is a valid symbol or label.
    fn check_value(&mut self, value: &Value, content: Content) {
        let Some(string) = value.as_string() else {
            self.report(value.span, format!("expected a string, found {}", value.noun()));
            return;
        };

        let text = string.value(self.text);
        let result = match content {
            Content::Symbol => check_symbol(&text),
            Content::Label => check_label(&text),
        };
        if let Err(violation) = result {
            self.report_violation(string.span, violation);
        }
    }

    /// Checks a key such as `resource/aws_subnet`.
    fn check_resource_type(&mut self, key: &JsonString) {
        if let Err(violation) = check_resource_key(&key.value(self.text)) {
            self.report_violation(key.span, violation);
        }
    }

    /// Checks a name that the dialect must define. `siblings` are the properties of the same object.
    fn check_name(&mut self, name: &JsonString, kind: SymbolKind, siblings: &[Property]) {
        let text = name.value(self.text);
        // In an incomplete dialect, the definition may be in a part that cannot be read.
        if self.root.incomplete || self.root.names.may_define(kind, &text) {
            return;
        }

        let candidates = self.root.names.candidates(kind);
        let word = kind.word();
        let help = format!("use the name of a {word} of this dialect");
        self.report_unknown(name, format!("unknown {word} `{text}`"), &candidates, siblings, help);
    }

    fn report(&mut self, span: Span, message: String) {
        self.out.push(Diagnostic::new(NAME, span, message));
    }

    fn report_violation(&mut self, span: Span, violation: Violation) {
        self.out.push(match violation {
            Violation::OfRootform(message) => Diagnostic::new(NAME, span, message),
            Violation::OfJsonSchema(message) => {
                Diagnostic::new(NAME, span, message).likely_mistake()
            }
        });
    }

    /// Reports an unknown name. The fix replaces it with a similar name among the `candidates`, unless one of the
    /// `siblings` has that name already. Without a fix, `help` is shown.
    fn report_unknown(
        &mut self,
        name: &JsonString,
        message: String,
        candidates: &[&str],
        siblings: &[Property],
        help: String,
    ) {
        let diagnostic = Diagnostic::new(NAME, name.span, message);
        let is_set = |name: &str| siblings.iter().any(|other| other.name.value(self.text) == name);
        let suggestion = similar_name(&name.value(self.text), candidates)
            .filter(|suggestion| !is_set(suggestion));

        self.out.push(match suggestion {
            Some(suggestion) => {
                let edit = Edit::replace(name.span, format!("\"{suggestion}\""));
                diagnostic.suggest_edit(suggestion, edit)
            }
            None => diagnostic.help(help),
        });
    }
}
