//! Checks the syntax of the sources and version constraints of providers and modules.

use super::{AddressForm, GrammarRules, find_non_constant, is_provider_name};
use crate::diagnostic::Severity;
use crate::diagnostic::edit::Edit;
use crate::languages::terraform::model::SourceKind;
use crate::messages::unknown_attribute::{self, NameAlternatives, UnknownNameHint};
use crate::messages::{invalid_source, invalid_version, wrong_type};
use crate::schema::evaluate::value_of;
use crate::schema::match_body::BodyContents;
use crate::semantic::eval::Value;
use crate::span::Name;
use crate::suggest::similar_name;
use crate::syntax::document::{Block, ValueRef};
use crate::syntax::template::is_template;
use crate::version::{VersionClause, VersionConstraint};

/// The keys of an entry in `required_providers`.
const REQUIREMENT_KEYS: [&str; 3] = ["source", "version", "configuration_aliases"];

/// The syntax that a version constraint must have.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum VersionSyntax {
    /// For providers. See [`is_strict`].
    Strict,
    /// For modules and for Terraform itself.
    Lenient,
}

impl<'t> GrammarRules<'_, 't> {
    /// Reports a version constraint that is invalid, or that no version satisfies.
    pub(super) fn check_version(&mut self, value: ValueRef<'t>, syntax: VersionSyntax) {
        let Some(Name { text, span }) = self.literal_string(value) else { return };
        let constraint = match VersionConstraint::parse(&text) {
            Ok(constraint) => constraint,
            Err(clause) => {
                let mut diagnostic = invalid_version::malformed_constraint(span, clause);
                if let Some(corrected) = VersionConstraint::with_commas(&text) {
                    diagnostic = diagnostic.write(span, &format!("\"{corrected}\""));
                }
                self.report(diagnostic);
                return;
            }
        };

        let mut clauses = clauses_with_text(&constraint, &text);
        if syntax == VersionSyntax::Strict
            && let Some((clause_text, _)) =
                clauses.find(|(clause_text, clause)| !is_strict(clause_text, clause))
        {
            self.report(invalid_version::malformed_constraint(span, clause_text));
        } else if constraint.is_contradictory() {
            self.report(invalid_version::contradictory(span));
        }
    }

    /// Reports a pre-release, as in `required_version = ">= 1.9.0-beta1"`.
    pub(super) fn check_no_prerelease(&mut self, value: ValueRef<'t>) {
        let Some(Name { text, span }) = self.literal_string(value) else { return };
        let Ok(constraint) = VersionConstraint::parse(&text) else { return };

        let mut clauses = clauses_with_text(&constraint, &text);
        if let Some((clause_text, clause)) =
            clauses.find(|(_, clause)| !clause.version.prerelease.is_empty())
        {
            // Terraform 0.x accepts a pre-release here, so a version such as `0.12.0-beta1` is only a warning.
            let severity = Severity::likely_mistake_if(clause.version.major == 0);
            self.report(invalid_version::prerelease(span, clause_text).at_most(severity));
        }
    }

    /// Returns a string that is not a template.
    fn literal_string(&self, value: ValueRef<'t>) -> Option<Name<'t>> {
        let string = value.without_parentheses().string(self.document.text());
        string.filter(|string| !is_template(&string.text))
    }

    /// Checks the `source` and the `version` of a `module` block. Only a registry module has versions.
    pub(super) fn check_module_source(&mut self, call: &BodyContents<'t, '_>) {
        let version = call
            .attribute("version")
            .filter(|version| self.literal_string(version.value).is_some());
        if let Some(version) = version {
            self.check_version(version.value, VersionSyntax::Lenient);
        }

        let Some(source) =
            call.attribute("source").and_then(|source| self.literal_string(source.value))
        else {
            return;
        };

        let kind = SourceKind::of(&source.text);
        if kind == SourceKind::Registry {
            return;
        }

        if kind == SourceKind::Invalid {
            let content = self.document.without_quotes(source.span);
            self.report(invalid_source::module(source.span, content));
        } else if let Some(version) = version {
            self.report(invalid_version::without_registry(version.name.span, source.span));
        }
    }

    /// Checks the entries of `required_providers`, such as `aws = { source = "hashicorp/aws", version = "~> 5.0" }`.
    pub(super) fn check_required_providers(&mut self, block: &Block<'t>) {
        self.check_only_attributes(block.body);

        for item in self.document.items_in(block.body).iter() {
            let (name, Some(value)) = (item.key(), item.value()) else { continue };
            self.check_provider_name(&name);
            if let Some(entries) = self.document.entries(value) {
                for (key, value) in entries {
                    self.check_requirement(&name.text, &key, value);
                }
            } else if matches!(
                value_of(self.document.text(), value),
                Some(Value::Tuple(_) | Value::Object(_))
            ) {
                let reason = "expected `{ source = …, version = … }`";
                self.report(wrong_type::mismatch(value.span(), &name.text, reason, None));
            } else {
                // The short form only has a constraint: `aws = "~> 5.0"`.
                self.diagnostics.extend(find_non_constant(self.document, &name.text, value));
                self.check_version(value, VersionSyntax::Strict);
            }
        }
    }

    /// Checks one key of the entry for `provider` in `required_providers`.
    fn check_requirement(&mut self, provider: &str, key: &Name<'t>, value: ValueRef<'t>) {
        match &*key.text {
            "source" => self.check_provider_source(value),
            "version" => {
                if self.expect_init_string("version", value) {
                    self.check_version(value, VersionSyntax::Strict);
                }
            }
            "configuration_aliases" => self.check_configuration_aliases(provider, value),
            _ => self.report_unknown_key(key),
        }
    }

    /// Checks a value such as `source = "hashicorp/aws"`.
    fn check_provider_source(&mut self, value: ValueRef<'t>) {
        if !self.expect_init_string("source", value) {
            return;
        }

        if let Some(source) = self.literal_string(value)
            && let Some(reason) = provider_source_error(&source.text)
        {
            self.report(invalid_source::provider(value.span(), reason));
        }
    }

    /// Checks a string that `init` needs. Returns `false` after reporting a value of another type.
    fn expect_init_string(&mut self, name: &str, value: ValueRef<'t>) -> bool {
        self.check_init_value(name, value);

        let may_be_string =
            matches!(value_of(self.document.text(), value), None | Some(Value::String(_)));
        if !may_be_string {
            self.report(wrong_type::mismatch(value.span(), name, "expected a string", None));
        }
        may_be_string
    }

    /// Checks that each element names `provider`, with or without an alias, as `aws.west` does for `aws`.
    fn check_configuration_aliases(&mut self, provider: &str, value: ValueRef<'t>) {
        for alias in self.expect_list("configuration_aliases", value) {
            self.check_address(alias, AddressForm::ConfigurationAlias { provider });
        }
    }

    /// Reports an unknown key in an entry of `required_providers`. It is only an error if it looks like a
    /// typo.
    fn report_unknown_key(&mut self, key: &Name<'t>) {
        let suggestion = similar_name(&key.text, &REQUIREMENT_KEYS);
        let quote = if self.document.is_json() { "\"" } else { "" };
        let hint = match suggestion {
            Some(suggestion) => UnknownNameHint::Rename(
                suggestion,
                Edit::replace(key.span, [quote, suggestion, quote].concat()),
            ),
            None => UnknownNameHint::Other(NameAlternatives {
                parents: Vec::new(),
                at_top: false,
                names: REQUIREMENT_KEYS.to_vec(),
            }),
        };

        let diagnostic = unknown_attribute::unknown(key, Some("required_providers"), hint);
        let severity = Severity::error_if(suggestion.is_some());
        self.report(diagnostic.at_most(severity));
    }
}

