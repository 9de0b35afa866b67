//! Sources and versions of providers and modules.

use super::{Rules, is_provider_name, non_constant};
use crate::diagnostic::{Diagnostic, Severity};
use crate::edit::Edit;
use crate::eval::Value;
use crate::messages::unknown_attribute::{self, Alternatives, Hint};
use crate::messages::{invalid_source, invalid_version, wrong_type};
use crate::schema::evaluate::value_of;
use crate::schema::match_body::BodyContents;
use crate::span::Name;
use crate::suggest::similar_name;
use crate::syntax::document::{Block, ValueRef};
use crate::syntax::template::is_template;
use crate::terraform::model::SourceKind;
use crate::version::Constraint;

const REQUIREMENT: [&str; 3] = ["source", "version", "configuration_aliases"];

/// Returns why the source of a provider is invalid.
fn provider_source_error(source: &str) -> Option<&'static str> {
    let parts: Vec<&str> = source.rsplit('/').collect();
    let has_namespace =
        parts.get(1).is_none_or(|name| *name == "-" || is_provider_name(&name.replace('_', "-")));
    if parts.len() > 3 || parts.contains(&"") || !has_namespace || !is_provider_name(parts[0]) {
        return Some("expected `NAMESPACE/TYPE` or `HOST/NAMESPACE/TYPE`");
    }
    (parts.len() > 1 && parts[0].starts_with("terraform-"))
        .then_some("the type must not start with `terraform-`")
}

impl<'t> Rules<'_, 't> {
    /// Checks a version constraint. The syntax for providers is stricter.
    pub(super) fn version(&mut self, value: ValueRef<'t>, of_provider: bool) {
        let Some(Name { text, span }) = self.literal(value) else { return };
        let constraint = match Constraint::parse(&text) {
            Ok(constraint) => constraint,
            Err(clause) => return self.out.push(invalid_version::invalid(span, clause)),
        };
        let mut clauses = text.split(',').map(str::trim).zip(&constraint.clauses);
        let loose = clauses.find(|(text, clause)| {
            clause.precision > 3
                || text.contains("  ")
                || text.chars().find(char::is_ascii_alphanumeric) == Some('v')
        });
        if let Some((clause, _)) = loose.filter(|_| of_provider) {
            self.out.push(invalid_version::invalid(span, clause));
        } else if constraint.is_contradictory() {
            self.out.push(invalid_version::contradictory(span));
        }
    }

    /// Reports a pre-release in `required_version`.
    pub(super) fn only_releases(&mut self, value: ValueRef<'t>) {
        let Some(Name { text, span }) = self.literal(value) else { return };
        let clauses = Constraint::parse(&text).map(|all| all.clauses).unwrap_or_default();
        let mut clauses = text.split(',').map(str::trim).zip(&clauses);
        if let Some((written, clause)) =
            clauses.find(|(_, clause)| !clause.version.prerelease.is_empty())
        {
            // Terraform 0.x accepts it.
            let severity = Severity::warning_if(clause.version.major == 0);
            self.out.push(invalid_version::prerelease(span, written).at_most(severity));
        }
    }

    /// Returns a string that is not a template.
    fn literal(&self, value: ValueRef<'t>) -> Option<Name<'t>> {
        value.string(self.document.text()).filter(|string| !is_template(&string.text))
    }

    pub(super) fn module_source(&mut self, call: &BodyContents<'t, '_>) {
        let version =
            call.attribute("version").filter(|version| self.literal(version.value).is_some());
        if let Some(version) = version {
            self.version(version.value, false);
        }
        let Some(source) = call.attribute("source").and_then(|source| self.literal(source.value))
        else {
            return;
        };
        let text = &*source.text;
        let host = text.split('/').next().unwrap_or_default().trim_start_matches('.');
        let is_remote = host.contains([':', '.', '@']) || text.starts_with(['/', '\\']);
        let kind = SourceKind::of(text);
        if kind == SourceKind::Registry {
            return;
        }
        if !is_remote && kind != SourceKind::Local {
            self.out.push(invalid_source::module(source.span));
        } else if let Some(version) = version {
            self.out.push(invalid_version::without_registry(version.name.span, source.span));
        }
    }

    pub(super) fn required_providers(&mut self, block: &Block<'t>) {
        self.only_attributes(block.body, &[]);
        for (name, value) in self.document.values(block.body) {
            self.provider_name(&name);
            if let Some(entries) = self.document.entries(value) {
                for (key, value) in entries {
                    self.requirement(&name.text, &key, value);
                }
            } else if matches!(
                value_of(self.document.text(), value),
                Some(Value::Tuple(_) | Value::Object(_))
            ) {
                self.out.push(wrong_type::mismatch(
                    value.span(),
                    &name.text,
                    "expected `{ source = …, version = … }`",
                    None,
                ));
            } else {
                self.out.extend(non_constant(self.document, &name.text, value));
                self.version(value, true);
            }
        }
    }

    fn requirement(&mut self, provider: &str, key: &Name<'t>, value: ValueRef<'t>) {
        let name = &*key.text;
        if name == "configuration_aliases" {
            for alias in self.list(name, value) {
                let expected = format!("`{provider}.ALIAS`");
                self.address(alias, false, &expected, |address| {
                    address.name(0) == Some(provider) && address.steps.len() <= 2
                });
            }
        } else if !REQUIREMENT.contains(&name) {
            self.unknown_requirement(key);
        } else if let Some(found) = non_constant(self.document, name, value) {
            self.out.push(found);
        } else if !matches!(value_of(self.document.text(), value), None | Some(Value::String(_))) {
            self.out.push(wrong_type::mismatch(value.span(), name, "expected a string", None));
        } else if name == "version" {
            self.version(value, true);
        } else if let Some(reason) =
            self.literal(value).and_then(|source| provider_source_error(&source.text))
        {
            self.out.push(invalid_source::provider(value.span(), reason));
        }
    }

    fn unknown_requirement(&mut self, key: &Name<'t>) {
        let suggestion = similar_name(&key.text, &REQUIREMENT);
        let quote = if self.document.is_json() { "\"" } else { "" };
        let hint = match suggestion {
            Some(suggestion) => Hint::Rename(
                suggestion,
                Edit::replace(key.span, [quote, suggestion, quote].concat()),
            ),
            None => Hint::Other(Alternatives {
                parents: Vec::new(),
                at_top: false,
                names: REQUIREMENT.to_vec(),
            }),
        };
        let found = unknown_attribute::unknown(key, Some("required_providers"), hint);
        self.out.push(
            Diagnostic { code: None, ..found }.at_most(Severity::error_if(suggestion.is_some())),
        );
    }
}