/// Returns each clause of a constraint after its part of `text`, from which the constraint was parsed.
fn clauses_with_text<'a>(
    constraint: &'a VersionConstraint,
    text: &'a str,
) -> impl Iterator<Item = (&'a str, &'a VersionClause)> {
    text.split(',').map(str::trim).zip(&constraint.clauses)
}

/// Checks whether a clause has at most three numbers, no two spaces in a row, and no `v` prefix.
fn is_strict(text: &str, clause: &VersionClause) -> bool {
    clause.precision <= 3
        && !text.contains("  ")
        && text.chars().find(char::is_ascii_alphanumeric) != Some('v')
}

/// Returns why the source of a provider is invalid, or `None` if it is valid.
fn provider_source_error(source: &str) -> Option<&'static str> {
    // The parts are reversed: type, namespace, host.
    let parts: Vec<&str> = source.rsplit('/').collect();
    let type_name = parts[0];
    let namespace = parts.get(1);

    // `-` is the namespace of legacy providers, as in `-/aws`.
    let is_valid_namespace =
        namespace.is_none_or(|name| *name == "-" || is_provider_name(&name.replace('_', "-")));
    let has_valid_parts = parts.len() <= 3 && !parts.contains(&"");
    if !has_valid_parts || !is_valid_namespace || !is_provider_name(type_name) {
        return Some("expected `NAMESPACE/TYPE` or `HOST/NAMESPACE/TYPE`");
    }
    if namespace.is_some() && type_name.starts_with("terraform-") {
        return Some("the type must not start with `terraform-`");
    }
    None
}
